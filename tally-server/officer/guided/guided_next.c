/*
 * guided_next.c: the organiser's dialogue for `next` (guided_next.h).
 */
#include "tally-server/officer/guided/guided_next.h"

#include "common/audit/succession/result_run_off.h"
#include "common/desk/motion.h"
#include "common/ledger/amend.h"
#include "common/member/evening.h"
#include "common/member/next_ballot.h"
#include "common/member/next_draft.h"
#include "common/member/next_review.h"
#include "common/member/role_program.h"
#include "common/prompt/pager.h"
#include "common/transport/network/votes.h"

#include <string.h>

#define LAST_DRAFT "next-draft" /* in the vote's home folder: the number of the last one */

enum choice { CHOSE_NOTHING, CHOSE_OTHER, CHOSE_RUN_OFF, CHOSE_REPEAT };

/* --- a draft that has been sent -------------------------------------------------------------- */

/* The requests to record earlier drafts stay, since a trustee may have approved one. */
static enum status offer_to_withdraw(bool *goes_on, struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct next_draft draft;
	bool is_signed;

	if ((*goes_on = !next_draft_read(&draft, d)))
		return ST_OK;
	is_signed = next_draft_is_signed(&draft);
	talk_say(TALK_WAIT,
	         is_signed ? WORDS("All trustees have signed \"%s\", so it can no longer be changed.") :
	                     WORDS("The trustees are signing \"%s\"."),
	         draft.manifest->title.in[0]);
	if (!is_signed && draft.manifest->previous.run_off_vote != 0 && d->due.act == DUE_NOTHING)
		talk_say(TALK_PLAIN, "Whoever has signed this run-off can approve no lot or other decision "
		                     "about the last vote, even if you withdraw it.");
	next_draft_free(&draft);
	if (is_signed)
		return ST_OK;
	if (answer_word(goes_on, "To withdraw it, type [back]. To wait, press Enter") != ST_OK)
		return talk_interrupted(fault);
	if (*goes_on)
		kept_words_forget();
	for (size_t i = 0; i < d->files.count && *goes_on; i++)
		d->files.items[i].is_gone |= d->files.items[i].is.kind == WORKFLOW_FILE_DRAFT &&
		                             d->files.items[i].is.role == PERSON_OFFICER;
	return *goes_on ? workflow_save(&s->flow, fault) : ST_OK;
}

/* --- the ballot ------------------------------------------------------------------------------ */

/* That trustee would refuse a run-off, and all who sign it would then refuse the decision. */
static enum status check_no_decision_is_approved(const struct workspace *d, struct fault *fault)
{
	struct approval_file a;

	for (size_t i = 0; i < d->files.count; i++)
		if (approval_file_read(&a, &d->files.items[i].is) == ST_OK &&
		    a.proposal.tx[0] == TX_DECISION && act_judge(d->audit.election, &a.proposal) == ST_OK) {
			(void)fault_set(fault, ST_CONFLICT, "this run-off cannot be held on these computers");
			fault_why(fault, "A trustee has approved a decision that is not on record. With a "
			                 "run-off too, one post could get two winners.");
			fault_next(fault, "To record the decision after all, type: more. For a run-off as a "
			                  "new election, type quit, and then: kalpis new --again");
			return ST_CONFLICT;
		}
	return ST_OK;
}

/* Lists all who could stand, and each post's majority, with numbers. Applies the line `chosen`, and
 * prints nothing, unless that is 0. Returns the number of lines. */
static unsigned int walk_changes(struct next_changes *changes, const struct result *r,
                                 unsigned int chosen)
{
	unsigned int line = 0;
	struct run_off next;

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++) {
		if (!next_ballot_find_run_off(&next, c, changes))
			continue;
		for (uint16_t i = 0, at = 0; i < c->contest->options_len; i++) {
			const bool stands = at < next.len && next.options[at] == i;

			at += stands;
			if (!result_may_win_run_off(c, i))
				continue;
			changes->is_swapped[c->index][i] ^= ++line == chosen;
			if (chosen == 0)
				talk_say(TALK_LIST, stands ? WORDS("%u  %s: drop %s") : WORDS("%u  %s: add %s"),
				         line, c->contest->title.in[0], c->contest->options[i].name.in[0]);
		}
		changes->has_other_majority[c->index] ^= ++line == chosen;
		if (chosen == 0)
			talk_say(TALK_LIST, "%u  %s: change the majority", line, c->contest->title.in[0]);
	}
	return line;
}

static enum status choose_run_off(enum choice *choice, struct next_changes *changes,
                                  const struct result *r)
{
	char rest[TALK_LINE];
	unsigned int which = 0, line;
	enum status st;

	do {
		next_ballot_print_run_off(r, changes);
		st = answer_menu(&which, rest,
		                 r->manifest->format < MANIFEST_FORMAT_10 ?
		                     WORDS("To hold it, type [run-off]. For a vote on other questions, "
		                           "type [other]. To go back, press Enter") :
		                     WORDS("To hold it, type [run-off]. For a vote on other questions, "
		                           "type [other]. For other candidates or another majority, type "
		                           "[change]. To go back, press Enter"));
		if (st == ST_OK && which == 3 &&
		    (st = talk_choose(&line, walk_changes(changes, r, 0),
		                      "Type the number of the change, or press Enter for none")) == ST_OK &&
		    line != 0)
			(void)walk_changes(changes, r, line); /* the lines stay the same */
	} while (st == ST_OK && which == 3);
	*choice = which == 1 ? CHOSE_RUN_OFF : which == 2 ? CHOSE_OTHER : CHOSE_NOTHING;
	return st;
}

/* r is NULL if the last vote was cancelled. */
static enum status choose(enum choice *choice, struct next_changes *changes, const struct result *r)
{
	char rest[TALK_LINE];
	unsigned int which = 0;
	enum status st;

	*choice = CHOSE_OTHER;
	if (r != NULL)
		return next_ballot_has_any_run_off(r) ? choose_run_off(choice, changes, r) : ST_OK;
	st = answer_menu(&which, rest,
	                 "To vote on the same questions again, type [repeat]. For other questions, "
	                 "type [other]. To go back, press Enter");
	*choice = which == 1 ? CHOSE_REPEAT : which == 2 ? CHOSE_OTHER : CHOSE_NOTHING;
	return st;
}

static enum status make_other(struct manifest **out, struct refusal *why, const struct workspace *d,
                              uint32_t number, struct fault *fault)
{
	struct manifest *first = votes_manifest(role_program_files()->member, 1), *asked = NULL;
	enum status st = first == NULL ? ST_NOT_FOUND : ST_OK;

	if (st == ST_OK && (first->languages_len > 1 || first->styles_len > 1))
		talk_say(TALK_PLAIN, "Typed questions are in one language, and for all districts. For "
		                     "anything else, use a copy of the first vote's form.");
	if (st == ST_OK && (st = guided_ask_ballot(&asked, d, fault)) == ST_OK)
		st = next_ballot_other(out, why, first, d->manifest, asked, number);
	manifest_free(first);
	manifest_free(asked);
	return st;
}

/* Leaves *out NULL if the user goes back. */
static enum status make_ballot(struct manifest **out, const struct workspace *d, uint32_t number,
                               struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	struct next_changes changes = { .has_other_majority = { false } };
	struct evening e = { .count = 0 };
	const struct result *r = NULL;
	enum choice choice = CHOSE_NOTHING;
	enum status st = ST_OK;

	if (d->due.act == DUE_NOTHING) {
		if ((st = next_ballot_accept_doubts(d->audit.election, fault)) != ST_OK)
			return st == ST_AGAIN ? ST_OK : st;
		if ((st = evening_read(&e, role_program_files()->member, d->audit.election)) == ST_OK)
			r = evening_open_vote(&e);
	}
	if (st == ST_OK && (st = choose(&choice, &changes, r)) == ST_OK && choice == CHOSE_RUN_OFF)
		st = check_no_decision_is_approved(d, fault);
	if (st == ST_OK && choice == CHOSE_RUN_OFF)
		st = next_ballot_run_off(out, &why, r, d->manifest, &changes, number);
	else if (st == ST_OK && choice != CHOSE_NOTHING)
		st = choice == CHOSE_REPEAT ? next_ballot_repeat(out, &why, d->manifest, number) :
		                              make_other(out, &why, d, number, fault);
	evening_free(&e);
	if (st == ST_OK && *out != NULL)
		st = next_draft_check(*out, &why, role_program_files()->member);
	if (st == ST_OK || st == ST_DENIED || fault->what[0] != '\0')
		return st;
	(void)fault_set(fault, st, "this ballot cannot follow the last vote");
	fault_why(fault, "%s: %s", why.path, why.reason[0] != '\0' ? why.reason : fault_reason(st));
	fault_next(fault, "To change it, type next again. For a new election, type quit, and then: "
	                  "kalpis new --again");
	return st;
}

/* --- sending it ------------------------------------------------------------------------------ */

/* A report about a machine that has since been replaced does not count. */
static bool is_reported(const struct workspace *d, const struct person *machine)
{
	const struct audit *a = &d->audit;
	struct params_device later;

	for (size_t i = 0; i < a->reports_len; i++) {
		const struct audit_report *r = &a->reports[i];

		if (r->has_about && r->about.role == PARTY_KIOSK &&
		    people_machine(&d->people, r->about.index + 1U) == machine &&
		    election_device(a->election, r->about.index + PEOPLE_MACHINES, &later) != ST_OK)
			return true;
	}
	return false;
}

static void say_what_follows(const struct workspace *d, const struct manifest *m)
{
	const struct roster *roster = &role_program_files()->roster;

	talk_gap();
	pager_begin_whole();
	if (kept_words_has_two_roles())
		next_review_print(m, d);
	talk_say(TALK_PLAIN,
	         people_has_one_official(&d->people) ?
	             WORDS("You are about to send vote %u, \"%s\", to the trustees. If they sign "
	                   "within ten minutes, this computer makes new cards for the same members "
	                   "without asking again, and approves these machines:") :
	             WORDS("You are about to send vote %u, \"%s\", to the trustees. If they sign "
	                   "within ten minutes, this computer approves these machines without asking "
	                   "again:"),
	         m->previous.number, m->title.in[0]);
	for (const struct person *p = d->people.list; p < d->people.list + d->people.count; p++)
		if (p->role == PERSON_MACHINE && roster_has(roster, slot_of_person(&d->people, p)))
			talk_say(TALK_LIST, "    %s", p->name);
	for (const struct person *p = d->people.list; p < d->people.list + d->people.count; p++)
		if (p->role == PERSON_MACHINE && is_reported(d, p))
			talk_say(TALK_WAIT,
			         "The last vote's record has a report about \"%s\". To do without that "
			         "machine, switch it off before you go on.",
			         p->name);
	if (m->rehearsal)
		talk_say(TALK_WAIT, "It is a rehearsal too. For a real vote, press Enter, type quit, and "
		                    "then: kalpis new --again");
	if (d->due.act == DUE_NOTHING)
		talk_say(TALK_WAIT,
		         "If a lot was drawn or a winner declines, record that first. Once the trustees "
		         "sign, nothing more can be recorded about the last vote.");
	if (kept_words_has_two_roles()) {
		talk_say(TALK_PLAIN, "You also sign this ballot as a trustee.");
		next_review_announce();
	} else {
		talk_say(TALK_PLAIN, "Stay at this computer until then.");
	}
	pager_finish();
}

static enum status send(struct keyring *s, const struct manifest *m, struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct amend_next_vote next = {
		.anchor = d->params->anchor,
		.successor = m->election_id,
		.statements = (uint8_t)election_statements(d->audit.election),
	};
	uint8_t tx[1 + 2 * TX_HASH_BYTES + 1];
	struct proposal p = { .tx = tx };
	struct writer w;
	enum status st;

	memcpy(p.election_id, d->manifest->election_id, sizeof(p.election_id));
	writer_init(&w, tx, sizeof(tx));
	tx_begin(&w, TX_NEXT_VOTE);
	amend_next_vote_body(&w, &next, d->manifest->format);
	if ((st = writer_end(&w, &p.tx_len)) != ST_OK ||
	    (st = act_judge(d->audit.election, &p)) != ST_OK)
		return fault_set(fault, st, "this cannot be signed: %s", fault_reason(st));
	if ((st = guided_sign(&p, s, fault)) == ST_OK && (st = motion_add(d, &p, fault)) == ST_OK)
		st = workspace_add(d, WORKFLOW_FILE_DRAFT, m->bytes, m->len, fault);
	return st;
}

enum status guided_next_vote(struct keyring *s, struct fault *fault)
{
	const struct member *me = role_program_files()->member;
	const struct member_path counter = member_home_file(me, PROGRAM_PERSON, LAST_DRAFT);
	const struct workspace *d = s->workspace;
	struct manifest *m = NULL;
	uint32_t number;
	bool goes_on;
	enum status st = offer_to_withdraw(&goes_on, s, fault);

	if (st != ST_OK || !goes_on || next_draft_obstacle(d, role_program_files()) != NULL)
		return st;
	(void)member_read(&number, sizeof(number), counter.text); /* or zero */
	if ((st = make_ballot(&m, d, ++number, fault)) == ST_OK && m != NULL) {
		say_what_follows(d, m);
		if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
		    (st = member_written(me, member_update(counter.text, &number, sizeof(number)),
		                         fault)) == ST_OK &&
		    (st = send(s, m, fault)) == ST_OK) {
			const struct proposal draft = kept_words_draft(m);

			kept_words_put(s->words, KEPT_FOR_DRAFT, &draft);
			talk_say(TALK_OK, "The ballot has been sent to the trustees.");
		}
	}
	manifest_free(m);
	return st;
}
