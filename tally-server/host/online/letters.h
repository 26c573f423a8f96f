/*
 * letters.h: printable letters with the voting codes of members who get no mail.
 */
#ifndef KALPIS_HOST_ONLINE_LETTERS_H
#define KALPIS_HOST_ONLINE_LETTERS_H

#include "tally-server/host/online/reissue.h"

/* Whoever has the PDF can vote in these members' place. */
struct letters {
	uint8_t *pdf;
	size_t len;
	size_t *index;   /* of the members, one for each letter */
	size_t count;
};

/*
 * One letter for each member without an address whose code is waiting, or, unless `only` is
 * SIZE_MAX, for the member with that index, whose code must not have been sent.  ST_NOT_FOUND:
 * there is none.  Call letters_free afterwards, also after a failure.
 */
MUST_USE enum status letters_make(struct letters *out, const struct reissue *r, size_t only,
                                  struct fault *fault);
/* Marks the members as printed and destroys their codes.  Call it once the PDF is safe. */
MUST_USE enum status letters_confirm(const struct letters *l, const struct election_dir *dir,
                                     struct fault *fault);
void letters_free(struct letters *l);

#endif
