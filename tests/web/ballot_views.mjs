/*
 * ballot_views.mjs: draws a ballot with the screens of the voting page and of the trustee's page,
 * without a server. test_views bundles it, and runs it in a browser.
 */
import { ballots } from "../../tally-server/trustee/web/src/view_consent.ts";
import { readLine } from "../../tally-server/trustee/web/src/consent.ts";
import { el } from "../../voter-client/web/src/dom.ts";
import { verifyManifest } from "../../voter-client/web/src/election.ts";
import { holdPicture } from "../../voter-client/web/src/pictures.ts";
import { Question } from "../../voter-client/web/src/question.ts";
import { question, review, welcome } from "../../voter-client/web/src/view_ballot.ts";

const encode = (text) => new TextEncoder().encode(text);
const hashes = new Map();

/** The text of each element that matches, and the hash of the picture in it. */
const entries = (root, selector) =>
  [...root.querySelectorAll(selector)].map((e) => [
    e.textContent,
    hashes.get(e.querySelector("img")?.src) ?? null,
  ]);

/** Lays a screen out as page.ts does. */
function show(name, { body, foot = [] }, button) {
  const main = document.querySelector("main");
  main.dataset.screen = name;
  main.replaceChildren(el("div", { class: "body" }, ...body), el("div", { class: "foot" }, ...foot));
  scrollTo(0, 0);
  const { top, bottom } = document.getElementById(button).getBoundingClientRect();
  return {
    isInSight: top >= 0 && bottom <= innerHeight,
    shown: main.innerText,
    all: main.textContent,
    options: entries(main, ".options > .option"),
  };
}

/** `pictures` maps hashes to files in base64. */
window.drawBallot = async (manifest, consent, pictures) => {
  for (const [hash, file] of Object.entries(pictures))
    hashes.set(await holdPicture(hash, Uint8Array.from(atob(file), (c) => c.charCodeAt(0))), hash);
  const m = verifyManifest(encode(manifest), null);
  const origins = m.remote.gateways;
  const polls = { m, gateways: { origins }, closes: 29000000, voterCount: async () => null };
  const session = { polls, turn: null, isOpen: true };
  const questions = m.contests.map((c) => new Question(c, c.options.map((o) => o.name)));
  const voter = { questions, news: new Set(), card: { credential: new Uint8Array(32) } };
  const [card] = ballots({ m, description: { en: consent.map((line) => readLine(encode(line))) } });
  return {
    trustee: [...card.querySelectorAll(".card")].map((post) => entries(post, "li")),
    welcome: show("welcome", welcome(session, polls, false, null), "start"),
    questions: questions.map((_, i) => show("question", question(session, voter, i, false), "next")),
    review: show("review", review(session, polls, voter), "cast"),
  };
};
