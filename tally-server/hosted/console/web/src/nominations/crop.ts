/**
 * Lets the user frame a picture by dragging, with sliders or with the arrow keys. Only the framed
 * pixels leave the browser. It is downloaded with the screens about nominations, also for an
 * organiser's pictures.
 */
import { el } from "vote/dom.ts";
import { say } from "../words.ts";
import { backgroundFor, blank, decode, encode } from "./picture_file.ts";

export type PictureKind = "logo" | "photograph";

export interface Crop {
  readonly element: HTMLElement;
  result(): Promise<Blob>;
}

const ARROWS: Record<string, readonly [number, number] | undefined> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** A Content-Security-Policy forbids the style attribute, but allows this. */
function styled<E extends HTMLElement>(element: E, css: string): E {
  element.style.cssText = css;
  return element;
}

function turned(source: HTMLCanvasElement): HTMLCanvasElement {
  const canvas = el("canvas");
  const context = blank(canvas, source.height, source.width);
  context.setTransform(0, 1, -1, 0, source.height, 0);
  context.drawImage(source, 0, 0);
  return canvas;
}

const slider = (name: string, min: number, max: number, value: number): HTMLInputElement =>
  styled(
    el("input", { type: "range", name, min: `${min}`, max: `${max}`, value: `${value}` }),
    "width:60%;height:32px;min-height:0;margin:0;padding:0;border:0;appearance:auto;" +
      "accent-color:var(--lead)",
  );

const row = (text: string, control: HTMLElement): HTMLElement =>
  styled(
    el("label", {}, text, control),
    "display:flex;gap:12px;align-items:center;justify-content:space-between;margin:0",
  );

class Frame implements Crop {
  readonly element: HTMLElement;
  private readonly view = el("canvas", { tabindex: "0", role: "img" });
  /** The sliders hold the state, in percent. A portrait has the face above its middle. */
  private readonly zoom = slider("zoom", 100, 500, 100);
  private readonly across = slider("across", 0, 100, 50);
  private readonly down: HTMLInputElement;
  /** Above 0 it trims a logo's height, and below 0 its width. */
  private readonly shape = slider("shape", -85, 85, 0);
  /** The view is opaque, so the server adds nothing that the user has not seen. */
  private readonly background: string;

  constructor(
    private source: HTMLCanvasElement,
    private readonly isLogo: boolean,
  ) {
    const hint = say("Drag the picture, or use the sliders.");
    const turn = el("button", { type: "button", class: "word", name: "turn" }, say("Rotate"));
    turn.onclick = () => {
      this.source = turned(this.source);
      this.draw();
    };
    this.background = isLogo ? backgroundFor(source) : "white";
    this.down = slider("down", 0, 100, isLogo ? 50 : 25);
    this.zoom.step = "5";
    this.view.setAttribute("aria-label", hint);
    this.view.onpointerdown = (event) => this.drag(event);
    this.view.onkeydown = (event) => this.press(event);
    this.view.style.cssText =
      "max-width:100%;max-height:220px;margin:auto;cursor:move;touch-action:none;" +
      "border-radius:var(--radius);background:var(--line);box-shadow:0 0 0 1px var(--edge)";
    this.element = el(
      "div",
      { class: "crop" },
      styled(el("div", {}, this.view), "display:flex;height:224px"),
      styled(el("p", { class: "note" }, hint), "margin:4px 0 8px;text-align:center"),
      row(say("Zoom"), this.zoom),
      isLogo ? row(say("Shape"), this.shape) : null,
      row(say("Left or right"), this.across),
      row(say("Up or down"), this.down),
      turn,
    );
    styled(this.element, "display:grid;grid-template-columns:minmax(0,1fr);gap:4px");
    this.element.oninput = () => this.draw();
    this.draw();
  }

  result(): Promise<Blob> {
    return encode(this.view, this.isLogo ? "image/png" : "image/jpeg");
  }

  /** The size of the framed part, in pixels of the source. */
  private get size(): [number, number] {
    const { width, height } = this.source;
    const [zoom, shape] = [this.zoom.valueAsNumber / 100, this.shape.valueAsNumber / 100];
    const side = Math.min(width, height) / zoom;
    if (!this.isLogo) return [side, side];
    return [(width * Math.min(1, 1 + shape)) / zoom, (height * Math.min(1, 1 - shape)) / zoom];
  }

  private draw(): void {
    const { view, source } = this;
    const [width, height] = this.size;
    const scale = this.isLogo ? Math.min(960 / width, 320 / height) : 512 / width;
    const context = blank(view, width * scale, height * scale);
    const left = ((source.width - width) * this.across.valueAsNumber) / 100;
    const top = ((source.height - height) * this.down.valueAsNumber) / 100;
    context.fillStyle = this.background;
    context.fillRect(0, 0, view.width, view.height);
    context.drawImage(source, left, top, width, height, 0, 0, view.width, view.height);
    this.across.disabled = width >= source.width;
    this.down.disabled = height >= source.height;
  }

  private moveTo(across: number, down: number): void {
    if (!this.across.disabled) this.across.valueAsNumber = across;
    if (!this.down.disabled) this.down.valueAsNumber = down;
    this.draw();
  }

  private press(event: KeyboardEvent): void {
    const arrow = ARROWS[event.key];
    if (arrow === undefined) return;
    event.preventDefault();
    this.moveTo(this.across.valueAsNumber - 5 * arrow[0], this.down.valueAsNumber - 5 * arrow[1]);
  }

  private drag(start: PointerEvent): void {
    const { view, source } = this;
    const [across, down] = [this.across.valueAsNumber, this.down.valueAsNumber];
    const [width, height] = this.size;
    const scale = (100 * width) / view.clientWidth;
    view.setPointerCapture(start.pointerId);
    view.onpointermove = ({ clientX, clientY }) =>
      this.moveTo(
        across - ((clientX - start.clientX) * scale) / (source.width - width),
        down - ((clientY - start.clientY) * scale) / (source.height - height),
      );
    view.onpointerup = view.onpointercancel = () => (view.onpointermove = null);
  }
}

/** Rejects with an Error whose message is for the user. */
export const openCrop = async (file: Blob, kind: PictureKind): Promise<Crop> =>
  new Frame(await decode(file), kind === "logo");
