/** Verifies a slip's signature. It runs in a worker, so the page's script needs no curve code. */
import { Maths } from "./maths.ts";
import { noble } from "./noble.ts";

export interface Signed {
  readonly key: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

export const isSigned = ({ key, message, signature }: Signed): boolean =>
  new Maths(noble).signed(key, noble.sha512(message), signature);
