/** Requests to an election's gateways, with fallback: docs/spec/remote.md §2. */
import { concat } from "verifier/bytes.ts";

/** What the page needs from its surroundings. Tests supply their own network and clock. */
export interface Host {
  fetch(url: string, init: RequestInit): Promise<Response>;
  /** Milliseconds since 1970. */
  now(): number;
  sleep(ms: number): Promise<void>;
}

/** The largest answer that each endpoint may give, in bytes. */
const ANSWER_MAX = {
  manifest: 1 << 20,
  meeting: 1 << 17,
  state: 1 << 17,
  phase: 41,
  open: 4 << 20,
  voter: 35,
  weight: 4,
  ballot: 0,
  receipt: 8192,
  opening: 0,
  check: 2 << 20,
  invitation: 16 << 10,
  paper: 0,
  brand: 4 + (40 << 10),
  photographs: 8 << 20,
};
const REFUSAL_MAX = 1024;
const TIMEOUT_MS = 30_000;
/** How long a gateway may stay silent before the next gateway is asked as well. */
export const PATIENCE_MS = 3000;

/** A gateway refused a request. `reason` is never shown to the voter. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly reason: string,
  ) {
    super(`${status} ${reason}`);
  }
}

/** No gateway gave a usable answer. */
export class Failures extends Error {
  constructor(readonly errors: readonly unknown[]) {
    super("no gateway gave a usable answer");
  }
}

export const isRefusal = (error: unknown, ...reasons: string[]): boolean =>
  error instanceof Refusal && reasons.includes(error.reason);

/** Whether /voter said that a paper ballot has taken this card's place. */
export const isOnPaper = (error: unknown): boolean =>
  error instanceof Refusal && error.status === 404 && error.reason === "voted";

async function readBounded(response: Response, max: number): Promise<Uint8Array> {
  const reader = response.body?.getReader();
  const parts: Uint8Array[] = [];
  for (let len = 0; reader !== undefined;) {
    const { done, value } = await reader.read();
    if (done) break;
    len += value.length;
    if (len > max) throw new Error("the answer is too long");
    parts.push(value);
  }
  return concat(...parts);
}

export class Gateways {
  /** The gateway that last gave a usable answer comes first. */
  origins: readonly string[];

  constructor(
    readonly host: Host,
    first: string,
  ) {
    this.origins = [first];
  }

  add(origins: readonly string[]): void {
    this.origins = [...new Set([...this.origins, ...origins])];
  }

  /** Sends one request and returns the response body, which is empty for status 202. Throws Refusal
   * for any status other than 200 and 202. */
  async ask(origin: string, path: keyof typeof ANSWER_MAX, body?: Uint8Array): Promise<Uint8Array> {
    const timeout = new AbortController();
    void this.host.sleep(TIMEOUT_MS).then(() => timeout.abort());
    const response = await this.host.fetch(`${origin}/${path}`, {
      ...(body === undefined ? {} : { method: "POST", body: body.slice() }),
      cache: "no-store",
      credentials: "omit",
      redirect: "error",
      referrerPolicy: "no-referrer",
      signal: timeout.signal,
    });
    if (response.status === 200) return readBounded(response, ANSWER_MAX[path]);
    if (response.status === 202) return readBounded(response, 0);
    const reason = new TextDecoder().decode(await readBounded(response, REFUSAL_MAX));
    throw new Refusal(response.status, reason);
  }

  /** Runs `attempt` on one gateway after another, and returns the first success. The next gateway
   * is tried after a failure, or after PATIENCE_MS without an answer. */
  first<T>(attempt: (origin: string) => Promise<T>): Promise<T> {
    const origins = this.origins;
    const errors: unknown[] = [];
    let started = 0;
    return new Promise((resolve, reject) => {
      const start = (index: number): void => {
        const origin = origins[index];
        if (origin === undefined || index !== started) return;
        started++;
        void this.host.sleep(PATIENCE_MS).then(() => start(index + 1));
        attempt(origin).then(
          (value) => {
            if (started <= origins.length) this.origins = [...new Set([origin, ...this.origins])];
            started = Infinity;
            resolve(value);
          },
          (error: unknown) => {
            if (errors.push(error) === origins.length) reject(new Failures(errors));
            start(index + 1);
          },
        );
      };
      start(0);
    });
  }
}
