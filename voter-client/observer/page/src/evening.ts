/** A vote's results and doubts, after the run-offs that followed it in a hall (run-off.md §3). */
import { u32 } from "./bytes.ts";
import { doubtsOf } from "./declaration.ts";
import type { Doubt } from "./declaration.ts";
import type { Maths } from "./maths.ts";
import { RUN_OFF } from "./notices.ts";
import { awaitedOf } from "./provisional.ts";
import { registerOf } from "./register_report.ts";
import { nameIn, resultsOf } from "./results.ts";
import type { Lot, Result } from "./results.ts";
import { openSeats } from "./run_off.ts";
import { Phase } from "./state.ts";
import type { Notice, State } from "./state.ts";

interface Won extends Notice {
  readonly vote: number;
  isDoubted?: boolean;
  isUncounted?: boolean;
}

interface Vote {
  readonly state: State;
  readonly count: (won: readonly Won[]) => Result[];
  readonly won: Won[];
  /** The ids of the posts whose winners are not passed on. */
  readonly refused: Set<string>;
}

export const numberOf = ({ state }: Pick<Vote, "state">): number =>
  state.m.hall?.previous?.number ?? 1;

function voteOf(maths: Maths, state: State, language: string): Vote {
  const { m, decisions } = state;
  const seed = state.lotSeed ?? state.signers.y;
  const lot: Lot = (...place) => maths.h("lot", m.id, seed, ...place.map(u32));
  const count = (won: readonly Won[]): Result[] =>
    state.phase === Phase.final ? resultsOf(m, state, language, lot, [...decisions, ...won]) : [];
  return { state, count, won: [], refused: new Set() };
}

function declared({ state, count, won }: Vote, language: string) {
  const results = count(won).map((r, i): Result => {
    const own = won.filter((d) => d.contest === i);
    return { ...r, wonInVote: Object.fromEntries(own.map((d) => [d.option, d.vote])) };
  });
  const register = registerOf(state, results, (names) => nameIn(language, names));
  const doubted = won.filter((d) => d.isDoubted);
  const awaited = awaitedOf(state, results, register, won.filter((d) => d.isUncounted));
  return { results, register, awaited, doubts: doubtsOf(state, results, register, doubted) };
}

/** 3.2, and 3.3 if `before` has the results of `from` without the winners of this `vote`. */
function handOver(from: Vote, to: Vote, before: readonly Result[], vote: number): void {
  const { results, doubts, awaited } = declared(from, "");
  const { posts, hall } = from.state.m;
  for (const contest of to.state.m.countingOrder) {
    const c = to.state.m.posts[contest];
    const at = posts.findIndex(({ id }) => id === c?.id);
    const [r, open] = [results[at], to.count(to.won)[contest]];
    if (!c || !r || !open || !hall?.previous?.runOff?.posts.includes(c.id)) continue;
    const winners = r.ids
      .filter((_, i) => r.status[i] === "elected" && before[at]?.status[i] !== "elected")
      .map((id) => open.ids.indexOf(id))
      .map((option): Won => ({ kind: RUN_OFF, contest, option, texts: [], vote }));
    const gains = (d: Won): boolean =>
      d.option >= 0 &&
      !open.byRunOff.includes(d.option) &&
      to.count([...to.won, d])[contest]?.byRunOff.includes(d.option) === true;
    const isFull = before.length === 0 && openSeats(c, open) < (r.rule?.seats ?? r.seats);
    if (isFull || !winners.every(gains)) from.refused.add(c.id);
    const state = { isDoubted: doubts[at] !== "", isUncounted: awaited[at] === "hand-count" };
    for (const d of winners)
      if (from.refused.has(c.id) || !gains(d)) from.refused.add(c.id);
      else to.won.push({ ...d, ...state });
  }
}

/** `later` has the states of the verified votes that follow this one, in order. */
export function declare(maths: Maths, own: State, later: readonly State[], language: string) {
  const first = voteOf(maths, own, language);
  const votes = [first, ...later.map((state) => voteOf(maths, state, language))];
  for (const last of votes) {
    let [from, before] = [last, [] as Result[]];
    for (;;) {
      const repeated = from.state.m.hall?.previous?.runOff?.vote;
      const to = votes.find((v) => numberOf(v) === repeated);
      if (!to) break;
      const earlier = to.count(to.won);
      handOver(from, to, before, numberOf(last));
      [from, before] = [to, earlier];
    }
  }
  return declared(first, language);
}

export interface EarlierVote {
  readonly title: string;
  /** The results by their index, and the indices in the order of the ballot. */
  readonly results: readonly Result[];
  readonly order: readonly number[];
  readonly doubts: readonly Doubt[];
}

/** The votes before a run-off, as its page lists them (3.6). `all` has the votes from the first. */
export const earlierVotes = (maths: Maths, own: State, all: readonly State[], language: string) =>
  all.slice(0, own.m.hall?.previous?.runOff ? all.indexOf(own) : 0).map(
    (state, i): EarlierVote => ({
      ...declare(maths, state, all.slice(i + 1), language),
      title: nameIn(language, state.m.title),
      order: state.m.countingOrder,
    }),
  );
