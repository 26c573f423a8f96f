/** Persistent browser storage, for example of a key's election and the tally that it decrypted. */

/** Values are not secret, except for a meeting trustee's key file, which is encrypted. A value
 * never changes once it is stored. */
export interface Store {
  get(name: string): Promise<string | null>;
  /** Stores `value` on disk unless there is one already, and returns the stored one. */
  setOnce(name: string, value: string): Promise<string>;
}

const TABLE = "markers";

/** IndexedDB, because its transactions are durable, and atomic across tabs. */
export async function openStore(): Promise<Store> {
  const db = await new Promise<IDBDatabase>((resolve, reject) => {
    const request = indexedDB.open("kalpis-trustee", 1);
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(new Error("the browser's storage cannot be opened"));
  });
  const access = <T extends string | null>(name: string, fallback: T): Promise<string | T> =>
    new Promise((resolve, reject) => {
      const transaction = db.transaction(TABLE, "readwrite", { durability: "strict" });
      const table = transaction.objectStore(TABLE);
      const found = table.get(name) as IDBRequest<string | undefined>;
      found.onsuccess = () => {
        if (found.result === undefined && fallback !== null) table.add(fallback, name);
      };
      transaction.oncomplete = () => resolve(found.result ?? fallback);
      transaction.onabort = () => reject(new Error("the browser's storage cannot be written"));
    });
  return { get: (name) => access(name, null), setOnce: access };
}
