/**
 * Looks up a ballot's status by the number on the voter's slip.
 *
 * The page embeds all ballot numbers, 16 characters each, concatenated into one string per status.
 * The number is typed in, read from a photograph of the slip's QR code, or taken from the URL
 * fragment when that code was scanned (docs/spec/formats-kiosk.md, 2.5).
 */
import { bytesOf } from "./base32.ts";
import { hex } from "./bytes.ts";
import { judge, paperOf } from "./paper.ts";
import type { Kiosks, Paper } from "./paper.ts";
import { say } from "./say.ts";
import type { Answer } from "./words.ts";

export const LENGTH = 16;

/** The offset of the election id in the bytes that follow the ballot number in a QR code. */
const BEFORE_ELECTION = 28;

export type Fate = "counted" | "unpublished" | "replaced" | "tested";
export type Ballots = ReadonlyMap<Fate, string>;

export interface Slip {
  readonly number: string;
  readonly election: string | null;
  /** The signed contents of a printed slip's QR code, or null if only the number is known. */
  readonly paper: Paper | null;
}

/** Parses lines of a status and concatenated ballot numbers: "counted 3WMKP6HN79GNT5TM…". */
export function ballotsOf(text: string): Ballots {
  const lines = text.trim().split("\n");
  return new Map(lines.map((line) => line.trim().split(" ")).map(([f, n]) => [f as Fate, n ?? ""]));
}

/** Normalises typed input: upper case, no spaces or dashes, I and L as 1, and O as 0. */
export function tidy(typed: string): string {
  return typed
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, "")
    .replace(/[IL]/g, "1")
    .replace(/O/g, "0");
}

/** Parses the text of a QR code or a typed ballot number. Returns null if it is neither. */
export function slipOf(typed: string): Slip | null {
  const [, word, inside, rest] =
    /(?:^|#)\s*([A-Z]+)\.([^.#]+)\.([^.#]+)\s*$/i.exec(typed) ?? [];
  const number = tidy(inside ?? typed);
  if (!/^[0-9A-HJKMNP-TV-Z]{16}$/.test(number)) return null;
  const more = bytesOf((rest ?? "").toUpperCase());
  const id = more.subarray(BEFORE_ELECTION, BEFORE_ELECTION + 32);
  return {
    number,
    election: id.length === 32 ? hex(id) : null,
    paper: paperOf((word ?? "").toUpperCase(), bytesOf(number), more),
  };
}

export const grouped = (number: string): string => number.replace(/(.{4})(?=.)/g, "$1-");

/** Up to three numbers in `all` that differ from `number` in one character or by one swap. */
function near(number: string, all: string): string[] {
  const out: string[] = [];
  for (let at = 0; at < all.length && out.length < 3; at += LENGTH) {
    const places: number[] = [];
    for (let i = 0; i < LENGTH && places.length < 3; i++)
      if (all[at + i] !== number[i]) places.push(i);
    const [a = 0, b = 0] = places;
    const isSwapped = places.length === 2 && all[at + a] === number[b] && all[at + b] === number[a];
    if (places.length === 1 || isSwapped) out.push(all.slice(at, at + LENGTH));
  }
  return out;
}

function isIn(number: string, all: string): boolean {
  for (let at = all.indexOf(number); at >= 0; at = all.indexOf(number, at + 1))
    if (at % LENGTH === 0) return true;
  return false;
}

export const isKnown = (slip: Slip, ballots: Ballots): boolean =>
  [...ballots.values()].some((all) => isIn(slip.number, all));

function answerFor(fate: Fate): Answer {
  switch (fate) {
    case "counted":
      return {
        shape: "yes",
        title: say("This ballot counts."),
        lines: [say("It is included in the result, and is encrypted in the public record.")],
      };
    case "unpublished":
      return {
        shape: "unsure",
        title: say("This ballot is not part of any published count."),
        lines: [say("Too few people voted in its contests, or they were called off.")],
      };
    case "replaced":
      return {
        shape: "unsure",
        title: say("This ballot was replaced."),
        lines: [
          say("The same voter cast a later ballot, and that one counts. Look up its number."),
        ],
      };
    case "tested":
      return {
        shape: "unsure",
        title: say("This ballot was a test and does not count."),
        lines: [
          say(
            "It was opened to test a device. The voter was then free to cast another ballot, " +
              "with a new number.",
          ),
        ],
      };
  }
}

/** Before the result, the page has only the numbers of cast ballots. */
function liveAnswer(isFound: boolean, others: readonly string[]): Answer {
  if (isFound) {
    return {
      shape: "yes",
      title: say("This ballot has arrived."),
      lines: [say("It is in the public record, encrypted. Check again after the count, to " +
        "see that it was counted.")],
    };
  }
  return {
    shape: "unsure",
    title: say("This number is not shown yet."),
    lines: [
      say("A cast ballot should appear here within a few seconds. If it is still missing after a " +
        "minute, show your slip to a poll worker. Test ballots appear with the result."),
      ...(others.length === 0 ? [] : [say("Did you mean %s?", others.map(grouped).join(" / "))]),
    ],
  };
}

/** The answer to show for a slip. `election` is the id of this page's election, in hex. */
export async function fateOf(
  slip: Slip,
  ballots: Ballots,
  election: string,
  kiosks: Kiosks,
  hasSlips = true,
  isLive = false,
): Promise<Answer> {
  if (slip.election !== null && slip.election !== election) {
    return {
      shape: "unsure",
      title: say("This slip is from a different election."),
      lines: [say("Look it up on the page of the election that is named on the slip.")],
    };
  }
  const found = [...ballots].find(([, all]) => isIn(slip.number, all))?.[0];
  const alike = (): string[] =>
    [...ballots.values()].flatMap((all) => near(slip.number, all)).slice(0, 3);
  // The page may be older than the kiosk, and then cannot judge its signature.
  if (isLive && found === undefined) return liveAnswer(false, alike());
  const judged = slip.paper === null ? null : await judge(slip.paper, found, kiosks);
  if (judged !== null) return judged;
  if (found !== undefined) {
    const answer = isLive ? liveAnswer(true, []) : answerFor(found);
    const signed = slip.paper === null ? [] : [say("The machine signed this slip.")];
    return { ...answer, lines: [...answer.lines, ...signed] };
  }
  const others = alike();
  return {
    shape: "unsure",
    title: say("No ballot has this number."),
    lines: [
      say(
        "First check that the number is from this vote. If there was another vote, such as a " +
          "run-off, look the number up on that vote’s own page.",
      ),
      others.length === 0
        ? say("Check the number again.")
        : say("Did you mean %s?", others.map(grouped).join(" / ")),
      hasSlips
        ? say(
            "If your slip says VOID, no ballot was cast. If it says CAST, RECORDED or TEST, " +
              "keep it and show it to the election officer, because the machine signed it.",
          )
        : say(
            "If you were told that this ballot was recorded, keep its number and tell the " +
              "election officer.",
          ),
    ],
  };
}
