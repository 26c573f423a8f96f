/** A name, figure or outcome that this browser computed, and how a page must state it. */

export interface Fact {
  /** The element's data-fact attribute. For a contest, it is prefixed with data-of and a dot. */
  readonly key: string;
  readonly values: readonly string[];
  /** If true, the values must occur in this order within the text; if false, they are the whole
   * text. */
  readonly isInSentence: boolean;
  /** If true, a page that omits this fact is reported as differing from the archive. */
  readonly isRequired?: boolean;
  /** If true, the values may differ between valid archives of the same election. */
  readonly isOfCopy?: boolean;
  /** Alternative texts that are also correct. */
  readonly or?: readonly string[];
  /** If true, the page may have its own words where the text has "()". */
  readonly hasAside?: boolean;
  /** The name under which the fact appears in the list of differences. */
  readonly label?: string;
}

/** A value of false is omitted, so an optional value can be written as `condition && value`. */
export type Value = string | number | false | undefined;

const textsOf = (values: readonly Value[]): string[] =>
  values.flatMap((v) => (v === false || v === undefined || v === "" ? [] : [String(v)]));

export const exactly = (key: string, ...values: readonly Value[]): Fact => ({
  key,
  values: textsOf(values),
  isInSentence: false,
});

export const inSentence = (key: string, ...values: readonly Value[]): Fact => ({
  ...exactly(key, ...values),
  isInSentence: true,
});

export const required = (fact: Fact): Fact => ({ ...fact, isRequired: true });
export const ofCopy = (fact: Fact): Fact => ({ ...fact, isOfCopy: true });
export const labelled = (label: string, fact: Fact): Fact => ({ ...fact, label });

/** A row of one of a contest's tables. */
export const row = ({ title }: { title: string }, key: string, cells: readonly Value[]): Fact =>
  labelled(title, required(exactly(key, ...cells)));
