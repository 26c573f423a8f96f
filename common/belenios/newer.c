/*
 * newer.c: detects well-formed Belenios JSON with member names that this program does not know.
 */
#include "common/belenios/newer.h"

#include "common/belenios/lex.h"

#include <string.h>

/* The member names of all the objects that we decode. */
static const char *const NAMES[] = {
	"administrator", "alpha", "answers", "beta", "blank", "blank_proof", "certs", "challenge",
	"choices", "coefexps", "context", "credential", "credential_authority", "credentials",
	"decryption_factors", "decryption_proofs", "description", "election", "election_hash",
	"election_uuid", "encrypted_tally", "encryption", "extra", "group", "hash", "height", "index",
	"individual_proofs", "max", "message", "min", "name", "num_tallied", "overall_proof", "owner",
	"parent", "payload", "pok", "proof", "public_key", "question", "questions", "response",
	"result", "signature", "signatures", "size", "threshold", "timestamp", "total_weight",
	"trustees", "type", "uuid", "value", "verification", "verification_keys", "version",
};

static bool is_known(struct lex_text name)
{
	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (strlen(NAMES[i]) == name.len && memcmp(NAMES[i], name.at, name.len) == 0)
			return true;
	return false;
}

static bool is_canonical(const void *bytes, size_t len)
{
	struct lex l;

	lex_init(&l, bytes, len);
	lex_skip(&l);
	return lex_end(&l) == ST_OK;
}

enum status newer_reason(enum status st, const void *bytes, size_t len)
{
	struct lex l;

	if (st != ST_FORMAT || !is_canonical(bytes, len))
		return st;
	lex_init(&l, bytes, len);
	while (l.at < l.end) {
		struct lex_text t;

		if (*l.at != '"') {
			l.at++;
			continue;
		}
		t = lex_string(&l, SIZE_MAX);
		if (lex_is(&l, ":") && !is_known(t))
			return ST_VERSION;
	}
	return st;
}
