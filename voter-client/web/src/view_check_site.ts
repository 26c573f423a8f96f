/** The screens that differ when the page only checks votes (check_site.ts). */
import { band, button, card, field, heading, named, note, p } from "./dom.ts";
import type { View } from "./dom.ts";
import { readCode } from "./link.ts";
import type { Screen } from "./screen.ts";
import type { Session } from "./session.ts";
import { mistake } from "./view_ballot.ts";
import { say } from "./words.ts";

/** The screens of a check that has failed, or cannot go on. */
const FAILURES: readonly Screen["name"][] = [
  "unreachable",
  "wrong election",
  "too old",
  "early",
  "closed",
  "cancelled",
  "on paper",
  "unknown card",
  "pending",
  "other number",
  "not mine",
  "differs",
  "check failed",
  "unknown check code",
];

const tellScrutineer = (): HTMLElement =>
  card("warn", say("If this check fails, tell the scrutineer, who sent you to this page."));

function start(s: Session, screen: Screen & { name: "welcome" }): View {
  const label = say("Type your voting code, or open your voting link again.");
  const code = field(label, mistake(screen.mistyped, 24), (typed) => s.start(readCode(typed)));
  const go = screen.needsCode ? code.submit : () => s.start();
  return {
    body: [
      heading(s.polls && named(s.polls.m.title)),
      p(say("Your link is for the election that the scrutineer is checking.")),
      screen.needsCode ? code.element : null,
    ],
    foot: [button("start", "go", say("Find my ballot"), go)],
  };
}

function askForLink(isWrong: boolean, open: (pasted: string) => void): View {
  const error = isWrong ? say("This link is incomplete") : null;
  const pasted = field(say("Paste your voting link."), error, open);
  const purpose = say("Vote first, and leave that page open. You cannot vote on this page.");
  const trust = say("Whoever runs the address that you open could read your code and your vote.");
  return {
    body: [heading(say("Check your vote")), p(purpose), pasted.element, note(trust)],
    foot: [button("open", "go", say("Next"), pasted.submit)],
  };
}

const stop = (shape: "no" | "wait", title: string, advice: string): View => ({
  body: [band(shape, title), p(advice), tellScrutineer()],
  foot: [button("retry", "plain", say("Try again"), () => location.reload())],
});

/** `usual` gives the screen of the ordinary voting page. */
export function ofCheckSite(
  s: Session | null,
  screen: Screen,
  open: (pasted: string) => void,
  usual: () => View,
): View {
  if (screen.name === "link") return askForLink(screen.isWrong, open);
  if (screen.name === "welcome" && s !== null) return start(s, screen);
  if (screen.name === "other election")
    return stop(
      "no",
      say("Your link is for another election"),
      say("Make sure that you pasted the right link. If you did, your vote may not be counted."),
    );
  if (screen.name === "no ballot")
    return stop(
      "wait",
      say("The server has no ballot for this code."),
      say("If you have voted, your vote was not recorded. If not, open your voting link to vote."),
    );
  const view = usual();
  if (!FAILURES.includes(screen.name)) return view;
  const [title = null, ...rest] = view.body;
  const foot = screen.name === "pending" ? [] : (view.foot ?? []);
  return { body: [title, tellScrutineer(), ...rest], foot };
}
