/** A name, figure or outcome that this browser computed, and how a page must state it. */

export interface Fact {
  /** The page's data-fact attribute, after its data-of and a dot if it is about one contest. */
  readonly key: string;
  readonly values: readonly string[];
  /** True: the values occur in this order among any other words.  False: they are all the text. */
  readonly isInSentence: boolean;
  /** A page that leaves it out differs from the archive. */
  readonly isRequired?: boolean;
  /** Another copy of the same election may have other values. */
  readonly isOfCopy?: boolean;
  /** Other texts that are right too. */
  readonly or?: readonly string[];
  /** What it is about, for the list of differences. */
  readonly label?: string;
}

/** false leaves a value out, so that a condition can be written as `isTold && value`. */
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
