/** Recognises a motion by the ids or the words of its answers, as result_words.c does. */
import type { Result } from "./results.ts";

const FOR = /^(yes|for|in favou?r|approve|ja|dafür|oui|pour|sí|a favor)$/;
const AGAINST = /^(no|against|reject|nein|dagegen|non|contre|en contra)$/;
const NEITHER = /^(abstain|abstention|enthaltung|abstención)$/;

/** Converts only ASCII letters to lower case, to match strcasecmp in the C code. */
const lowerCase = (name: string): string => name.replace(/[A-Z]/g, (c) => c.toLowerCase());

export const isAnswer = (name: string): boolean =>
  [FOR, AGAINST, NEITHER].some((answer) => answer.test(lowerCase(name)));

/** The index of the "yes" option of a motion, or -1 if the contest is not a motion. */
export function approvalOf({ options, ids, rule }: Result): number {
  const find = (id: string, answer: RegExp): number =>
    ids.includes(id) ? ids.indexOf(id) : options.findIndex((o) => answer.test(lowerCase(o)));
  const isMotion =
    options.length === (find("abstain", NEITHER) < 0 ? 2 : 3) &&
    rule?.seats === 1 &&
    !rule.budget &&
    !rule.apportion &&
    find("no", AGAINST) >= 0;
  return isMotion ? find("yes", FOR) : -1;
}

export const isCarried = (r: Result): boolean => r.status[approvalOf(r)] === "elected";
