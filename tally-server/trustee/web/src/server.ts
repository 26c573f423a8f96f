/** The invitation link, and the gateway's endpoints for trustees: docs/spec/online.md §2 to §4. */
import { concat, text } from "verifier/bytes.ts";
import { unwrapLink } from "vote/unwrap.ts";
import type { Schedule } from "./schedule.ts";
import { Stop } from "./screen.ts";

export interface Link {
  readonly server: string;
  readonly token: string;
}

export interface Invitation {
  readonly trustee: number;
  readonly name: string;
  readonly title: string;
  readonly organiser: string;
  readonly address: string;
  readonly node: string;
  readonly kind?: "online" | "meeting";
}

export type Objection = "ballot" | "proposal" | "count" | "lost-key";

/** The server's unverified status. It selects the next task, but never justifies signing. */
export interface State {
  readonly phase: string;
  readonly height: number;
  readonly threshold?: number;
  readonly fingerprint?: string | null;
  readonly proposal: string | null;
  readonly announce_by?: number;
  readonly schedule?: Schedule;
  readonly trustees: readonly {
    readonly name: string;
    readonly task: string;
    /** The trustee's objection, once the organiser or the chair has been told of it. */
    readonly objection?: Objection;
    /** Identifies a restore, after which this trustee must say whether they have counted. */
    readonly restore?: string;
    /** The trustee whose mix step is due, if this one may ask to count without them. */
    readonly count_without?: string;
  }[];
}

const ORIGIN = /^https?:\/\/[a-z0-9.-]+(:\d{1,5})?$/;

/** Returns null if the link is incomplete. */
export function readLink(link: string): Link | null {
  const [page = "", fragment] = unwrapLink(link).split("#");
  const fields = new URLSearchParams(fragment?.replace(/\.$/, ""));
  const token = fields.get("token") ?? "";
  const server = fields.get("server") ?? /^https?:\/\/[^/]*/.exec(page)?.[0] ?? "";
  return /^[0-9a-f]{32}$/.test(token) && ORIGIN.test(server) ? { server, token } : null;
}

export interface Network {
  fetch(url: string, init: RequestInit): Promise<Response>;
  sleep(ms: number): Promise<void>;
}

const RETRY_MS = 5000;
const TIMEOUT_MS = 300_000;

/** Requests are repeated until the server answers. `offline` is called after each failure. */
export class Server {
  /** The last state said that the result is announced later, so /chain lacks the count. */
  holdsResult = false;

  constructor(
    private readonly network: Network,
    private readonly link: Link,
    private readonly offline: () => void,
  ) {}

  private async request(path: string, init: RequestInit): Promise<[number, Uint8Array]> {
    for (;;) {
      try {
        const response = await this.network.fetch(this.link.server + path, {
          ...init,
          // Revalidation is not enough: Last-Modified from a proxy hides changes within a second.
          cache: "no-store",
          credentials: "omit",
          redirect: "error",
          signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        const body = new Uint8Array(await response.arrayBuffer());
        if (response.status < 500 && response.status !== 429) return [response.status, body];
      } catch {
        // Treat a network error like a server error, and retry.
      }
      // A cancelled election answers nothing but its state.
      if (path !== "/state" && (await this.state()).schedule?.stage === "cancelled")
        throw new Stop("cancelled");
      this.offline();
      await this.network.sleep(RETRY_MS);
    }
  }

  /** Downloads a file. Returns null unless the status is 200, as when it does not exist yet. */
  async get(path: "/state" | "/manifest" | "/chain" | "/proposal"): Promise<Uint8Array | null> {
    const [status, body] = await (path === "/chain" && this.holdsResult
      ? this.post("/trustee-chain", new Uint8Array(0))
      : this.request(path, {}));
    return status === 200 ? body : null;
  }

  private post(path: string, file: Uint8Array): Promise<[number, Uint8Array]> {
    const body = concat(text(this.link.token), file) as Uint8Array<ArrayBuffer>;
    return this.request(path, { method: "POST", body });
  }

  /** Returns the HTTP status. */
  async upload(path: "/card" | "/paper", file: Uint8Array): Promise<number> {
    return (await this.post(path, file))[0];
  }

  /** "none" withdraws an objection. The format is in election/conductor/objection.h. */
  async object(kind: Objection | "none", reason = ""): Promise<void> {
    await this.upload("/paper", text(`kalpis-objection ${kind}\n${reason}`));
  }

  /** Asks the server to propose new mixers: docs/spec/online.md 3.9. */
  async countNow(): Promise<void> {
    await this.upload("/paper", text("kalpis-count-now"));
  }

  /** Returns null if the server does not know the token. */
  async invitation(): Promise<Invitation | null> {
    const [status, body] = await this.post("/invitation", new Uint8Array(0));
    return status === 200 ? (JSON.parse(new TextDecoder().decode(body)) as Invitation) : null;
  }

  async state(): Promise<State> {
    for (;;) {
      const body = await this.get("/state");
      if (body !== null) {
        const state = JSON.parse(new TextDecoder().decode(body)) as State;
        this.holdsResult = state.announce_by !== undefined;
        return state;
      }
      await this.network.sleep(RETRY_MS);
    }
  }
}
