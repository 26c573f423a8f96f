/** The schemas of docs/spec/openapi.yaml, as generated types, and names for their parts. */
import type * as api from "../generated/openapi.ts";

export type * from "../generated/openapi.ts";

export type ItemOf<List extends readonly unknown[] | undefined> = NonNullable<List>[number];

/** An election that is not a meeting. */
export type Election = Omit<api.Election, "draft" | "meeting"> & { draft: api.Draft };
export type Language = NonNullable<api.Draft["language"]>;
export type Method = NonNullable<api.Question["method"]>;
export type Majority = NonNullable<api.Question["majority"]>;
/** JSON leaves out a key that is undefined, which takes that decision back. */
export type Decisions = { [K in keyof api.Decisions]?: api.Decisions[K] | undefined };
export type RowDecision = ItemOf<api.Decisions["rows"]> & { rows: number[] };
export type Member = ItemOf<api.Members["members"]>;
