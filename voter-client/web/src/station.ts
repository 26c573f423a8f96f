/** An election on a device that members use one after another: docs/spec/remote.md 1.5. */
import type { Screen } from "./screen.ts";
import { Session } from "./session.ts";
import type { SessionHost } from "./session.ts";

/** As at a kiosk: three minutes without input, then a warning. The receipt stays for three
 * minutes, because a check begins on the member's own device. */
const WARNING_MS = 45_000;
const IDLE_MS = 180_000 + WARNING_MS;
const IDLE_RECEIPT_MS = 180_000;
const CHECK_MS = 1000;

/** Gives each member a new session, so that nothing of the last one is left. */
export class Station {
  session: Session | null = null;
  private activeAt = 0;

  constructor(
    private readonly host: SessionHost,
    private readonly origin: string,
  ) {}

  async run(): Promise<void> {
    this.begin();
    while (this.session !== null) {
      if (this.msLeft <= 0) this.session.finish();
      await this.host.sleep(CHECK_MS);
    }
  }

  stop(): void {
    const { session } = this;
    this.session = null;
    session?.finish();
  }

  /** Restarts the idle timer, because somebody has used the device. */
  touch(): void {
    this.activeAt = this.host.now();
  }

  get clearsSoon(): boolean {
    return this.msLeft <= WARNING_MS;
  }

  /** A ballot that is being sent is never given up for lack of input. */
  private get msLeft(): number {
    const name = this.session?.screen.name;
    if (name === "sending" || name === "unconfirmed") return Infinity;
    return this.activeAt + (name === "voted" ? IDLE_RECEIPT_MS : IDLE_MS) - this.host.now();
  }

  private begin(): void {
    const show = (screen: Screen): void => {
      this.touch();
      if (screen.name === "finished" && this.session !== null) this.begin();
      else this.host.show(screen);
    };
    const link = { origin: this.origin, code: "", fingerprint: null, isMeeting: false };
    this.session = new Session({ ...this.host, show }, link);
    this.session.isAtStation = true;
    void this.session.load();
  }
}
