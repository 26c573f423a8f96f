/** Building blocks of the screens. Text is only ever inserted as text. */
import type { Names } from "verifier/members.ts";
import { language, textOf } from "./words.ts";

export type Child = Node | string | null;

export function el<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Record<string, string> = {},
  ...children: Child[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children.filter((child) => child !== null));
  return element;
}

export const p = (...children: Child[]): HTMLElement => el("p", {}, ...children);
export const note = (...children: Child[]): HTMLElement => el("p", { class: "note" }, ...children);

/** The screen's heading, which gets the focus. */
export const heading = (...children: Child[]): HTMLElement =>
  el("h1", { tabindex: "-1" }, ...children);

/** A text from the election, isolated for writing direction and never machine-translated. */
export const quoted = (text: string): HTMLElement =>
  el("bdi", { lang: language.names, translate: "no" }, text);

export const named = (names: Names): HTMLElement => quoted(textOf(names));

export const card = (style: "" | "warn", title: string, ...children: Child[]): HTMLElement =>
  el("div", { class: `card ${style}` }, el("h2", {}, title), ...children);

/** A label with a number that people compare. */
export const fact = (label: string, value: string): HTMLElement =>
  el(
    "p",
    { class: "fact" },
    el("span", { class: "note" }, label),
    " ",
    el("strong", { translate: "no" }, value),
  );

/** A hash in hexadecimal that people compare: groups of four digits, in four columns. */
export const digitGrid = (digits: string): HTMLElement =>
  el(
    "p",
    { id: "digits", class: "digits", translate: "no" },
    ...(digits.match(/.{4}/g) ?? []).map((group) => el("span", {}, `${group} `)),
  );

export function button(
  id: string,
  style: "go" | "plain" | "word",
  label: string,
  action: () => unknown,
): HTMLButtonElement {
  const element = el("button", { type: "button", id, class: style }, label);
  element.onclick = () => void action();
  return element;
}

const SHAPES = {
  yes: "M28 3a25 25 0 1 0 .01 0M17 29l8 8 15-17",
  no: "M28 3a25 25 0 1 0 .01 0M28 15v16M28 40v1",
  wait: "M28 3a25 25 0 1 0 .01 0M28 15v14l9 5",
  lock: "M12 25h32v25H12zM18 25v-9a10 10 0 0 1 20 0v9M28 35v5",
  spinner: "M28 3a25 25 0 0 1 25 25",
  plus: "M28 12v32M12 28h32",
  minus: "M12 28h32",
  up: "M28 45V12M14 25l14-14 14 14",
  remove: "M15 15l26 26M41 15L15 41",
};

export function icon(shape: keyof typeof SHAPES): SVGElement {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
  svg.setAttribute("viewBox", "0 0 56 56");
  svg.setAttribute("class", shape);
  svg.setAttribute("aria-hidden", "true");
  path.setAttribute("d", SHAPES[shape]);
  svg.append(path);
  return svg;
}

/** A round button. It is never disabled, so it keeps the focus and can explain a limit. */
export function roundButton(
  id: string,
  shape: keyof typeof SHAPES,
  label: string,
  action: () => void,
): HTMLButtonElement {
  const attributes = { type: "button", id, class: "round", "aria-label": label };
  const element = el("button", attributes, icon(shape));
  element.onclick = action;
  return element;
}

export const setDimmed = (element: HTMLElement, isDimmed: boolean): void =>
  element.setAttribute("aria-disabled", String(isDimmed));

/** The coloured top of a screen that reports an outcome. */
export const band = (shape: "yes" | "no" | "wait", title: string, line?: string): HTMLElement =>
  el(
    "div",
    { class: `band ${shape}` },
    icon(shape),
    heading(title),
    line === undefined ? null : p(line),
  );

/** A text field whose content browsers neither store nor send anywhere. Enter submits. */
export function field(
  label: string,
  error: string | null,
  submit: (typed: string) => unknown,
): { element: HTMLElement; submit: () => unknown } {
  const input = el("input", {
    type: "text",
    id: "typed",
    autocomplete: "off",
    autocorrect: "off",
    autocapitalize: "characters",
    spellcheck: "false",
    translate: "no",
    enterkeyhint: "go",
    ...(error === null ? {} : { "aria-invalid": "true", "aria-describedby": "error" }),
  });
  input.onkeydown = (event) => {
    if (event.key === "Enter") submit(input.value.trim());
  };
  const message = error === null ? null : el("p", { id: "error", role: "alert" }, error);
  return {
    element: el("div", { class: "field" }, el("label", { for: "typed" }, label), input, message),
    submit: () => submit(input.value.trim()),
  };
}

/** Offers the content as a file to save. */
export function download(name: string, content: BlobPart, type = "application/octet-stream"): void {
  el("a", { href: URL.createObjectURL(new Blob([content], { type })), download: name }).click();
}

/** A screen's content, and the buttons at its bottom. */
export interface View {
  readonly body: readonly Child[];
  readonly foot?: readonly Child[];
}
