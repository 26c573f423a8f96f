/* trustee_schedule.mjs: prints the trustee page's sentences for a schedule, with raw minutes. */
import { fileURLToPath } from "node:url";
import { bundle } from "../../voter-client/web/bundle.js";

const folder = fileURLToPath(new URL("../../tally-server/trustee/web", import.meta.url));
const define = { CATALOGUES: "{}", "navigator.languages": "[]" };
const source = await bundle(folder, "schedule.ts", { format: "esm", define });
const { deadlines } = await import(`data:text/javascript,${encodeURIComponent(source)}`);
for (const schedule of JSON.parse(process.argv[2]))
  console.log(deadlines(schedule, String).join(" "));
