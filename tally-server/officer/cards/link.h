/*
 * link.h: the link that opens the voting page with a card's code (remote.md §1).
 */
#ifndef KALPIS_OFFICER_LINK_H
#define KALPIS_OFFICER_LINK_H

#include "common/define/credential.h"
#include "common/define/manifest.h"

enum { CARD_LINK_BYTES = MANIFEST_ORIGIN_BYTES + CREDENTIAL_CODE_TEXT + 96 };

/* gateway: an index into m->remote.gateways.  code may be "".  With a code, the link is secret. */
void card_link(char out[static CARD_LINK_BYTES], const struct manifest *m, uint16_t gateway,
               const char *code);
/* Appends the member's name, shortened if necessary, to the link of a meeting's card. */
void card_link_add_owner(char link[static CARD_LINK_BYTES], const char *name);

#endif
