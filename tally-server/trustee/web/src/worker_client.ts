/** The page's side of worker.ts. */
import { Refusal } from "./module.ts";
import type { AsyncModule } from "./module.ts";
import type { Opinion } from "./second_opinion.ts";
import type { Reply, Request } from "./worker.ts";

/** From build.js: the worker's script, and the two WebAssembly modules in base64. */
declare const WORKER: string;
declare const MODULE: string;
declare const VERIFIER: string;

let script: string | undefined;

const decode = (base64: string): Uint8Array =>
  Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

function newWorker(): Worker {
  script ??= URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" }));
  return new Worker(script);
}

/** A worker takes one request at a time. */
function ask(worker: Worker, request: Request, progress?: (done: number) => void): Promise<never> {
  return new Promise((resolve, reject) => {
    worker.onerror = (event) => reject(new Error(event.message));
    worker.onmessage = ({ data }: MessageEvent<Reply>) => {
      if ("progress" in data) progress?.(data.progress);
      else if ("value" in data) resolve(data.value as never);
      else if (data.status === null) reject(new Error(data.error));
      else reject(new Refusal(data.status, data.error));
    };
    worker.postMessage(request);
  });
}

export async function startModule(progress: (done: number) => void): Promise<AsyncModule> {
  const worker = newWorker();
  const call =
    (method: Request["method"]) =>
    (...args: unknown[]): Promise<never> =>
      ask(worker, { method, args }, progress);
  await call("start")(decode(MODULE));
  return {
    makeKey: call("makeKey"),
    unlock: call("unlock"),
    card: call("card"),
    readManifest: call("readManifest"),
    sign: call("sign"),
    readChain: call("readChain"),
    followChain: call("followChain"),
    manifest: call("manifest"),
    describe: call("describe"),
    ceremony: call("ceremony"),
    tryKey: call("tryKey"),
    judge: call("judge"),
    approve: call("approve"),
    mayDecrypt: call("mayDecrypt"),
    decrypt: call("decrypt"),
    stop: () => worker.terminate(),
  };
}

/** Runs the TypeScript verifier in its own worker, so that both verifiers can run in parallel. */
export async function secondOpinion(archive: Uint8Array): Promise<Opinion> {
  const worker = newWorker();
  try {
    return await ask(worker, { method: "secondOpinion", args: [decode(VERIFIER), archive] });
  } finally {
    worker.terminate();
  }
}
