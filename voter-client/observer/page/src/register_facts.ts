/** The sentences about the register, as common/explain/result_register.c words them. */
import { isolate } from "./bidi.ts";
import { exactly, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import type { Author, Register } from "./register_report.ts";
import type { Result } from "./results.ts";
import { counted, say } from "./say.ts";

type District = Register["districts"][number];

function warning({ surplus: n, doubts }: Register, isInDoubt: boolean): string {
  if (doubts.includes("close"))
    return say(counted(
      "%u extra ballot could have decided this result.",
      "%u extra ballots could have decided this result.", n), n);
  if (doubts.includes("untested"))
    return say(counted(
      "%u extra ballot may have mattered to this result.",
      "%u extra ballots may have mattered to this result.", n), n);
  if (isInDoubt)
    return say(counted("%u extra ballot was cast.", "%u extra ballots were cast.", n), n);
  return say(counted(
    "%u extra ballot was cast, too few to change an outcome.",
    "%u extra ballots were cast, too few to change an outcome.", n), n);
}

function doubtOf(doubt: string | undefined, title: string): string[] {
  if (doubt === "close") return [say("The outcome of “%s” is close enough to be in doubt.", title)];
  if (doubt !== "untested") return [];
  return [say("The effect on “%s” cannot be calculated for its kind of count.", title)];
}

function whoStated(d: District, author: Author): string {
  const name = isolate(author.name);
  if (author.value !== d.leading) return say("%s stated %u instead.", name, author.value);
  if (d.authors.every((one) => one.value !== d.leading || one.isOrganiser))
    return say("Only the organiser, %s, stated the number of signatures.", name);
  if (author.isOrganiser) return say("The organiser, %s, stated the number of signatures.", name);
  return author.isWitness
    ? say("%s, a trustee, vouches for the number of signatures.", name)
    : say("%s, an official, stated the number of signatures.", name);
}

/** A person who has said the same in two roles appears once. */
function distinct({ authors }: District): Author[] {
  const key = (a: Author): string => [a.value, a.first, a.withoutCard, a.name].join();
  return authors.filter((a, i) => authors.findIndex((one) => key(one) === key(a)) === i);
}

function presenceOf(d: District): string[] {
  if (d.present === null) return [];
  const [least, most] = d.present;
  const all = counted("%u member counts as present.", "%u members count as present.", least);
  return (least === most ? [say(all, least)] : []).concat(
    distinct(d).flatMap(({ name, value, withoutCard }) => {
      const n = value + withoutCard;
      const own = counted("%s stated that %u was present.", "%s stated that %u were present.", n);
      return n === least && n === most ? [] : say(own, isolate(name), n);
    }),
  );
}

function authorsOf(d: District): string[] {
  return distinct(d)
    .flatMap((a) => [
      whoStated(d, a),
      ...(a.first === a.value ? [] : [say("%s had first stated %u.", isolate(a.name), a.first)]),
    ])
    .concat(d.isWitnessed ? [] : say("No independent trustee has confirmed it."));
}

function difference({ ballots, leading }: District): string {
  const n = Math.abs(ballots - leading);
  if (n === 0) return say("The numbers are equal.");
  return leading < ballots
    ? say(counted(
      "There is %u more ballot than signatures.",
      "There are %u more ballots than signatures.", n), n)
    : say(counted(
      "There is %u more signature than ballots.",
      "There are %u more signatures than ballots.", n), n);
}

function numbersOf(d: District): string[] {
  const cast = say(counted("%u ballot was cast.", "%u ballots were cast.", d.ballots), d.ballots);
  if (d.authors.length === 0)
    return [
      cast,
      say(
        "This copy of the record has no count of the register, so nobody is known to have " +
          "compared the two.",
      ),
    ];
  const signed = counted(
    "The register has %u signature.", "The register has %u signatures.", d.leading);
  return [cast, say(signed, d.leading), difference(d), ...authorsOf(d)];
}

export function registerFacts(
  register: Register | null,
  results: readonly Result[],
  isInDoubt: boolean,
): Fact[] {
  if (register === null) return [];
  const { surplus, doubts, districts, lost } = register;
  const hidden = counted(
    "%u ballot that a kiosk lost can hide an extra one from this comparison.",
    "%u ballots that kiosks lost can hide as many extra ones from this comparison.", lost);
  return [
    ...(surplus > 0 ? [warning(register, isInDoubt)] : []),
    ...results.flatMap(({ title }, i) => doubtOf(doubts[i], title)),
    ...districts.flatMap((d) => [
      ...(districts.length > 1 ? [say("District “%s”:", d.name)] : []),
      ...numbersOf(d),
      ...presenceOf(d),
    ]),
    ...(lost > 0 ? [say(hidden, lost)] : []),
  ].map((text) => required(exactly("register", text)));
}
