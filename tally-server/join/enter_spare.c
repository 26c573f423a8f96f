/*
 * enter_spare.c: makes this computer take the place of a lost one, from a spare key (enter.h).
 */
#include "tally-server/join/enter_impl.h"

#include "common/desk/busy.h"
#include "common/desk/keyring.h"
#include "common/desk/talk.h"
#include "crypto/mem.h"
#include "tally-server/join/exchange/admit.h"
#include "tally-server/join/publish.h"
#include "tally-server/join/setup.h"

#include <stdio.h>
#include <string.h>

/* Continues from the lost computer's last bundle, and saves the member if there is a chain. */
static enum status restore_files(struct member *m, struct fault *fault)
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
	st = s != NULL && s->has_workspace && s->workspace.has_chain ? ST_OK : ST_NOT_FOUND;
	snapshot_free(s);
	if (st == ST_OK)
		return member_save(m, fault);
	(void)fault_set(fault, st, "that computer has no signed ballot of your election");
	fault_next(fault, "If the trustees have not all signed yet, you need no spare key: ask for a "
	                  "new invitation. An organiser starts again with: kalpis new");
	return st;
}

/* A node's key is never restored, because two nodes with one key could sign a fork. */
static enum status replace_member(struct member *m, const struct enter_options *o,
                                  const struct invitation *i, const struct computer_keys *k,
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
		st = restore_files(m, fault);
	}
	busy_end();
	return st;
}

/* The spare key of an organiser who is a trustee restores both roles.  All secret keys are stored
 * and wiped before any child connects. */
enum status enter_replace_computer(struct member *m, const struct enter_options *o,
                                   const struct invitation *i, struct fault *fault)
{
	struct computer_keys k[ROLES_MAX];
	struct member all[ROLES_MAX];
	size_t count = ROLES_MAX;
	bool is_new = false;
	enum status st = spare_get_computers(k, &count, sizeof(k[0]), o->visit.spare, fault);

	for (size_t n = 0; n < count && st == ST_OK; n++)
		if ((st = enter_find_or_create(&all[n], o->home, k[n].own.signing, fault)) == ST_OK &&
		    !member_has_election(&all[n])) {
			is_new = true;
			st = member_written(&all[n], member_restore(&all[n], &k[n]), fault);
		}
	for (size_t n = 0; n < ROLES_MAX; n++) {
		mem_wipe(k[n].transport, sizeof(k[n].transport));
		mem_wipe(k[n].seed, sizeof(k[n].seed));
	}
	for (size_t n = 0; n < count && st == ST_OK; n++) {
		const struct enter_options own = n == 0 ? *o : enter_beside(&all[0], o);

		st = replace_member(&all[n], &own, i, &k[n], fault);
	}
	if (st != ST_OK)
		return st;
	*m = all[0];
	if (is_new)
		talk_say(TALK_OK, "This computer has taken the place of the lost one. If you find the old "
		                  "one, do not use it. Keep the red USB drive at hand for your next step.");
	return ST_OK;
}
