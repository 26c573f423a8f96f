/** Parses the districts ("units") for which results are published, and the tree along which small
 * ones merge (formats-files.md 2.3). */
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import { demandDifferent } from "./members.ts";
import type { Fields, Names } from "./members.ts";

export interface Unit {
  readonly id: string;
  readonly name: Names;
  /** The index of the unit that this one merges into, or -1 for a root. */
  readonly parent: number;
}

export function readUnits(f: Fields): Unit[] {
  const list = f.each("units", 1, limits.UNITS);
  const ids = list.map((u) => u.id());
  const languages = f.list("languages", 1, 8) as string[];
  demandDifferent(ids, "units");
  const units = list.map((u): Unit => {
    const parent = u.has("merge_into") ? ids.indexOf(u.id("merge_into")) : -1;
    demand(!u.has("merge_into") || parent >= 0, `${u.where}.merge_into is no unit`);
    const unit = { id: u.id(), name: u.names("name", languages), parent };
    u.end();
    return unit;
  });
  for (const unit of units) {
    let steps = 0;
    for (let at = unit.parent; at >= 0; at = units[at]?.parent ?? -1) {
      demand(++steps < units.length, `the unit ${unit.id} merges in a circle`);
    }
  }
  return units;
}

export const rootOf = (units: readonly Unit[], at: number): number => {
  for (let up = at; up >= 0; up = units[up]?.parent ?? -1) at = up;
  return at;
};
