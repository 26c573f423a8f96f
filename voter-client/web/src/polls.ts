/** One election as the gateways present it: its manifest, its status and its public key. */
import { Refused, Unknown } from "verifier/fault.ts";
import { readPhase, verifyManifest, verifyOpen } from "./election.ts";
import type { Opened, Phase, RemoteManifest } from "./election.ts";
import { Failures, Gateways, isOnPaper, isRefusal, PATIENCE_MS } from "./gateways.ts";
import type { Host } from "./gateways.ts";
import type { Link } from "./link.ts";
import type { Message } from "./screen.ts";

export const MINUTE_MS = 60_000;

/** Whether a gateway sent data that failed verification, as opposed to being unreachable. */
export const isFalseData = (error: unknown): boolean =>
  error instanceof Failures &&
  error.errors.some((e) => e instanceof Refused || e instanceof Unknown);

/** The screen that explains why a step failed. */
export function explain(error: unknown): Message {
  if (!(error instanceof Failures)) return "failed";
  if (error.errors.some((e) => e instanceof Unknown)) return "too old";
  if (isFalseData(error)) return "wrong election";
  if (error.errors.some(isOnPaper)) return "on paper";
  return error.errors.some((e) => isRefusal(e, "roll")) ? "unknown card" : "unreachable";
}

class NotOpen extends Error {
  constructor(readonly phase: Phase) {
    super(phase.polls);
  }
}

/** What the election's own server offers to a member who cannot vote here. It is not signed. */
export interface Offers {
  readonly lostLinkPage: string | null;
  readonly resultPage: string | null;
  readonly signIn: { readonly name: string; readonly address: string } | null;
}

interface State {
  readonly phase?: unknown;
  readonly announce_by?: unknown;
  readonly lost_link?: unknown;
  readonly sign_in?: { readonly name?: unknown; readonly address?: unknown } | null;
}

export class Polls {
  /** The closing time in minutes since 1970, which officials may have extended; 0 if none. */
  closes: number;
  /** How far the gateway's clock is ahead of this device's, rounded up. */
  private offsetMs = 0;
  private voters: Promise<number | null> | undefined;

  private constructor(
    readonly m: RemoteManifest,
    readonly gateways: Gateways,
    /** The origin in the voter's link. */
    readonly origin: string,
  ) {
    this.closes = m.day.membersClose || m.day.closes;
  }

  static async load(host: Host, link: Link): Promise<Polls> {
    const gateways = new Gateways(host, link.origin);
    const m = await gateways.first(async (origin) =>
      verifyManifest(await gateways.ask(origin, "manifest"), link.fingerprint),
    );
    // A manifest that was not checked against a fingerprint may not add other gateways.
    if (link.fingerprint !== null) gateways.add(m.remote.gateways);
    return new Polls(m, gateways, link.origin);
  }

  /** The milliseconds until the polls close; Infinity if there is no closing time. */
  get msLeft(): number {
    const now = this.gateways.host.now() + this.offsetMs;
    return this.closes === 0 ? Infinity : this.closes * MINUTE_MS - now;
  }

  /** The minute at which gateways stop taking ballots: remote.md 3.7. */
  get finishes(): number {
    return this.closes + Math.max(this.m.day.finishMinutes - 1, 0);
  }

  /** Whether that minute has surely come. msLeft can be up to a minute short. */
  get hasFinished(): boolean {
    return -this.msLeft >= (this.finishes - this.closes + 1) * MINUTE_MS;
  }

  /** Whether the time to finish a ballot after the close is running. */
  get isFinishing(): boolean {
    return this.finishes > this.closes && this.msLeft <= 0 && !this.hasFinished;
  }

  /** The polls' status. It is "open" if any gateway says so, since a single gateway may be behind
   * or dishonest. */
  async status(): Promise<Phase["polls"]> {
    const phase = await this.gateways
      .first(async (origin) => {
        const said = readPhase(this.m, await this.gateways.ask(origin, "phase"));
        if (said.polls !== "open") throw new NotOpen(said);
        return said;
      })
      .catch((error: unknown) => {
        const answers = (error as Failures).errors.filter((e) => e instanceof NotOpen);
        return answers.find((e) => e.phase.polls !== "unavailable")?.phase;
      });
    if (phase === undefined) return "unavailable";
    this.closes = phase.closes || this.closes;
    this.offsetMs = (phase.now + 1) * MINUTE_MS - this.gateways.host.now();
    return phase.polls;
  }

  /** Where a member can sign in, get a new link or see the result, if the server says so. */
  async offers(): Promise<Offers | null> {
    const { gateways } = this;
    const origin = this.m.remote.gateways.find((one) => gateways.origins.includes(one));
    if (origin === undefined) return null;
    const asking = gateways
      .ask(origin, "state")
      .then((bytes) => JSON.parse(new TextDecoder().decode(bytes)) as State | null)
      .catch(() => null);
    const state = await Promise.race([asking, gateways.host.sleep(PATIENCE_MS).then(() => null)]);
    const { name, address } = state?.sign_in ?? {};
    const isLink = typeof address === "string" && /^https?:\/\//.test(address);
    return {
      lostLinkPage: state?.lost_link === true ? `${origin}/lost` : null,
      resultPage: state?.phase === "final" && !state.announce_by ? `${origin}/result/` : null,
      signIn: isLink && typeof name === "string" ? { name, address } : null,
    };
  }

  /** The number of voters that the trustees signed, or null if it cannot be verified. */
  voterCount(): Promise<number | null> {
    return (this.voters ??= this.opened().then(
      ({ voters }) => voters,
      () => null,
    ));
  }

  opened(): Promise<Opened> {
    const { m, gateways } = this;
    return gateways.first(async (origin) => verifyOpen(m, await gateways.ask(origin, "open")));
  }
}
