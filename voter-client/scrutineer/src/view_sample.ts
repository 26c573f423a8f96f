/** Draws the sample, and records the members' answers. */
import { hex } from "verifier/bytes.ts";
import { button, el, p } from "vote/dom.ts";
import type { Child } from "vote/dom.ts";
import { count, say } from "vote/words.ts";
import { assess, tolerance, votersToAsk } from "./assessment.ts";
import type { Answer } from "./assessment.ts";
import { digest } from "./check.ts";
import type { Change, Check } from "./check.ts";
import type { Comparison, Voter } from "./comparison.ts";
import { groupText, question } from "./messages.ts";
import { bullets, copyButton, hint, labelled, mailLink, menu } from "./parts.ts";
import { problem, textField } from "./parts.ts";
import { describe, labelOf } from "./register.ts";
import type { Member } from "./register.ts";
import { drawSample, upperBound } from "./sampling.ts";
import { wordsOf } from "./table.ts";

const SIZES = [30, 50, 80, 120, 200, 300, 500];
const HITS = 5;

function drawForm({ work, listDigest, answers }: Check, c: Comparison, change: Change): Child[] {
  const population = c.voters.map((v) => v.row);
  const sizes = new Set(SIZES.map((size) => Math.min(size, population.length)));
  const { unnamed, denials } = assess(c, { population, sample: [] }, answers);
  const best = (size: number): number =>
    Math.min(unnamed + Math.max(upperBound(population.length, size, 0), denials), c.ballots.length);
  const options = [...sizes].map((n) => [`${n}`, count("%u voter", "%u voters", n)] as const);
  const sizeMenu = menu("size", Object.fromEntries(options), String([...sizes][0]), () => null);
  const limits = [...sizes].map((n) =>
    say("If you ask %u and all confirm, the limit is %u.", n, best(n)),
  );
  const needs = c.election.contests.map((contest) => {
    const most = tolerance(c, contest);
    const need = most < 0 ? say("This check cannot tell") : say("a limit of at most %u", most);
    return el("span", {}, el("bdi", {}, contest.title), " – ", need);
  });
  const draw = (): void => {
    const sample = drawSample(population, Number(sizeMenu.value));
    const seed = hex(crypto.getRandomValues(new Uint8Array(16)));
    const asked = votersToAsk(c, { population, sample }).map((v) => v.member.id);
    change({ draws: [...work.draws, { population, sample, asked, seed, list: listDigest }] });
  };
  const help = say(
    "The more you ask, the lower the limit on false ballots. Each member who does not answer " +
      "raises it. You can draw only once, so settle the differences first.",
  );
  return [
    work.draws.length === 0
      ? null
      : problem(say("Your sample is for another list of who voted. The report will say so.")),
    p(say("The report gives a limit on false ballots. To rule out a changed outcome, aim for:")),
    bullets(needs),
    p(say("Ballots that already count as false: %u. The limit includes them.", unnamed + denials)),
    bullets(limits),
    labelled(say("How many voters will you ask?"), help, sizeMenu),
    button("draw", "go", say("Draw the sample"), draw),
  ];
}

function answerRow(check: Check, change: Change, member: Member, ...details: Child[]): HTMLElement {
  const options: Record<Answer | "", string> = {
    "": say("No answer"),
    yes: say("Says: I voted"),
    no: say("Says: I did not vote"),
    missing: say("Says: my ballot is missing"),
  };
  const others = check.work.answers.filter(([id]) => id !== member.id);
  const set = (answer: Answer | ""): void =>
    change({ answers: answer === "" ? others : [...others, [member.id, answer]] });
  const id = `answer-${digest(member.id).slice(0, 12)}`;
  const select = menu(id, options, check.answers.get(member.id) ?? "", set);
  const who = el("div", {}, el("label", { for: id }, labelOf(member)), ...details);
  return el("div", { class: "item reply" }, who, select);
}

const askedOf = ({ comparison: c, draw }: Check): Voter[] =>
  c && draw ? votersToAsk(c, draw) : [];

export function sampleView(check: Check, change: Change): Child[] {
  const { comparison: c, draw, work } = check;
  if (c === null) return [];
  if (draw === null) return drawForm(check, c, change);
  const rows = askedOf(check).map((voter, i) => {
    const reference = digest(draw.seed, voter.member.id).slice(0, 8).toUpperCase();
    const text = question(c.election, work.name, voter, reference);
    const { address } = voter.member;
    const extra = draw.sample.includes(voter.row) ? "" : ` · ${say("in addition to the sample")}`;
    const quoted = say("reference %s", reference);
    const record = hint(`${groupText(c.election, voter)} · ${quoted}${extra}`);
    const link = address === "" ? null : mailLink(address, { ...text });
    const whole = `${text.subject}\n\n${text.body}`;
    const copy = copyButton(`question-${i}`, say("Copy the text"), whole);
    return answerRow(check, change, voter.member, record, el("div", { class: "ways" }, link, copy));
  });
  const advice = say(
    "Ask each of these members yourself, by mail, phone or in person. A sender can be forged, so " +
      "accept a mail only if it quotes the member's reference. Silence counts as a false ballot.",
  );
  const byPhone = say(
    "By phone or in person, you need no reference. Ask: “Did you yourself vote in this " +
      "election?” Never ask how they voted, and do not get phone numbers from the organiser.",
  );
  return [p(advice), p(byPhone), ...rows];
}

/** The search for members who replied without being in the sample. */
export function otherReplies(redraw: () => void) {
  const search = textField("search", "", redraw);
  const view = (check: Check, change: Change): Child[] => {
    const { comparison: c, register, answers } = check;
    if (c === null || register === null) return [];
    const asked = new Set(askedOf(check).map((v) => v.member));
    const voters = new Map(c.voters.map((v) => [v.member, v]));
    const wanted = wordsOf(search.value);
    const isHit = (m: Member): boolean =>
      wanted.length > 0 &&
      wanted.every((word) => wordsOf(describe(m)).some((w) => w.startsWith(word)));
    const others = register.members.filter((m) => !asked.has(m));
    const hits = others.filter(isHit).slice(0, HITS);
    const rows = [...new Set([...hits, ...others.filter((m) => answers.has(m.id))])].map((m) => {
      const voter = voters.get(m);
      const record = hint(voter ? groupText(c.election, voter) : say("Did not vote"));
      return answerRow(check, change, m, record);
    });
    const hasNone = wanted.length > 0 && hits.length === 0;
    return [hasNone ? hint(say("Nobody outside the sample matches.")) : null, ...rows];
  };
  const help = say(
    "Type a name or an address to record what that member told you. These members have no " +
      "reference, so their replies can raise the limit but never lower it.",
  );
  return { field: labelled(say("Replies from other members"), help, search), view };
}
