/** Starts the page's Web Workers, which all run one script that is embedded in the page. */
import { unpack } from "./packed.ts";
import type { Signed } from "./signed.ts";

/** The bundle of worker.ts as gzip in base64. build.js substitutes it at build time. */
declare const PACKED: readonly [string];

let made: Promise<string> | undefined;

/** A blob URL of the worker script, created on first use. */
export const workerUrl = (): Promise<string> =>
  (made ??= unpack(PACKED[0]).then((script) =>
    URL.createObjectURL(new Blob([script], { type: "text/javascript" })),
  ));

export async function askSigned(signed: Signed): Promise<boolean> {
  const worker = new Worker(await workerUrl());
  const answer = new Promise<boolean>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<boolean>) => resolve(data);
    worker.onerror = (event) => reject(new Error(event.message));
  });
  worker.postMessage(signed);
  return answer.finally(() => worker.terminate());
}
