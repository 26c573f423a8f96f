/** The description of an election that a trustee reads before agreeing
 * (common/office/consent.h). */

const KINDS = ["term", "contest", "note", "option", "option note", "group", "warning"] as const;

export interface Line {
  /** "language" begins the ballot in one language: its label is the tag, and its text the title. */
  readonly kind: (typeof KINDS)[number] | "language";
  readonly label: string;
  readonly text: string;
}

/** The same lines in each language of the page. */
export type Description = Readonly<Record<string, readonly Line[] | undefined>>;

/** One language's translations, in the same format as in the voting page's words.ts. */
export interface Catalogue {
  readonly plurals: string;
  readonly texts: Readonly<Record<string, readonly string[] | undefined>>;
}

/** Parses a line from module_describe, whose format is documented in module/module.h. */
export function readLine(bytes: Uint8Array): Line {
  const line = new TextDecoder().decode(bytes);
  const [label = "", text = ""] = line.slice(1).split("\t");
  return { kind: KINDS[Number(line[0])] ?? "language", label, text };
}

/** Is a group of ballots so small that the trustee must confirm it separately? */
export const hasSmallGroup = (description: Description): boolean =>
  description["en"]?.some(({ kind }) => kind === "warning") ?? false;
