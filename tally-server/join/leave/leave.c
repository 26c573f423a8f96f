/*
 * leave.c: the questions of leaving, and the order of its steps (leave.h).
 */
#include "tally-server/join/leave/leave.h"

#include "common/desk/keyring.h"
#include "common/desk/print_folder.h"
#include "common/prompt/answer.h"
#include "common/prompt/busy.h"
#include "common/prompt/platform.h"
#include "common/transport/network/replacement.h"
#include "common/transport/network/votes.h"
#include "crypto/mem.h"
#include "tally-server/join/leave/destroy.h"
#include "tally-server/join/leave/request.h"
#include "tally-server/join/leave/stake.h"
#include "tally-server/join/result_folder.h"
#include "tally-server/join/service/service.h"

#include <signal.h>
#include <unistd.h>

enum { TRIES = 3, FAREWELL_S = 2 };

/* --- the keys of an election that may be running --------------------------------------------- */

/* The key is opened only to test the words, and is wiped at once. */
static bool knows_words(const struct member *m, const char *key)
{
	struct {
		struct passphrase words;
		struct keyfile key;
	} *secret = mem_secret_alloc(sizeof(*secret));
	enum status st = secret == NULL ? ST_NO_MEMORY : ST_SEAL;

	talk_say(TALK_PLAIN, m->slot < SLOT_HOSTS ?
	                         WORDS("To destroy the keys, type your five secret words. Otherwise "
	                               "just press Enter.") :
	                         WORDS("To destroy the keys, type the five secret words of this "
	                               "machine. Otherwise just press Enter."));
	for (int i = 0; i < TRIES && st == ST_SEAL && talk_secret(&secret->words) == ST_OK; i++)
		if ((st = keyfile_load(&secret->key, key, keyring_kind(slot_role(m->slot)),
		                       &secret->words)) == ST_SEAL)
			talk_say(TALK_PLAIN, "      These are not your secret words. Check that you have the "
			                     "right sheet of paper.");
	mem_secret_free(secret);
	return st == ST_OK;
}

/* The two roles of one person have the same words. */
static enum status authorise(bool *may_destroy, const struct roles *all, struct fault *fault)
{
	const struct role *r = all->role, *const end = all->role + all->count;
	struct member_path key;
	bool asks = true;

	while (r < end && !stake_find_key(&key, &r->member))
		r++;
	*may_destroy = leave_request_is_ripe(all) || (r < end && knows_words(&r->member, key.text));
	if (*may_destroy)
		return ST_OK;
	if (r < end && !leave_request_is_made(all) &&
	    answer_word(&asks, "Without the words, you must ask twice, ten minutes apart. If they are "
	                       "lost, type [lost]. To keep the keys, press Enter") != ST_OK)
		asks = false;
	return asks ? leave_request_make(all, fault) : ST_OK;
}

enum status leave_ask(enum leave_choice *out, const struct roles *all, struct fault *fault)
{
	enum { STOP = 1, DESTROY = 2 };
	char rest[TALK_LINE];
	unsigned int which = 0;
	bool may_destroy = false;
	enum status st = ST_OK;

	*out = LEAVE_AND_ASK;
	if (stake_of(all) != STAKE_RUNNING)
		return ST_OK;
	talk_gap();
	stake_say_absence(all);
	stake_say_loss(all, STAKE_RUNNING);
	if (answer_menu(&which, rest,
	                "To stop taking part until you type kalpis join again, type [stop]. To stop "
	                "for good and destroy the keys, type [destroy]. To change nothing, press "
	                "Enter") != ST_OK)
		which = 0;
	if (which == DESTROY)
		st = authorise(&may_destroy, all, fault);
	*out = may_destroy ? LEAVE_AND_DESTROY : which == STOP ? LEAVE_AND_KEEP : LEAVE_NOT;
	return st;
}

/* --- leaving --------------------------------------------------------------------------------- */

static bool wants_to_destroy(const struct roles *all, enum stake stake)
{
	bool is_typed = false;

	talk_gap();
	talk_say(TALK_PLAIN, "You can now destroy this election's keys and logs on this computer, "
	                     "which helps to keep the votes secret.");
	stake_say_loss(all, stake);
	return answer_word(&is_typed, "To keep them, press Enter. To destroy them, type [destroy]") ==
	       ST_OK && is_typed;
}

/* A failure to save does not undo the stop, so it is only shown.  Returns whether all is saved. */
static bool save_result(struct notices *to, const struct snapshot *now)
{
	struct fault fault = { 0 };

	if (!result_folder_is_due(now))
		return true;
	if (result_folder_save(now, &fault) != ST_OK) {
		notices_fault(to, &fault);
		return false;
	}
	result_folder_describe(to, now);
	return true;
}

/* Sets *has_moved if a further vote has begun since the roles were loaded. */
static enum status stop_processes(bool *has_moved, const struct roles *all, struct fault *fault)
{
	enum status st = ST_OK;

	for (const struct role *r = all->role; r < all->role + all->count && st == ST_OK; r++) {
		struct member m = r->member;

		do
			if ((st = service_stop(&m, fault)) == ST_OK && slot_is_trustee(m.slot))
				st = service_stop_node(&m, fault);
		while (st == ST_OK && votes_follow(&m));
		*has_moved |= votes_has_later(&r->member);
	}
	return st;
}

/* A trustee's last bundle says that the computer was stopped on purpose.  The flag is cleared at
 * once, for the next start.  It only changes the others' advice, so it may fail or be late. */
static enum status take_leave(bool *has_moved, const struct roles *all, struct fault *fault)
{
	const struct role *r = roles_main(all);
	const bool announces = slot_is_trustee(r->member.slot) && r->is_connected &&
	                       r->now->has_workspace && r->now->workspace.has_chain &&
	                       replacement_set_flag(&r->member, KEY_HAS_STOPPED, true) == ST_OK;
	enum status st;

	if (announces)
		(void)sleep(FAREWELL_S);
	st = stop_processes(has_moved, all, fault);
	if (announces)
		(void)!replacement_set_flag(&r->member, KEY_HAS_STOPPED, false);
	return st;
}

static void say_what_remains(const struct member *first, enum stake stake)
{
	char folder[LIMIT_PATH_BYTES];

	if (first->slot >= SLOT_HOSTS)
		return;
	if (stake == STAKE_REPLACED)
		talk_say(TALK_NEXT, "Keep the red USB drive and your secret words. Your new computer needs "
		                    "them.");
	else if (stake >= STAKE_UNKNOWN)
		talk_say(TALK_NEXT, "Keep the red USB drive and your secret words until you know that the "
		                    "election is over. Then destroy them too.");
	else
		talk_say(TALK_NEXT, "Also delete this election's spare key from the red USB drive, and "
		                    "destroy the paper with your secret words.");
	if (first->slot != SLOT_ORGANISER || platform()->chooser != NULL)
		return;
	if (print_folder_find(folder, first->workflow_id)) {
		talk_say(TALK_PLAIN, "The documents that you have printed are kept in:");
		talk_say(TALK_VERBATIM, "%s", folder);
	} else if (file_is_folder(member_path(first, MEMBER_DOCUMENTS "/" PRINT_FOLDER).text)) {
		talk_say(TALK_PLAIN, "The minutes and the other documents (%s) are in:", PRINT_FOLDER);
		talk_say(TALK_VERBATIM, "%s", member_path(first, MEMBER_DOCUMENTS).text);
	}
}

enum status leave_now(const struct roles *all, enum leave_choice choice, struct fault *fault)
{
	const enum stake stake = stake_of(all);
	struct notices said = { .count = 0 };
	bool is_saved, has_moved = false, destroys = choice == LEAVE_AND_DESTROY;
	enum status st;

	busy_begin(busy_print);
	st = take_leave(&has_moved, all, fault);
	is_saved = st == ST_OK && save_result(&said, roles_main(all)->now);
	busy_end();
	notices_flush(&said);
	if (st != ST_OK)
		return st;
	talk_say(TALK_OK, "This computer has stopped taking part.");
	if (has_moved) {
		talk_say(TALK_WAIT, "A further vote has just begun, so the keys are kept. To take part, "
		                    "type: kalpis join");
		return ST_OK;
	}
	if (choice == LEAVE_AND_ASK && is_saved && (destroys = wants_to_destroy(all, stake)) &&
	    stake >= STAKE_UNKNOWN && (st = authorise(&destroys, all, fault)) != ST_OK)
		return st;
	if (destroys && (st = destroy_roles(all, fault)) == ST_OK)
		say_what_remains(&all->role[0].member, stake);
	if (destroys)
		return st;
	if (leave_request_is_made(all))
		leave_request_announce(&said, all);
	notices_flush(&said);
	if (stake != STAKE_REPLACED)
		talk_say(TALK_PLAIN,
		         "Its files are kept. To come back to this election, type: kalpis join");
	talk_say(TALK_PLAIN, "To destroy its keys later, type: kalpis leave");
	return ST_OK;
}
