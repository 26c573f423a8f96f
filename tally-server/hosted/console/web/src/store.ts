/**
 * One election as the server last described it. Polls and changes run one at a time, so answers
 * arrive in order, and a revision that this tab did not cause is somebody else's change.
 */
import { call, download, jsonOf, send } from "./api.ts";
import { Observable } from "./hooks.ts";
import { hasStatus, problemOf, Refusal } from "./refusal.ts";
import type { Election, Problem, Receipt, Summary } from "./types.ts";
import { clockOf, momentOf, now, say } from "./words.ts";

export class Store<E extends Summary = Election> extends Observable {
  /** Why the last poll failed, and when one last succeeded. */
  error: Problem | null = null;
  updated = now();
  /** How often somebody else has changed the election while this tab has shown it. */
  foreignChanges = 0;
  /** A message for the top of the page, such as the server's reply to the last command. */
  notice = "";
  revision: number;
  readonly path: string;
  private queue: Promise<unknown> = Promise.resolve();
  private isPolling = false;

  constructor(public election: E) {
    super();
    this.revision = election.revision;
    this.path = `/elections/${election.id}`;
  }

  tell(notice: string): void {
    this.notice = notice;
    this.notify();
  }

  get<T>(path: string): Promise<T> {
    return call<T>("GET", this.path + path);
  }

  download(file: string): Promise<void> {
    return download(`${this.path}/downloads/${file}`, `${this.election.name}-${file}`);
  }

  /** Runs `work` once all earlier polls and changes have ended. */
  enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    this.queue = result.catch(() => null);
    return result;
  }

  /** Unlike a poll, this is never skipped because another request is under way. */
  reload(): Promise<void> {
    return this.enqueue(() => this.refresh());
  }

  async poll(): Promise<void> {
    if (this.isPolling) return;
    this.isPolling = true;
    await this.reload();
    this.isPolling = false;
  }

  /**
   * Sends a change, and returns the server's answer. With `revision`, the change is refused if the
   * election was changed after that revision.
   */
  change<T>(method: string, path: string, body?: unknown, revision?: number): Promise<T> {
    return this.enqueue(() => this.changeNow<T>(method, path, body, revision));
  }

  /** Sends a command (an "order" in the API), and shows the server's reply as a notice. */
  async order(order: object, revision?: number): Promise<void> {
    const { what, due } = await this.change<Receipt>("POST", "/orders", order, revision);
    const isLater = due && due > now() + 60;
    this.tell(
      isLater ? `${what} ${say("That is on %s.", momentOf(due, this.election.zone))}` : what,
    );
  }

  /** The same as `change`, for work that is already in the queue. */
  async changeNow<T>(method: string, path: string, body?: unknown, revision?: number): Promise<T> {
    try {
      const response = await send(method, this.path + path, body, revision ?? this.revision);
      const answer = await jsonOf<Partial<Election> | null>(response);
      this.revision = Number(/\d+/.exec(response.headers.get("ETag") ?? "")?.[0] ?? this.revision);
      if (answer?.id === this.election.id && answer.problems) this.receive(answer as unknown as E);
      else if (path !== "") await this.refresh();
      return answer as T;
    } catch (error) {
      if (!hasStatus(error, 412)) throw error;
      await this.refresh();
      const next = say("Check whether this is still needed, and then try again.");
      throw new Refusal(412, { code: "stale", what: this.lastChange(), next });
    }
  }

  private lastChange(): string {
    const { changed_by: by = "?", changed = now() } = this.election;
    if (by === "") return say("A candidate has withdrawn");
    return say("%s changed this election at %s.", by, clockOf(changed));
  }

  private async refresh(): Promise<void> {
    try {
      this.receive(await this.get<E>(""));
    } catch (error) {
      this.error = problemOf(error);
      this.notify();
    }
  }

  private receive(election: E): void {
    this.election = election;
    if (election.revision > this.revision) {
      this.foreignChanges++;
      this.notice = this.lastChange();
    }
    this.revision = election.revision;
    this.error = null;
    this.updated = now();
    this.notify();
  }
}
