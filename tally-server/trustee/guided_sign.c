/*
 * guided_sign.c: the guided workflow before there is a chain: the trustee's public-key file, and
 * the signature on the manifest.  See guided.h.
 */
#include "tally-server/trustee/guided.h"

#include "common/define/terms.h"
#include "common/define/minimum.h"
#include "common/desk/checks.h"
#include "common/desk/situation.h"
#include "common/member/role_program.h"
#include "common/office/consent.h"
#include "common/prompt/pager.h"
#include "common/transport/network/comparison.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

/* --- the public-key file ---------------------------------------------------------------------- */

/* The server's file has a line with its address, followed by its public keys. */
static enum status read_server(const struct workflow_file *entry, struct pubfile *node,
                               char address[static ADDRESS_TEXT_MAX + 1])
{
	const char *text = (const char *)entry->bytes, *end = memchr(text, '\n', entry->len);
	size_t len = end == NULL ? 0 : (size_t)(end - text);
	enum status st;

	if (len == 0 || len > ADDRESS_TEXT_MAX)
		return ST_FORMAT;
	memcpy(address, text, len);
	address[len] = '\0';
	st = pubfile_parse(node, end + 1, entry->len - len - 1);
	return st == ST_OK && node->is_kiosk ? ST_KEY : st;
}

/* Asks the trustee to confirm if their name on the drive differs from the name in their key file:
 * the officer may have corrected it, or replaced the trustee.  Returns ST_AGAIN if the trustee says
 * that the new name is somebody else's. */
static enum status confirm_name(const struct keyring *s)
{
	bool is_other = false;
	enum status st = ST_OK;

	if (s->key->name[0] != '\0' && strcmp(s->key->name, s->workspace->me.name) != 0)
		st = answer_word(&is_other,
		                 "The election officer has changed your name from %s to %s. To "
		                 "go on, press Enter. If that is somebody else, type [no]",
		                 s->key->name, s->workspace->me.name);
	return st == ST_OK && is_other ? ST_AGAIN : st;
}

enum status guided_card(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	char address[ADDRESS_TEXT_MAX + 1];
	uint8_t card[CARD_BYTES_MAX];
	struct pubfile node;
	size_t len;
	enum status st;

	if (read_server(file_set_find(&d->files, WORKFLOW_FILE_SERVER, PERSON_SERVER, d->me.number),
	                &node, address) != ST_OK) {
		(void)fault_set(fault, ST_FORMAT, "your server's file on the USB drive cannot be read");
		fault_next(fault, "Give the white USB drive to the person who runs your server.");
		return ST_FORMAT;
	}
	if (!s->is_open &&
	    (st = keyring_open(s,
	                       d->transport.is_network ?
	                           KEYRING_CONTINUE :
	                           WORDS(
								   "Your server has been set up. To put your public key on the USB "
								   "drive, type your five secret words."),
	                       fault)) != ST_OK)
		return st;
	if ((st = confirm_name(s)) != ST_OK)
		return st;
	if ((st = trustee_card(s->key, &node, d->me.name, address, card, &len, fault)) == ST_OK &&
	    (st = workspace_add(d, WORKFLOW_FILE_CARD, card, len, fault)) == ST_OK &&
	    !d->transport.is_network)
		talk_say(TALK_OK, "Your public key has been saved on the white USB drive.");
	return st;
}

/* --- signing --------------------------------------------------------------------------------- */

/* Makes the trustee's commitment, the first step of the key ceremony.  It needs only the manifest,
 * so it is made when the manifest is signed. */
static enum status commit(struct keyring *s, struct fault *fault)
{
	struct ceremony_findings found;
	struct election *e = NULL;
	struct visit v = { .key = s->key };
	uint8_t *tx = NULL;
	size_t len;
	enum status st = election_new(&e, s->workspace->manifest);

	if (st != ST_OK)
		return fault_set(fault, st, "the ballot cannot be processed: %s", fault_reason(st));
	v.audit.manifest = s->workspace->manifest;
	v.audit.election = e;
	v.params = election_params(e);
	if ((st = visit_find_self(&v, fault)) == ST_OK &&
	    (st = ceremony_make(&v, &tx, &len, &found, fault)) == ST_OK)
		st = workspace_add(s->workspace, WORKFLOW_FILE_TX, tx, len, fault);
	free(tx);
	sign_secret_wipe(&v.secret);
	params_unref(v.params);
	election_free(e);
	return st;
}

/* Warns and asks if this trustee has already signed a different manifest. */
static enum status check_changed(bool *is_changed, const struct workspace *d, struct fault *fault)
{
	uint8_t bound[32];
	bool reviews;
	enum status st;

	*is_changed = bound_election(bound, NULL) == ST_OK &&
	              memcmp(bound, d->manifest->election_id, sizeof(bound)) != 0;
	if (!*is_changed)
		return ST_OK;
	if (d->transport.is_network) {
		talk_say(TALK_STOP, "This is not the ballot that you signed before. Ask the organiser what "
		         "has changed before you sign again.");
	} else {
		talk_say(TALK_STOP, "This is not the ballot that you signed before. Either this USB drive "
		         "is an older copy, or the ballot has been changed.");
		talk_say(TALK_PLAIN, "Your earlier signature does not apply to this ballot. Ask the "
		         "election officer before you sign again. The officer's laptop can update an older "
		         "drive.");
	}
	st = answer_word(&reviews, "To stop here, press Enter. To look at the new ballot, type [new]");
	if (st == ST_OK && !reviews)
		st = ST_AGAIN;
	return st == ST_OK ? bind_ask(d->manifest->election_id, true, fault) : st;
}

/* From MINIMUM_SMALL on, a small group is unlikely, and guided_share asks if there is one. */
static enum status review_groups(const struct manifest *m)
{
	const uint32_t fewest = terms_smallest_group(m);

	if (fewest < MINIMUM_SMALL)
		return pages_groups(m, NULL);
	if (consent_is_small(fewest))
		talk_say(TALK_PLAIN, "If a result has fewer than %d votes, the trustees who count will be "
		         "asked first, because so small a result can reveal votes.", CONSENT_GROUP_MIN);
	return ST_OK;
}

static enum status compare(const struct workspace *d, bool signs)
{
	enum status st = ST_OK;

	if (d->transport.is_network && !situation_can_replace_node(d))
		talk_say(TALK_WAIT, "There are fewer than four trustees. If one of these computers is "
		                    "lost, the election must be held again. By signing, you accept that "
		                    "risk.");
	if (checks_trustee(&d->transport, TRUSTEE_COMPARES_POSTER))
		st = pages_poster(d->manifest);
	if (st == ST_OK && checks_trustee(&d->transport, TRUSTEE_COMPARES_CODE))
		st = guided_compare_code(d, signs);
	return st;
}

/* Has the organiser changed the ballot since this program loaded it? */
static bool is_withdrawn(void)
{
	static struct member_files now;
	const struct member_files *shown = role_program_files();
	const struct bundle *before = &shown->bundle[SLOT_ORGANISER];
	const struct bundle *after = &now.bundle[SLOT_ORGANISER];
	bool differs;

	member_files_load(&now, shown->member);
	differs = after->version > before->version &&
	          !mem_is_zero(before->ballot, sizeof(before->ballot)) &&
	          !mem_is_equal(after->ballot, before->ballot, sizeof(before->ballot));
	member_files_free(&now);
	return differs;
}

/* It waits, because the new ballot fills the screen at once. */
static enum status say_withdrawn(void)
{
	char line[TALK_LINE];
	enum status st;

	talk_gap();
	talk_say(TALK_WAIT, "The organiser has changed the ballot while this screen was open, so you "
	                    "have not signed it. Ask what has changed. The new ballot has other words "
	                    "to compare.");
	st = talk_ask(line, "To go on, press Enter");
	return st == ST_OK ? ST_AGAIN : st;
}

static enum status review_ballot(const struct workspace *d, bool signs, struct fault *fault)
{
	enum status st;

	if (d->transport.is_network)
		pager_begin_whole();
	else
		pager_begin();
	talk_say(TALK_PLAIN, "Check the names and rules now. Once all trustees have signed, a wrong "
	         "opening time or rule can only be fixed by cancelling the election.");
	talk_gap();
	if ((st = pages_ballot(d->manifest, NULL)) == ST_OK &&
	    (st = review_groups(d->manifest)) == ST_OK)
		st = d->transport.is_network && is_withdrawn() ? ST_AGAIN : compare(d, signs);
	pager_finish();
	if ((st == ST_OK || st == ST_AGAIN) && d->transport.is_network && is_withdrawn())
		st = say_withdrawn();
	if (st != ST_OK)
		kept_words_forget();
	if (st == ST_OK || st == ST_AGAIN)
		return st;
	if (st != ST_ELECTION)
		return fault_set(fault, st, "nothing was signed");
	(void)fault_set(fault, st, "the poster does not belong to this election");
	fault_why(fault, "Nothing was signed. This USB drive may be an older copy, your poster may be "
	          "out of date, or somebody may have changed the ballot.");
	fault_next(fault, "Call the election officer, who has the current poster and can update an "
	           "older drive.");
	return st;
}

enum status guided_sign(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	uint8_t sig[SIGN_BYTES];
	unsigned int missing = 0;
	bool is_changed, signs_by_comparing;
	enum status st;

	if (checks_trustee(&d->transport, TRUSTEE_REFUSES_DEPUTIES) &&
	    (st = comparison_refuse_deputies(d->manifest, fault)) != ST_OK)
		return st;
	if ((st = check_changed(&is_changed, d, fault)) != ST_OK)
		return st;
	signs_by_comparing = !is_changed && keyring_is_unlocked(s) && guided_compares_code(d);
	if ((st = review_ballot(d, signs_by_comparing, fault)) != ST_OK)
		return st;
	talk_gap();
	if (!signs_by_comparing || !keyring_is_unlocked(s))
		talk_say(TALK_PLAIN, "You are about to sign this ballot and these rules.");
	st = is_changed         ? keyring_open(s, KEYRING_AGREE, fault) :
	     signs_by_comparing ? keyring_take_consent(s, fault) :
	                          keyring_consent(s, fault);
	if (st != ST_OK || (st = manifest_sign(d->manifest, s->key, sig, fault)) != ST_OK ||
	    (st = commit(s, fault)) != ST_OK ||
	    (st = workspace_add(d, WORKFLOW_FILE_SIGNATURE, sig, sizeof(sig), fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "You have signed.");
	if (manifest_is_remote(d->manifest)) {
		talk_say(TALK_PLAIN, "%s", fault_word(ANNOUNCE_FINGERPRINT));
		pages_digits(d->manifest->election_id);
	}
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		missing += file_set_find(&d->files, WORKFLOW_FILE_SIGNATURE, PERSON_TRUSTEE, i) == NULL;
	guided_say_missing(d, d->people.trustees, missing);
	/* Over a network, each computer makes block 0 as soon as it has all signatures. */
	return d->transport.is_network ? ST_OK : workspace_make_genesis(d, fault);
}
