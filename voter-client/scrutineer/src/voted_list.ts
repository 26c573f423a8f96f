/** Reads the server's list of who voted (docs/spec/api.md 3.2), which may come in several files. */
import { say } from "vote/words.ts";
import type { Person } from "./register.ts";
import { addressIn, BadInput, readTable } from "./table.ts";

const STATES = ["online", "paper", "no", "removed"] as const;

export interface Listed extends Person {
  readonly voted: (typeof STATES)[number];
}

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export const hasVoted = ({ voted }: Listed): boolean => voted === "online" || voted === "paper";

function readPart({ name: file, text }: TextFile): Listed[] {
  const rows = readTable(text);
  const start = rows.findIndex(({ cells }) => cells.some((cell) => /^voted$/i.test(cell)));
  const headings = rows[start]?.cells.map((cell) => cell.toLowerCase()) ?? [];
  const places = ["name", "number", "email", "voted"].map((heading) => headings.indexOf(heading));
  if (places.includes(-1))
    throw new BadInput(say("%s is not a list of who voted. Choose the file voted.csv.", file));
  return rows.slice(start + 1).map(({ line, cells }) => {
    // The server puts an apostrophe before text that a spreadsheet would take for a formula.
    const [name = "", number = "", address = "", state = ""] = places.map((i) =>
      cells[i]?.replace(/^\x27(?=[=+@-])/, ""),
    );
    const voted = STATES.find((known) => known === state.toLowerCase());
    if (voted === undefined)
      throw new BadInput(say("Line %u of %s is damaged. Save it from the mail again.", line, file));
    return { name, number, address: addressIn(address), voted };
  });
}

/** The order of the files does not matter, and a second copy of one is ignored. Throws BadInput. */
export function readVotedList(files: readonly TextFile[]): Listed[] {
  const parts = [...new Map(files.map((file) => [file.text, file])).values()];
  const expected = Math.max(...parts.map(({ name }) => Number(/-of-(\d+)/.exec(name)?.[1] ?? 0)));
  if (parts.length < expected)
    throw new BadInput(say("This list has %u parts. Choose all of them together.", expected));
  return parts.sort((a, b) => (a.text < b.text ? -1 : 1)).flatMap(readPart);
}
