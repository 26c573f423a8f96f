/** The whole text of a question: its field, and how it and an amendment's changes are shown. */
import { Text } from "../fields.tsx";
import { count } from "../words.ts";
import { tidyLines } from "./orders.ts";

const BODY_BYTES = 20000;

export function BodyField(p: {
  label: string;
  rows: number;
  value: string;
  set: (text: string) => void;
}) {
  const set = (text: string): string | null => {
    const excess = new TextEncoder().encode(tidyLines(text)).length - BODY_BYTES;
    if (excess > 0)
      return count(
        "This text is about %u character too long.",
        "This text is about %u characters too long.",
        excess,
      );
    p.set(text);
    return null;
  };
  return <Text {...p} at="/description" set={set} />;
}

export const Body = ({ text }: { text: string }) =>
  text ? (
    <p class="wording" dir="auto">
      {text}
    </p>
  ) : null;

/** The server puts the changed words in brackets. */
export const Changes = ({ text }: { text: string }) =>
  text ? (
    <p class="wording">
      {text.split(/(\[[^\]]*\])/).map((part, i) => (i % 2 ? <mark key={i}>{part}</mark> : part))}
    </p>
  ) : null;
