/** The parts of docs/spec/openapi.yaml that the console reads and writes. */

/** A problem of an election, or the reason for a refusal. `field` is a JSON pointer. */
export interface Problem {
  readonly code: string;
  readonly what: string;
  readonly next?: string;
  readonly field?: string;
  readonly blocks?: boolean;
}

export interface Server {
  readonly address: string;
  readonly may_create: boolean;
  readonly operator: string;
  readonly contact?: string;
  readonly domain: string;
  readonly is_rehearsal?: boolean;
  readonly limits: { readonly upload_bytes?: number };
  readonly partners?: readonly { readonly host: string; readonly operator?: string }[];
  readonly providers?: readonly Provider[];
}

export interface Provider {
  readonly name: string;
  readonly label: string;
  readonly matches: "email" | "other";
  readonly domains?: string;
  readonly example?: string;
}

export type Phase =
  | "draft"
  | "keys"
  | "signing"
  | "ceremony"
  | "enrolment"
  | "ready"
  | "open"
  | "closed"
  | "counting"
  | "final"
  | "cancelled"
  | "failed";

export interface Summary {
  readonly id: number;
  readonly kind: string;
  readonly revision: number;
  readonly name: string;
  readonly origin: string;
  readonly organisers: readonly string[];
  readonly changed?: number;
  readonly changed_by?: string;
  readonly title: string;
  readonly phase: Phase;
  readonly zone?: string;
  readonly opens?: number | null;
  readonly closes?: number | null;
  readonly members?: number;
  readonly ballots?: number;
  readonly deletes?: number | null;
  readonly is_deleted?: boolean;
  readonly problem?: Problem;
}

export interface Election extends Summary {
  readonly draft: Draft;
  readonly problems: readonly Problem[];
  readonly form?: { readonly name?: string; readonly lines?: readonly string[] };
  readonly ballot?: readonly { readonly text: string; readonly options: readonly string[] }[];
  readonly sign_in?: { readonly label: string; readonly url: string; readonly signed_in: number };
  readonly plan?: Plan;
  readonly state?: State;
  readonly result?: Result;
  readonly downloads?: readonly string[];
}

export interface Draft {
  title?: string;
  organisation?: string;
  contact?: string;
  language?: string;
  message?: string;
  questions?: Question[];
  quorum?: number;
  minimum?: number;
  key?: Key;
  provider?: string | null;
  zone?: string;
  opens?: string | null;
  closes?: string | null;
}

export type Method = "most" | "schulze" | "stv" | "borda" | "points";
export type Majority = "most" | "half" | "two-thirds" | "three-quarters";

export interface Question {
  kind: "people" | "motion" | "options";
  text?: string;
  description?: string;
  options?: Option[];
  seats?: number;
  choices?: number;
  points?: number;
  method?: Method;
  groups?: Group[];
  majority?: Majority;
  majority_of?: "votes" | "ballots" | "members";
  min_votes?: number;
  allows_blank?: boolean;
}

export interface Option {
  name?: string;
  statement?: string;
  group?: string;
}

export interface Group {
  name?: string;
  min?: number;
  max?: number | null;
}

export interface Key {
  holder?: "server" | "people" | "partners" | null;
  partners?: string[];
  people?: { name?: string; address?: string }[];
  threshold?: number;
}

export interface Weights {
  readonly total: number;
  readonly least: number;
  readonly most: number;
  readonly decimals: number;
}

export interface Plan {
  readonly weights?: Weights;
  readonly rows_left_out?: number;
  readonly letters?: number;
  readonly sign_in?: number;
  readonly vacant?: number;
  readonly minimum?: number;
  readonly mail_minutes?: number;
  readonly reminders?: readonly number[];
  readonly keep_days?: number;
}

export type Fate =
  | "voter"
  | "heading"
  | "empty"
  | "title"
  | "comment"
  | "totals"
  | "no-person"
  | "excluded"
  | "undecided"
  | "error";
export type Column = "email" | "name" | "number" | "weight" | "district" | "style" | "identifier";
export type Columns = Partial<Record<Column, number | null>>;

export interface RowDecision {
  rows: number[];
  choice: "keep" | "leave-out" | "address" | "link";
  address?: string;
}

export interface Decisions {
  sheet?: string;
  encoding?: string | undefined;
  heading_row?: number | undefined;
  columns?: Columns;
  postal_columns?: number[] | undefined;
  postal_for_all?: boolean;
  name_columns?: number[];
  rows?: RowDecision[];
}

export interface Row {
  readonly row: number;
  readonly fate: Fate;
  readonly name?: string;
  readonly address?: string;
  readonly identifier?: string;
  readonly cells?: readonly string[];
}

export interface Doubt {
  readonly topic:
    | "sheet"
    | "column"
    | "weights"
    | "rows"
    | "no-address"
    | "shared-address"
    | "identifier"
    | "error";
  readonly reason?: "status" | "duplicate" | "domain" | "payer";
  readonly what: string;
  readonly next?: string;
  readonly is_open: boolean;
  readonly column?: Column;
  readonly rows?: number[];
  readonly sample?: readonly Row[];
}

export interface Findings {
  readonly file?: string;
  readonly sheets?: readonly string[];
  readonly sheet?: string;
  readonly headings?: readonly string[];
  readonly columns?: Columns;
  readonly postal_columns?: number[];
  readonly weights?: Weights;
  readonly name_columns?: readonly number[];
  readonly sample?: readonly Row[];
  readonly rows: number;
  readonly voters: number;
  readonly letters?: number;
  readonly sign_in?: number;
  readonly totals: Partial<Record<Fate, number>>;
  readonly doubts: readonly Doubt[];
  readonly notes?: readonly string[];
  readonly decisions: Decisions;
}

export type Delivery =
  "waiting" | "sent" | "refused" | "printed" | "replaced" | "removed" | "sign-in";

export interface Member {
  readonly member: number;
  readonly name: string;
  readonly address: string;
  readonly label?: string;
  readonly identifier?: string;
  readonly delivery: Delivery;
  readonly reason?: string;
  readonly has_voted?: boolean;
}

export type Pair = readonly [number, number];

export interface State {
  readonly fingerprint?: string | null;
  readonly vacant?: number;
  readonly replacements_left?: number;
  readonly next_batch?: number | null;
  readonly next_reminder?: number | null;
  readonly reminded?: readonly number[];
  readonly turnout?: readonly Pair[];
  readonly mail?: Partial<Record<Delivery, number>>;
  readonly is_mail_paused?: boolean;
  readonly letters?: number;
  readonly threshold?: number;
  readonly trustees?: readonly { readonly name: string; readonly task: string }[];
  readonly servers?: readonly {
    readonly host: string;
    readonly state: string;
    readonly since?: number;
  }[];
  readonly proposal?: {
    readonly kind: string;
    readonly needed: number;
    readonly waiting_for: readonly string[];
  };
  readonly withdrawn?: readonly Pair[];
  readonly backup?: number | null;
}

export interface Result {
  readonly url?: string;
  readonly urls?: readonly string[];
  readonly is_withheld?: boolean;
  readonly questions?: readonly Outcome[];
}

export interface Outcome {
  readonly text: string;
  readonly lines?: readonly string[];
  readonly blank?: number;
  readonly needed?: number;
  readonly decimals?: number;
  readonly has_quorum?: boolean;
  readonly tied_seats?: number;
  readonly tie?: {
    readonly seats: number;
    readonly groups: readonly { name: string; options: number[]; min: number; max: number }[];
  };
  readonly options?: readonly {
    readonly name: string;
    readonly votes?: number | null;
    readonly place?: number;
    readonly rounds?: readonly string[];
    readonly wins_anyway?: boolean;
    readonly label?: string;
    readonly outcome?: "elected" | "tied" | "not-elected" | "withdrawn";
  }[];
}
