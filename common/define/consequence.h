/*
 * consequence.h: tells organisers and signers what it takes to win, and whether abstentions
 * count.  The text is computed from the compiled contest, and so from the rules that will count it.
 */
#ifndef KALPIS_DEFINE_CONSEQUENCE_H
#define KALPIS_DEFINE_CONSEQUENCE_H

#include "common/define/manifest.h"

enum { CONSEQUENCE_TEXT = 2048 };

/* Are the contest's answers yes, no and perhaps abstain? */
bool consequence_is_motion(const struct manifest_contest *c);
/* Is it a motion on which a voter abstains by leaving it blank? */
bool consequence_blank_abstains(const struct manifest_contest *c);

/*
 * Writes a few sentences for any contest or uncontested post, such as "The motion is carried if
 * “Agree” gets at least two thirds of the votes cast. Abstentions (blank votes) do not count."
 * Quorums, categories and other conditions are only said to exist; rule_words.h describes them.
 * `names` selects the manifest's language for names, and `tag` that of the text.  Returns out.
 */
const char *consequence_text(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                             uint16_t names, const char *tag);
/* Writes one paragraph of a contest's rules: first consequence_text, and then the rules that it
 * leaves out.  A paragraph may be empty.  Returns false if `index` is past the last one. */
bool consequence_paragraph(char out[static CONSEQUENCE_TEXT], const struct manifest_contest *c,
                           unsigned int index, uint16_t names, const char *tag);

#endif
