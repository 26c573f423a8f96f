/**
 * The facts that site/reconciliation.c and turnout.c put on a page: what happened to the ballots,
 * and at which kiosks and in which hours people voted.
 */
import { sum } from "./allocation.ts";
import type { Booth, Day } from "./day.ts";
import { exactly, inSentence, labelled, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { hoursText, momentText } from "./moment.ts";
import type { Report } from "./report.ts";
import { partOf } from "./result_query.ts";
import { auditFacts } from "./risk.ts";
import { number, say } from "./say.ts";

/** Kiosks or hours that are merged into one table row, so that it covers enough ballots. */
interface Row<T> {
  readonly of: readonly T[];
  readonly cast: number;
}

/** Merges adjacent rows until each has `least` ballots. Returns [] if there are too few in all. */
function rowsOf<T>(all: readonly Row<T>[], least: number): Row<T>[] {
  const isEnough = (r: Row<T>): boolean => r.cast > 0 && r.cast >= least;
  const joined = (a: Row<T>, b: Row<T>): Row<T> => ({
    of: [...a.of, ...b.of],
    cast: a.cast + b.cast,
  });
  const out: Row<T>[] = [];
  for (const one of all) {
    const last = out.at(-1);
    if (last === undefined || isEnough(last)) out.push(one);
    else out[out.length - 1] = joined(last, one);
  }
  const last = out.at(-1);
  const before = out.at(-2);
  if (last !== undefined && before !== undefined && !isEnough(last))
    out.splice(-2, 2, joined(before, last));
  return out[0] !== undefined && isEnough(out[0]) ? out : [];
}

const boothName = (b: Booth): string => b.label || say("Kiosk %u", b.number);

function kioskFacts({ booths }: Day, least: number): Fact[] {
  const closed = booths.flatMap((b) => (b.said === null ? [] : [{ ...b, said: b.said }]));
  const rows = rowsOf(
    closed.map((b) => ({ of: [b], cast: b.said.cast })),
    least,
  );
  return [
    inSentence("kiosks", number(booths.length)),
    inSentence("unclosed", number(booths.length - closed.length)),
    ...rows.map(({ of, cast }) =>
      exactly(
        "kiosk",
        of.map(boothName).join(", "),
        number(sum(of.map((b) => b.said.tested))),
        number(sum(of.map((b) => b.said.voided))),
        number(cast),
      ),
    ),
  ];
}

/** The longest span, in hours, that the table covers. Later ballots are added to its last hour. */
const HOURS = 24 * 31;

function hourFacts({ hours }: Day, least: number): Fact[] {
  const first = hours[0]?.[0] ?? 0;
  const places = new Map<number, number>();
  for (const [hour, ballots] of hours) {
    const at = Math.min(hour - first, HOURS - 1);
    places.set(at, (places.get(at) ?? 0) + ballots);
  }
  const rows = rowsOf(
    [...places].map(([at, cast]) => ({ of: [at], cast })),
    least,
  );
  return rows.map(({ of, cast }) => {
    const last = of.at(-1) ?? 0;
    const next = last === HOURS - 1 ? null : first + last + 1;
    return exactly("hour", hoursText(first + (of[0] ?? 0), next), number(cast));
  });
}

/** How many rows of the reconciliation table come from the kiosks' own reports. */
const REPORTED_STEPS = 4;

function reconciliationFacts(d: Day): Fact[] {
  const said = d.booths.flatMap((b) => b.said ?? []);
  const total = (of: "cast" | "tested" | "voided"): number => sum(said.map((s) => s[of]));
  const [cast, tested, voided] = [total("cast"), total("tested"), total("voided")];
  const silent = d.booths.length - said.length;
  const figure = (key: string, n: number): Fact => inSentence(key, number(n));
  return [
    inSentence("accounted", number(cast + tested + voided), number(d.live)),
    inSentence("silent", silent),
    ...Array<Fact>(REPORTED_STEPS).fill(inSentence("unreported", silent, d.booths.length)),
    figure("encrypted", cast + tested + voided),
    figure("audited", tested),
    figure("void", voided),
    figure("cast", cast),
    figure("unrecorded", Math.max(0, cast - d.ballots)),
    required(figure("recorded", d.ballots)),
    figure("replaced", d.ballots - d.live),
    labelled(say("Counted"), required(figure("counted", d.live))),
    figure("live", d.live),
    figure("ballots", d.ballots),
  ];
}

export function turnoutFacts(r: Report, d: Day): Fact[] {
  const figures = [number(d.live), number(d.roll), number(partOf(d.live, d.roll), 1)];
  const turnout = labelled(say("Turnout"), required(inSentence("turnout", ...figures)));
  return [
    turnout, // shown next to the first contest
    turnout, // shown again below the reconciliation
    ...(d.weight === null
      ? []
      : [inSentence("weighted-turnout", number(partOf(d.weight.live, d.weight.all), 1))]),
    ...reconciliationFacts(d),
    inSentence("polls", momentText(d.openTime), momentText(d.closeTime)),
    inSentence("minimum", r.publishMin),
    ...kioskFacts(d, r.publishMin),
    ...hourFacts(d, r.publishMin),
    ...auditFacts(r.risk),
  ];
}
