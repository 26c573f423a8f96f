/** Gives an order about nominations. These read the stored draft, so it is saved first. */
import type { Editor } from "../editor.ts";
import { mistake } from "../refusal.ts";
import type { Order } from "../types.ts";
import { say } from "../words.ts";

export async function give(editor: Editor, order: Order): Promise<void> {
  if (!(await editor.save())) throw mistake("", say("The draft is not saved."));
  await editor.store.order(order);
}
