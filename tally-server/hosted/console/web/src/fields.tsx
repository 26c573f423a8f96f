/**
 * Form controls. Each has a JSON pointer, `at`, which gives its id and selects the problems that
 * are shown below it.
 */
import { createContext } from "preact";
import type { ComponentChildren } from "preact";
import { useContext, useRef, useState } from "preact/hooks";
import { Icon } from "./icons.tsx";
import { pasteWithMeaning } from "./paste.ts";
import { measure } from "./text_limit.ts";
import type { Problem } from "./types.ts";
import type { Parent } from "./ui.tsx";
import { say } from "./words.ts";

export const Problems = createContext<readonly Problem[]>([]);

export const idOf = (at: string): string => `f${at.replaceAll("/", "-")}`;

/** Focuses the control at this pointer, or else the nearest one that contains it. */
export function focusField(at: string): void {
  for (let id = idOf(at); id.includes("-"); id = id.slice(0, id.lastIndexOf("-"))) {
    const element = document.getElementById(id);
    if (element === null) continue;
    element.closest("details")?.setAttribute("open", "");
    const control = element.querySelector<HTMLElement>("input:not([accept]), select, textarea");
    (control ?? element.querySelector("button") ?? element).focus();
    return;
  }
}

/** The attributes of the control at this pointer, and the element that shows its problems.
 * `own` is an error that the control found itself. It replaces them, and is a live alert. */
export function useField(at: string, own = "") {
  const found = useContext(Problems).filter((problem) => problem.field === at);
  const text = own || found.map((problem) => `${problem.what} ${problem.next ?? ""}`).join(" ");
  const id = idOf(at);
  const attributes = { id, "aria-describedby": text ? `${id}.error` : undefined };
  const message = text && (
    <p class="error said" id={`${id}.error`} role={own ? "alert" : undefined}>
      <Icon shape="warning" />
      <span>{text}</span>
    </p>
  );
  return {
    attributes,
    control: { ...attributes, "aria-invalid": text ? true : undefined },
    message,
  };
}

interface Labelled {
  readonly at: string;
  readonly label: string;
  /** Classes of the field. "bare" shows the label only to screen readers. */
  readonly look?: string;
  readonly hint?: string;
}

const Field = ({ at, label, look, hint, children }: Labelled & Parent) => (
  <div class={`field ${look ?? ""}`}>
    <label for={idOf(at)}>
      {label} {hint && <span class="note">{hint}</span>}
    </label>
    {children}
  </div>
);

interface TextProps extends Labelled {
  readonly value: string | undefined;
  /** May return why the text cannot be used. The field then shows the text and the reason. */
  readonly set: (text: string) => unknown;
  readonly mode?: "email" | "numeric" | "search";
  /** The field asks for the user's own address, which the browser may fill in. */
  readonly isOwn?: boolean;
  readonly rows?: number;
  readonly maxBytes?: number;
  readonly placeholder?: string;
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  readonly onPaste?: (event: ClipboardEvent) => void;
}

export function Text(p: TextProps) {
  const [refused, setRefused] = useState<{ text: string; why: string } | null>(null);
  const [warning, setWarning] = useState("");
  const { excess, room } = p.maxBytes ? measure(p.value ?? "", p.maxBytes) : {};
  const { control, message } = useField(p.at, refused?.why ?? excess);
  const shared = {
    ...control,
    value: refused?.text ?? p.value ?? "",
    "data-refused": refused ? "" : undefined,
    dir: "auto" as const,
    placeholder: p.placeholder,
    autocomplete: p.isOwn ? "email" : "off",
    onKeyDown: p.onKeyDown,
    onPaste: (event: ClipboardEvent) => {
      setWarning(pasteWithMeaning(event, Boolean(p.rows) && !p.onPaste && !p.mode));
      if (!event.defaultPrevented) p.onPaste?.(event);
    },
    onInput: (event: Event) => {
      const text = (event.target as HTMLInputElement).value;
      const why = p.set(text);
      setRefused(typeof why === "string" ? { text, why } : null);
    },
  };
  const literal = p.mode && ({ autocapitalize: "off", spellcheck: false } as const);
  return (
    <Field {...p}>
      {p.rows ? (
        <textarea {...shared} rows={p.rows} />
      ) : (
        <input type="text" inputMode={p.mode} {...shared} {...literal} />
      )}
      {warning && p.value && (
        <p class="said" role="alert">
          <Icon shape="warning" />
          <span>{warning}</span>
        </p>
      )}
      {message || (p.rows && room && <p class="note">{room}</p>)}
    </Field>
  );
}

/** A whole number. An empty field is null. */
export function Numeric(
  p: Labelled & {
    value: number | null | undefined;
    max: number;
    set: (n: number | null) => void;
    placeholder?: string;
  },
) {
  const set = (typed: string): string | null => {
    const text = typed.trim();
    if (!/^\d*$/.test(text) || Number(text) > p.max)
      return say("Enter a whole number up to %u.", p.max);
    p.set(text === "" ? null : Number(text));
    return null;
  };
  return (
    <Text
      {...p}
      look={`number ${p.look ?? ""}`}
      mode="numeric"
      value={String(p.value ?? "")}
      set={set}
    />
  );
}

export type Choices<T> = readonly (readonly [T, string])[];

interface ChoiceProps<T> extends Labelled {
  readonly value: T | null | undefined;
  readonly choices: Choices<T>;
  readonly set: (value: T) => void;
}

/** While `value` is none of the choices, the menu asks for one. */
export function Select<T>(p: ChoiceProps<T>) {
  const { control, message } = useField(p.at);
  const index = p.choices.findIndex(([value]) => value === p.value);
  const hasPrompt = useRef(false); // It stays, because WebKit drops a change event if options move.
  hasPrompt.current ||= index < 0;
  const onChange = (event: Event): void => {
    const choice = p.choices[Number((event.target as HTMLSelectElement).value)];
    if (choice) p.set(choice[0]);
  };
  return (
    <Field {...p}>
      <select {...control} value={String(index)} onChange={onChange}>
        {hasPrompt.current && (
          <option value="-1" disabled={index >= 0}>
            {say("Please choose")}
          </option>
        )}
        {p.choices.map(([, text], i) => (
          <option key={i} value={String(i)}>
            {text}
          </option>
        ))}
      </select>
      {message}
    </Field>
  );
}

/** A fieldset of controls with one label. It shows the problems that concern the whole group. */
export function Group({ at, label, look, children }: Labelled & Parent) {
  const { attributes, message } = useField(at);
  return (
    <fieldset {...attributes} class={`field ${look ?? ""}`}>
      <legend>{label}</legend>
      {children}
      {message}
    </fieldset>
  );
}

/** A row of short radio buttons. */
export const Pick = <T extends string>(p: ChoiceProps<T>) => (
  <Group {...p}>
    <div class="pick">
      {p.choices.map(([value, text]) => (
        <label key={value} class={value === p.value ? "on" : ""}>
          <input
            type="radio"
            name={p.at}
            id={idOf(`${p.at}/${value}`)}
            checked={value === p.value}
            onChange={() => p.set(value)}
          />
          <Icon shape="tick" />
          {text}
        </label>
      ))}
    </div>
  </Group>
);

interface TickProps extends Parent {
  readonly at: string;
  readonly label: ComponentChildren;
  readonly isOn: boolean;
  readonly isDisabled?: boolean;
  readonly set: (isOn: boolean) => void;
  /** The pointer of a radio button's group. Without it, this is a check box. */
  readonly group?: string;
}

const Box = (p: TickProps) => (
  <input
    type={p.group ? "radio" : "checkbox"}
    name={p.group}
    id={idOf(p.at)}
    checked={p.isOn}
    disabled={p.isDisabled}
    onChange={(event) => p.set(event.currentTarget.checked)}
  />
);

export const Tick = (p: TickProps) => (
  <label class="line tick">
    <Box {...p} />
    <span>{p.label}</span>
  </label>
);

/** The ticked items after one check box has changed. */
export const toggled = <T,>(items: readonly T[], item: T, isOn: boolean): T[] =>
  isOn ? [...items, item] : items.filter((other) => other !== item);

/** A large radio button or check box. The children explain it. */
export const Choice = (p: TickProps) => (
  <label class={p.isOn ? "choice on" : "choice"}>
    <span class="line">
      <Box {...p} />
      <b>{p.label}</b>
    </span>
    {p.children}
  </label>
);

/** Inputs for a date and a time. The value is like "2027-03-15T12:00", or null if incomplete. */
export function Moment(
  p: Labelled & { value: string | null | undefined; set: (local: string | null) => void },
) {
  const [partial, setPartial] = useState(["", "12:00"]);
  const [day = "", time = ""] = p.value?.split("T") ?? partial;
  const set = (newDay: string, newTime: string): void => {
    setPartial([newDay, newTime]);
    p.set(newDay && newTime ? `${newDay}T${newTime}` : null);
  };
  return (
    <Group {...p}>
      <div class="line">
        <input
          type="date"
          id={idOf(`${p.at}/day`)}
          aria-label={say("Day")}
          max="9999-12-31"
          value={day}
          onInput={(event) => set(event.currentTarget.value, time)}
        />
        <input
          type="time"
          id={idOf(`${p.at}/time`)}
          aria-label={say("Time of day")}
          value={time}
          onInput={(event) => set(day, event.currentTarget.value)}
        />
      </div>
      {time === "00:00" && p.at !== "/opens" && (
        <p class="bad" role="status">
          {say("00:00 is the very start of that day. To include the day, choose 23:59.")}
        </p>
      )}
    </Group>
  );
}
