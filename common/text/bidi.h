/*
 * bidi.h: keeps a right-to-left name from reordering the left-to-right sentence around it.
 *
 * Without isolation, "A is 2 votes ahead of B" is displayed with A and B swapped when both are in
 * Hebrew or Arabic.  The result page's bidi.ts must produce the same text, because the browser
 * compares the page with the sentences that it computes itself.
 */
#ifndef KALPIS_TEXT_BIDI_H
#define KALPIS_TEXT_BIDI_H

enum { BIDI_TEXT_BYTES = 1024 };

struct bidi_text {
	char text[BIDI_TEXT_BYTES + 10];
};

/*
 * Text with right-to-left characters is wrapped in Unicode isolates; other text is unchanged.  Text
 * longer than BIDI_TEXT_BYTES is truncated.  bidi_isolate(name).text is valid until the end of the
 * enclosing statement, so it can be passed to printf.
 */
struct bidi_text bidi_isolate(const char *text);
/* Like text_mask, but keeps line feeds, and the marks of bidi_isolate where they are paired within
 * a line.  An unpaired one would reorder the words that follow it. */
void bidi_mask_lines(char *text);

#endif
