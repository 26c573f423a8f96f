/** Finds names as people type them on any keyboard, by the rule of common/text/search.h. */

/** Each entry is a letter, its short spelling, and its long one if that differs. */
const TABLE = `
  ä:a:ae å:a:aa ö:o:oe ü:u:ue ñ:n:nxx ø:o:oe æ:ae œ:oe ß:ss þ:th ð:d đ:d:dj ħ:h ı:i ł:l ŋ:n ŧ:t
  ĳ:ij а:a б:b в:v г:g:h ґ:g д:d е:e ё:e:io є:ie:ye ж:zh:z з:z и:i:y і:i ї:i:yi й:i:y ј:j к:k
  л:l љ:lj м:m н:n њ:nj о:o п:p р:r с:s т:t у:u ф:f х:kh:h ц:ts:c ч:ch:c ш:sh:s щ:shch:sht
  ъ:ie:a ы:y ь: э:e ю:iu:yu я:ia:ya ς:σ
  '::' ’::' ‘::' ʼ::' ʻ::' ´::' \`::'`;
const SPELLINGS = new Map(TABLE.match(/\S+/g)?.map((e) => [e[0], e.slice(2).split(":")]));
const MARKS = /[\u0300-\u036f]|[\u05b0-\u05bd]|[\u064b-\u065f]|\u00ad/g;

function keyOf(text: string, form: number): string {
  const respell = (from: string): string =>
    from.toLowerCase().replace(/[^a-z ]/g, (letter) => {
      const spellings = SPELLINGS.get(letter);
      return spellings?.[form] ?? spellings?.[0] ?? letter;
    });
  return respell(respell(text).normalize("NFKD").replace(MARKS, ""));
}

/** Whether each typed word occurs in the name. */
export const matchesName = (name: string, typed: string): boolean =>
  typed
    .split(/[\s,]+/)
    .every((word) => [0, 1].some((form) => keyOf(name, form).includes(keyOf(word, form))));
