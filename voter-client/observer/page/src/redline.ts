/** Finds the words that a text marks as deleted or inserted, like common/text/redline.h. */

const DELETED = "deleted|gestrichen|suprimido|supprimé";
const INSERTED = "added|eingefügt|añadido|ajouté|underlined|unterstrichen|subrayado|souligné";
const WORDS = /(?:[^[\]\n]|\[[^[\]\n]*\])+/.source;
const MARK = new RegExp(`(\\[(?:(${DELETED})|${INSERTED})[ \u00a0\u202f]?: )(${WORDS})\\]`, "g");

/** A marked run is written as `opening`, `words` and "]". A plain one has only `words`. */
interface Run {
  readonly kind: "" | "del" | "ins";
  readonly opening: string;
  readonly words: string;
}

export function redline(text: string): Run[] {
  const runs: Run[] = [];
  const parts = text.split(MARK);
  for (let i = 0; i < parts.length; i += 4) {
    const [plain, opening, deleted, words] = parts.slice(i, i + 4);
    if (plain) runs.push({ kind: "", opening: "", words: plain });
    if (opening && words) runs.push({ kind: deleted ? "del" : "ins", opening, words });
  }
  return runs;
}
