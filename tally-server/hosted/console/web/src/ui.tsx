/** Buttons, cards and status badges. A status always has a word and an icon, not only a colour. */
import type { ComponentChildren } from "preact";
import { Icon } from "./icons.tsx";
import type { Shape } from "./icons.tsx";
import type { Phase, Problem, Summary } from "./types.ts";
import { say } from "./words.ts";

export interface Parent {
  readonly children?: ComponentChildren;
}

interface ButtonProps extends Parent {
  /** CSS classes: "btn", optionally with "go" (primary), "stop" (destructive) or "small"; or
   * "word" (text only), "link", "icon" or "round". */
  readonly look?: string;
  readonly icon?: Shape;
  readonly id?: string;
  /** The click handler. Without it, the button submits its form. */
  readonly act?: () => unknown;
  /** A dimmed button ignores clicks, but keeps the focus. */
  readonly isDimmed?: boolean;
  /** What a screen reader says, if the visible text is not enough. */
  readonly label?: string;
}

export const Button = ({ look = "btn", icon, id, act, isDimmed, label, children }: ButtonProps) => (
  <button
    type={act ? "button" : "submit"}
    class={look}
    id={id}
    aria-disabled={isDimmed}
    aria-label={label}
    title={children === undefined ? label : undefined}
    onClick={(event) => (isDimmed ? event.preventDefault() : void act?.())}>
    {icon && <Icon shape={icon} />}
    {children}
  </button>
);

/** A panel with an optional title. `beside` is shown at the end of the title's line, if any. */
export const Card = (p: Parent & { title?: string; beside?: ComponentChildren; look?: string }) => (
  <section class={`card ${p.look ?? ""}`}>
    {p.title !== undefined && (
      <div class="line wrap">
        <h2 class="grow">{p.title}</h2>
        {p.beside}
      </div>
    )}
    {p.children}
  </section>
);

export const Note = ({ children }: Parent) => <p class="note">{children}</p>;

export const Paragraphs = ({ texts }: { texts: readonly string[] | undefined }) => (
  <>{texts?.map((text, i) => <p key={i}>{text}</p>)}</>
);

/** What a choice gives and what it risks, with equal weight. */
export const Tradeoff = ({ gain, risk }: { gain: string; risk: string }) => (
  <>
    <span>
      <b class="block good">{say("What you gain")}</b> {gain}
    </span>
    <span>
      <b class="block bad">{say("The catch")}</b> {risk}
    </span>
  </>
);

/** A shaded box with an icon, for a remark inside a card or dialog. */
export const Inset = ({
  icon,
  isWarning,
  children,
}: Parent & { icon: Shape; isWarning?: boolean }) => (
  <div class={isWarning ? "inset said warn" : "inset said"}>
    <Icon shape={icon} />
    <div class="grow">{children}</div>
  </div>
);

/** Something that needs attention. The children are its buttons. */
export const Alert = ({
  what,
  next,
  icon = "warning",
  children,
}: Parent & Pick<Problem, "what"> & { next?: string | undefined; icon?: Shape }) => (
  <div class={icon === "warning" ? "alert" : "alert calm"}>
    <Icon shape={icon} />
    <p class="grow">
      <b>{what}</b> {next}
    </p>
    {children}
  </div>
);

/** Why something failed, and the remedy. */
export const Failure = ({ error }: { error: Problem | null | undefined }) =>
  error ? (
    <p class="error said" role="alert">
      <Icon shape="warning" />
      <span>
        {error.what} {error.next}
      </span>
    </p>
  ) : null;

type Tone = "" | "open" | "yes" | "wait" | "blue" | "no";
/** What a status badge (Chip) shows: its colour, icon and text. */
export type Sign = readonly [Tone, Shape, string];

export const Chip = ({ sign: [tone, shape, text] }: { sign: Sign }) => (
  <span class={`chip ${tone}`}>
    <Icon shape={shape} />
    {text}
  </span>
);

function phaseSign(phase: Phase): Sign {
  const signs: Partial<Record<Phase, Sign>> = {
    draft: ["", "pen", say("Draft")],
    open: ["open", "dot", say("Voting open")],
    closed: ["blue", "lock", say("Being counted")],
    counting: ["blue", "lock", say("Being counted")],
    final: ["yes", "tick", say("Counted")],
    cancelled: ["no", "stop", say("Cancelled")],
    failed: ["no", "warning", say("Failed")],
  };
  return signs[phase] ?? ["blue", "clock", say("Getting ready")];
}

export const isOver = (phase: Phase): boolean => ["final", "cancelled", "failed"].includes(phase);

export const isBeforeVoting = (phase: Phase): boolean =>
  !isOver(phase) && !["open", "closed", "counting"].includes(phase);

/** A CSS percentage between 0% and 100%. */
export const share = (part: number, whole: number): string =>
  `${Math.max(0, Math.min(100, (100 * part) / (whole || 1)))}%`;

/** A bar for a figure that is also given as text. `mark` is a threshold on the same scale. */
export const Meter = (p: {
  part: number;
  whole: number;
  look?: string;
  mark?: number | undefined;
}) => (
  <span class={`meter ${p.look ?? ""}`}>
    <i style={{ width: share(p.part, p.whole) }} />
    {p.mark ? <u style={{ left: share(p.mark, p.whole) }} /> : null}
  </span>
);

/** The codes of the problems that keep members from voting. */
const STOPS_VOTING = ["keys-lost", "clock", "stopped", "chain-halted", "unreachable"];

/** The sign of the election's phase, unless voting is open and members cannot vote. */
export function electionSign({ phase, stage, problem }: Summary): Sign {
  if (stage === "typing") return ["blue", "clock", say("Waiting for the tellers")];
  return phase === "open" && STOPS_VOTING.includes(problem?.code ?? "")
    ? ["no", "warning", say("Voting is interrupted")]
    : phaseSign(phase);
}
