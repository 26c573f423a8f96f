/** Typed access to the members of a JSON object. end() rejects any member that was not read. */
import { unhex } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import type { Json, Members } from "./json.ts";
import { demandLongText, demandText } from "./text.ts";

export type Names = ReadonlyMap<string, string>;

export class Fields {
  private readonly asked = new Set<string>();

  private constructor(
    readonly members: Members,
    readonly where: string,
  ) {}

  static of(value: Json | undefined, where: string): Fields {
    return new Fields(value instanceof Map ? value : refuse(`${where} is no object`), where);
  }

  has(key: string): boolean {
    return this.members.has(key);
  }

  get(key: string): Json {
    this.asked.add(key);
    return this.members.get(key) ?? refuse(`${this.where} lacks ${key}`);
  }

  word<W extends string>(key: string, ...words: readonly W[]): W {
    const value = this.get(key);
    return words.find((w) => w === value) ?? refuse(`${this.where}.${key} is none of its words`);
  }

  int(key: string, min: number, max: number): number {
    const value = this.get(key);
    return typeof value === "number" && Number.isInteger(value) && min <= value && value <= max
      ? value
      : refuse(`${this.where}.${key} is not ${min} to ${max}`);
  }

  bool(key: string): boolean {
    const value = this.get(key);
    return typeof value === "boolean" ? value : refuse(`${this.where}.${key} is not true or false`);
  }

  id(key = "id"): string {
    const value = this.get(key);
    return typeof value === "string" && /^[a-z0-9][a-z0-9-]{0,31}$/.test(value)
      ? value
      : refuse(`${this.where}.${key} is no id`);
  }

  text(key: string, isLong = false): string {
    const value = this.get(key);
    if (typeof value !== "string") return refuse(`${this.where}.${key} is no text`);
    (isLong ? demandLongText : demandText)(value);
    return value;
  }

  /** Reads an object that has one text for each of the election's languages. */
  names(key: string, languages: readonly string[], isLong = false): Names {
    const inner = this.inner(key);
    const out = new Map(languages.map((l) => [l, inner.text(l, isLong)]));
    inner.end();
    return out;
  }

  hex(key: string, len: number): Uint8Array {
    const value = this.get(key);
    return typeof value === "string" && value.length === 2 * len && /^[0-9a-f]*$/.test(value)
      ? unhex(value)
      : refuse(`${this.where}.${key} is not ${len} bytes`);
  }

  inner(key: string): Fields {
    return Fields.of(this.get(key), `${this.where}.${key}`);
  }

  list(key: string, min: number, max: number): Json[] {
    const value = this.get(key);
    return Array.isArray(value) && min <= value.length && value.length <= max
      ? value
      : refuse(`${this.where}.${key} is no list of ${min} to ${max}`);
  }

  each(key: string, min: number, max: number): Fields[] {
    return this.list(key, min, max).map((v, i) => Fields.of(v, `${this.where}.${key}[${i}]`));
  }

  end(): void {
    for (const key of this.members.keys()) demand(this.asked.has(key), `${this.where} has ${key}`);
  }
}

export function demandDifferent(values: readonly string[], what: string): void {
  demand(new Set(values).size === values.length, `two ${what} are the same`);
}
