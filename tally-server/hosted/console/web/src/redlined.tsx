/** A ballot's text, with deleted words struck through and inserted words underlined. */
import { redline } from "verifier/redline.ts";

export const Redlined = ({ text }: { text: string }) => (
  <p class="pasted">
    {redline(text).map(({ kind: Mark, opening, words }, i) =>
      Mark === "" ? (
        words
      ) : (
        <Mark key={i}>
          <span class="hidden">{opening}</span>
          {words}
          <span class="hidden">]</span>
        </Mark>
      ),
    )}
  </p>
);
