/*
 * author.c: signs a statement, and finds one that is still on its way (author.h).
 */
#include "common/desk/statement/author.h"

#include "crypto/sign.h"

enum { SUBJECT_AT = 1 + PARTY_BYTES + 1 }; /* after the type, the author and the number */

struct report_party author_of(const struct person *p)
{
	return p->role == PERSON_TRUSTEE ? (struct report_party){ PARTY_TRUSTEE, p->number } :
	                                   (struct report_party){ PARTY_OFFICER, 0 };
}

bool author_is_waiting(const struct workspace *d, enum statement_subject subject)
{
	for (const struct held_file *f = d->files.items; f < d->files.items + d->files.count; f++)
		if (!f->is_gone && f->is.kind == WORKFLOW_FILE_TX && f->is.role == d->me.role &&
		    f->is.number == d->me.number && f->is.len > SUBJECT_AT &&
		    f->is.bytes[0] == TX_STATEMENT && f->is.bytes[SUBJECT_AT] == subject)
			return true;
	return false;
}

static enum status sign(struct keyring *s, enum statement_subject subject,
                        const struct statement_entry *entries, uint16_t count, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct statement body = {
		.format = d->manifest->format, .by = author_of(&d->me), .subject = subject, .count = count
	};
	uint8_t tx[STATEMENT_BYTES_MAX], key[SIGN_KEY_BYTES];
	struct sign_secret secret;
	struct writer w;
	size_t len;
	enum status st;

	body.number = (uint8_t)(election_statements_by(d->audit.election, &body.by) + 1);
	writer_init(&w, tx, sizeof(tx));
	tx_begin(&w, TX_STATEMENT);
	statement_body(&w, &body, entries);
	sign_from_seed(&secret, key, s->key->sign_seed);
	if ((st = writer_end(&w, &len)) == ST_OK)
		st = act_sign(d->params, tx, &len, sizeof(tx), &secret);
	sign_secret_wipe(&secret);
	if (st != ST_OK)
		return fault_set(fault, st, "the count could not be signed: %s", fault_reason(st));
	return workspace_add(d, WORKFLOW_FILE_TX, tx, len, fault);
}

enum status author_sign(struct keyring *s, enum statement_subject subject,
                        const struct statement_entry *entries, uint16_t count, struct fault *fault)
{
	const enum status st = keyring_open(s, KEYRING_AGREE, fault);

	return st == ST_OK ? sign(s, subject, entries, count, fault) : st;
}
