/** Wraps the WebAssembly build of tally-trustee, which holds the key: see module/module.h. */
import { hex, text, unhex } from "verifier/bytes.ts";
import { readLine } from "./consent.ts";
import type { Catalogue, Description } from "./consent.ts";

/** What the module found in a manifest or chain that it accepted. Hashes are in hexadecimal. */
export interface Facts {
  /** The number of the trustee who owns this key, from 1. */
  readonly trustee: number;
  readonly phase: number;
  readonly fingerprint: string;
  /** The id of the block that ended voting, and the digest of the encrypted tally; zeros before. */
  readonly end: string;
  readonly digest: string;
  readonly voters: number;
  /** Places for late voters that are still free, and those that were given out. */
  readonly vacant: number;
  readonly late: number;
  readonly ballots: number;
  /** The closing time, in minutes since 1970. */
  readonly closes: number;
  /** The members' deadline, or 0 without paper ballots. */
  readonly membersClose: number;
  readonly removed: number;
  /** The fewest ballots that the manifest allows to be decrypted together. */
  readonly smallestGroup: number;
  /** Whether this trustee's confirmation of the election key is on the chain. */
  readonly hasConfirmed: boolean;
}

export interface Proposal {
  readonly kind: string;
  readonly detail: string;
}

export interface NewKey {
  readonly file: Uint8Array;
  readonly words: string;
}

/** An error from the C code. `status` is a name from crypto/status.c; `message` is in English. */
export class Refusal extends Error {
  constructor(
    readonly status: string,
    message: string,
  ) {
    super(message);
  }
}

export interface Environment {
  /** Milliseconds since 1970. */
  now(): number;
  /** Reports progress as a fraction from 0 to 1. */
  progress(done: number): void;
}

type Inputs = Record<string, Uint8Array | string | null>;

/** The most that crypto.getRandomValues gives at once. */
const RANDOM_BYTES = 65536;
const BAD_DESCRIPTOR = 8;

export class Module {
  private readonly files = new Map<string, Uint8Array>();
  private papers: Uint8Array[] = [];
  private catalogue: Catalogue | undefined;
  private exports: WebAssembly.Exports = {};

  static async start(code: WebAssembly.Module, environment: Environment): Promise<Module> {
    const module = new Module();
    const supplied = module.imports(environment);
    const imports: Record<string, WebAssembly.ModuleImports> = {};
    for (const { module: from, name } of WebAssembly.Module.imports(code)) {
      const trap = (): never => {
        throw new Error(`the module called ${name}`);
      };
      (imports[from] ??= {})[name] = supplied[name] ?? trap;
    }
    module.exports = (await WebAssembly.instantiate(code, imports)).exports;
    module.invoke("_initialize");
    return module;
  }

  private view(at: number, length?: number): Uint8Array<ArrayBuffer> {
    return new Uint8Array((this.exports["memory"] as WebAssembly.Memory).buffer, at >>> 0, length);
  }

  private imports(environment: Environment): WebAssembly.ModuleImports {
    const nameAt = (at: number): string => {
      const rest = this.view(at);
      return new TextDecoder().decode(rest.slice(0, rest.indexOf(0)));
    };
    return {
      page_size: (name: number) => this.files.get(nameAt(name))?.length ?? -1,
      page_read: (name: number, out: number) => this.view(out).set(this.file(nameAt(name))),
      page_write: (name: number, at: number, length: number) => {
        const bytes = this.view(at, length).slice();
        if (nameAt(name) === "papers") this.papers.push(bytes);
        else this.files.set(nameAt(name), bytes);
      },
      page_random: (at: number, length: number) => {
        for (let done = 0; done < length; done += RANDOM_BYTES)
          crypto.getRandomValues(this.view(at + done, Math.min(RANDOM_BYTES, length - done)));
      },
      // On start-up, wasi-libc asks for preopened directories. There are none.
      fd_prestat_get: () => BAD_DESCRIPTOR,
      page_minutes: () => Math.floor(environment.now() / 60_000),
      page_progress: (done: number, of: number) => environment.progress(done / Math.max(of, 1)),
      page_translate: (one: number, many: number, n: number) => {
        const form = many === 0 ? 0 : this.catalogue?.plurals[n < 100 ? n : 100 + (n % 100)];
        const translated = this.catalogue?.texts[nameAt(one)]?.[Number(form)];
        this.files.set("translation", text(translated ?? nameAt(n === 1 ? one : many)));
      },
    };
  }

  private invoke(name: string, ...args: number[]): number {
    return (this.exports[name] as (...a: number[]) => number)(...args);
  }

  private file(name: string): Uint8Array {
    const bytes = this.files.get(name);
    if (bytes === undefined) throw new Error(`the module has no file ${name}`);
    return bytes;
  }

  private text(name: string): string {
    return new TextDecoder().decode(this.file(name));
  }

  /** Calls module_NAME, and returns what it appended to "papers". A null input deletes that
   * file. */
  private call(name: string, inputs: Inputs = {}): Uint8Array[] {
    for (const [file, value] of Object.entries(inputs)) {
      if (value === null) this.files.delete(file);
      else this.files.set(file, typeof value === "string" ? text(value) : value);
    }
    this.papers = [];
    const status = this.invoke(`module_${name}`);
    if (status === 0) return this.papers;
    this.invoke("module_explain", status);
    throw new Refusal(this.text("status"), this.text("why"));
  }

  private forgetWords(): void {
    this.files.get("words")?.fill(0);
    this.files.delete("words");
  }

  makeKey(name: string, language: string): NewKey {
    this.call("make_key", { name, language, key: null });
    const key = { file: this.file("key"), words: this.text("words") };
    this.forgetWords();
    return key;
  }

  /** Returns the public signing key, or on failure the position of the first unknown word, or 0. */
  unlock(key: Uint8Array, words: string): string | number {
    try {
      this.call("unlock", { key, words });
      return hex(this.file("public"));
    } catch (error) {
      if (!(error instanceof Refusal) || error.status === "no-memory") throw error;
      return Number(this.text("unknown"));
    } finally {
      this.forgetWords();
    }
  }

  card(name: string, address: string, node: string): Uint8Array[] {
    return this.call("card", { name, address, node });
  }

  readManifest(manifest: Uint8Array): Facts {
    this.call("read_manifest", { manifest });
    return JSON.parse(this.text("facts")) as Facts;
  }

  sign(): Uint8Array[] {
    return this.call("sign");
  }

  readChain(archive: Uint8Array, fingerprint: string | null): Facts {
    this.call("read_chain", { archive, fingerprint: fingerprint && unhex(fingerprint) });
    return JSON.parse(this.text("facts")) as Facts;
  }

  /** Verifies only the blocks that are new since the last chain. */
  followChain(archive: Uint8Array): Facts {
    this.call("follow_chain", { archive });
    return JSON.parse(this.text("facts")) as Facts;
  }

  /** Returns the manifest of the last chain that was read. */
  manifest(): Uint8Array {
    return this.file("manifest");
  }

  /** Describes the loaded election, in English and in the languages of `catalogues`. */
  describe(catalogues: Readonly<Record<string, Catalogue | undefined>>): Description {
    const inLanguage = (language: string) => {
      this.catalogue = catalogues[language];
      return [language, this.call("describe", { language }).map(readLine)] as const;
    };
    return Object.fromEntries(["en", ...Object.keys(catalogues)].map(inLanguage));
  }

  ceremony(): Uint8Array[] {
    return this.call("ceremony");
  }

  tryKey(): void {
    this.call("try_key");
  }

  judge(proposal: Uint8Array): Proposal {
    this.call("judge", { proposal });
    return { kind: this.text("kind"), detail: this.text("detail") };
  }

  approve(proposal: Uint8Array): Uint8Array[] {
    return this.call("approve", { proposal });
  }

  mayDecrypt(): void {
    this.call("may_decrypt");
  }

  decrypt(): Uint8Array[] {
    return this.call("decrypt");
  }
}

/** A Module that runs in a worker, so its methods return promises. */
export type AsyncModule = {
  [K in keyof Module]: (...args: Parameters<Module[K]>) => Promise<ReturnType<Module[K]>>;
} & { stop(): void };
