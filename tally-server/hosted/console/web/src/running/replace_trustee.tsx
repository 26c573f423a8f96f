/** Replacing a trustee who has not made a key. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { say } from "../words.ts";
import type { OrderProps } from "./orders.tsx";

export function ReplaceTrustee(p: OrderProps & { trustee: number }) {
  const [name, setName] = useState("");
  const [address, setAddress] = useState("");
  const old = p.store.election.state?.trustees?.[p.trustee]?.name ?? "";
  return (
    <OrderDialog
      {...p}
      title={say("Replace %s?", old)}
      action={say("Send the link")}
      order={() => ({ order: "replace-trustee", trustee: p.trustee, name, address })}>
      <p>{say("%s is told by email, and their link stops working.", old)}</p>
      <Text at="/name" label={say("Name")} value={name} set={setName} />
      <Text at="/address" label={say("Email")} mode="email" value={address} set={setAddress} />
    </OrderDialog>
  );
}
