/** Turns a verification report into messages for the reader, worded as in voter-observer. */
import type { Report } from "./report.ts";
import { decisionsOf } from "./outcome_words.ts";
import { counted, number, say } from "./say.ts";
import type { Comparison } from "./shown.ts";
import type { Cause } from "./verdict.ts";

export type Shape = "yes" | "no" | "unsure";

export interface Answer {
  readonly shape: Shape;
  readonly title: string;
  readonly lines: readonly string[];
  /** The technical reason for a failure, in English. It is translated for display if possible. */
  readonly reason?: string;
  /** The page's own archive has no valid result, so nothing supports what the page says. */
  readonly isUnsupported?: boolean;
}

/** The answer when the check could not finish. `why` is the technical error message. */
export const unfinished = (why: string): Answer => ({
  shape: "unsure",
  title: say("This page could not finish."),
  lines: [say("Use voter-observer verify, or another browser.")],
  reason: why,
});

export const unreachable = (): Answer => ({
  shape: "unsure",
  title: say("Your browser could not check this count."),
  lines: [
    say(
      "The archive election.kalpis could not be loaded, so you have only the publisher’s word. " +
        "Ask the publisher for the file.",
    ),
  ],
});

export const grouped = (digits: string): string => digits.replace(/(.{4})(?=.)/g, "$1 ");

/** Explains whether a failure lies with the election or with this copy (protocol.md 10.2). */
function causeText(cause: Cause | null): string {
  if (cause === "contradiction") {
    return say(
      "It contains signed statements that contradict each other. Keep the file: it may be " +
        "evidence of fraud.",
    );
  }
  if (cause === "definition")
    return say("The error is in the election's own setup, not in this copy.");
  if (cause === "older-copy") return say("This is an older copy, or its end is missing.");
  const changed = say("This copy has been altered or damaged.");
  return cause === "foreign-record"
    ? `${changed} ${say("The blocks are valid, but the data after them is not.")}`
    : changed;
}

/** The answer for a damaged copy. It is "unsure" rather than "no", because anybody can damage a
 * file and that says nothing about the election. */
function damaged(r: Report, lines: readonly string[]): Answer {
  const title =
    r.cause === "older-copy"
      ? say("The end of this copy is missing. Please download another.")
      : say("This copy is damaged. Please download another.");
  const only = say("That says nothing about the election: only this file is affected.");
  const check = say("The check “%s” failed.", r.check ?? "");
  return { shape: "unsure", title, lines: [only, check, ...lines], reason: r.failure?.why ?? "" };
}

/** Lists the groups of digits in which the typed fingerprint differs from the archive's. If more
 * than four groups differ, that is no typing mistake, and the list is empty. */
function mistyped(r: Report, typed: string): string[] {
  const [own, theirs] = [grouped(typed).split(" "), grouped(r.fingerprint).split(" ")];
  const places = own.flatMap((group, i) => (group === theirs[i] ? [] : [i]));
  return typed === "" || places.length > 4
    ? []
    : places.map((i) =>
        say("Group %u: you typed %s, the file has %s.", i + 1, own[i] ?? "", theirs[i] ?? ""),
      );
}

function no(r: Report, typed: string): Answer {
  if (r.cause === "another-election") {
    return {
      shape: "unsure",
      title: say("No: this is not the election whose fingerprint you gave."),
      lines: [
        ...mistyped(r, typed),
        say("The file has this one: %s", grouped(r.fingerprint)),
        say(
          "Compare it with the announced one, digit by digit. If you mistyped it, check again. " +
            "Otherwise this file belongs to a different election.",
        ),
      ],
    };
  }
  const f = r.failure;
  const at = number(f?.at ?? 0);
  const lines = [
    f?.height == null
      ? say("It failed at byte %s of the file.", at)
      : say("It failed at block %s, byte %s of the file.", number(f.height), at),
    `${causeText(r.cause)} ${say("Download the archive from another server, and check that " +
      "copy.")}`,
  ];
  if (r.cause === "changed" || r.cause === "foreign-record" || r.cause === "older-copy")
    return damaged(r, lines);
  const title = say("No: the check “%s” failed.", r.check ?? "");
  return { shape: "no", title, lines, reason: f?.why ?? "" };
}

function unsure(r: Report): Answer {
  const shape = "unsure";
  if (r.cause === "no-archive") {
    const lines = [
      say("Choose the file election.kalpis. If it came in a .zip, unpack that first."),
      say(
        "Belenios elections (.bel files) cannot be checked here. Use voter-observer verify for " +
          "them.",
      ),
    ];
    return { shape, title: say("Cannot tell: this is not an election archive."), lines };
  }
  const title = say(
    "Cannot tell: no error was found, but some checks could not be made.",
  );
  if (r.cause === "unknown-rules") {
    const lines = [
      say("Could not check: this election has rules that this page does not know."),
      say(
        "For Belenios elections and newer formats, use voter-observer verify.",
      ),
    ];
    return { shape, title, lines };
  }
  if (r.cause === "later-vote") {
    const lines = [
      say("This file says that it is a later vote of the meeting whose fingerprint you gave."),
      say("Choose it together with vote-1.kalpis and the other archives of the earlier votes."),
    ];
    return { shape, title, lines };
  }
  const missing = r.checks.filter((c) => c.outcome === "missing").map((c) => c.name);
  const lines = [say("Missing: %s.", missing.join(", "))];
  if (r.cause === "older-copy") lines.unshift(causeText(r.cause));
  if (missing.includes("fingerprint") && r.fingerprint !== "") {
    lines.push(
      say(
        "This archive has the fingerprint %s. Type the announced fingerprint to compare " +
          "them.",
        grouped(r.fingerprint),
      ),
    );
  }
  if (missing.includes("complete")) lines.push(say("Download the latest archive and check again."));
  return { shape, title, lines };
}

/** The answer for a report. `typed` is the fingerprint that the reader gave, in hex, or "". */
export function answerOf(r: Report, typed = ""): Answer {
  if (r.verdict === "no") return no(r, typed);
  if (r.link === "broken") {
    const title = say("No: this vote does not follow from the meeting’s earlier votes.");
    const next = say("Keep all the archives, and show them to a trustee.");
    return { shape: "no", title, lines: [next] };
  }
  if (r.verdict === "cannot tell") return unsure(r);
  const lines = [
    say("Your own computer ran all %s checks.", r.checks.length),
    say("Ballots checked: %s.", number(r.ballots)),
  ];
  if (r.link === "follows")
    lines.push(say("This is vote %u. The earlier votes were checked too, and lead to it.", r.vote));
  if (r.isCancelled) lines.push(say("This election was cancelled: it has no result."));
  if (r.isRehearsal) lines.push(say("REHEARSAL: this is not an election."));
  if (r.figures.length > 0)
    lines.push(say("Some closing reports are missing or disagree. They do not affect the count."));
  return {
    shape: "yes",
    title: say("Yes: all checks passed."),
    lines,
  };
}

/** Pairs of a question and its answer, shown in the verdict banner. */
export type Asked = readonly (readonly [string, string])[];

/** The answer that combines the archive's verdict with the comparison of page and archive. */
export function answerWithPage(
  r: Report,
  { page, hasResult, isCopy, unconfirmed, worded }: Comparison,
  typed: string,
): Answer {
  const answer = answerOf(r, typed);
  if (page === "agrees" && hasResult && answer.shape === "yes") {
    const all = say("It found the outcomes below, and vouches for no other text on this page.");
    const title = r.isAnnulled
      ? say("This election was annulled. Your browser has checked the count.")
      : worded?.doubts.some(Boolean)
        ? say("Your browser’s check of the count cannot remove this doubt.")
        : say("Your browser has checked the count in the archive.");
    const other = say(
      "This page was made from another copy of the archive. Reports and cosignatures can " +
        "differ between copies, so they were not compared.",
    );
    const removed = counted(
      "%u passage was removed, because it had a name or figure that could not be confirmed.",
      "%u passages were removed, because they had names or figures that could not be confirmed.",
      unconfirmed.length,
    );
    const lines = [
      unconfirmed.length === 0 ? all : `${all} ${say(removed, unconfirmed.length)}`,
      ...(isCopy ? [] : [other]),
      ...answer.lines.slice(1),
    ];
    return { shape: "yes", title, lines };
  }
  if (page === "other decisions") {
    const runOff = say(
      "If a run-off followed, choose its archive as well. If you already have, that file may be " +
        "incomplete or damaged, so download it again.",
    );
    return {
      shape: "unsure",
      title: say("Either this page or this archive is out of date."),
      lines: [
        say(
          "One of them has a decision about the result that the other lacks. The result " +
            "according to the archive is shown in the section on checking.",
        ),
        ...decisionsOf(r.results, r.decisions),
        ...(r.register ? [runOff] : []),
      ],
    };
  }
  if (page === "agrees" || (page === "another election" && answer.shape !== "yes")) return answer;
  if (page === "another election") {
    return {
      shape: "unsure",
      title: say("The archive is valid, but this page shows a different election."),
      lines: [...answer.lines, say("The figures on this page were not compared with the archive.")],
    };
  }
  return {
    shape: "no",
    title: say("This page does not match the ballots."),
    lines: [
      say("Your browser counted the ballots in the archive, and its figures differ from those on " +
        "this page."),
      r.verdict === "yes"
        ? ""
        : say("Type the announced fingerprint to check that this is the right archive."),
    ],
  };
}

/** The answer about the archive that came with the page. A forger can damage that on purpose. */
export function ownAnswer(r: Report, answer: Answer): Answer {
  if (r.day !== null || r.verdict === "yes" || r.cause === "unknown-rules") return answer;
  const why = say("This page’s own archive does not confirm it, so do not rely on its result.");
  const shape = r.verdict === "no" ? "no" : answer.shape;
  return { ...answer, shape, lines: [why, ...answer.lines.slice(1)], isUnsupported: true };
}

function differencesText({ rows }: Comparison): string {
  const n = rows.filter((row) => row.counted !== row.shown).length;
  const form = counted(
    "%u item on this page differs from the archive.",
    "%u items on this page differ from the archive.",
    n,
  );
  return say(form, n);
}

export const askedOfForged = (compared: Comparison): Asked => [
  [say("What happened?"), differencesText(compared)],
  [
    say("Which figures are right?"),
    say("The ones that your browser counted. They are shown below."),
  ],
  [
    say("What now?"),
    say(
      "Do not pass this page on. Tell whoever gave it to you, and keep it: it may have been " +
        "forged.",
    ),
  ],
];
