/**
 * A strict JSON parser and canonical serialiser (formats-files.md 1). JSON.parse is not used
 * because it hides duplicate keys and the notation of numbers. To test whether a text is canonical,
 * parse it, serialise it and compare.
 */
import { text } from "./bytes.ts";
import { refuse } from "./fault.ts";

/** An integer is a bigint only if a number cannot hold it exactly. */
export type Json = string | number | bigint | boolean | null | Json[] | Members;
export type Members = Map<string, Json>;

const ESCAPES: Record<string, string> = {
  '"': '"',
  "\\": "\\",
  "/": "/",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
};
const MAX_DEPTH = 32;

class Parser {
  at = 0;
  constructor(readonly s: string) {}

  space(): void {
    while (/[ \t\n\r]/.test(this.s[this.at] ?? "")) this.at++;
  }

  skip(wanted: string): boolean {
    this.space();
    if (!this.s.startsWith(wanted, this.at)) return false;
    this.at += wanted.length;
    return true;
  }

  demand(wanted: string): void {
    if (!this.skip(wanted)) refuse(`it is no JSON at character ${this.at}`);
  }

  match(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.s)?.[0] ?? refuse(`it is no JSON at character ${this.at}`);
    this.at += found.length;
    return found;
  }

  text(): string {
    this.demand('"');
    let out = "";
    for (;;) {
      out += this.match(/[^"\\\u0000-\u001f]*/y);
      if (this.s[this.at++] === '"') return out;
      if (this.s[this.at - 1] !== "\\") refuse(`it is no JSON at character ${this.at}`);
      const c = this.s[this.at++] ?? "";
      out +=
        c === "u"
          ? String.fromCharCode(parseInt(this.match(/[0-9a-fA-F]{4}/y), 16))
          : (ESCAPES[c] ?? refuse(`it is no JSON at character ${this.at}`));
    }
  }

  members(depth: number): Members {
    const out: Members = new Map();
    if (this.skip("}")) return out;
    do {
      const key = this.text();
      if (out.has(key)) refuse(`the key ${key} comes twice`);
      this.demand(":");
      out.set(key, this.value(depth));
    } while (this.skip(","));
    this.demand("}");
    return out;
  }

  list(depth: number): Json[] {
    const out: Json[] = [];
    if (this.skip("]")) return out;
    do out.push(this.value(depth));
    while (this.skip(","));
    this.demand("]");
    return out;
  }

  value(depth: number): Json {
    if (depth === 0) refuse("the JSON is nested too deeply");
    if (this.skip("{")) return this.members(depth - 1);
    if (this.skip("[")) return this.list(depth - 1);
    for (const [word, value] of [
      ["true", true],
      ["false", false],
      ["null", null],
    ] as const) {
      if (this.skip(word)) return value;
    }
    if (this.s[this.at] === '"') return this.text();
    const digits = this.match(/-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y);
    if (/[.eE]/.test(digits)) refuse("a number has a fraction or an exponent");
    if (Number.isSafeInteger(Number(digits))) return Number(digits);
    if (digits.length > 20 || BigInt.asIntN(64, BigInt(digits)) !== BigInt(digits))
      refuse("a number does not fit in 64 bits");
    return BigInt(digits);
  }
}

export function parse(bytes: Uint8Array): Json {
  let s: string;
  try {
    s = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return refuse("the JSON is not valid UTF-8");
  }
  const p = new Parser(s);
  const value = p.value(MAX_DEPTH);
  p.space();
  if (p.at !== s.length) refuse("there is extra data after the JSON");
  return value;
}

/** Compares keys by code point, which gives the same order as comparing their UTF-8 bytes. */
const codes = (a: string, b: string): number => {
  const [x, y] = [Array.from(a), Array.from(b)];
  for (let i = 0; i < x.length && i < y.length; i++) {
    const d = (x[i]?.codePointAt(0) ?? 0) - (y[i]?.codePointAt(0) ?? 0);
    if (d !== 0) return d;
  }
  return x.length - y.length;
};

/** Quotes a string canonically, with upper-case hex digits in escapes (formats-files.md 1.2).
 * U+0000 and lone surrogates are rejected. */
function quote(value: string): string {
  return JSON.stringify(value).replace(/\\(?:u(....)|.)/g, (whole, digits?: string) => {
    if (digits === undefined) return whole;
    if (digits === "0000" || !digits.startsWith("00")) refuse(`a string contains U+${digits}`);
    return `\\u${digits.toUpperCase()}`;
  });
}

function write(value: Json): string {
  if (typeof value === "string") return quote(value);
  if (Array.isArray(value)) return `[${value.map(write).join(",")}]`;
  if (value instanceof Map) {
    const keys = [...value.keys()].sort(codes);
    return `{${keys.map((k) => `${quote(k)}:${write(value.get(k) as Json)}`).join(",")}}`;
  }
  return String(value);
}

export const canonical = (value: Json): Uint8Array => text(write(value));
