/*
 * phone_trustee.mjs LINK: a trustee's phone at a meeting, in Node.js.  Its owner agrees to
 * everything.  Prints each screen that asks, and the one on which the page ends.
 */
import { hostOf, page } from "./trustee_host.mjs";

let words;

function show(screen) {
  if (screen.name === "busy" || screen.name === "round") return;
  console.log(screen.name === "stop" ? `${screen.stop.reason} ${screen.stop.detail}` : screen.name);
  if (screen.name === "stop") console.error(screen.stop);
  words = screen.key?.words ?? words;
  screen.answer?.(screen.name === "type words" ? words : true);
}

await new page.Meeting(hostOf({ show }), page.readLink(process.argv[2])).run();
