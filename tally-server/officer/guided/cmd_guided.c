/*
 * cmd_guided.c: `tally-officer stick` and `joined`, the guided workflow of the officer and the
 * registrar. It finds the step that is due, asks for consent, and saves the outcome (guided.h).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/audit/hall.h"
#include "common/base/file.h"
#include "common/desk/statement/register_count.h"
#include "common/member/role_program.h"
#include "common/prompt/frame.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/guided/guided_next.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

enum { STEPS_MAX = 4 };

static const enum person_role OFFICIALS[] = { PERSON_OFFICER, PERSON_REGISTRAR, 0 };

/* The step that made the key was interrupted, perhaps before it had saved the spare. */
static enum status resume_key(struct keyring *s, struct fault *fault)
{
	const enum status st = keyring_open(s, KEYRING_CONTINUE, fault);

	return st == ST_OK ? spare_make(s, fault) : st;
}

/* Create the official's key if needed, and put its public-key file on the drive. */
static enum status make_card(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	uint8_t card[CARD_BYTES_MAX];
	size_t len;
	enum status st = ST_OK;

	if (!keyring_has_key(s))
		st = keyring_new_key(s, NULL, fault);
	else if (!s->is_open && d->transport.is_network)
		st = resume_key(s, fault);
	else if (!s->is_open)
		st = keyring_open(s,
		                  "To put your public key on the USB drive, type your five secret words.",
		                  fault);
	if (st == ST_OK)
		st = official_card(d->me.role == PERSON_OFFICER ? CARD_OFFICER : CARD_REGISTRAR, d->me.name,
		                   s->key, card, &len, fault);
	if (st == ST_OK && (st = workspace_add(d, WORKFLOW_FILE_CARD, card, len, fault)) == ST_OK &&
	    !s->workspace->transport.is_network)
		talk_say(TALK_OK, "Your public key has been saved on the white USB drive.");
	return st;
}

/* Under `kalpis new`, an officer who is also the registrar has one set of words for both keys. */
static enum status make_cards(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct person me = d->me;
	enum status st = make_card(s, fault);

	if (st != ST_OK || !s->workspace->transport.is_network || me.role != PERSON_OFFICER ||
	    !people_has_one_official(&d->people))
		return st;
	d->me = *people_find(&d->people, PERSON_REGISTRAR, 1);
	if ((st = keyring_take(s, fault)) == ST_OK && !keyring_has_key(s) &&
	    (st = keyring_second_key(s, fault)) == ST_OK)
		st = make_card(s, fault);
	d->me = me;
	return st == ST_OK ? keyring_take(s, fault) : st;
}

static enum status act(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool changes;
	enum status st;

	if (d->manifest == NULL && file_set_find(&d->files, WORKFLOW_FILE_CARD, d->me.role, 1) == NULL)
		return make_cards(s, fault);
	if (d->me.role == PERSON_REGISTRAR)
		return turn_lacks_roll(d) ? guided_enrol(s, fault) : guided_cards(s, fault);
	if (d->manifest == NULL) {
		st = guided_define(s, fault);
		if (st == ST_OK || st == ST_AGAIN || st == ST_SEAL || st == ST_DENIED)
			return st;
		talk_fault(fault);   /* an invalid ballot: show why, and offer to change it */
		st = guided_change(s, &changes, fault);
		return st == ST_OK && !changes ? ST_AGAIN : st;
	}
	return d->due.act == DUE_NOTHING ? guided_result(s, fault) : guided_admit(s, fault);
}

/* Under `kalpis new`, a registrar who is also the officer need not confirm her own request. */
static enum status correct_roll(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const size_t files_before = d->files.count;
	const enum status st = guided_correct_roll(s, fault);

	return st == ST_OK && opt.member != NULL && people_has_one_official(&d->people) ?
	           guided_countersign_own(s, files_before, fault) :
	           st;
}

/* Might a statement or decision be missing from the documents? `kalpis join` then starts this
 * program only to renew them, and nobody waits at its menu. */
static bool may_be_outdated(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];
	struct election_day day;
	struct stat copy;

	election_day(d->audit.election, &day);
	return (hall_statements(d->audit.election) + d->audit.reports_len > 0 ||
	        (d->transport.is_network && day.decisions > 0)) &&
	       file_join(path, sizeof(path), d->files.folder, RESULT_FOLDER_NAME "/election.kalpis") ==
	           ST_OK &&
	       stat(path, &copy) == 0 && (uint64_t)copy.st_size < d->chain.size;
}

static enum status state_count(struct keyring *s, struct fault *fault)
{
	const enum status st = keyring_has_key(s) ? ST_OK : spare_take(s, fault);

	if (st != ST_OK)
		return st;
	return opt.reports_complaints ? guided_complaints(s, fault) : register_count_state(s, fault);
}

static enum status prepare_further_vote(struct keyring *s, struct fault *fault)
{
	if (!s->workspace->has_chain)
		return ST_OK;
	return opt.drafts_next ? guided_next_vote(s, fault) : guided_pack_ahead(s, fault);
}

static enum status serve(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool was_due = false, had_result = false, changes;
	enum status st = ST_OK;
	bool had_key = d->manifest != NULL ||
	               file_set_find(&d->files, WORKFLOW_FILE_CARD, d->me.role, 1) != NULL;

	if (had_key && !keyring_has_key(s) && (st = spare_take(s, fault)) == ST_OK)
		st = guided_take_lists(s, fault);
	if (st == ST_OK)
		st = guided_resume_lists(s, fault);
	/* In a further vote, the organiser may act only as its registrar. */
	if (st == ST_OK && d->manifest != NULL &&
	    (d->me.role == PERSON_OFFICER || d->manifest->previous.number != 0) &&
	    (!d->has_chain || d->due.act <= DUE_CLOSE))
		st = guided_reprint(d, fault);
	if (st == ST_OK && d->me.role == PERSON_OFFICER && d->manifest != NULL && !d->has_chain) {
		was_due = true;
		talk_say(
			TALK_OK,
			d->transport.is_network ? /* the organiser may be one of them */
				WORDS("The ballot is with the trustees for signing.") :
				WORDS("There is nothing for you to do now. The trustees are signing the ballot."));
		st = guided_change(s, &changes, fault);
	}
	if (st == ST_OK && d->me.role == PERSON_OFFICER) {
		had_result = d->has_chain && guided_has_result(d) && !may_be_outdated(d);
		st = guided_countersign(s, &was_due, fault);
	}
	for (unsigned int i = 0; i < STEPS_MAX && st == ST_OK && turn_awaits_step(d, &d->me); i++) {
		was_due = true;
		st = act(s, fault);
		if (d->due.act == DUE_NOTHING && d->has_chain)
			break;
	}
	if (st == ST_OK && d->me.role == PERSON_OFFICER && workflow_is_abandoned(d)) {
		talk_say(TALK_PLAIN, "No votes were counted, and there is no result.");
		guided_page(d);
		if (!s->workspace->transport.is_network)
			talk_say(TALK_PLAIN, "To start again, put in an empty USB drive and run the same "
			         "command. You can reuse your earlier answers. Everybody will make a new key, "
			         "and voters will need new cards.");
		return ST_OK;
	}
	if (st == ST_OK && !was_due && d->me.role == PERSON_OFFICER)
		st = guided_admit_gateways(s, &was_due, fault);
	if (st != ST_OK || (was_due && !had_result))
		return st;
	if (d->me.role == PERSON_OFFICER && turn_is_unconnected(d) &&
	    !s->workspace->transport.is_network) {
		talk_say(TALK_WAIT, "The servers have been started, but could not reach each other. If a "
		         "cable or a firewall was the cause, pass the USB drive on once that is fixed.");
		talk_say(TALK_PLAIN, "If an address is wrong, start again: put in an empty USB drive, and "
		         "run the same command. You can reuse your answers. This election has not begun, "
		         "so you need not cancel it.");
	} else if (!had_result && !s->workspace->transport.is_network) {
		talk_say(TALK_OK, "There is nothing for you to do now.");
		workflow_awaited(d);
	}
	if (d->me.role == PERSON_OFFICER && d->manifest == NULL)
		return guided_change(s, &changes, fault);
	if (d->me.role == PERSON_OFFICER)
		return guided_propose(s, fault);
	st = guided_cards(s, fault);
	return st == ST_OK && !frame_was_left() ? correct_roll(s, fault) : st;
}

/* Reads the election that `kalpis new` has prepared, or else asks for one.  The caller frees
 * *people. */
static enum status get_election(char **people, size_t *len, const struct keyring *s,
                                const char *kept, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	struct people prepared = { .text = NULL };
	struct manifest *m = NULL;
	uint8_t *bytes = NULL;
	enum status st = file_join(path, sizeof(path), s->flow.home, ROLE_PREPARED_ELECTION);

	*people = NULL;
	if (st != ST_OK || !file_is_there(path)) {
		talk_say(TALK_PLAIN, "If you have several districts or languages, type \"form\" to get a "
		                     "spreadsheet to fill in.");
		st = guided_offer_answers(s->flow.home, kept);
		return st == ST_OK ? guided_ask_election(people, len, kept, fault) : st;
	}
	if ((st = office_read(&bytes, len, path, WORKFLOW_FILE_PAYLOAD_MAX, fault)) == ST_OK &&
	    (st = people_read(&prepared, bytes, *len)) == ST_OK)
		st = form_compile_text(&m, prepared.definition, prepared.definition_len, fault);
	manifest_free(m);
	people_free(&prepared);
	*people = (char *)bytes;
	if (st != ST_OK)
		fault_next(fault, "To answer the questions, type: kalpis new");
	return st;
}

/* Start a new election on an empty drive. */
static enum status begin(struct keyring *s, struct fault *fault)
{
	const struct transport transport = workflow_transport(&s->flow);
	char *people, kept[LIMIT_PATH_BYTES], now[LIMIT_PATH_BYTES];
	size_t len;
	enum status st = file_join(kept, sizeof(kept), s->flow.home, GUIDED_ANSWERS);

	if (!transport.is_network) {
		talk_say(TALK_PLAIN, "There is no election on this USB drive yet. You can create one now.");
		talk_say(TALK_PLAIN, "If somebody gave you this drive for an existing election, it is the "
		         "wrong one. Close this window and give it back.");
	}
	*fault = (struct fault){ .st = ST_OK };
	if (st != ST_OK)
		return fault_set(fault, st, "the folder name is too long");
	if ((st = get_election(&people, &len, s, kept, fault)) == ST_OK) {
		workspace_close(s->workspace);
		st = workspace_begin(s->workspace, transport, s->flow.home, people, len, fault);
	}
	free(people);
	if (st != ST_OK)
		return st;
	s->workspace->me = *people_find(&s->workspace->people, PERSON_OFFICER, 1);
	/* Save at once, which marks this drive as the election's. */
	if ((st = workflow_save(&s->flow, fault)) != ST_OK)
		return st;
	if (file_join(now, sizeof(now), s->workspace->home, GUIDED_ANSWERS) == ST_OK)
		(void)rename(kept, now);   /* on failure, the answers must be typed again */
	return keyring_take(s, fault);
}

static enum status run(struct keyring *s, struct fault *fault)
{
	enum status st = keyring_begin(s, &opt.flow, fault);

	if (st == ST_NOT_FOUND && (s->flow.root[0] != '\0' || opt.flow.network != NULL))
		st = begin(s, fault);
	else if (st == ST_OK)
		st = keyring_identify(s, OFFICIALS, fault);
	opt.key = st == ST_OK ? s->path : NULL;
	if (st != ST_OK)
		return st;
	if (opt.drafts_next || opt.prints_pack)
		return prepare_further_vote(s, fault);
	return opt.flow.states_register || opt.reports_complaints ? state_count(s, fault) :
	                                                            serve(s, fault);
}

int run_stick(void)
{
	static struct keyring s;
	struct fault fault = { 0 };

	talk_begin();
	return keyring_end(&s, run(&s, &fault), &fault);
}

int run_joined(void)
{
	static struct keyring s;
	struct fault fault = { 0 };
	const enum person_role role = opt.is_registrar || opt.prints_pack ? PERSON_REGISTRAR :
	                                                                    PERSON_OFFICER;
	int code;

	talk_begin();
	if (role_program_load(&opt.flow, opt.member, role, &fault) != ST_OK)
		return cli_fault(&fault);
	role_program_observe();
	code = keyring_end(&s, run(&s, &fault), &fault);
	if (frame_was_left())
		role_program_note_choice();
	role_program_release();
	return code;
}
