/** The meeting's schemas in docs/spec/openapi.yaml. Questions and members are numbered from 1. */
import type { Problem, Summary } from "../types.ts";

export interface MeetingDraft {
  title: string;
  place: string;
  chair: string;
  language: string;
  zone: string;
  holder: "server" | "phones";
  sends_links: boolean;
}

export interface Item {
  readonly text: string;
  readonly description: string;
  /** The candidates or options. Empty in a motion, unless the motion elects a sole candidate. */
  readonly names: readonly string[];
  readonly seats: number;
  readonly needed: "most" | "half" | "two-thirds" | "three-quarters";
  readonly of: "votes" | "ballots" | "present" | "members";
  readonly quorum: number;
  readonly quorum_rule?: {
    readonly amount: string;
    readonly is_strict?: boolean;
    readonly is_shares?: boolean;
    readonly of?: "voted" | "present" | "voted-of-present";
  };
  readonly quorum_text: string;
  readonly min_votes: number;
  readonly tie: "run-off" | "lot";
  readonly count: "heads" | "shares" | "both";
  readonly is_ranked: boolean;
  readonly has_things: boolean;
  readonly is_motion: boolean;
  readonly rule: string;
}

export type Seat = "none" | "won" | "elected" | "accepted" | "declined";

export interface Count {
  readonly votes: readonly (number | null)[];
  readonly blank?: number;
  readonly needed?: number;
  readonly exhausted?: number;
}

export interface Question extends Item {
  readonly number: number;
  readonly state: "waiting" | "open" | "done" | "dropped";
  readonly follows: number;
  readonly is_run_off: boolean;
  readonly amends: number;
  readonly earlier: readonly string[];
  readonly allows_hands: boolean;
  readonly allows_hands_by_shares: boolean;
  readonly changes: string;
  readonly without: readonly number[];
  readonly quorum_ballots: number;
  readonly round: number;
  readonly outcome?: string;
  readonly result?: {
    readonly ballots: number;
    readonly minute: number;
    readonly counts: readonly Count[];
    readonly details: readonly string[];
    readonly seats: readonly Seat[];
  };
}

export interface Member {
  readonly name: string;
  readonly is_absent: boolean;
  readonly proxy: string;
  readonly holder: number;
  readonly shares: number;
  readonly mail: "none" | "waiting" | "sent" | "refused";
}

export type Answer = "yes" | "no" | "lot" | "vote";

export interface Prompt {
  readonly id: number;
  readonly topic:
    | "run-off"
    | "drawn"
    | "successor"
    | "without-device"
    | "scanned"
    | "keep-waiting"
    | "missing-trustee"
    | "abandon";
  readonly answers: readonly Answer[];
  readonly names: readonly (string | null)[];
  readonly subject?: string;
  readonly seats: number;
  readonly qr?: readonly string[];
  readonly item?: Item;
}

export interface Vote {
  readonly round: number;
  readonly ballots: number;
  readonly voters: number;
  readonly is_closed: boolean;
}

export interface RoomLine {
  readonly text: string;
  readonly permille?: number;
  readonly figure?: string;
}

export interface Meeting {
  readonly agenda: readonly Question[];
  readonly members: readonly Member[];
  readonly has_shares: boolean;
  readonly decimals: number;
  readonly proxy_limit: number;
  readonly approval?: "waiting" | "approved" | "refused";
  readonly is_result_shown: boolean;
  readonly projector?: { readonly question: number; readonly page: number; readonly pages: number };
  readonly trust: readonly string[];
  readonly holder: MeetingDraft["holder"];
  readonly trustees: readonly string[];
  readonly messages: readonly { tone: "plain" | "ok" | "wait" | "stop"; text: string }[];
  readonly vote?: Vote;
  readonly busy?: string;
  readonly is_down?: boolean;
  readonly prompt?: Prompt;
  readonly room?: readonly RoomLine[];
  readonly finishes: number;
  readonly undo?: readonly string[];
}

export interface MeetingElection extends Summary {
  readonly draft: MeetingDraft;
  readonly problems: readonly Problem[];
  readonly downloads: readonly string[];
  readonly meeting: Meeting;
}

export interface Order {
  readonly order: string;
  readonly [key: string]: unknown;
}
