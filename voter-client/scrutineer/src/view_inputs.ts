/** Shows what the page understood of the register and the files, and how they differ. */
import { el, p } from "vote/dom.ts";
import type { Child } from "vote/dom.ts";
import { say } from "vote/words.ts";
import type { Change, Check } from "./check.ts";
import type { Difference } from "./comparison.ts";
import type { Double } from "./doubles.ts";
import type { Election } from "./election.ts";
import { groupText, weightText } from "./messages.ts";
import { bullets, fold, hint, labelled, menu, problem } from "./parts.ts";
import { describe, labelOf } from "./register.ts";
import type { Role } from "./register.ts";
import { groupBy } from "./table.ts";
import { hasVoted } from "./voted_list.ts";
import type { Work } from "./work.ts";

const howToAdd = (): string =>
  say(
    "To add a member, type a line such as “Ann Lee ann@example.org”. If there are districts or " +
      "weights, copy another member's line and change it.",
  );

const QUESTIONS_SHOWN = 100;

/** Asks about the lines that may be one member. Further questions appear as these are answered. */
function doublesView(doubles: readonly Double[], work: Work, change: Change): Child[] {
  const open = new Set(doubles.filter((d) => !d.isAnswered).slice(0, QUESTIONS_SHOWN));
  const shown = doubles.filter((d) => d.isAnswered || open.has(d));
  return shown.map(({ key, first, second, isOne, isAnswered }) => {
    const others = (work.doubles ?? []).filter(([other]) => other !== key);
    const options = {
      "": isOne ? say("Not answered: counted as one") : say("Not answered: counted as two"),
      one: say("The same member"),
      two: say("Two members"),
    };
    const set = (answer: keyof typeof options): void =>
      change({ doubles: answer === "" ? others : [...others, [key, answer === "one"]] });
    const question = say(
      "Are %s in line %u and %s in line %u the same member, or two?",
      ...[describe(first), first.line, describe(second), second.line],
    );
    const answer = !isAnswered ? "" : isOne ? "one" : "two";
    const id = `double-${first.line}-${second.line}`;
    return labelled(question, "", menu(id, options, answer, set));
  });
}

export function registerView({ register, work, problems }: Check, change: Change): Child[] {
  if (register === null || work.register.trim() === "") return [problem(problems.register)];
  const { members, columns, doubles, skipped } = register;
  const roles: Record<Role, string> = {
    "": say("Not used"),
    address: say("Email address"),
    name: say("Name"),
    number: say("Member number"),
    district: say("District"),
    weight: say("Weight"),
  };
  const menus = columns.map(({ role, example }, i) => {
    const set = (chosen: Role): void =>
      change({ roles: columns.map((_, k) => (k === i ? chosen : (work.roles[k] ?? null))) });
    return labelled(example.slice(0, 40) || "–", "", menu(`role-${i}`, roles, role, set));
  });
  const others = members.filter((m) => m.address === "").map(labelOf);
  const mailed = members.length - others.length;
  return [
    p(el("b", {}, say("Members: %u. With an email address: %u.", members.length, mailed))),
    ...doublesView(doubles, work, change),
    others[0] ? fold("unmailed", say("Members without an email address"), bullets(others)) : null,
    hint(howToAdd()),
    skipped.length === 0
      ? null
      : hint(say("Lines left out as headings, totals or repeats: %s.", skipped.join(", "))),
    hint(say("Check what each column holds:")),
    el("div", { class: "columns" }, ...menus),
    problem(problems.register),
  ];
}

export function filesView({ election, list, problems }: Check): Child[] {
  const verified = (e: Election): string =>
    say("The archive of “%s” is valid. Ballots counted: %u.", e.title, e.ballots.length);
  const voted = list.filter(hasVoted).length;
  const rehearsal = say(
    "The archive says that this election was a rehearsal, so its result does not count. If it " +
      "was meant to be real, ask the organiser why.",
  );
  const mismatch = say(
    "The numbers of ballots and voters differ. A spoiled paper ballot, for example, has a voter " +
      "but is not counted. Step 5 shows the likely cause.",
  );
  const compare = say(
    "Compare these votes with the result that the members were told. If they differ, your check " +
      "says nothing about that result: report the difference.",
  );
  const results = election?.contests.map((c) => `${c.title}${say(": ")}${c.votes}`);
  return [
    election && p(verified(election), " ", compare),
    results ? bullets(results) : null,
    election?.isRehearsal ? problem(rehearsal) : null,
    list.length === 0 ? null : p(say("Names on the list: %u. Voted: %u.", list.length, voted)),
    election && list[0] && voted !== election.ballots.length ? hint(mismatch) : null,
    problem(problems.list),
  ];
}

/** The heading and the likely cause of each kind of difference. */
const explanations = (): Record<Difference["kind"], readonly [string, string]> => ({
  twice: [
    say("On the list more often than in your register"),
    say("A member may have two votes, or two people share a name or an address. Ask which."),
  ],
  "unknown voter": [
    say("Voted, but not in your register"),
    say(
      "They may have joined late, or been invented. Their ballots count as false. If the keeper " +
        "of your register confirms a member and their address, add them in step 2.",
    ) + ` ${howToAdd()}`,
  ],
  unknown: [
    say("Did not vote, and not in your register"),
    say("They may have joined late. They add no ballot, but can raise a quorum."),
  ],
  "left off": [
    say("In your register, but not on the list"),
    say("They could not vote. They may have left, or have no right to vote. Ask the organiser."),
  ],
  removed: [
    say("Removed by the organiser"),
    say("They could no longer vote. They may have left. Ask the organiser."),
  ],
  changed: [
    say("Another address on the list"),
    say("They may have changed their address. You write only to the one in your register."),
  ],
  district: [
    say("In a district that this election does not have"),
    say("The district may be spelled differently. Correct it in step 2."),
  ],
  extra: [
    say("Ballots without a member of your register"),
    say(
      "These count as false. Voters who are not in your register can explain them. Otherwise " +
        "ballots were added, or a member's district or weight differs from your register.",
    ),
  ],
  short: [
    say("Voters without a ballot"),
    say(
      "A paper ballot that the archive records as received was probably spoiled. Any other " +
        "ballot was lost, or the member's district or weight differs from your register.",
    ),
  ],
  roll: [
    say("The archive and the list have different numbers of members"),
    say("A change to the list may have come too late. The archive's number decides quorums."),
  ],
});

function lineOf(e: Election, d: Difference): string {
  if (d.kind === "roll") return say("Archive: %u. List: %u.", e.roll, d.listed);
  if ("group" in d) return `${groupText(e, d.group)}: ${d.size}`;
  if (!("listed" in d)) return labelOf(d.person);
  return say("%s in your register, but %s in the list", labelOf(d.person), labelOf(d.listed));
}

/** The differences of each kind, with those that need an explanation first. */
export function summaries(differences: readonly Difference[]) {
  const sorted = [...differences].sort((a, b) => Number(b.isSerious) - Number(a.isSerious));
  return [...groupBy(sorted, (d) => `${d.kind} ${String(d.isSerious)}`).values()].map((all) => {
    const { kind, isSerious } = all[0] as Difference;
    const [heading, cause] = explanations()[kind];
    const size = all.reduce((sum, d) => sum + ("size" in d ? d.size : 1), 0);
    const tag = isSerious ? say("needs an explanation") : say("often harmless");
    const title = kind === "roll" ? heading : `${heading}${say(": ")}${size}`;
    return { all, kind, isSerious, cause, tag, title };
  });
}

/** Says which of the election's districts and weights the register could not be compared with. */
export function gaps({ comparison: c, register }: Check): string[] {
  if (c === null) return [];
  const { districts, decimals } = c.election;
  const hasWeights = register?.columns.some(({ role }) => role === "weight") ?? false;
  return [
    districts.length > 1 && !c.hasDistricts && say("The register has no districts to compare."),
    decimals !== null && !hasWeights && say("The register has no weights to compare."),
    decimals === null && hasWeights && say("The register has weights, but the election has none."),
  ].filter((text) => text !== false);
}

export function differencesView(check: Check): Child[] {
  const c = check.comparison;
  if (c === null) return [hint(say("This needs your register, the archive and the list."))];
  const e = c.election;
  const found = say("Voters found in your register: %u.", c.voters.length);
  const districts = e.districts.map(([name]) => name).join(", ");
  return [
    p(found, " ", c.differences.length === 0 ? say("There are no differences.") : null),
    c.totalWeight === null
      ? null
      : hint(say("Total weight in your register: %s.", weightText(e, c.totalWeight))),
    c.hasDistricts ? hint(say("Districts of this election: %s.", districts)) : null,
    ...gaps(check).map(problem),
    ...summaries(c.differences).map(({ all, kind, isSerious, title, tag, cause }) => {
      const label = el("span", { class: isSerious ? "tag" : "status" }, tag);
      const id = `difference-${kind.replace(" ", "-")}-${Number(isSerious)}`;
      const lines = bullets(all.map((d) => lineOf(e, d)));
      return fold(id, el("span", {}, title, " ", label), p(cause), lines);
    }),
  ];
}
