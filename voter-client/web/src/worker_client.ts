/** Starts the web worker that runs the prover (ballot encryption), and forwards calls to it. */
import type { AsyncProver } from "./prover.ts";
import type { Reply, Request } from "./worker.ts";

/** From build.js: the worker's script, and the prover in base64. */
declare const WORKER: string;
declare const PROVER: string;

let script: string | undefined;

/** Fails in a browser without workers or WebAssembly. */
export async function startWorker(): Promise<AsyncProver> {
  script ??= URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" }));
  const worker = new Worker(script);
  const waiting: ((reply: Reply) => void)[] = [];
  worker.onmessage = ({ data }: MessageEvent<Reply>) => waiting.shift()?.(data);
  worker.onerror = () => waiting.splice(0).forEach((answer) => answer({ isOk: false }));
  const call =
    (method: Request["method"]) =>
    async (...args: unknown[]): Promise<never> => {
      worker.postMessage({ method, args });
      const { isOk, value } = await new Promise<Reply>((resolve) => waiting.push(resolve));
      if (method === "wipe") worker.terminate();
      if (!isOk) throw new Error("the prover failed");
      return value as never;
    };
  await call("start")(Uint8Array.from(atob(PROVER), (c) => c.charCodeAt(0)));
  return {
    card: call("card"),
    style: call("style"),
    ballot: call("ballot"),
    seal: call("seal"),
    checkName: call("checkName"),
    open: call("open"),
    wipe: call("wipe"),
  };
}
