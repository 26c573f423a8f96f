/*
 * stake.c: judges and describes what depends on this computer (stake.h).
 */
#include "tally-server/join/leave/stake.h"

#include "common/desk/motion.h"
#include "common/desk/talk.h"
#include "common/ledger/certificate.h"
#include "common/member/next_draft.h"
#include "common/words/words.h"
#include "tally-server/join/next.h"

#include <stdlib.h>
#include <string.h>

enum { SLIPS_MAX = 1 << 18, SLIP_BYTES_MAX = 1 << 16 };

/* --- this computer's files ------------------------------------------------------------------- */

/* A gateway's passphrase is stored beside its key, and nobody knows it. */
bool stake_find_key(struct member_path *out, const struct member *m)
{
	const unsigned int number = next_key_number(m);

	*out = next_own_file(m, number, "key");
	return number != 0 && !file_is_there(next_own_file(m, number, "pass").text);
}

/* The spool is sealed, but the slip of a ballot that waits has an ending and no signed fate
 * (formats-kiosk.md). */
static unsigned int count_unsent_votes(const struct member *m)
{
	const struct member_path folder = next_own_file(m, next_key_number(m), "slips");
	struct file_names names = { .count = 0 };
	unsigned int count = 0;

	if (file_list(&names, folder.text, SLIPS_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count; i++) {
		char path[LIMIT_PATH_BYTES];
		uint8_t *text = NULL;
		size_t len;

		if (strstr(names.name[i], ".secret.") == NULL &&
		    file_join(path, sizeof(path), folder.text, names.name[i]) == ST_OK &&
		    file_read(path, &text, &len, SLIP_BYTES_MAX) == ST_OK)
			count += strstr((char *)text, "\n- - - ") != NULL &&
			         strstr((char *)text, "\nfate=") == NULL;
		free(text);
	}
	file_names_free(&names);
	return count;
}

/* --- the stake ------------------------------------------------------------------------------- */

/* The others may have made block 0 since this computer last heard from them. */
static bool may_be_signed(const struct role *r)
{
	const struct member *m = &r->member;
	const struct member_files *held = &r->now->held;
	const struct file_bytes *own = &held->own[PROGRAM_PERSON];
	const struct bundle *organiser = &held->bundle[SLOT_ORGANISER];
	struct bundle_file file;

	if (m->slot >= SLOT_HOSTS)
		return next_key_number(m) != 0;
	if (file_is_there(member_path(m, MEMBER_PINNED).text) ||
	    file_is_there(member_path(m, MEMBER_OWN_ARCHIVE, PROGRAM_PERSON).text))
		return true;
	if (slot_is_trustee(m->slot))
		return snapshot_find_file(&file, own->bytes, own->len, WORKFLOW_FILE_SIGNATURE);
	return snapshot_find_file(&file, own->bytes, own->len, WORKFLOW_FILE_MANIFEST) ||
	       snapshot_find_file(&file, organiser->files, organiser->files_len,
	                          WORKFLOW_FILE_MANIFEST);
}

static enum stake stake_of_finished(const struct workspace *d)
{
	struct proposal p;

	if (d->due.act != DUE_NOTHING)
		return STAKE_ABANDONED;
	if (d->me.role == PERSON_MACHINE) /* it signs no decision */
		return STAKE_COUNTED;
	if (motion_of(&p, d, PERSON_OFFICER) || motion_waits(d, TX_DECISION))
		return STAKE_REQUEST;
	return next_has_tie(d->audit.election) ? STAKE_TIE : STAKE_COUNTED;
}

/* The others may have gone on with a draft that this computer has signed. */
static bool may_have_further_vote(const struct snapshot *s)
{
	const struct file_bytes *own = &s->held.own[PROGRAM_PERSON];
	struct bundle_file file;

	return election_successor(s->workspace.audit.election) != NULL ||
	       snapshot_find_file(&file, own->bytes, own->len, WORKFLOW_FILE_DRAFT);
}

static enum stake stake_of_role(const struct role *r)
{
	if (r->replacements.is_retired)
		return STAKE_REPLACED;
	if (next_is_over(r->now))
		return may_have_further_vote(r->now) ? STAKE_UNKNOWN :
		                                       stake_of_finished(&r->now->workspace);
	if (!may_be_signed(r))
		return STAKE_UNSIGNED;
	return role_is_sound(r) && r->now->workspace.has_chain ? STAKE_RUNNING : STAKE_UNKNOWN;
}

/* Two roles follow one chain, and the organiser's may lag behind the trustee's. */
enum stake stake_of(const struct roles *all)
{
	const struct role *main = roles_main(all);
	enum stake most = stake_of_role(main);

	for (const struct role *r = all->role; r < all->role + all->count; r++)
		if (r != main && !next_is_over(main->now) && stake_of_role(r) > most)
			most = stake_of_role(r);
	return most == STAKE_RUNNING && stake_of_role(main) != most ? STAKE_UNKNOWN : most;
}

const char *stake_name(enum stake stake)
{
	static const char *const NAMES[] = {
		/* Translators: the state of an election, in a list. */
		[STAKE_UNSIGNED] = WORDS("no part in it yet"),
		[STAKE_REPLACED] = WORDS("this computer was replaced"),
		[STAKE_ABANDONED] = WORDS("ended without a result"),
		[STAKE_COUNTED] = WORDS("has a result"),
		[STAKE_TIE] = WORDS("ended in a tie"),
		[STAKE_REQUEST] = WORDS("a request is waiting"),
		[STAKE_UNKNOWN] = WORDS("state not known"),
		[STAKE_RUNNING] = WORDS("not known to be over"),
	};

	return NAMES[stake];
}

/* --- sentences ------------------------------------------------------------------------------- */

static void say_node_absence(const struct role *r)
{
	const struct situation *s = &r->situation;
	const unsigned int nodes = r->now->workspace.people.trustees;
	unsigned int others = 0;

	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		others += p->person->role == PERSON_TRUSTEE && p->person->number != r->member.slot &&
		          p->state == COMPUTER_RUNNING;
	if (others >= committee_quorum(nodes))
		talk_say(TALK_OK, "Enough other trustees' servers are running without this one.");
	else
		talk_say(TALK_WAIT,
		         "The election needs %u of the %u trustees' servers. This computer does not see "
		         "enough others, so stopping it may halt the election.",
		         committee_quorum(nodes), nodes);
}

void stake_say_absence(const struct roles *all)
{
	const struct role *main = roles_main(all);
	const struct workspace *d = &main->now->workspace;

	talk_say(TALK_PLAIN, "As far as this computer knows, the election is not over.");
	if (d->me.role == PERSON_TRUSTEE)
		say_node_absence(main);
	if (d->me.role == PERSON_MACHINE) {
		if (next_is_admitted(main->now) &&
		    election_is_owing(d->audit.election, next_machine_number(main->now) - 1))
			talk_say(TALK_WAIT, "This machine's last report may be missing. The trustees then have "
			                    "to wait for it, or count without it.");
		else
			talk_say(TALK_OK, "The others can go on without this machine.");
	} else if (!slot_is_trustee(all->role[0].member.slot)) {
		talk_say(TALK_WAIT,
		         d->due.act < DUE_OPEN ?
		             WORDS("The polls cannot open until this computer has done its part.") :
		             WORDS("Voting and counting can go on without an official, but lost cards "
		                   "cannot be replaced."));
	}
}

static void say_running_loss(const struct role *r)
{
	const struct manifest *m = r->now->workspace.manifest;

	if (slot_is_trustee(r->member.slot) && m != NULL)
		talk_say(TALK_WAIT,
		         "The count needs the keys of %u of the %u trustees. If too many are destroyed, "
		         "there can be no result.",
		         m->threshold, m->trustees_len);
	else
		talk_say(TALK_WAIT, "The election may still need this computer's keys.");
}

static bool is_needed_for_further_vote(const struct role *r)
{
	const struct workspace *d = &r->now->workspace;

	return slot_is_trustee(r->member.slot) && r->now->has_workspace && d->has_chain &&
	       d->manifest->hall.is_set &&
	       (!next_is_over(r->now) || next_draft_obstacle(d, &r->now->held) == NULL);
}

void stake_say_loss(const struct roles *all, enum stake stake)
{
	const struct role *main = roles_main(all);
	const unsigned int unsent = main->member.slot >= SLOT_HOSTS && stake >= STAKE_UNKNOWN ?
	                                count_unsent_votes(&main->member) :
	                                0;

	if (stake >= STAKE_UNKNOWN)
		say_running_loss(main);
	else if (stake == STAKE_REQUEST)
		talk_say(TALK_WAIT, "A request is still waiting. The keys are needed to record it.");
	else if (stake == STAKE_TIE)
		talk_say(TALK_WAIT, "A tie is still open. The keys are needed to record the lot.");
	if (is_needed_for_further_vote(main))
		talk_say(TALK_WAIT, "No run-off or further vote can be held without this computer and its "
		                    "keys, because that needs every trustee.");
	if (stake >= STAKE_COUNTED && stake < STAKE_UNKNOWN && main->member.slot < SLOT_HOSTS)
		talk_say(TALK_PLAIN,
		         "Keep them until no appeal is possible. Without the keys, nobody can record that "
		         "a winner declines, or annul a vote.");
	if (all->role[0].member.slot == SLOT_ORGANISER && stake != STAKE_REPLACED &&
	    stake != STAKE_RUNNING)
		talk_say(TALK_PLAIN, "Keep them if you want to type: kalpis new --again");
	if (unsent > 0)
		talk_say(TALK_STOP,
		         words_count(words_locale(),
		                     "This machine has %u vote without a receipt. It may exist only here, "
		                     "and be lost with the keys.",
		                     "This machine has %u votes without a receipt. They may exist only "
		                     "here, and be lost with the keys.",
		                     unsent),
		         unsent);
}
