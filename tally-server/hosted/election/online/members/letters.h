/*
 * letters.h: printable letters with the voting codes of members who get no mail.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_LETTERS_H
#define KALPIS_HOST_ONLINE_MEMBERS_LETTERS_H

#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/officer/papers/papers.h"

struct json_t;

/* Whoever has the PDF can vote in these members' place. */
struct letters {
	uint8_t *pdf;
	size_t len;
	size_t *index;   /* for each letter, the member's index in the list */
	bool *has_code;
	size_t count;
};

/*
 * Makes a PDF with one letter for each member who has no email address and an unsent code. If
 * `only` is not SIZE_MAX, it makes just the letter of the member with that index, whose code must
 * be unsent. Returns ST_NOT_FOUND if there is no letter to print. Call letters_free afterwards,
 * also after a failure.
 *
 * With wants_packs, any paper ballot and its statements follow each letter, and a long list takes
 * several calls. Before the opening, the caller must have verified r->chain.
 */
MUST_USE enum status letters_make(struct letters *out, const struct reissue *r, size_t only,
                                  bool wants_packs, struct fault *fault);
/* How many letters can be printed now, ahead of a scheduled opening. */
size_t letters_count_early(const struct online *o);
/* Describes this draft's paper ballot. The result borrows from all the arguments. */
struct print_paper letters_paper(char help[static ONLINE_TEXT], const struct online *o,
                                 const struct json_t *draft, const struct manifest *m,
                                 uint64_t deadline);
/* Begins a letter with the masthead, and the member's address for an envelope's window. */
void letters_draw_head(struct pdf *p, const struct print_paper *paper, const struct member *who,
                       const char *tag);
/* Tells the members, marks them as printed, and deletes their queued codes. Call it only once
 * the PDF has been stored, because the PDF is then the only copy of those codes. */
MUST_USE enum status letters_confirm(const struct letters *l, const struct reissue *r,
                                     struct fault *fault);
void letters_free(struct letters *l);

#endif
