/** Makes a double tap count once. */

const DOUBLE_TAP_MS = 500;
const DOUBLE_TAP_PX = 30;

/**
 * Ignores a tap that closely follows another at the same place. It would untick the box that was
 * just ticked, or press whatever has moved under the finger. Points can still be tapped up and down
 * quickly. Taps soon after the time `guardedAt()` are ignored anywhere. Keys are never ignored.
 */
export function ignoreDoubleTaps(root: HTMLElement, guardedAt: () => number): void {
  let last: PointerEvent | null = null;
  let isSecond = false;
  const counter = ({ target }: Event): Element | null =>
    (target as Element).closest("[id^=more-], [id^=less-]");
  const notice = (tap: PointerEvent): void => {
    isSecond =
      last !== null &&
      tap.timeStamp - last.timeStamp < DOUBLE_TAP_MS &&
      Math.hypot(tap.clientX - last.clientX, tap.clientY - last.clientY) < DOUBLE_TAP_PX &&
      (counter(tap) === null || counter(tap) !== counter(last));
    last = tap;
  };
  const filter = (click: MouseEvent): void => {
    if (click.detail === 0) return;
    if (!isSecond && performance.now() - guardedAt() >= DOUBLE_TAP_MS) return;
    click.preventDefault();
    click.stopPropagation();
  };
  root.addEventListener("pointerdown", notice, true);
  root.addEventListener("click", filter, true);
}
