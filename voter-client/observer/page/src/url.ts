/** Decodes parts of URLs. */

/** Like decodeURIComponent, but returns malformed input such as "%" unchanged. */
export function percentDecode(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}
