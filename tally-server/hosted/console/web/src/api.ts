/** Requests to the API, and the login that authorises them. All tabs share the login. */
import { Observable } from "./hooks.ts";
import { Refusal } from "./refusal.ts";
import { keep, load } from "./storage.ts";
import type { Problem } from "./types.ts";
import { language, say } from "./words.ts";

const TIMEOUT_MS = 120_000;
/** A poll of an election has a short timeout, because changes are queued behind it. */
const POLL_TIMEOUT_MS = 10_000;

class Session extends Observable {
  /** The server has refused the token. */
  hasExpired = false;

  get token(): string | null {
    return load("token") as string | null;
  }

  set(token: string | null, hasExpired = false): void {
    keep("token", token);
    this.hasExpired = hasExpired;
    this.notify();
  }
}

export const session = new Session();
addEventListener("storage", (event) => {
  if (event.key === "token") session.notify();
});

export const noAnswer = (status: number): Refusal =>
  new Refusal(status, {
    code: "offline",
    what: say("The server does not answer."),
    next: say("Check your connection, and try again."),
  });

/** Sends a Blob as it is, and any other body as JSON. Throws a Refusal unless the status is 2xx. */
export async function sendAs(
  token: string | null,
  method: string,
  path: string,
  body?: unknown,
  revision?: number,
): Promise<Response> {
  const isPoll = method === "GET" && /^\/elections\/\d+$/.test(path);
  const isFile = body instanceof Blob;
  const headers = new Headers({ "Accept-Language": language.page });
  if (token !== null) headers.set("Authorization", `Bearer ${token}`);
  if (revision !== undefined) headers.set("If-Match", `"${revision}"`);
  if (body !== undefined)
    headers.set("Content-Type", isFile ? "application/octet-stream" : "application/json");
  const response = await fetch(`/api/v1${path}`, {
    method,
    headers,
    body: isFile ? body : body === undefined ? null : JSON.stringify(body),
    cache: "no-store",
    signal: AbortSignal.timeout(isPoll ? POLL_TIMEOUT_MS : TIMEOUT_MS),
  }).catch(() => {
    throw noAnswer(0);
  });
  if (response.ok) return response;
  // A used login link also gets status 401, which does not mean that the token has expired.
  const isAboutToken = token !== null && token === session.token && path !== "/session";
  if (response.status === 401 && isAboutToken) session.set(null, true);
  const problem = (await response.json().catch(() => null)) as Problem | null;
  throw problem?.what ? new Refusal(response.status, problem) : noAnswer(response.status);
}

export const send = (method: string, path: string, body?: unknown, revision?: number) =>
  sendAs(session.token, method, path, body, revision);

export async function jsonOf<T>(response: Response): Promise<T> {
  const text = await response.text().catch(() => {
    throw noAnswer(0);
  });
  return JSON.parse(text || "null") as T;
}

export const call = async <T>(method: string, path: string, body?: unknown): Promise<T> =>
  jsonOf<T>(await send(method, path, body));

/** Downloads a file from the API and saves it. A plain link would not send the login token. */
export async function download(path: string, name: string): Promise<void> {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(await (await send("GET", path)).blob());
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), TIMEOUT_MS);
}
