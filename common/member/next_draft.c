/*
 * next_draft.c: reads and verifies the files of next_draft.h.
 */
#include "common/member/next_draft.h"

#include "common/audit/hall.h"
#include "common/base/clock.h"
#include "common/desk/motion.h"
#include "common/rules/genesis.h"
#include "common/transport/network/replacement.h"
#include "common/transport/network/votes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { DAY_S = 24 * 60 * 60, LENGTH_BYTES = 4 };

_Static_assert(LENGTH_BYTES + LIMIT_MANIFEST_BYTES + LIMIT_TRUSTEES * TX_SIG_BYTES <=
                   WORKFLOW_FILE_PAYLOAD_MAX,
               "a successor fits a workflow file");

bool next_draft_is_possible(const struct workspace *d)
{
	return d->has_chain && check_is_of_phase(d->manifest, TX_NEXT_VOTE, d->params->phase);
}

void next_draft_free(struct next_draft *draft)
{
	manifest_free(draft->manifest);
	*draft = (struct next_draft){ .manifest = NULL };
}

/* A member that is still in an earlier vote sends that vote's files. */
static bool load(struct next_draft *out, const struct workspace *d, const uint8_t *bytes,
                 size_t len)
{
	struct refusal why = { "", "", 0 };

	if (manifest_load(&out->manifest, &why, bytes, len) != ST_OK)
		out->manifest = NULL;
	else if (memcmp(out->manifest->previous.before, d->manifest->election_id, ELECTION_ID_BYTES) !=
	         0)
		next_draft_free(out);
	return out->manifest != NULL;
}

/* The keys are this vote's, whatever the draft says. */
static void take_signature(struct next_draft *draft, const struct workspace *d,
                           unsigned int trustee, const uint8_t sig[static TX_SIG_BYTES])
{
	const struct signable message = genesis_message(draft->manifest);

	if (sign_verify(d->manifest->trustees[trustee - 1].sign_key, sig, &message) != ST_OK)
		return;
	draft->signed_by |= trustee_bit(trustee);
	memcpy(draft->sigs[trustee - 1], sig, TX_SIG_BYTES);
}

bool next_draft_read(struct next_draft *out, const struct workspace *d)
{
	const struct workflow_file *file = file_set_find(&d->files, WORKFLOW_FILE_DRAFT, PERSON_OFFICER,
	                                                 1);

	*out = (struct next_draft){ .manifest = NULL };
	if (file == NULL || !next_draft_is_possible(d) ||
	    election_successor(d->audit.election) != NULL || !load(out, d, file->bytes, file->len))
		return false;
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		if ((file = file_set_find(&d->files, WORKFLOW_FILE_DRAFT, PERSON_TRUSTEE, i)) != NULL &&
		    file->len == TX_SIG_BYTES)
			take_signature(out, d, i, file->bytes);
	return true;
}

bool next_draft_is_signed(const struct next_draft *draft)
{
	return trustee_count(draft->signed_by) == draft->manifest->trustees_len;
}

static bool read_successor(struct next_draft *out, const struct workspace *d,
                           const struct workflow_file *file)
{
	const unsigned int trustees = d->manifest->trustees_len;
	const uint8_t *bytes;
	struct reader r;
	size_t len;

	reader_init(&r, file->bytes, file->len);
	if (reader_vec32(&r, &bytes, &len, LIMIT_MANIFEST_BYTES) != ST_OK ||
	    reader_left(&r) != (size_t)trustees * TX_SIG_BYTES || !load(out, d, bytes, len))
		return false;
	for (unsigned int i = 0; i < trustees; i++)
		take_signature(out, d, i + 1, bytes + len + (size_t)i * TX_SIG_BYTES);
	return trustee_count(out->signed_by) == trustees &&
	       memcmp(out->manifest->election_id, election_successor(d->audit.election),
	              ELECTION_ID_BYTES) == 0;
}

bool next_draft_read_successor(struct next_draft *out, const struct workspace *d)
{
	*out = (struct next_draft){ .manifest = NULL };
	if (!d->has_chain || election_successor(d->audit.election) == NULL)
		return false;
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++) {
		const struct workflow_file *file = file_set_find(&d->files, WORKFLOW_FILE_SUCCESSOR,
		                                                 PERSON_TRUSTEE, i);

		if (file != NULL && read_successor(out, d, file))
			return true;
		next_draft_free(out);
	}
	return false;
}

enum status next_draft_add_successor(struct workspace *d, const struct next_draft *draft,
                                     struct fault *fault)
{
	const struct manifest *m = draft->manifest;
	const size_t sigs_len = (size_t)m->trustees_len * TX_SIG_BYTES;
	const size_t len = LENGTH_BYTES + m->len + sigs_len;
	uint8_t *bytes = malloc(len);
	struct writer w;
	enum status st;

	if (bytes == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	writer_init(&w, bytes, len);
	writer_vec32(&w, m->bytes, m->len);
	writer_bytes(&w, draft->sigs, sigs_len);
	st = workspace_add(d, WORKFLOW_FILE_SUCCESSOR, bytes, len, fault);
	free(bytes);
	return st;
}

/* The body of `next-vote` is the anchor, the successor and, since format 10, a number of statements
 * that must settle as much as the chain's do (hall.md 8.3). */
static bool is_request_for(const struct proposal *p, const struct manifest *next,
                           const struct workspace *d)
{
	const size_t len = 1 + 2 * ELECTION_ID_BYTES;
	const bool has_number = d->manifest->format >= MANIFEST_FORMAT_10;

	return p->tx[0] == TX_NEXT_VOTE && p->by_len > 0 && p->tx_len == len + has_number &&
	       memcmp(p->tx + 1 + ELECTION_ID_BYTES, next->election_id, ELECTION_ID_BYTES) == 0 &&
	       !(has_number && present_is_awaited(d->audit.election, p->tx[len]));
}

bool next_draft_find_request(struct proposal *out, const struct next_draft *draft,
                             const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (motion_read(out, d, &d->files.items[i]) && is_request_for(out, draft->manifest, d))
			return true;
	return false;
}

bool next_draft_awaits(const struct next_draft *draft, const struct workspace *d,
                       unsigned int trustee)
{
	struct proposal p;

	return !trustee_in(draft->signed_by, trustee) ||
	       (next_draft_is_signed(draft) && next_draft_find_request(&p, draft, d) &&
	        motion_awaits_trustee(d, &p, trustee));
}

/* --- judging --------------------------------------------------------------------------------- */

enum status next_draft_check(const struct manifest *next, struct refusal *why,
                             const struct member *m)
{
	struct manifest *earlier[MANIFEST_VOTES_MAX] = { NULL };
	const unsigned int count = votes_number(m);
	enum status st = ST_OK;

	for (unsigned int i = 0; i < count && st == ST_OK; i++)
		if ((earlier[i] = votes_manifest(m, i + 1)) == NULL)
			st = ST_NOT_FOUND;
	if (st == ST_OK)
		st = manifest_follows(next, why, (const struct manifest *const *)earlier, count);
	for (unsigned int i = 0; i < count; i++)
		manifest_free(earlier[i]);
	return st;
}

static bool has_replacement(const struct workspace *d, const struct member_files *f)
{
	struct replacements known;

	replacements_read(&known, f, d->manifest);
	return known.trustees != 0 || f->member->is_replacement ||
	       replacements_have(&known, SLOT_ORGANISER) || replacements_have(&known, SLOT_REGISTRAR);
}

const char *next_draft_obstacle(const struct workspace *d, const struct member_files *f)
{
	struct stat archive;

	/* A run-off has no closing time, so it could not keep the rule to close by the clock. */
	if (!d->manifest->hall.is_set || strcmp(d->manifest->engine, "kalpis") != 0 ||
	    d->manifest->day.closes_automatically)
		return WORDS("This kind of election cannot be followed by another vote.");
	if (!next_draft_is_possible(d))
		return WORDS("The key ceremony failed.");
	if (votes_number(f->member) == MANIFEST_VOTES_MAX)
		return WORDS("These computers have held as many votes in a row as they can.");
	if (has_replacement(d, f))
		return WORDS("An official's computer has been replaced, and a spare key signs no further "
		             "vote.");
	if (stat(member_path(f->member, MEMBER_ARCHIVE).text, &archive) == 0 &&
	    (uint64_t)archive.st_mtime + DAY_S < clock_unix_s())
		return WORDS("The last vote ended more than a day ago.");
	return NULL;
}
