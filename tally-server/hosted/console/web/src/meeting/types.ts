/** Names for the meeting's schemas and their parts. Questions and members are numbered from 1. */
import type * as api from "../types.ts";

export type { DescribedItem as Item, Meeting } from "../types.ts";

/** The server fills in the keys that a request leaves out. */
export type MeetingDraft = Required<api.MeetingDraft>;
export type MeetingElection = Omit<api.Election, "draft"> & {
  draft: MeetingDraft;
  meeting: api.Meeting;
};
/** The values come from forms, and the server checks them. */
export type Order = Partial<Record<keyof api.MeetingOrder, unknown>> & { order: string };
export type Question = api.ItemOf<api.Meeting["agenda"]>;
export type Count = api.ItemOf<NonNullable<Question["result"]>["counts"]>;
export type Seat = api.ItemOf<NonNullable<Question["result"]>["seats"]>;
export type Member = api.ItemOf<api.Meeting["members"]>;
export type Prompt = NonNullable<api.Meeting["prompt"]>;
export type Answer = api.ItemOf<Prompt["answers"]>;
export type Vote = NonNullable<api.Meeting["vote"]>;
export type RoomLine = api.ItemOf<api.Meeting["room"]>;
