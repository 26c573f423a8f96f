/*
 * enter.c: the beginning of `kalpis new` and `kalpis join` (enter.h).
 */
#include "tally-server/join/enter_impl.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/desk/talk.h"
#include "common/net/ports.h"
#include "common/prompt/busy.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/exchange/admit.h"
#include "tally-server/join/invite.h"
#include "tally-server/join/nearby/own_address.h"
#include "tally-server/join/next.h"
#include "tally-server/join/run_off/offer.h"
#include "tally-server/join/service/service.h"
#include "tally-server/join/setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define USED_INVITATION "invitation"     /* the digest of the one that this member tried */
#define ANSWERS         "answers"

enum { ANSWERS_BYTES = 1 << 22 };

/* The locks are kept until this process ends. */
static enum status lock_terminal(const struct member *m, struct fault *fault)
{
	static char held[ROLES_MAX][MEMBER_DIR_BYTES];
	static size_t count;
	const struct member first = votes_member(m, 1); /* all votes have the same lock */
	int lock;
	enum status st;

	for (size_t i = 0; i < count; i++)
		if (strcmp(held[i], first.dir) == 0)
			return ST_OK;
	st = file_lock(&lock, member_path(m, MEMBER_TERMINAL_LOCK).text);
	if (st == ST_OK && count < ROLES_MAX)
		memcpy(held[count++], first.dir, sizeof(held[0]));
	if (st != ST_AGAIN)
		return member_locked(m, st, fault);
	(void)fault_set(fault, ST_EXISTS, "this election is already open in another window");
	fault_next(fault, "Use that window, or type: kalpis status");
	return ST_EXISTS;
}

enum status enter_find_or_create(struct member *m, const char *home, const uint8_t *digest,
                                 struct fault *fault)
{
	struct member *all;
	size_t i = member_list(&all, home);
	bool is_found = false;
	enum status st;

	while (!is_found && i-- > 0) {
		uint8_t used[32];

		*m = all[i];
		if (digest != NULL && memcmp(m->own.signing, digest, sizeof(used)) == 0)
			is_found = true;
		else if (member_read(used, sizeof(used), member_path(m, USED_INVITATION).text))
			is_found = digest != NULL && memcmp(used, digest, sizeof(used)) == 0;
		else
			is_found = digest == NULL && !member_has_election(m) &&
			           !member_is_locked(m, MEMBER_TERMINAL_LOCK);
	}
	free(all);
	if (!is_found && (st = member_create(m, home, fault)) != ST_OK)
		return st;
	if (digest != NULL && (st = member_update(member_path(m, USED_INVITATION).text, digest, 32)) !=
	    ST_OK)
		return member_written(m, st, fault);
	return lock_terminal(m, fault);
}

enum status enter_set_address(struct member *m, const struct enter_options *o, const char *found,
                              struct fault *fault)
{
	m->has_given_address = o->address != NULL;
	return member_set_address(m, o->home, o->address != NULL ? o->address : found, fault);
}

/* --- kalpis new ------------------------------------------------------------------------------ */

static enum status copy_answers(const struct member *m, const char *home, struct fault *fault)
{
	struct member *all;
	size_t i = member_list(&all, home), len = 0;
	uint8_t *bytes = NULL;
	enum status st = ST_NOT_FOUND;

	while (st != ST_OK && i-- > 0)
		st = file_read(member_home_file(&all[i], PROGRAM_PERSON, ANSWERS).text, &bytes, &len,
		               ANSWERS_BYTES);
	if (st == ST_OK)
		st = member_update(member_path(m, MEMBER_KEYS "/" ANSWERS).text, bytes, len);
	free(bytes);
	free(all);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "there are no earlier answers on this computer");
	fault_next(fault, "To answer the questions, type: kalpis new");
	return st;
}

/* Why tally-officer made no election, according to its exit code.  It has already told the user. */
static enum status status_of_officer(int code)
{
	return code == CLI_NO_INPUT ? ST_NOT_FOUND : code == CLI_DATA ? ST_FORMAT :
	       code == CLI_IO ? ST_IO : ST_AGAIN;
}

enum status enter_new(struct member *m, const struct enter_options *o, struct fault *fault)
{
	struct visitor officer = { .options = &o->visit };
	char host[ADDRESS_HOST_MAX + 1], dir[MEMBER_DIR_BYTES];
	bool is_run_off;
	enum status st, loaded;

	own_address_first(host);
	if ((st = enter_find_or_create(m, o->home, NULL, fault)) != ST_OK ||
	    (st = enter_set_address(m, o, host, fault)) != ST_OK ||
	    (st = run_off_offer(&is_run_off, m, o, fault)) != ST_OK ||
	    (o->reuses_answers && !is_run_off && (st = copy_answers(m, o->home, fault)) != ST_OK))
		return st;
	m->organiser = m->own;
	m->organiser_address = m->address;
	if ((st = member_save(m, fault)) != ST_OK || (st = member_back_up(m, fault)) != ST_OK)
		return st;
	st = visit_run(&officer, m, PERSON_OFFICER, ROLE_REQUEST_STEP, fault);
	memcpy(dir, m->dir, sizeof(dir));
	if ((loaded = member_load(m, dir)) != ST_OK) /* the officer's program adds the election */
		return fault_set(fault, loaded, "%s cannot be read", dir);
	return st == ST_OK && !member_has_election(m) ? status_of_officer(officer.code) : st;
}

enum status enter_own_invitation(struct member *m, const struct member *organiser,
                                 unsigned int slot, const struct enter_options *o,
                                 struct fault *fault)
{
	enum status st;

	if ((st = member_create(m, o->home, fault)) != ST_OK || (st = lock_terminal(m, fault)) != ST_OK)
		return st;
	m->slot = slot;
	m->organiser = organiser->own;
	m->organiser_address = organiser->address;
	m->has_given_address = organiser->has_given_address;
	if ((st = member_back_up(m, fault)) != ST_OK ||
	    (st = member_set_address(m, o->home, organiser->address.host, fault)) != ST_OK)
		return st;
	memcpy(m->workflow_id, organiser->workflow_id, sizeof(m->workflow_id));
	return (st = member_save(m, fault)) == ST_OK ? invite_claim(organiser, m, fault) : st;
}

/* --- kalpis join ----------------------------------------------------------------------------- */

enum status enter_move(struct member *m, const struct enter_options *o, struct fault *fault)
{
	static bool has_told; /* an organiser who is a trustee moves two members */
	const struct address before = m->address;
	char found[ADDRESS_HOST_MAX + 1] = "";
	enum status st;

	if (m->slot >= SLOT_HOSTS || (o->address == NULL && m->has_given_address))
		return ST_OK;
	if (ports_loopback(before.host) == NULL)
		own_address_now(found, m, &(struct exchange_report){ .is_unconfined = false });
	/* An organiser who began without a network can move until the ballot is signed. */
	else if (m->slot == SLOT_ORGANISER && !file_is_there(member_path(m, MEMBER_PINNED).text))
		own_address_first(found);
	else if (o->address == NULL)
		return ST_OK;
	if ((st = enter_set_address(m, o, found, fault)) != ST_OK ||
	    roster_is_same_address(&before, &m->address))
		return st;
	if (!has_told)
		talk_say(TALK_WAIT, "This computer has a new address, %s, and is telling the others.",
		         m->address.host);
	has_told = true;
	return service_stop(m, fault);
}

struct enter_options enter_beside(const struct member *first, const struct enter_options *o)
{
	struct enter_options same = *o;

	same.address = o->address != NULL ? first->address.host : NULL;
	return same;
}

static enum status accept_invitation(struct member *m, const struct enter_options *o,
                                     const struct invitation *i, struct fault *fault)
{
	char host[ADDRESS_HOST_MAX + 1];
	uint8_t digest[32];
	enum status st;

	if (i->is_spare)
		return enter_replace_computer(m, o, i, fault);
	invitation_digest(digest, i->secret);
	if ((st = enter_find_or_create(m, o->home, digest, fault)) != ST_OK)
		return st;
	if (member_has_election(m))
		return enter_move(m, o, fault);
	busy_begin(busy_print);
	st = admit_request(m, host, i, fault);
	busy_end();
	if (st != ST_OK ||
	    (m->slot < SLOT_HOSTS && ((st = member_back_up(m, fault)) != ST_OK ||
	                              (st = enter_set_address(m, o, host, fault)) != ST_OK)) ||
	    (st = member_save(m, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "Your invitation has been accepted.");
	return ST_OK;
}

struct choice {
	size_t index;
	char label[2 * TALK_LINE];
};

/* The organiser's files decide, because those of her role as a trustee may not have arrived. */
static bool opens_with_organiser(const struct member *m, const struct member *all, size_t count)
{
	static struct role r;
	bool is_hers = false;

	for (size_t i = 0; i < count && slot_is_trustee(m->slot) && !is_hers; i++) {
		if (all[i].slot != SLOT_ORGANISER || member_is_locked(&all[i], MEMBER_TERMINAL_LOCK) ||
		    memcmp(all[i].workflow_id, m->workflow_id, sizeof(m->workflow_id)) != 0)
			continue;
		r.member = all[i];
		is_hers = roles_load(&r, "terminal", NULL) == ST_OK && roles_belong_together(&r, m);
		snapshot_free(r.now);
		r.now = NULL;
	}
	return is_hers;
}

/* Returns whether the member needs a window of its own.  Unless `lists_all`, its election must also
 * be going on. */
static bool describe(struct choice *out, const struct member *all, size_t count, bool lists_all)
{
	static struct role r;
	const struct member *m = &all[out->index];
	bool is_choice = true;

	r.member = *m;
	(void)snprintf(out->label, sizeof(out->label), "%s", m->organiser_address.host);
	if (roles_load(&r, "terminal", NULL) == ST_OK && r.now->has_workspace) {
		const struct workspace *d = &r.now->workspace;

		(void)snprintf(out->label, sizeof(out->label), "%s: %s (%s)", d->people.title, d->me.name,
		               people_role_name(d->me.role));
		is_choice = lists_all || !next_is_over(r.now);
	}
	snapshot_free(r.now);
	r.now = NULL;
	return is_choice && !opens_with_organiser(m, all, count);
}

/* Chooses among the roles that no other window has open, or else the newest finished one.
 * ST_NOT_FOUND: this computer has none. */
static enum status choose(struct member *m, const struct member *all, size_t count, bool lists_all,
                          struct fault *fault)
{
	struct choice *open = alloc_zero(count + 1, sizeof(*open));
	unsigned int found = 0, chosen = 1;
	size_t newest = count;
	enum status st = open == NULL ? ST_NO_MEMORY : ST_OK;

	busy_begin(busy_print);
	for (size_t i = 0; i < count && st == ST_OK; i++) {
		if (!member_has_election(&all[i]))
			continue;
		newest = open[found].index = i;
		found += !member_is_locked(&all[i], MEMBER_TERMINAL_LOCK) &&
		         describe(&open[found], all, count, lists_all);
	}
	busy_end();
	for (unsigned int i = 0; found > 1 && i < found; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, open[i].label);
	if (found > 1 && (talk_choose(&chosen, found, "Which one do you need now? Type its number") !=
	                  ST_OK || chosen == 0))
		st = fault_set(fault, ST_DENIED, "no election was chosen");
	if (st == ST_OK && newest == count)
		st = ST_NOT_FOUND;
	if (st == ST_OK)
		*m = all[found > 0 ? open[chosen - 1].index : newest];
	free(open);
	return st;
}

/* Gives the address to each unfinished election's exchange process.  Returns whether there is
 * one. */
static bool pass_on_address(const struct member *all, size_t count, const struct address *at)
{
	struct choice c = { .index = 0 };
	bool has_any = false;

	for (; c.index < count; c.index++)
		if (member_has_election(&all[c.index]) && describe(&c, all, count, false)) {
			for (size_t i = 0; i < count; i++)
				if (memcmp(all[i].workflow_id, all[c.index].workflow_id, WORKFLOW_ID_BYTES) == 0)
					has_any |= enter_hint(&all[i], at) == ST_OK;
		}
	if (has_any)
		talk_say(TALK_OK, "This computer will look for the others at %s.", at->host);
	return has_any;
}

enum status enter_hint(const struct member *m, const struct address *at)
{
	char text[ADDRESS_TEXT_MAX + 1];
	const enum status st = member_make_folder(member_path(m, MEMBER_LIVE_OUT).text);

	address_format(text, at);
	return st == ST_OK ?
	           member_update(member_path(m, MEMBER_TYPED_ADDRESS).text, text, strlen(text)) :
	           st;
}

/* Continues with a role that this computer has.  ST_NOT_FOUND: it has none, or if an address was
 * typed, none that is unfinished. */
static enum status resume(struct member *m, const struct enter_options *o,
                          const struct address *typed, struct fault *fault)
{
	struct member *all;
	const size_t count = member_list(&all, o->home);
	enum status st = typed == NULL || pass_on_address(all, count, typed) ?
	                     choose(m, all, count, o->lists_all, fault) :
	                     ST_NOT_FOUND;

	free(all);
	if (st != ST_OK)
		return st;
	if (typed != NULL && member_is_locked(m, MEMBER_TERMINAL_LOCK))
		return ST_EXISTS;
	return (st = lock_terminal(m, fault)) == ST_OK ? enter_move(m, o, fault) : st;
}

enum status enter_join(struct member *m, const struct enter_options *o, const char *text,
                       struct fault *fault)
{
	struct invitation i;
	struct address at;
	const bool is_address = text != NULL && invitation_parse_address(&at, text);
	enum status st = ST_NOT_FOUND;

	if ((text == NULL || is_address) && !o->is_nearby)
		st = resume(m, o, is_address ? &at : NULL, fault);
	if (st != ST_NOT_FOUND)
		return st;
	st = enter_get_invitation(&i, text, o->is_nearby, fault);
	return st == ST_OK ? accept_invitation(m, o, &i, fault) : st;
}

static bool has_same_election(const struct member *all, size_t count, const struct member *m)
{
	for (size_t i = 0; i < count; i++)
		if (all[i].slot != m->slot &&
		    memcmp(all[i].workflow_id, m->workflow_id, sizeof(m->workflow_id)) == 0)
			return true;
	return false;
}

/* An organiser who began without a network takes her role as a trustee to her new address. */
static enum status follow_organiser(struct member *m, const struct member *organiser,
                                    const struct enter_options *o, struct fault *fault)
{
	enum status st;

	if (m->slot >= SLOT_HOSTS || m->has_given_address || ports_loopback(m->address.host) == NULL ||
	    ports_loopback(organiser->address.host) != NULL)
		return ST_OK;
	st = member_set_address(m, o->home, organiser->address.host, fault);
	return st == ST_OK ? service_stop(m, fault) : st;
}

enum status enter_other_role(struct member out[static ROLES_MAX], size_t *count,
                             const struct member *m, const struct enter_options *o,
                             struct fault *fault)
{
	static struct role r;
	struct member *all;
	const size_t members = member_list(&all, o->home);
	const struct enter_options same = enter_beside(m, o);
	const bool is_organiser = m->slot == SLOT_ORGANISER;
	enum status st = ST_OK;

	out[0] = r.member = *m;
	*count = 1;
	if (m->slot < SLOT_REGISTRAR && has_same_election(all, members, m)) {
		busy_begin(busy_print);
		st = roles_load(&r, "terminal", fault);
		busy_end();
	}
	for (size_t i = 0; i < members && st == ST_OK && r.now != NULL && *count == 1; i++) {
		if (!roles_belong_together(&r, &all[i]) || lock_terminal(&all[i], NULL) != ST_OK)
			continue;
		st = enter_move(&all[i], &same, fault);
		out[is_organiser] = all[i];
		out[!is_organiser] = *m;
		*count = ROLES_MAX;
		if (st == ST_OK)
			st = follow_organiser(&out[1], &out[0], o, fault);
	}
	snapshot_free(r.now);
	r.now = NULL;
	free(all);
	return st;
}
