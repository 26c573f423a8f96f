/**
 * Decodes the choices that audited ballots revealed, as the text that site/slip.c embeds.
 *
 * Fields are separated by tabs. Each contest has a line with "places", "points" or "marks", its
 * title and its options. Each ballot then has a line with its number and one field per contest: the
 * contest's index, followed by "blank", "invalid" or OPTION=VALUE pairs. Place 0 means last.
 */
import type { Contest, Style } from "./contests.ts";
import type { Manifest } from "./manifest.ts";
import { decodeRanking } from "./ranked.ts";
import type { Result } from "./results.ts";

export interface Opening {
  readonly number: string;
  readonly style: number;
  readonly values: readonly number[];
}

function placesOfPairs(c: Contest, named: number, values: readonly number[]): string[] {
  const pairs = c.orders.filter((_, i) => values[i] === 1);
  return c.options
    .map((_, option) => ({
      option,
      wins: pairs.some(([winner]) => winner === option),
      ahead: pairs.filter(([, loser]) => loser === option).length,
    }))
    .filter(({ option, wins }) => wins || option < named)
    .sort((a, b) => a.ahead - b.ahead)
    .map(({ option, wins, ahead }) => `${option}=${!wins && ahead > 0 ? 0 : ahead + 1}`);
}

function choicesOf(c: Contest, named: number, values: readonly number[]): string[] {
  if (c.isRanked && !c.isCompared) {
    const ranking =
      c.rankings > 0
        ? decodeRanking(values, c.options.length, c.ranks)
        : (c.orders[values.indexOf(1)] ?? []);
    if (ranking === null) return ["invalid"];
    return ranking.length === 0 ? ["blank"] : ranking.map((option, i) => `${option}=${i + 1}`);
  }
  if (c.blank && values[0] === 1) return ["blank"];
  if (c.isRanked) return placesOfPairs(c, named, values);
  return values.slice(Number(c.blank)).flatMap((n, option) => (n > 0 ? [`${option}=${n}`] : []));
}

function lineOf(m: Manifest, results: readonly Result[], opening: Opening): string {
  const values = [...opening.values];
  const fields = (m.styles[opening.style] as Style).contests.map((index) => {
    const c = m.contests[index] as Contest;
    const own = values.splice(0, c.rankings > 0 ? c.width : c.choices + Number(c.blank));
    return [index, ...choicesOf(c, results[index]?.named ?? 0, own)].join(" ");
  });
  return [opening.number, ...fields].join("\t");
}

export function openedText(
  m: Manifest,
  results: readonly Result[],
  openings: readonly Opening[],
): string {
  if (openings.length === 0) return "";
  const contests = results.slice(0, m.contests.length).map(({ title, options, named }, i) => {
    const { isRanked, arePoints } = m.contests[i] as Contest;
    const names = options.map((name, option) => (option < named ? name : ""));
    return [isRanked ? "places" : arePoints ? "points" : "marks", title, ...names].join("\t");
  });
  return [...contests, ...openings.map((opening) => lineOf(m, results, opening))].join("\n");
}
