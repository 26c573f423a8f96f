/** What a meeting needs from its browser tab. */
import type { SessionHost } from "./session.ts";

export interface MeetingHost extends SessionHost {
  /** Keeps the cards' codes for this tab. An empty list removes them. */
  keep(codes: readonly string[], owners?: ReadonlyMap<string, string>): void;
  /** Updates the line that shows `Meeting.notice`, and leaves the screen and the focus alone. */
  showNotice(): void;
}
