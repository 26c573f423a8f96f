/*
 * late_notice.mjs: with `node --import`, the first voter who casts is told of a new notice, and
 * loses their choices, as if those candidates had withdrawn.
 */
import { page } from "../web/cases.mjs";

const { prototype } = page.Session;
const { cast } = prototype;

prototype.cast = async function () {
  prototype.cast = cast;
  this.voter.hasNews = () => Promise.resolve(true);
  await this.cast();
  delete this.voter.hasNews;
  this.voter.clear();
  console.log(`after the notice: ${this.screen.name}`);
};
