/** A member's requests. They carry the token of the member's link, and never an organiser's. */
import { jsonOf, sendAs } from "../api.ts";
import { Observable } from "../hooks.ts";
import type { NominationAction, NominationPage } from "../types.ts";
import { holdAll } from "./parts.tsx";

/** Takes the token out of the address, which a candidate might pass on to supporters. Only this tab
 * keeps it. */
export function takeToken(): string {
  const token = /^#nominate=([\w-]*)/.exec(location.hash)?.[1];
  try {
    if (token === undefined) return sessionStorage.getItem("nominate") ?? "";
    sessionStorage.setItem("nominate", token);
    history.replaceState(null, "", "#nominate");
  } catch {
    // Without storage, the address keeps the token for a reload.
  }
  return token ?? "";
}

async function request(token: string, method: string, path = "", body?: unknown) {
  const response = await sendAs(token, method, `/nomination${path}`, body);
  const page = await jsonOf<NominationPage>(response);
  await holdAll(page.pictures);
  return page;
}

export class Visit extends Observable {
  /** Confirms the last action. */
  notice = "";
  /** The statement that was last typed for each post, so that "Back" does not lose it. */
  readonly typed = new Map<number, string>();

  private constructor(
    private readonly token: string,
    public page: NominationPage,
  ) {
    super();
  }

  static async open(token: string): Promise<Visit> {
    return new Visit(token, await request(token, "GET"));
  }

  tell(notice: string): void {
    this.notice = notice;
    this.notify();
  }

  async act(action: NominationAction, notice = ""): Promise<void> {
    this.page = await request(this.token, "POST", "", action);
    this.tell(notice);
  }

  async upload(post: number, photograph: Blob): Promise<void> {
    this.page = await request(this.token, "PUT", `/photograph?post=${post}`, photograph);
  }
}
