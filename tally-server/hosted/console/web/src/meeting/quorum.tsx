/** The fields for a question's quorum. */
import { Pick, Select, Text, Tick } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { say } from "../words.ts";
import type { Item } from "./types.ts";

export type QuorumRule = Required<NonNullable<Item["quorum_rule"]>>;

/** The keys of an agenda item that state this quorum. */
export function quorumOf(rule: QuorumRule): object {
  const amount = rule.amount.replace(/\s/g, "");
  const isPlain = !rule.is_strict && !rule.is_shares && rule.of === "voted";
  if (Number(amount) === 0) return {};
  if (!/^\d{1,12}([.,]\d{1,6})?%?$|^\d{1,5}\/\d{1,5}$/.test(amount))
    throw mistake("/quorum", say("Write the quorum like one of these: %s", "20; 50%; 2/3"));
  return isPlain && /^\d{1,3}$/.test(amount)
    ? { quorum: Number(amount) }
    : { quorum_rule: { ...rule, amount } };
}

export function Quorum(p: {
  quorum: QuorumRule;
  edit: (to: QuorumRule) => void;
  hasShares: boolean;
}) {
  const { quorum, edit, hasShares } = p;
  const set = (changes: Partial<QuorumRule>) => edit({ ...quorum, ...changes });
  const units = [
    ["members", say("Members")],
    ["shares", say("Shares")],
  ] as const;
  const kinds = [
    ["voted", say("Those who vote, out of all")],
    ["present", say("Those present or represented, out of all")],
    ["voted-of-present", say("Those who vote, out of those present")],
  ] as const;
  return (
    <>
      <Text
        at="/quorum"
        label={say("Quorum")}
        hint={say("Optional. For example: %s", "20; 50%; 2/3")}
        value={quorum.amount}
        set={(amount) => set({ amount })}
      />
      {quorum.amount.trim() && (
        <>
          {(hasShares || quorum.is_shares) && (
            <Pick
              at="/quorum-unit"
              label={say("What does the quorum count?")}
              value={quorum.is_shares ? "shares" : "members"}
              choices={units}
              set={(unit) => set({ is_shares: unit === "shares" })}
            />
          )}
          <Select
            at="/quorum-of"
            label={say("Who counts towards it?")}
            value={quorum.of}
            choices={kinds}
            set={(of) => set({ of })}
          />
          <Tick
            at="/quorum-strict"
            label={say("It must be more than %s", quorum.amount)}
            isOn={quorum.is_strict}
            set={(isOn) => set({ is_strict: isOn })}
          />
        </>
      )}
    </>
  );
}
