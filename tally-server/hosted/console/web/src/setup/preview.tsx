/** A phone-shaped preview of one question of the draft, drawn by the voting page's own code. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { unhex } from "verifier/bytes.ts";
import type { Contest } from "verifier/contests.ts";
import { Question as Answer } from "vote/question.ts";
import { questionView } from "vote/view_question.ts";
import { brandStyle, held } from "../held_pictures.ts";
import { useObserved } from "../hooks.ts";
import type { Store } from "../store.ts";
import type { Draft, Option, Question } from "../types.ts";
import { Button, Note } from "../ui.tsx";
import { language, say } from "../words.ts";
import { Logo } from "./pictures.tsx";
import {
  isPairwise,
  isRanked,
  methodOf,
  optionNames,
  pointsOf,
  seatsOf,
  ticksOf,
} from "./sentences.ts";
import { asked } from "./texts.tsx";

/** The server's reading of a question's `majority_text`. */
type Share = ReturnType<typeof asked>["share"];

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));

/** The signed rules have a share in its lowest terms: 60% is 3/5. */
function reduced({ numerator: n, denominator: d, is_more_than: isMoreThan }: NonNullable<Share>) {
  return { numerator: n / gcd(n, d), denominator: d / gcd(n, d), isMoreThan };
}

/** The question's majority, which the voting page states above the options. */
function outcomeOf(q: Question, share: Share): Contest["outcome"] {
  const base = q.majority_of ?? share?.of ?? "votes";
  const outcome: Partial<NonNullable<Contest["outcome"]>> = {
    needed: share
      ? reduced(share)
      : q.majority_text
        ? "most"
        : (q.majority ?? (q.kind === "motion" ? "half" : "most")),
    of: base === "members" ? "roll" : base,
  };
  return isRanked(q) ? null : (outcome as Contest["outcome"]);
}

/** Converts a draft question to a manifest contest, with the fields that the voting page draws. */
function contestOf(q: Question, tag: string, person: string | null, share: Share): Contest {
  const names = (text = "") => new Map([[tag, text || "…"]]);
  const details = (text = "", link = "") => ({
    description: text ? names(text) : null,
    link: link.startsWith("https://") ? link : null,
  });
  const isMotion = q.kind === "motion";
  const given: Option[] = isMotion ? optionNames(q).map((name) => ({ name })) : (q.options ?? []);
  const arePoints = methodOf(q) === "points";
  const eachMax = arePoints ? pointsOf(q) : 1;
  const contest: Partial<Contest> = {
    title: names(q.text),
    ...details(q.description, q.link),
    options: given.map((o, i) => ({
      id: isMotion ? (i === 0 ? "yes" : "no") : "",
      name: names(o.name),
      ...details(o.statement, o.link),
      cost: 0,
      size: 0,
      person,
      picture: o.picture && held.urls.has(o.picture) ? unhex(o.picture) : null,
    })),
    categories: (isMotion ? [] : (q.groups ?? [])).map(({ name, min, max }) => ({
      id: "",
      name: names(name),
      min: min ?? 0,
      max: max ?? Infinity,
      options: given.flatMap((o, i) => (o.group === name ? [i] : [])),
    })),
    isFormat8: true,
    isRanked: isRanked(q),
    isCompared: isPairwise(q),
    reopen: isMotion ? -1 : (q.options ?? []).findIndex((o) => o.is_reopen),
    noFurtherPlaces: q.no_further_places === true,
    mayBeEqual: isPairwise(q) && q.allows_equal === true,
    ranks: given.length,
    sure: given.length,
    arePoints,
    eachMax,
    min: 1,
    max: isMotion ? 1 : q.choices || (arePoints ? given.length * eachMax : ticksOf(q)),
    seats: isMotion ? 1 : seatsOf(q),
    blank: q.allows_blank ?? true,
    outcome: outcomeOf(q, share),
    budget: null,
    lists: [],
  };
  return contest as Contest;
}

export function drawQuestion(
  q: Question,
  tag: string,
  caption = "",
  isOnePost = false,
  share?: Share,
) {
  language.ballot = [tag];
  const contest = contestOf(q, tag, isOnePost ? "any" : null, share);
  const names = contest.options.map((option) => option.name);
  return { contest, ...questionView(new Answer(contest, names), caption) };
}

export function Preview(p: {
  store: Store;
  draft: Draft;
  current: number;
  show: (index: number) => void;
}) {
  useObserved(held);
  const { questions = [], language: tag = "en" } = p.draft;
  const index = Math.min(p.current, questions.length - 1);
  const { plan } = p.store.election;
  const typed = questions[index];
  const { q, noVote, share } = (typed && asked(typed, index, p.draft, plan)) ?? {};
  const twice = plan?.slate?.twice;
  const isOnePost = p.draft.slate?.one_post && twice?.some((t) => t.questions.includes(index));
  const screen = useRef<HTMLDivElement>(null);
  const shown = JSON.stringify([q, noVote, share, isOnePost, index, questions.length, tag]);
  useLayoutEffect(() => {
    if (q === undefined) return screen.current?.replaceChildren();
    if (noVote) return screen.current?.replaceChildren(say("No vote is held for this post."));
    const caption = say("Question %u of %u", index + 1, questions.length);
    const { contest, fieldset, status } = drawQuestion(q, tag, caption, isOnePost, share);
    // The preview's heading ranks below the console's own heading.
    fieldset.querySelector("h1")?.setAttribute("aria-level", "2");
    screen.current?.replaceChildren(fieldset, status);
    screen.current?.classList.toggle("bare", contest.options.length < 2);
  }, [shown, language.page, held.urls.size]);
  return (
    <aside class="tight sticky preview" aria-label={say("Preview")}>
      <div class="handset branded" style={brandStyle(p.draft.colour)}>
        <b>
          <Logo store={p.store} hash={p.draft.logo} />
          {p.draft.title}
        </b>
        <div class="phone" ref={screen} />
        <div class="end">
          <Button
            look="btn small"
            label={say("Preview the previous question")}
            icon="up"
            isDimmed={index <= 0}
            act={() => p.show(index - 1)}
          />
          <Button
            look="btn small"
            label={say("Preview the next question")}
            icon="down"
            isDimmed={index >= questions.length - 1}
            act={() => p.show(index + 1)}
          />
        </div>
      </div>
      <Note>{say("Try it. Nothing here is counted.")}</Note>
    </aside>
  );
}
