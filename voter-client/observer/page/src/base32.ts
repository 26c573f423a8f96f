/** Crockford's base32, in which ballot numbers are printed on voters' slips. */
export const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

export function bytesOf(letters: string): Uint8Array {
  const out: number[] = [];
  let bits = 0;
  let value = 0;
  for (const letter of letters) {
    value = ((value << 5) | LETTERS.indexOf(letter)) & 0xfff;
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    out.push((value >> bits) & 0xff);
  }
  return Uint8Array.from(out);
}

/** Encodes bytes as base32. Trailing bits that do not fill a 5-bit group are dropped. */
export function lettersOf(bytes: Uint8Array): string {
  let out = "";
  let bits = 0;
  let value = 0;
  for (const byte of bytes) {
    value = ((value << 8) | byte) & 0xffff;
    bits += 8;
    for (; bits >= 5; bits -= 5) out += LETTERS[(value >> (bits - 5)) & 31] ?? "";
  }
  return out;
}
