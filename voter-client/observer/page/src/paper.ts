/**
 * Parses the QR code on a printed slip, and verifies the kiosk's signature in it against the kiosk
 * keys embedded in the page (formats-kiosk.md 2.5).
 */
import { concat, text, u8, unhex } from "./bytes.ts";
import { signedText } from "./maths.ts";
import { say } from "./say.ts";
import type { Signed } from "./signed.ts";
import type { Fate } from "./slip.ts";
import type { Answer } from "./words.ts";

const NOTHING = new Uint8Array(0);
const FATES = ["CAST", "TESTED", "VOID"];

/** Offsets in the bytes after the ballot number. SIGNED ends the tracker's other 22 bytes, the
 * kiosk number and the sequence number; ELECTION ends the election id. FATE and TOP are the total
 * lengths for the slip's lower and upper half, each of which ends with a signature. */
const SIGNED = 28;
const ELECTION = SIGNED + 32;
const FATE = ELECTION + 64;
const TOP = FATE + 64;

export interface Paper {
  /** "BALLOT" on the slip's upper half; "CAST", "TESTED" or "VOID" on its lower half. */
  readonly word: string;
  readonly kiosk: number;
  readonly purpose: string;
  readonly body: Uint8Array;
  readonly election: Uint8Array;
  readonly signature: Uint8Array;
}

/** Parses a QR code's fields. Returns null if they are malformed, in which case the caller uses
 * only the ballot number. */
export function paperOf(word: string, number: Uint8Array, rest: Uint8Array): Paper | null {
  const fate = FATES.indexOf(word) + 1;
  if (rest.length !== (fate === 0 ? TOP : FATE) || (fate === 0 && word !== "BALLOT")) return null;
  const tracker = concat(number, rest.subarray(0, 22));
  return {
    word,
    kiosk: ((rest[22] as number) << 8) | (rest[23] as number),
    purpose: fate === 0 ? "slip" : "slip-fate",
    body: fate === 0 ? concat(number, rest.subarray(0, SIGNED)) : concat(tracker, u8(fate)),
    election: rest.subarray(SIGNED, ELECTION),
    signature: rest.subarray(-64),
  };
}

/** The kiosk keys embedded in the page: a line with the cipher suite, then one line "NUMBER KEY"
 * for each kiosk. */
export class Kiosks {
  private readonly suite: string;
  private readonly keys: ReadonlyMap<number, string>;

  constructor(
    lines: string,
    private readonly verify: (signed: Signed) => Promise<boolean> | boolean,
  ) {
    const [suite = "", ...rest] = lines.trim().split("\n");
    this.suite = suite;
    this.keys = new Map(
      rest.map((line) => line.split(" ")).map(([n, key]) => [Number(n), key ?? ""]),
    );
  }

  async signed(paper: Paper): Promise<boolean> {
    const key = this.keys.get(paper.kiosk);
    if (key === undefined) return false;
    const message = signedText(
      paper.purpose,
      text(this.suite),
      paper.election,
      NOTHING,
      paper.body,
    );
    return this.verify({ key: unhex(key), message, signature: paper.signature });
  }
}

/** Whether the ballot's status in the public record contradicts the one on the signed slip. */
function isContradicted(word: string, found: Fate): boolean {
  return word === "VOID" || (word !== "BALLOT" && (word === "TESTED") !== (found === "tested"));
}

/** The answer for a slip that has a bad signature, contradicts the public record, or is void.
 * Returns null if the ordinary answer for its ballot number applies. */
export async function judge(
  paper: Paper,
  found: Fate | undefined,
  kiosks: Kiosks,
): Promise<Answer | null> {
  if (!(await kiosks.signed(paper))) {
    return {
      shape: "no",
      title: say("Machine %s of this election did not sign this slip.", paper.kiosk),
      lines: [
        say("Scan the slip again. If you get the same answer, show it to the election officer."),
      ],
    };
  }
  if (found !== undefined && isContradicted(paper.word, found)) {
    return {
      shape: "no",
      title: say("The machine signed a slip that says %s, but the public record says " +
        "otherwise.", paper.word),
      lines: [say("Keep the slip and the archive: together they are evidence.")],
    };
  }
  if (found === undefined && paper.word === "VOID") {
    return {
      shape: "unsure",
      title: say("This ballot was cancelled, as the slip says."),
      lines: [say("It does not count. The voter was free to cast another ballot.")],
    };
  }
  return null;
}
