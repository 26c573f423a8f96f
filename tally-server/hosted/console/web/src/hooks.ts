/** Hooks that connect components to objects, timers and requests. */
import { useEffect, useLayoutEffect, useReducer, useRef, useState } from "preact/hooks";
import { problemOf } from "./refusal.ts";
import type { Problem } from "./types.ts";

export class Observable {
  private readonly listeners = new Set<() => void>();

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  notify(): void {
    for (const listener of this.listeners) listener();
  }
}

/** Renders the component again whenever `source` changes. */
export function useObserved(source: Observable): void {
  const [, redraw] = useReducer<number, null>((n) => n + 1, 0);
  useLayoutEffect(() => source.subscribe(() => redraw(null)), [source]);
}

/** Calls `poll` now, then at intervals while the tab is visible, and when it becomes visible. */
export function usePolling(poll: () => unknown, intervalMs: number): void {
  const latest = useRef(poll);
  latest.current = poll;
  useEffect(() => {
    const tick = (): void => {
      if (!document.hidden) latest.current();
    };
    const timer = setInterval(tick, intervalMs);
    document.addEventListener("visibilitychange", tick);
    latest.current();
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", tick);
    };
  }, [intervalMs]);
}

export interface Action {
  /** Does nothing while an earlier call is running, so a double click acts once. */
  readonly run: (work: () => Promise<unknown>) => Promise<void>;
  readonly isBusy: boolean;
  readonly error: Problem | null;
  readonly clearError: () => void;
}

export function useAction(): Action {
  const isRunning = useRef(false);
  const [state, setState] = useState({ isBusy: false, error: null as Problem | null });
  const run = async (work: () => Promise<unknown>): Promise<void> => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true, error: null });
    const error = await work().then(() => null, problemOf);
    isRunning.current = false;
    setState({ isBusy: false, error });
  };
  return { run, ...state, clearError: () => setState({ ...state, error: null }) };
}

/** Calls `load` at first, and again whenever `inputs` change. The old value stays until the newest
 * request has succeeded. */
export function useLoaded<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  delayMs = 0,
): { value?: T; error?: Problem } {
  const [state, setState] = useState<{ value?: T; error?: Problem }>({});
  useEffect(() => {
    let isWanted = true;
    const timer = setTimeout(() => {
      load().then(
        (value) => {
          if (isWanted) setState({ value });
        },
        (error: unknown) => {
          if (isWanted) setState((old) => ({ ...old, error: problemOf(error) }));
        },
      );
    }, delayMs);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, inputs);
  return state;
}
