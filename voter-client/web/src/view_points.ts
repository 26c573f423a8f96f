/** The controls that give points to one option. */
import { el, roundButton, setDimmed } from "./dom.ts";
import type { Question } from "./question.ts";
import { count, say } from "./words.ts";

/** Above this many points for one option, the number can also be typed. */
const TYPED_POINTS = 10;

interface Parent {
  /** For each option whose typed points were refused: tries them again, and says if they fit. */
  readonly refused: Map<number, () => boolean>;
  update(message: string, problem?: string): void;
}

/** `update` makes the controls show the current answer. */
export function pointsControls(view: Parent, q: Question, option: number, name: string) {
  const set = (value: number): boolean => {
    const fits = q.set(option, value);
    if (fits) {
      view.refused.delete(option);
      view.update(count("%u point for %s.", "%u points for %s.", value, name));
    } else if (value >= 0 && value <= q.eachMax)
      view.update("", say("Not enough points are left. Remove some first."));
    else view.update("", say("Each can have 0 to %u points.", q.eachMax));
    return fits;
  };
  const less = roundButton(`less-${option}`, "minus", say("One point less for %s", name), () =>
    set(q.of(option) - 1),
  );
  const more = roundButton(`more-${option}`, "plus", say("One point more for %s", name), () =>
    set(q.of(option) + 1),
  );
  const typed = el("input", {
    type: "text",
    inputmode: "numeric",
    id: `points-${option}`,
    autocomplete: "off",
    "aria-label": say("Points for %s", name),
  });
  // A refused number stays in its field, so that the voter cannot go on without noticing.
  const setTyped = (): boolean => {
    view.refused.set(option, setTyped);
    return set(/^\s*\d*\s*$/.test(typed.value) ? Number(typed.value) : NaN);
  };
  typed.onchange = () => void setTyped();
  const shown = q.eachMax > TYPED_POINTS ? typed : el("b", { class: "points" });
  const controls = el("div", { class: "controls" }, less, shown, more);
  const update = (): void => {
    if (!view.refused.has(option)) typed.value = shown.textContent = String(q.of(option));
    typed.setAttribute("aria-invalid", String(view.refused.has(option)));
    setDimmed(less, q.of(option) === 0);
    setDimmed(more, q.of(option) === q.eachMax || q.total === q.max);
  };
  return { controls, update };
}
