/** Uploads a file that belongs to a draft election, such as its member list. */
import { useServer } from "../frame.tsx";
import { mistake } from "../refusal.ts";
import type { Store } from "../store.ts";
import type { Summary } from "../types.ts";
import { say } from "../words.ts";

const MEGABYTE = 1 << 20;

/** Returns an upload function. It checks the file size itself, because a browser may not report an
 * HTTP 413 response that arrives during the upload. */
export function useUpload<E extends Summary>(store: Store<E>, kind: string) {
  const { upload_bytes: limit = Infinity } = useServer().limits;
  return async <T>(file: Blob, name: string): Promise<T> => {
    if (file.size > limit)
      throw mistake(
        "",
        say(
          "This file is larger than %u MB. Remove pictures and unused sheets, or save it as CSV.",
          Math.floor(limit / MEGABYTE),
        ),
      );
    const query = new URLSearchParams({ name: name.slice(-60) }).toString().replaceAll("+", "%20");
    return store.change<T>("PUT", `/files/${kind}?${query}`, file);
  };
}
