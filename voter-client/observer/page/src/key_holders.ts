/** Determines from the trustees' signed names whether people or servers hold the decryption key. It
 * mirrors common/office/key_holders.c. */

export interface KeyHolders {
  /** "server": one server can decrypt alone. "servers": each trustee is a different server. */
  readonly kind: "server" | "servers" | "mixed" | "people";
  /** Host names if `kind` is "server" or "servers"; otherwise the trustees' names. */
  readonly names: readonly string[];
}

/** The host in a trustee name that starts with "server:", or "" for any other name. */
export const hostOf = (name: string): string => /^server:([^/]*)/.exec(name)?.[1] ?? "";

/** The sign-in provider's host in the registrar's name, or "": common/office/sign_in_name.c. */
export const signInHost = (registrar: string): string =>
  / \(OpenID Connect: ([^)]*)/.exec(registrar)?.[1] ?? "";

export function keyHolders(names: readonly string[], threshold: number): KeyHolders {
  const hosts = names.map(hostOf).filter((host) => host !== "");
  const keys = hosts.map((host) => hosts.filter((other) => other === host).length);
  const most = Math.max(0, ...keys);
  if (most >= threshold) return { kind: "server", names: [hosts[keys.indexOf(most)] ?? ""] };
  if (most === 1 && hosts.length === names.length) return { kind: "servers", names: hosts };
  return { kind: most === 0 ? "people" : "mixed", names };
}
