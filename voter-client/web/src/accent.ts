/** Derives accents that keep their contrast from any colour, as common/office/brand.c does. */
const STEPS = 50;

/** The relative luminance of WCAG 2, within 0.003. */
function luminance(rgb: readonly number[]): number {
  const linear = (x: number): number => x * (x * (x * 0.305 + 0.682) + 0.013);
  const [r = 0, g = 0, b = 0] = rgb.map((channel) => linear(channel / 255));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** Mixes in as little of `target`, black or white, as the contrast needs. */
function adjust(rgb: Uint8Array, target: 0 | 255): string {
  for (let step = 0; ; step++) {
    const mixed = [...rgb].map((c) => Math.floor((c * (STEPS - step) + target * step) / STEPS));
    const isEnough = target === 0 ? luminance(mixed) <= 0.13 : luminance(mixed) >= 0.35;
    if (isEnough || step === STEPS) return `rgb(${mixed.join()})`;
  }
}

/** Inline styles that override the design's accents, or none without a colour. */
export const accentStyle = (rgb: Uint8Array | null): string =>
  rgb === null ? "" : `--accent:${adjust(rgb, 0)};--accent-dark:${adjust(rgb, 255)}`;
