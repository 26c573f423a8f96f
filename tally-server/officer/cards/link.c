/*
 * link.c: writes ORIGIN/#CODE.FINGERPRINT.  The cards of a meeting are printed before its
 * elections exist, so their manifest has no election_id and their link ends in ".meeting".
 */
#include "tally-server/officer/cards/link.h"

#include "common/text/base32.h"
#include "common/text/text.h"

#include <stdio.h>
#include <string.h>

void card_link(char out[static CARD_LINK_BYTES], const struct manifest *m, uint16_t gateway,
               const char *code)
{
	static const uint8_t no_election[sizeof(m->election_id)];
	size_t len = (size_t)snprintf(out, CARD_LINK_BYTES, "%s/#", m->remote.gateways[gateway]);

	for (size_t i = 0; i < CREDENTIAL_CODE_TEXT && code[i] != '\0'; i++)
		if (code[i] != '-')
			out[len++] = code[i];
	out[len++] = '.';
	if (memcmp(m->election_id, no_election, sizeof(no_election)) == 0)
		memcpy(out + len, "meeting", sizeof("meeting"));
	else
		base32_encode(out + len, 0, m->election_id, sizeof(m->election_id));
}

void card_link_add_owner(char link[static CARD_LINK_BYTES], const char *name)
{
	enum { NAME_BYTES = 50 };   /* 80 symbols, so that the QR code stays easy to scan */
	const size_t len = strlen(link);

	link[len] = '.';
	base32_encode(link + len + 1, 0, name, text_fit(name, strlen(name), NAME_BYTES));
}
