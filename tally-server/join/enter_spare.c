/*
 * enter_spare.c: makes this computer take the place of a lost one, from a spare key (enter.h).
 *
 * Invariant: the member is saved last, so no node can start without the notice that makes it start
 * under the guard (common/transport/network/replacement.h).
 */
#include "tally-server/join/enter_impl.h"

#include "common/desk/keyring.h"
#include "common/desk/talk.h"
#include "common/ledger/certificate.h"
#include "common/net/ports.h"
#include "common/office/due.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "crypto/mem.h"
#include "tally-server/join/exchange/admit.h"
#include "tally-server/join/further/move.h"
#include "tally-server/join/publish.h"
#include "tally-server/join/roles.h"
#include "tally-server/join/setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

struct secrets {
	struct keyfile key;
	struct sign_secret signing;
	uint8_t seed[SIGN_SEED_BYTES];
};

/* --- the node and the notice ----------------------------------------------------------------- */

/* The service starts a node only if the manifest has the key of this file. */
static enum status restore_card(const struct member *m, const struct card *named,
                                const struct secrets *k)
{
	uint8_t card[CARD_BYTES_MAX];
	size_t len;
	const enum status st = card_make(card, sizeof(card), &len, NULL, named, &k->signing,
	                                 &k->key.enc);

	return st == ST_OK ? member_update(member_path(m, MEMBER_OWN_CARD).text, card, len) : st;
}

/* A node keeps the ports that the manifest gives it. */
static enum status restore_node(struct member *m, const struct workspace *d,
                                const struct spare_drive *drive, const struct secrets *k)
{
	const struct card *named = &d->manifest->trustees[m->slot - 1];
	enum status st = member_make_folder(member_home_file(m, PROGRAM_SERVER, "").text);

	busy_end();
	if (!ports_are_free(named->address.base, ADDRESS_PORTS)) {
		talk_say(TALK_WAIT,
		         "This computer gets no server, because the ports %u to %u are in use. To have a "
		         "server again, type the same line on another computer.",
		         named->address.base, named->address.base + ADDRESS_PORTS - 1);
		return ST_OK;
	}
	if (st == ST_OK &&
	    (st = spare_restore_node(replacement_node_files(m).text, drive, d)) == ST_NOT_FOUND) {
		talk_say(TALK_WAIT, "This computer gets no server, because the red USB drive does not have "
		                    "the server's key.");
		return ST_OK;
	}
	if (st == ST_OK && (st = restore_card(m, named, k)) == ST_OK)
		m->is_replacement = false;
	return st;
}

/* Makes the bundles of this computer newer than any that the old one will make. */
static enum status outdate_bundles(const struct member *m, const struct snapshot *s,
                                   uint64_t version, struct secrets *k)
{
	struct bundle b = s->held.bundle[m->slot];
	uint8_t key[SIGN_KEY_BYTES], *bytes = NULL;
	size_t len;
	enum status st;

	if (!member_read(k->seed, sizeof(k->seed), member_path(m, MEMBER_SIGNING_KEY).text))
		return ST_KEY;
	b.version = b.version > version ? b.version : version;
	b.reach[m->slot].result = REACH_UNKNOWN; /* the service says whether there is a node */
	sign_from_seed(&k->signing, key, k->seed);
	if ((st = bundle_write(&bytes, &len, &b, m->workflow_id, &k->signing)) == ST_OK)
		st = member_update(member_path(m, MEMBER_OWN_BUNDLE).text, bytes, len);
	free(bytes);
	return st;
}

/* New nodes that wait for their guard together can leave too few others to end it, and a notice
 * cannot be taken back.  No bundle says whether a node has passed its guard, so the owner is asked.
 * *roles is the number of roles on the spare key, and becomes 0 once she has confirmed. */
static enum status confirm_quorum(const struct snapshot *s, size_t *roles, struct fault *fault)
{
	const struct workspace *d = &s->workspace;
	const unsigned int own = *roles > 1 ? people_officer_trustee(&d->people) : s->member->slot;
	const unsigned int quorum = committee_quorum(d->people.trustees);
	struct replacements known;
	bool are_running = false;

	if (*roles == 0 || !slot_is_trustee(own) || d->chain.height == 0 ||
	    !situation_can_replace_node(d))
		return ST_OK;
	replacements_read(&known, &s->held, d->manifest);
	if (trustee_count(known.trustees & (trustee_set)~trustee_bit(own)) <
	    d->people.trustees - quorum)
		return ST_OK;
	busy_end();
	talk_say(TALK_WAIT,
	         "Another trustee's computer has already been replaced. If you replace yours "
	         "too early, the election must be held again.");
	talk_say(TALK_PLAIN, "Look at another official's screen, and count the other trustees who have "
	                     "\"is running\" beside their names.");
	if (answer_word(&are_running, "If there are at least %u, type [running]. Otherwise press Enter",
	                quorum) != ST_OK)
		return talk_interrupted(fault);
	if (are_running) {
		*roles = 0;
		return ST_OK;
	}
	(void)fault_set(fault, ST_DENIED, "your old computer has not been replaced");
	fault_why(fault, "A spare key cannot help until enough computers are back. If they are lost "
	                 "for good, the election must be held again.");
	fault_next(fault, "If you can, bring your old computer back and switch it on. Otherwise type "
	                  "the same line again once enough computers are running.");
	return ST_DENIED;
}

/* With fewer than four trustees, a trustee's old computer is not retired, because only its return
 * can save the election. */
static enum status take_over(struct member *m, const struct snapshot *s,
                             const struct spare_drive *drive, struct fault *fault)
{
	const struct workspace *d = &s->workspace;
	uint8_t key[SIGN_KEY_BYTES];
	struct secrets *k;
	uint64_t version;
	enum status st;

	if (slot_is_trustee(m->slot) && !situation_can_replace_node(d))
		return ST_OK;
	k = mem_secret_alloc(sizeof(*k));
	if ((st = k == NULL ? ST_NO_MEMORY : spare_open_key(&k->key, drive, d)) == ST_OK) {
		sign_from_seed(&k->signing, key, k->key.sign_seed);
		st = replacement_sign(&version, &s->held, d->manifest, &k->signing);
	}
	if (st == ST_OK && slot_is_trustee(m->slot))
		st = restore_node(m, d, drive, k);
	if (st == ST_OK)
		st = outdate_bundles(m, s, version, k);
	mem_secret_free(k);
	return st == ST_OK ?
	           ST_OK :
	           fault_set(fault, st, "your spare key cannot be used: %s", fault_reason(st));
}

/* --- the member ------------------------------------------------------------------------------ */

/* Continues from the lost computer's last bundle, and saves the member if there is a chain.  If
 * that names a successor, returns ST_AGAIN instead, and *m is then in the next vote's folder. */
static enum status restore_files(struct member *m, const struct spare_drive *drive, size_t *roles,
                                 struct fault *fault)
{
	struct snapshot *s = NULL;
	enum status st = ST_NOT_FOUND;

	if (rename(member_path(m, MEMBER_BUNDLE, m->slot).text,
	           member_path(m, MEMBER_OWN_BUNDLE).text) == 0 &&
	    (s = snapshot_load(m)) != NULL &&
	    (st = member_update(member_path(m, MEMBER_OWN_FILES, PROGRAM_PERSON).text,
	                        s->held.bundle[m->slot].files, s->held.bundle[m->slot].files_len)) ==
	        ST_OK)
		st = member_update(member_path(m, MEMBER_ROSTER).text,
		                   &s->held.bundle[SLOT_ORGANISER].roster, sizeof(struct roster));
	snapshot_free(s);
	s = st == ST_OK ? publish_refresh(m, fault) : NULL;
	if (s != NULL && move_is_due(s)) {
		struct member later;

		if ((st = move_prepare(&later, s, fault)) == ST_OK) {
			*m = later;
			st = ST_AGAIN;
		}
	} else if (s != NULL && s->has_workspace && s->workspace.has_chain) {
		if ((st = confirm_quorum(s, roles, fault)) == ST_OK)
			st = take_over(m, s, drive, fault);
	} else {
		st = fault_set(fault, ST_NOT_FOUND, "that computer has no signed ballot of your election");
		fault_next(fault, "If the trustees have not all signed yet, you need no spare key: ask for "
		                  "a new invitation. An organiser starts again with: kalpis new");
	}
	snapshot_free(s);
	return st == ST_OK ? member_save(m, fault) : st;
}

static enum status replace_member(struct member *m, const struct enter_options *o,
                                  const struct invitation *i, const struct computer_keys *k,
                                  const struct spare_drive *drive, size_t *roles,
                                  struct fault *fault)
{
	char host[ADDRESS_HOST_MAX + 1];
	enum status st;

	if (member_has_election(m))
		return enter_move(m, o, fault);
	busy_begin(busy_print);
	if ((st = admit_request(m, host, i, fault)) == ST_OK &&
	    (st = enter_set_address(m, o, host, fault)) == ST_OK) {
		memcpy(m->workflow_id, k->workflow_id, sizeof(m->workflow_id));
		while ((st = restore_files(m, drive, roles, fault)) == ST_AGAIN &&
		       (st = admit_request(m, host, i, fault)) == ST_OK)
			continue;
	}
	busy_end();
	return st;
}

/* A retired computer can take its successor's place in turn.  Its old folder is kept, but no longer
 * counts as a member. */
static enum status set_aside_retired(const char *home, const uint8_t *signing, struct fault *fault)
{
	static struct role r;
	struct member *all;
	const size_t count = member_list(&all, home);
	enum status st = ST_OK;

	for (size_t i = 0; i < count && st == ST_OK; i++) {
		r.member = all[i];
		if (memcmp(r.member.own.signing, signing, SIGN_KEY_BYTES) == 0 &&
		    member_has_election(&r.member) && (st = roles_load(&r, "spare", fault)) == ST_OK &&
		    r.replacements.is_retired &&
		    rename(member_path(&r.member, MEMBER_SETTINGS).text,
		           member_path(&r.member, MEMBER_RETIRED).text) != 0)
			st = member_written(&r.member, ST_IO, fault);
	}
	snapshot_free(r.now);
	r.now = NULL;
	free(all);
	return st;
}

/* The words are needed again once the manifest is here.  The child that fetches it gets zeros in
 * their place. */
static struct passphrase *alloc_words(void)
{
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	const size_t offset = (uintptr_t)words % (uintptr_t)sysconf(_SC_PAGESIZE);

	if (words == NULL ||
	    madvise((char *)words - offset, offset + sizeof(*words), MADV_WIPEONFORK) == 0)
		return words;
	mem_secret_free(words);
	return NULL;
}

/* The spare key of an organiser who is a trustee restores both roles.  The computer's secret keys
 * are stored and wiped before any child connects. */
enum status enter_replace_computer(struct member *m, const struct enter_options *o,
                                   const struct invitation *i, struct fault *fault)
{
	struct computer_keys k[ROLES_MAX];
	struct member all[ROLES_MAX];
	struct spare_drive drive = { .words = alloc_words() };
	size_t count = ROLES_MAX;
	bool is_new = false;
	enum status st = spare_get_computers(&drive, k, &count, sizeof(k[0]), o->visit.spare, fault);

	for (size_t n = 0; n < count && st == ST_OK; n++)
		if ((st = set_aside_retired(o->home, k[n].own.signing, fault)) == ST_OK &&
		    (st = enter_find_or_create(&all[n], o->home, k[n].own.signing, fault)) == ST_OK &&
		    !member_has_election(&all[n])) {
			is_new = true;
			st = member_written(&all[n], member_restore(&all[n], &k[n]), fault);
		}
	for (size_t n = 0; n < ROLES_MAX; n++) {
		mem_wipe(k[n].transport, sizeof(k[n].transport));
		mem_wipe(k[n].seed, sizeof(k[n].seed));
	}
	for (size_t n = 0, roles = count; n < count && st == ST_OK; n++) {
		const struct enter_options own = n == 0 ? *o : enter_beside(&all[0], o);

		st = replace_member(&all[n], &own, i, &k[n], &drive, &roles, fault);
	}
	mem_secret_free(drive.words);
	if (st != ST_OK)
		return st;
	*m = all[0];
	if (is_new)
		talk_say(TALK_OK, "This computer has taken the place of the lost one. If you find the old "
		                  "one, do not use it. Keep the red USB drive at hand for your next step.");
	return ST_OK;
}
