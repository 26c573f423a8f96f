/** The page's modules that downloaded screens import, by their paths. build.js fills it in. */
export const SHARED: Record<string, unknown> = {};
