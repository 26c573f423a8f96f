/**
 * The draft as this organiser sees it. Every edit is kept in the browser until the server has it,
 * so neither a reload nor an expired login loses it. Other organisers' changes are merged in; if
 * both changed one field, nothing is saved until this organiser has chosen a version.
 */
import { isSame, merge } from "./merge.ts";
import { hasStatus, problemOf } from "./refusal.ts";
import { keep, load } from "./storage.ts";
import type { Store } from "./store.ts";
import type { Draft, Election, Problem, Summary } from "./types.ts";

const SAVE_AFTER_MS = 600;
const ATTEMPTS = 3;

interface Unsaved<D> {
  /** The server's draft from which `mine` was derived. */
  base: D;
  mine: D;
  /** The last draft that was sent. The server may have it, even if its answer was lost. */
  sent: D | null;
}

const unsavedKey = (organiser: string, id: number): string => `draft ${id} ${organiser}`;

export class Editor<
  D extends object = Draft,
  E extends Summary & { draft: D } = Election & { draft: D },
> {
  /** Why the last attempt to save failed. */
  error: Problem | null = null;
  /** The fields that somebody else changed too. */
  conflicts: (keyof D)[] = [];
  private state: Unsaved<D>;
  private readonly key: string;
  private timer = 0;

  constructor(
    readonly store: Store<E>,
    organiser: string,
  ) {
    const { draft, id } = store.election;
    this.key = unsavedKey(organiser, id);
    this.state = (load(this.key) as Unsaved<D> | null) ?? { base: draft, mine: draft, sent: null };
    store.subscribe(() => this.follow());
    this.follow();
  }

  get draft(): D {
    return this.state.mine;
  }

  get isSaved(): boolean {
    return isSame(this.state.mine, this.state.base);
  }

  edit(changes: Partial<D>): void {
    this.update({ mine: { ...this.draft, ...changes } });
    this.store.notify();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.save(), SAVE_AFTER_MS);
  }

  /** Settles the conflicts: with this organiser's version if `isMine`, else with the other's. */
  resolve(isMine: boolean): void {
    const theirs = this.store.election.draft;
    const { merged, conflicts } = merge(this.state.base, this.draft, theirs);
    for (const key of isMine ? [] : conflicts) merged[key] = theirs[key];
    this.conflicts = [];
    this.update({ base: theirs });
    this.edit(merged);
  }

  discard(): void {
    const { draft } = this.store.election;
    this.conflicts = [];
    this.update({ base: draft, mine: draft });
    this.store.notify();
  }

  /** Sends any unsaved edits, and returns whether the server now has the draft. */
  async save(): Promise<boolean> {
    clearTimeout(this.timer);
    await this.store.enqueue(async () => {
      this.error = null;
      for (let i = 0; i < ATTEMPTS && this.canSave(); i++) {
        this.update({ sent: this.draft });
        try {
          await this.store.changeNow("PUT", "/draft", this.draft);
          return;
        } catch (error) {
          if (hasStatus(error, 412)) continue;
          this.error = problemOf(error);
          return;
        }
      }
    });
    this.store.notify();
    return this.isSaved;
  }

  private canSave(): boolean {
    return !this.isSaved && this.conflicts.length === 0 && this.store.election.phase === "draft";
  }

  private update(changes: Partial<Unsaved<D>>): void {
    const wasSaved = this.isSaved;
    this.state = { ...this.state, ...changes };
    if (!this.isSaved) keep(this.key, this.state);
    // An idle tab must not remove what another tab has left unsaved.
    else if (!wasSaved) keep(this.key, null);
  }

  /** Merges changes in the server's draft into the local draft. */
  private follow(): void {
    const theirs = this.store.election.draft;
    if (isSame(theirs, this.state.sent)) this.update({ base: theirs, sent: null });
    if (isSame(theirs, this.state.base)) {
      this.conflicts = [];
      return;
    }
    const { merged, conflicts } = merge(this.state.base, this.draft, theirs);
    this.conflicts = conflicts;
    if (conflicts.length === 0) this.update({ base: theirs, mine: merged, sent: null });
  }
}
