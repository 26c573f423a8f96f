/*
 * members_import.c: writes the stored list of members.
 */
#include "tally-server/hosted/election/online/members/members_import.h"

#include "tally-server/hosted/election/state/members.h"
#include "tally-server/officer/register/emails.h"

void members_import_put(FILE *f, const struct voters *v, const struct manifest *m,
                        char *const *identifiers, const struct postal *postal)
{
	char address[MAIL_ADDRESS_BYTES], name[VOTERS_NAME_BYTES], weight[16];

	for (const struct voter *at = v->list; at < v->list + v->count; at++) {
		const char *identifier = identifiers == NULL ? NULL : identifiers[at->row];
		char lines[POSTAL_BYTES] = "";

		(void)emails_get(address, v, at->row);   /* "" for a member who gets a letter */
		(void)snprintf(weight, sizeof(weight), "%u", at->weight);
		voters_name(name, v, at);
		if (postal->is_for_all || (address[0] == '\0' && identifier == NULL))
			postal_get(lines, postal, v->table, at->row);
		members_put(f, &(struct member){ .address = address, .style = m->styles[at->style].id,
		                                 .weight = weight, .label = at->note, .name = name,
		                                 .identifier = identifier, .postal = lines });
	}
}
