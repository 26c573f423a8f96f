/** The scrutineer's work, which this browser keeps between visits. */
import type { Answer, Draw } from "./assessment.ts";
import type { Decisions } from "./doubles.ts";
import type { Election } from "./election.ts";
import type { Role } from "./register.ts";
import type { TextFile } from "./voted_list.ts";

export const emptyWork = () => ({
  version: 1,
  name: "",
  fingerprint: "",
  site: "",
  register: "",
  roles: [] as (Role | null)[],
  lists: [] as TextFile[],
  /** Every sample that was drawn, with the digest of its list and the seed of its references. */
  draws: [] as (Draw & { list: string; seed: string })[],
  answers: [] as [string, Answer][],
  /** The digests of the mails that were sent. */
  sent: [] as string[],
});
/** Work that an earlier release saved has no `doubles`. */
export type Work = ReturnType<typeof emptyWork> & { doubles?: Decisions };

/** A saved file has no verified election, so that every report rests on this browser's check. */
export interface Stored {
  work: Work;
  election: Election | null;
}

/** Reads a file that the page saved. Returns null for any other. */
export function readWork(text: string): Work | null {
  try {
    const work = JSON.parse(text) as Record<string, unknown>;
    const fits = ([key, empty]: [string, unknown]): boolean =>
      Array.isArray(empty) ? Array.isArray(work[key]) : typeof work[key] === typeof empty;
    return work["version"] === 1 && Object.entries(emptyWork()).every(fits) ? (work as Work) : null;
  } catch {
    return null;
  }
}

let database: Promise<IDBDatabase> | undefined;

/** Runs one request, and waits until its transaction is complete. */
async function transact<T>(act: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  database ??= new Promise((resolve, reject) => {
    const opening = indexedDB.open("kalpis-scrutineer");
    opening.onupgradeneeded = () => opening.result.createObjectStore("work");
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(new Error("no storage"));
  });
  const transaction = (await database).transaction("work", "readwrite");
  const request = act(transaction.objectStore("work"));
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(new Error("no storage"));
  });
}

export const load = (): Promise<Stored | undefined> =>
  transact((store) => store.get("current") as IDBRequest<Stored | undefined>);

export const store = (stored: Stored): Promise<unknown> =>
  transact((all) => all.put(stored, "current"));
