/** The screen of one contest. */
import type { Details } from "verifier/details.ts";
import type { Manifest } from "verifier/manifest.ts";
import type { Names } from "verifier/members.ts";
import { el, heading, named, note, p, quoted, roundButton, setDimmed } from "./dom.ts";
import type { Child } from "./dom.ts";
import { WHOLE_CONTEST } from "./election.ts";
import { photograph } from "./pictures.ts";
import type { Question } from "./question.ts";
import { pointsControls } from "./view_points.ts";
import {
  abstention,
  amount,
  descriptionOf,
  details,
  lastPlace,
  noticesOf,
  otherPosts,
  progress,
  rule,
  ruleNotes,
  seatsToFill,
  splitTitle,
  tooFew,
} from "./view_rules.ts";
import { folded, hasAddress } from "./view_text.ts";
import { say, textOf } from "./words.ts";

class QuestionView {
  readonly status = el("p", { id: "status", role: "status" });
  readonly list = el("div", { class: "options" });
  /** Callbacks that each update one control to show the current answer. */
  private readonly updates: (() => void)[] = [];
  /** The options' descriptions, cached so that they stay expanded when a ranking is redrawn. */
  private readonly statements: (Child[] | undefined)[] = [];
  readonly refused = new Map<number, () => boolean>();

  constructor(private readonly q: Question, private readonly m?: Manifest) {}

  /** `message` confirms the last action; `problem` explains why it was refused. */
  update(message = "", problem = ""): void {
    for (const update of this.updates) update();
    const areAllTied = this.q.contest.mayBeEqual && this.q.state !== "full" && this.q.total > 0;
    const state = areAllTied
      ? say("All have the same points: it counts as left blank.")
      : progress(this.q);
    // One line is shown. A screen reader hears both.
    const [shown, heard] =
      message !== "" && this.q.kind === "order" ? [message, state] : [state, message];
    const unseen = el("span", { class: "unseen" }, ` ${heard}`);
    this.status.replaceChildren(...(problem === "" ? [shown, unseen] : [problem]));
    this.status.className = problem === "" ? "" : "problem";
  }

  private nameOf(option: number): string {
    return textOf(this.q.names[option] as Names);
  }

  /** The photograph, and the name with its categories, cost and notices. */
  private label(option: number): Node {
    const { budget, categories, options } = this.q.contest;
    const cost = budget === null ? "" : amount(options[option]?.cost ?? 0, budget.unit);
    const name = el(
      "span",
      { class: "name" },
      quoted(this.nameOf(option)),
      ...(this.m ? otherPosts(this.m, this.q.contest, option) : []),
      ...categories
        .filter((category) => category.options.includes(option))
        .map(({ name }) => el("span", { class: "note" }, " ", named(name))),
      cost === "" ? null : el("span", { class: "note" }, " ", cost),
      ...noticesOf(this.q, option),
    );
    const both = new DocumentFragment();
    both.append(photograph(this.q.contest, option) ?? "", name);
    return both;
  }

  private box(option: number, row: HTMLElement, look = ""): HTMLElement {
    const d = this.q.contest.options[option] as Details;
    this.statements[option] ??= folded(this.nameOf(option), descriptionOf(d), details(d));
    if (this.statements[option][0] instanceof HTMLDetailsElement) look += " has-more";
    return el("div", { class: `option ${look}` }, row, ...this.statements[option]);
  }

  /** A withdrawn option keeps its place, but has no control. */
  private barred(option: number): HTMLElement | null {
    if (!this.q.isBarred(option)) return null;
    return this.box(option, el("div", { class: "row" }, this.label(option)));
  }

  private tick(id: string, label: Node, isOn: () => boolean, set: (on: boolean) => void) {
    const isRadio = this.q.kind === "choose" && this.q.max === 1 && this.q.contest.min === 1;
    const type = isRadio ? "radio" : "checkbox";
    const input = el("input", { type, id, name: "answer", autocomplete: "off" });
    input.onchange = () => set(input.checked);
    this.updates.push(() => {
      input.checked = isOn();
      input.closest(".option")?.classList.toggle("on", isOn());
    });
    return el("label", { class: "row" }, input, label);
  }

  private choice(option: number): HTMLElement {
    const { q } = this;
    const set = (isOn: boolean): void => {
      if (q.max === 1) q.clear();
      if (q.set(option, Number(isOn))) this.update();
      else this.update("", say("You can choose at most %u. Remove one first.", q.max));
    };
    return this.box(
      option,
      this.tick(`option-${option}`, this.label(option), () => q.of(option) > 0, set),
      "compact",
    );
  }

  private points(option: number): HTMLElement {
    const { controls, update } = pointsControls(this, this.q, option, this.nameOf(option));
    const box = this.box(option, el("div", { class: "row" }, this.label(option), controls));
    this.updates.push(update, () => box.classList.toggle("on", this.q.of(option) > 0));
    return box;
  }

  /** Changes the ranking, and puts the focus on the button with the id `focus`. */
  private rank(ranking: number[], option: number, focus: string): void {
    const { q } = this;
    if (!q.rank(ranking)) {
      this.update("", lastPlace(q) || say("You can choose at most %u. Remove one first.", q.max));
      return;
    }
    const name = this.nameOf(option);
    const last = q.total === q.max ? lastPlace(q) : "";
    const isTapped = document.querySelector("button:focus-visible") === null;
    this.update(
      q.of(option) === 0
        ? say("%s was removed.", name)
        : `${say("%s is now number %u.", name, q.of(option))} ${last}`.trim(),
    );
    document.getElementById(focus)?.focus({ preventScroll: isTapped });
  }

  private ranked(option: number, at: number, ranking: readonly number[]): HTMLElement {
    const name = this.nameOf(option);
    const others = ranking.filter((o) => o !== option);
    const above = Math.max(0, at - 1);
    const up = roundButton(`up-${option}`, "up", say("Move %s up", name), () =>
      this.rank([...others.slice(0, above), option, ...others.slice(above)], option, up.id),
    );
    const remove = roundButton(`remove-${option}`, "remove", say("Remove %s", name), () =>
      this.rank(others, option, `add-${option}`),
    );
    setDimmed(up, at === 0);
    const row = el(
      "div",
      { class: "row" },
      el("b", { class: "rank" }, String(at + 1)),
      this.label(option),
      el("div", { class: "controls" }, up, remove),
    );
    return this.box(option, row, "on ranked");
  }

  private unranked(option: number, at: number, rest: readonly number[]): HTMLElement {
    const { q } = this;
    const next = `add-${rest[at + 1] ?? rest[at - 1] ?? option}`;
    const add = roundButton(`add-${option}`, "plus", say("Add %s", this.nameOf(option)), () =>
      this.rank([...q.ranking, option], option, next),
    );
    setDimmed(add, q.total === q.max);
    const row = el("div", { class: "row" }, add, this.label(option));
    return this.box(option, row, "compact unranked");
  }

  private drawRanking(): void {
    const { ranking, shown } = this.q;
    const rest = shown.filter((o) => !ranking.includes(o) && !this.q.isBarred(o));
    const title = (text: string): HTMLElement[] =>
      ranking.length === 0 ? [] : [el("h2", { class: "unseen" }, text)];
    this.list.replaceChildren(
      ...title(say("Your ranking")),
      ...ranking.map((option, at) => this.ranked(option, at, ranking)),
      ...title(say("Not ranked")),
      ...rest.map((option, at) => this.unranked(option, at, rest)),
      ...shown.flatMap((option) => this.barred(option) ?? []),
    );
  }

  /** With party lists, candidates are grouped under their list. */
  private drawOptions(): void {
    const { shown, kind, contest } = this.q;
    const row = (o: number): HTMLElement =>
      this.barred(o) ?? (kind === "points" ? this.points(o) : this.choice(o));
    const lists = new Set(shown.flatMap((o) => contest.lists.filter((l) => l.options.includes(o))));
    if (lists.size === 0) this.list.append(...shown.map(row));
    for (const { name, options } of lists) {
      const members = shown.filter((o) => options.includes(o));
      this.list.append(el("h2", {}, named(name)), ...members.map(row));
    }
  }

  draw(position: string, isMeeting: boolean): HTMLElement {
    const { q } = this;
    const c = q.contest;
    if (q.kind === "order") this.updates.push(() => this.drawRanking());
    else this.drawOptions();
    const setBlank = (isOn: boolean): void => {
      q.setBlank(isOn);
      this.refused.clear();
      this.update();
    };
    const blank = this.tick(
      "blank",
      el("span", { class: "name" }, say("Leave blank")),
      () => q.isBlank,
      setBlank,
    );
    blank.querySelector("input")?.setAttribute("aria-describedby", "abstention");
    const hasLinks = [c, ...c.options].some((d) => d.link !== null || hasAddress(descriptionOf(d)));
    const [title, terms] = isMeeting ? splitTitle(textOf(c.title)) : [textOf(c.title)];
    const fieldset = el(
      "fieldset",
      { "aria-describedby": "rule" },
      el("legend", {}, el("span", { class: "note" }, position), heading(quoted(title))),
      terms === undefined ? null : note(quoted(terms)),
      ...noticesOf(q, WHOLE_CONTEST),
      ...details(c),
      c.budget === null
        ? null
        : p(say("The budget is %s.", amount(c.budget.amount, c.budget.unit))),
      ...ruleNotes(q).map((text) => note(text)),
      el("p", { id: "rule" }, [...seatsToFill(q), rule(q)].join(" ")),
      this.list,
      c.blank ? el("div", { class: "option apart" }, blank) : null,
      abstention(q) === "" ? null : el("p", { id: "abstention", class: "note" }, abstention(q)),
      hasLinks
        ? note(
            say(
              "Links open in a new tab. Their content is not part of the signed ballot, " +
                "and the linked site can see your visit.",
            ),
          )
        : null,
    );
    this.update();
    return fieldset;
  }
}

/** `accept` says whether the answer is allowed, and otherwise tells the voter what is missing. */
export function questionView(
  q: Question,
  position: string,
  isMeeting = false,
  m?: Manifest,
): { fieldset: HTMLElement; status: HTMLElement; accept: () => boolean } {
  const view = new QuestionView(q, m);
  const accept = (): boolean => {
    for (const [option, tryAgain] of [...view.refused])
      if (!tryAgain()) {
        document.getElementById(`points-${option}`)?.focus();
        return false;
      }
    // Below a long motion, the voter may not have seen the options yet.
    const top = (element: Element): number => element.getBoundingClientRect().top;
    const isUnseen = top(view.list) > top(view.status);
    if (isUnseen && q.contest.description !== null && q.total === 0 && !q.isBlank) {
      view.list.querySelector<HTMLElement>("input, button")?.focus();
      view.list.scrollIntoView();
      return false;
    }
    if (q.state === "too few") view.update("", tooFew(q));
    return q.state !== "too few";
  };
  return { fieldset: view.draw(position, isMeeting), status: view.status, accept };
}
