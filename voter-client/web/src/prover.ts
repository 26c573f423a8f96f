/** Wraps the WebAssembly module (prover/prover.h) that encrypts ballots and makes their proofs. One
 * instance serves one voting card. */
import { concat, text, u32, uint } from "verifier/bytes.ts";
import type { Rule } from "verifier/layout.ts";
import { roots } from "verifier/wasm.ts";

type Name =
  | "card"
  | "style"
  | "ballot_len"
  | "ballot"
  | "check_code"
  | "check_key"
  | "seal"
  | "open"
  | "sign";
type Exports = Record<"malloc" | "hash_begin" | `prover_${Name}`, (...args: number[]) => number> & {
  memory: WebAssembly.Memory;
};

/** A code was not accepted. `wrongAt` counts characters from 1, and is 0 if it is not known. */
export interface Mistyped {
  readonly wrongAt: number;
}

const CHECK_CHARS = 18;
/** The size of a ballot's opening (the data that reveals its choices), per ciphertext. */
export const OPENING_BYTES = 36;

/** Encodes numbers as a little-endian array of uint32_t, for WebAssembly. */
const words = (list: readonly number[]): Uint8Array => concat(...list.map((n) => u32(n).reverse()));

function demandOk(status: number): void {
  if (status !== 0) throw new Error(`the prover failed with status ${status}`);
}

export class Prover {
  private ciphertexts = 0;

  private constructor(private readonly c: Exports) {}

  /** Instantiates the prover. `more` has further imports, for a module that a test instrumented. */
  static async start(module: WebAssembly.Module, more: WebAssembly.Imports = {}): Promise<Prover> {
    const env: WebAssembly.ModuleImports = {};
    for (const { name } of WebAssembly.Module.imports(module)) {
      env[name] = () => {
        throw new Error(`the prover called ${name}`);
      };
    }
    env["prover_random"] = (at: number, len: number): void => {
      crypto.getRandomValues(prover.view(at, len));
    };
    const { exports } = await WebAssembly.instantiate(module, { env, ...more });
    const prover: Prover = new Prover(exports as Exports);
    // SHA-2's constants, which are derived from the roots of primes.
    prover.c.hash_begin(prover.put(concat(...roots().map((root) => uint(root, 8)))));
    return prover;
  }

  private view(at: number, len: number): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.c.memory.buffer, at, len);
  }

  private alloc(len: number): number {
    const at = this.c.malloc(len);
    if (at === 0) throw new Error("the prover is out of memory");
    return at;
  }

  private put(bytes: Uint8Array): number {
    const at = this.alloc(bytes.length);
    this.view(at, bytes.length).set(bytes);
    return at;
  }

  private fromCode(
    derive: Exports["prover_card"],
    context: Uint8Array,
    typed: string,
  ): Uint8Array | Mistyped {
    const [out, wrongAt, code] = [this.alloc(32), this.alloc(4), text(typed.slice(0, 100))];
    const status = derive(out, wrongAt, this.put(context), this.put(code), code.length);
    return status === 0 ? this.view(out, 32).slice() : { wrongAt: this.view(wrongAt, 1)[0] ?? 0 };
  }

  /** Derives the credential from a card's code, and returns its public key. */
  card(election: Uint8Array, typed: string): Uint8Array | Mistyped {
    return this.fromCode(this.c.prover_card, election, typed);
  }

  style(index: number, rules: readonly Rule[], ciphertexts: number, y: Uint8Array): void {
    const flat = rules.flatMap((r) => [r.label, r.options, r.eachMax, r.min, r.max, r.blank]);
    demandOk(this.c.prover_style(index, this.put(words(flat)), rules.length, this.put(y)));
    this.ciphertexts = ciphertexts;
  }

  /** The signed ballot transaction. */
  ballot(selections: readonly number[]): Uint8Array {
    const len = this.c.prover_ballot_len();
    const wire = this.alloc(len);
    demandOk(this.c.prover_ballot(wire, this.put(words(selections)), selections.length));
    return this.view(wire, len).slice();
  }

  /** Draws a check code, and makes the Opening of the last ballot: docs/spec/remote.md 4.3. */
  seal(ballot: Uint8Array, tracker: Uint8Array): { code: string; opening: Uint8Array } {
    const len = OPENING_BYTES * this.ciphertexts;
    const [letters, sealed, signature] = [this.alloc(CHECK_CHARS), this.alloc(len), this.alloc(64)];
    this.c.prover_check_code(letters);
    const code = String.fromCharCode(...this.view(letters, CHECK_CHARS));
    const name = this.checkName(tracker, code);
    if ("wrongAt" in name) throw new Error("the prover refused its own check code");
    this.c.prover_seal(sealed);
    const body = concat(name, u32(ballot.length), ballot, this.view(sealed, len));
    demandOk(this.c.prover_sign(signature, this.put(body), body.length));
    return { code, opening: concat(body, this.view(signature, 64)) };
  }

  /** Derives from a typed check code the name under which gateways store the ballot's opening. A
   * later call of `open` uses the same check code. */
  checkName(tracker: Uint8Array, typed: string): Uint8Array | Mistyped {
    return this.fromCode(this.c.prover_check_key, tracker, typed);
  }

  /** The selections in a sealed opening, or null unless they encrypt to the ciphertexts. */
  open(sealed: Uint8Array, ciphertexts: Uint8Array): number[] | null {
    const count = this.ciphertexts;
    if (sealed.length !== OPENING_BYTES * count || ciphertexts.length !== 64 * count) return null;
    const out = this.alloc(4 * count);
    if (this.c.prover_open(out, this.put(sealed), this.put(ciphertexts)) === 0) return null;
    const memory = new DataView(this.c.memory.buffer);
    return Array.from({ length: count }, (_, i) => memory.getUint32(out + 4 * i, true));
  }

  /** Zeroes all of its memory. The instance is unusable afterwards. */
  wipe(): void {
    new Uint8Array(this.c.memory.buffer).fill(0);
  }
}

/** A Prover that may run in a worker. */
export type AsyncProver = {
  [K in keyof Prover]: (
    ...args: Parameters<Prover[K]>
  ) => ReturnType<Prover[K]> | Promise<ReturnType<Prover[K]>>;
};
