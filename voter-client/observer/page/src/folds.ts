/** Opens the page's folded parts when their content is needed. */

/** Opens all folds, and returns a function that closes them again. */
export function unfoldAll(): () => void {
  const closed = [...document.querySelectorAll<HTMLDetailsElement>(".fold:not([open])")];
  for (const fold of closed) fold.open = true;
  return () => closed.forEach((fold) => (fold.open = false));
}

export function unfold(id: string): void {
  document.getElementById(id)?.closest(".fold")?.setAttribute("open", "");
}

/** Opens a fold when a link leads into it, and all of them for printing. */
export function watchFolds(): void {
  unfold(location.hash.slice(1));
  addEventListener("hashchange", () => unfold(location.hash.slice(1)));
  addEventListener("click", ({ target }) => {
    unfold((target as Element).closest<HTMLAnchorElement>('a[href^="#"]')?.hash.slice(1) ?? "");
  });
  addEventListener("beforeprint", () => {
    addEventListener("afterprint", unfoldAll(), { once: true });
  });
}
