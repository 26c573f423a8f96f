/** Downloads the pictures that a draft names. An <img> could not send the login token. */
import { unhex } from "verifier/bytes.ts";
import { accentStyle } from "vote/accent.ts";
import { holdPicture } from "vote/pictures.ts";
import { send } from "./api.ts";
import { Observable } from "./hooks.ts";

const RETRY_MS = 15_000;

class HeldPictures extends Observable {
  readonly urls = new Map<string, string | null>();
  private readonly asked = new Set<string>();
  /** One at a time, because the server limits an organiser's simultaneous requests. */
  private queue: Promise<unknown> = Promise.resolve();

  /** A data URL, or null until the picture has arrived. `election` is its path in the API. */
  urlOf(election: string, hash = ""): string | null {
    if (/^[0-9a-f]{64}$/.test(hash) && !this.asked.has(hash)) {
      this.asked.add(hash);
      this.queue = this.queue
        .then(() => this.download(election, hash))
        .catch(() => setTimeout(() => this.asked.delete(hash), RETRY_MS));
    }
    return this.urls.get(hash) ?? null;
  }

  private async download(election: string, hash: string): Promise<void> {
    const response = await send("GET", `${election}/pictures/${hash}`);
    this.urls.set(hash, await holdPicture(hash, new Uint8Array(await response.arrayBuffer())));
    this.notify();
  }
}

export const held = new HeldPictures();

/** The style of an element with the class "branded". */
export const brandStyle = (colour = ""): string =>
  accentStyle(/^#[0-9a-f]{6}$/i.test(colour) ? unhex(colour.slice(1).toLowerCase()) : null);
