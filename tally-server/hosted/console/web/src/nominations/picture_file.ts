/** Turns a chosen file into pixels, and a canvas into the file that is uploaded. */
import { el } from "vote/dom.ts";
import { Refusal } from "../refusal.ts";
import { say } from "../words.ts";

const FILE_MB = 30;
/** Larger pictures are reduced to this many pixels a side, so that a phone can drag them. */
const WORKING_SIDE = 2048;
/** A logo's possible backgrounds, as levels of grey, in order of preference. */
const BACKGROUNDS = [255, 40, 150] as const;

/** Resizes and clears a canvas, and returns its context. */
export function blank(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
): CanvasRenderingContext2D {
  canvas.width = Math.max(1, Math.round(width));
  canvas.height = Math.max(1, Math.round(height));
  const context = canvas.getContext("2d") as CanvasRenderingContext2D;
  context.imageSmoothingQuality = "high";
  return context;
}

/** Gives the root element a namespace and a size in pixels, without which it cannot be drawn. */
function completed(root: string): string {
  const box = /\sviewBox\s*=\s*["']([^"']*)/.exec(root)?.[1] ?? "";
  const [, , width = 0, height = 0] = box.trim().split(/[\s,]+/).map(Number);
  const scale = WORKING_SIDE / Math.max(width, height);
  const tag = /\sxmlns\s*=/.test(root) ? "<svg" : '<svg xmlns="http://www.w3.org/2000/svg"';
  if (!(width > 0 && height > 0)) return root.replace("<svg", tag);
  return root
    .replace(/\s(width|height)\s*=\s*("[^"]*"|'[^']*')/g, "")
    .replace("<svg", `${tag} width="${width * scale}" height="${height * scale}"`);
}

/** As an image, an SVG file can neither run scripts nor fetch anything. */
async function loadSvg(file: Blob): Promise<HTMLImageElement> {
  const text = (await file.text()).trimStart().replace(/<svg\s[^>]*>/, completed);
  const image = el("img", { src: `data:image/svg+xml,${encodeURIComponent(text)}` });
  await image.decode();
  return image;
}

/** The file's first bytes tell its format, because its name may be wrong. */
function causeOfFailure(start: string, isSvg: boolean): string {
  if (/^.{4}ftyp(hei|hev|mif1|msf1)/s.test(start))
    return say("This is a HEIC picture, as iPhones take them. This browser cannot open those.");
  return isSvg || start.startsWith("\xff\xd8\xff") || start.startsWith("\x89PNG")
    ? say("This picture is damaged, or too large for this browser.")
    : say("This file is not a JPEG or PNG picture.");
}

/** The browser applies the file's orientation and colour profile. An Error's message is for the
 * user. */
export async function decode(file: Blob): Promise<HTMLCanvasElement> {
  if (file.size > FILE_MB << 20)
    throw new Error(
      `${say("This picture is larger than %u MB.", FILE_MB)} ` +
        say("Save a smaller copy, and choose that."),
    );
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 8192).arrayBuffer()));
  const isSvg = /^(\xef\xbb\xbf)?\s*(?=<)(?!<!doctype html|<html).*<svg\s/is.test(start);
  const image = await (isSvg ? loadSvg(file) : createImageBitmap(file)).catch(() => {
    const next = say("Save it again as JPEG or PNG, or choose another picture.");
    throw new Error(`${causeOfFailure(start, isSvg)} ${next}`);
  });
  const canvas = el("canvas");
  const scale = Math.min(isSvg ? Infinity : 1, WORKING_SIDE / Math.max(image.width, image.height));
  const context = blank(canvas, image.width * scale, image.height * scale);
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  if ("close" in image) image.close();
  return canvas;
}

/** Chooses the background against which the least of a logo's outline vanishes. */
export function backgroundFor(logo: HTMLCanvasElement): string {
  const { width, height } = logo;
  const context = logo.getContext("2d") as CanvasRenderingContext2D;
  const { data } = context.getImageData(0, 0, width, height);
  const isInk = (pixel: number): boolean => (data[4 * pixel + 3] ?? 255) >= 128;
  const outline: Uint8ClampedArray[] = [];
  for (let i = 0; i < width * height; i++)
    if (isInk(i) && !(isInk(i - 1) && isInk(i + 1) && isInk(i - width) && isInk(i + width)))
      outline.push(data.subarray(4 * i, 4 * i + 3));
  const lost = BACKGROUNDS.map(
    (grey) => outline.filter((rgb) => rgb.every((c) => Math.abs(c - grey) < 45)).length,
  );
  const tolerated = Math.min(...lost) + outline.length / 50;
  const grey = BACKGROUNDS[lost.findIndex((count) => count <= tolerated)] ?? 255;
  return `rgb(${grey} ${grey} ${grey})`;
}

/** Against fingerprinting, a browser may answer with noise when a canvas is read. */
function isCanvasReadable(): boolean {
  const [side, colour] = [8, [40, 120, 200, 255]];
  const context = blank(el("canvas"), side, side);
  context.fillStyle = `rgb(${colour.slice(0, 3).join(" ")})`;
  context.fillRect(0, 0, side, side);
  const { data } = context.getImageData(0, 0, side, side);
  return data.every((value, i) => Math.abs(value - (colour[i % 4] ?? 0)) <= 8);
}

/** Rejects with a Refusal if the file would not have the pixels that the canvas shows. */
export async function encode(canvas: HTMLCanvasElement, type: string): Promise<Blob> {
  if (!isCanvasReadable())
    throw new Refusal(0, {
      code: "invalid",
      what: say("A privacy setting of this browser would replace your picture with stripes."),
      next: say(
        "Allow this page to use canvas data, with the symbol in the address bar, and try again. " +
          "Or use another browser.",
      ),
    });
  return new Promise((resolve) => canvas.toBlob((b) => resolve(b ?? new Blob()), type, 0.92));
}
