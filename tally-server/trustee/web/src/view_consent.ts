/** Lays out the module's description of an election, and has the screens for not agreeing. */
import { hex } from "verifier/bytes.ts";
import type { Manifest } from "verifier/manifest.ts";
import type { Names } from "verifier/members.ts";
import { band, button, el, field, heading, p } from "vote/dom.ts";
import type { Child, View } from "vote/dom.ts";
import { photograph } from "vote/pictures.ts";
import { longText } from "vote/view_text.ts";
import { language, say } from "vote/words.ts";
import type { Line } from "./consent.ts";
import type { Election, Screen } from "./screen.ts";

/** Formats a time in the device's time zone, and names the zone, as the organiser's may differ. */
export function momentOf(minutes: number): string {
  const locale = navigator.languages.find((tag) => tag.split("-")[0] === language.page);
  return new Date(minutes * 60_000).toLocaleString(locale ?? language.page, {
    day: "numeric",
    month: "long",
    year: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "long",
  });
}

/** The module writes each time, in minutes since 1970, between two of these characters. */
const TIME_MARK = "\u0001";

const withTimes = (text: string): string =>
  text
    .split(TIME_MARK)
    .map((part, i) => (i % 2 === 0 ? part : momentOf(Number(part))))
    .join("");

/** The lines about the whole election, then those of the ballot in each language. */
function sectionsOf({ description }: Election): Line[][] {
  const sections: Line[][] = [[]];
  for (const line of description?.[language.page] ?? []) {
    if (line.kind === "language") sections.push([]);
    sections[sections.length - 1]?.push(line);
  }
  return sections;
}

const generalLines = (election: Election, kind: Line["kind"]): Line[] =>
  sectionsOf(election)[0]?.filter((line) => line.kind === kind) ?? [];

const untranslated = (text: string): HTMLElement => el("bdi", { translate: "no" }, text);

const row = ({ label, text }: Line): HTMLElement =>
  el("div", {}, el("dt", {}, untranslated(label)), el("dd", {}, untranslated(withTimes(text))));

/** Returns a language's name, or its tag if the browser rejects the tag. */
function nameOf(tag: string): string {
  try {
    return new Intl.DisplayNames([language.page], { type: "language" }).of(tag) ?? tag;
  } catch {
    return tag;
  }
}

const RULE = { class: "rule" };

/** A description or statement, folded and framed so that it cannot pass for a rule. */
function described(
  of: { description: Names | null } | undefined,
  tag: string,
  title = say("Full text"),
): HTMLElement[] {
  const text = of?.description?.get(tag);
  if (text === undefined) return [];
  const content = Object.assign(longText(text), { lang: tag });
  return [el("details", { class: "fold" }, el("summary", {}, title), content)];
}

/** The module names each picture by its hash. The page shows the picture instead. */
function withoutHashes(m: Manifest, lines: Line[]): Line[] {
  const hashes = [m.logo, ...m.contests.flatMap((c) => c.options.map((o) => o.picture))];
  const texts = hashes.map((hash) => hash && say("Picture with the SHA-256 hash %s", hex(hash)));
  return lines.filter(({ kind, text }) => !kind.endsWith("note") || !texts.includes(text));
}

function ballotIn(m: Manifest, [first, ...lines]: Line[]): HTMLElement {
  const { label: tag = "en", text: title = "" } = first ?? {};
  const section = el("section", { class: "ballot" });
  if (m.languages.length > 1) section.append(el("h2", {}, `${nameOf(tag)}: `, untranslated(title)));
  section.append(...described(m, tag, say("From the organiser")));
  let [options, option]: HTMLElement[] = [];
  // The module describes the posts in counting order, including those without a vote.
  const posts = m.countingOrder.map((i) => m.posts[i]);
  let contest = -1;
  for (const line of withoutHashes(m, lines)) {
    const text = untranslated(line.text);
    if (line.kind === "contest") {
      const [name, c] = [el("h2", {}, untranslated(line.label)), posts[++contest]];
      options = el("ul");
      section.append(el("div", { class: "card" }, name, ...described(c, tag), options));
    }
    const [current, index] = [posts[contest], options?.children.length ?? 0];
    const statement = (): Child[] => described(current?.options[index], tag, say("Statement"));
    if (line.kind === "contest" || line.kind === "note")
      (options?.parentNode ?? section).insertBefore(el("p", RULE, text), options ?? null);
    else if (line.kind === "option" && current)
      options?.append((option = el("li", {}, photograph(current, index), text, ...statement())));
    else if (line.kind === "option note") option?.append(el("p", { class: "note" }, text));
    else section.append(el("dl", {}, row(line)));
  }
  return section;
}

/** Renders the ballot in every language, because voters may be shown any of them. */
export function ballots(election: Election): HTMLElement[] {
  const [, ...all] = sectionsOf(election);
  return all.map((lines) => ballotIn(election.m, lines));
}

export const terms = (election: Election): Child[] => [
  el("h2", {}, say("The rules of this election")),
  el("dl", {}, ...generalLines(election, "term").map(row)),
];

export const groupWarnings = (election: Election): HTMLElement[] =>
  generalLines(election, "warning").map(({ text }) => el("p", { class: "notice" }, text));

/** Lists the groups of ballots that will be decrypted. Empty until voting has ended. */
export function groups(election: Election): Child[] {
  const rows = generalLines(election, "group").map(row);
  if (rows.length === 0) return [];
  return [el("h2", {}, say("What will be decrypted")), el("dl", { id: "groups" }, ...rows)];
}

export const agreeing = (label: string, answer: (agrees: boolean) => void): Child[] => [
  button("agree", "go", label, () => answer(true)),
  button("decline", "plain", say("I do not agree"), () => answer(false)),
];

/** Here the main button declines, so a double click on the previous screen cannot accept. */
export function smallGroupView({ election, answer }: Screen & { name: "small group" }): View {
  return {
    body: [
      band("no", say("Votes may be revealed")),
      ...groupWarnings(election),
      p(say("Accept only if the voters know this, and the rules of your organisation allow it.")),
      button("accept", "plain", say("I accept that votes may be revealed"), () => answer(true)),
      ...groups(election),
    ],
    foot: [button("decline", "go", say("I do not agree"), () => answer(false))],
  };
}

/** The server stores 512 bytes of a reason, and a character can take three. */
const REASON_CHARACTERS = 170;

function lostKeyBody(hasOpened: boolean, threshold: number): Child[] {
  return [
    heading(say("I lost my key")),
    p(say("First look in your downloads, and on your USB drive, for a file that ends in .key.")),
    p(say("You need both the words and the file. Nobody can replace them. Never send them.")),
    p(
      hasOpened
        ? say("The votes can still be counted, if %u other trustees have their keys.", threshold)
        : say("Voting has not opened yet, so the organiser should set the election up again."),
    ),
  ];
}

export function objectView(screen: Screen & { name: "object" }): View {
  const { kind, hasOpened, threshold, answer } = screen;
  const reason = field(say("What is wrong? You may leave this empty."), null, answer);
  const input = reason.element.querySelector("input") as HTMLInputElement;
  input.setAttribute("autocapitalize", "sentences");
  input.maxLength = REASON_CHARACTERS;
  return {
    body:
      kind === "lost-key"
        ? lostKeyBody(hasOpened, threshold)
        : [heading(say("I do not agree")), p(say("Nothing was signed.")), reason.element],
    foot: [
      button("send", "go", say("Tell the organiser"), reason.submit),
      button("back", "word", say("Back"), () => answer(null)),
    ],
  };
}

export function objectedView(
  { isDelivered, answer }: Screen & { name: "objected" },
  organiser: string,
): View {
  const body = isDelivered
    ? [
        band("yes", say("The organiser has been told")),
        p(say("The server is sending your message to %s.", organiser)),
      ]
    : [
        band("wait", say("Sending your message")),
        p(say("If this screen stays, write to the organiser yourself: %s", organiser)),
      ];
  return {
    body: [...body, p(say("Please tell the other trustees too."))],
    foot: [button("back", "plain", say("Back"), () => answer(null))],
  };
}
