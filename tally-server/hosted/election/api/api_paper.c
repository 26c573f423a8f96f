/*
 * api_paper.c: validates the settings for paper ballots, and describes
 * the returned envelopes and the "pile": the paper ballots that tellers type in.
 */
#include "tally-server/hosted/election/api/api_paper.h"

#include "common/define/names.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/online/members/letters.h"
#include "tally-server/hosted/election/online/paper/pile.h"
#include "tally-server/officer/operations/define.h"
#include "tally-server/officer/papers/papers.h"

#include <stdlib.h>
#include <string.h>

/* The count cannot be brought forward, so a mistyped date must not postpone it for long. */
enum { TYPING_DAYS_MAX = 28 };

static const char *const REASONS[] = {
	[ENVELOPE_VOTED] = "voted", [ENVELOPE_REMOVED] = "removed", [ENVELOPE_NO_PLACE] = "no-place",
	[ENVELOPE_LIMIT] = "limit", [ENVELOPE_LATE] = "late",
};

/* --- the draft -------------------------------------------------------------------------------- */

static enum status check_is_offered(const struct api *a, struct fault *fault)
{
	json_t *findings = json_read(&a->o->dir.work, API_FINDINGS);
	const json_t *weights = json_object_get(findings, "weights");
	const bool is_weighted = api_number(weights, "least") != api_number(weights, "most");

	json_decref(findings);
	if (online_has_partners(a->o))
		(void)fault_set(fault, ST_FORMAT, "paper ballots are not possible with partners, because "
		                "partners cannot check what your tellers type");
	else if (is_weighted)
		(void)fault_set(fault, ST_FORMAT, "paper ballots are not possible with unequal weights, "
		                "because a paper's weight could tell whose it is");
	else
		return ST_OK;
	fault_next(fault, "Turn paper ballots off.");
	return ST_FORMAT;
}

enum status api_paper_check_end(uint32_t *until, const struct api *a, const char *text,
                                uint64_t closes, struct fault *fault)
{
	enum status st;

	if (text[0] == '\0')
		return fault_set(fault, ST_FORMAT, "say by when the tellers will have typed all papers");
	if ((st = answer_moment(a->o, until, text, fault)) != ST_OK ||
	    closes == 0 || (*until >= closes && *until - closes <= (uint64_t)TYPING_DAYS_MAX * DAY_MIN))
		return st;
	(void)fault_set(fault, ST_FORMAT, "typing must end within four weeks after voting closes");
	fault_next(fault, "Choose a day and time in that period.");
	return ST_FORMAT;
}

void api_paper_check_draft(struct api *a)
{
	const json_t *paper = json_object_get(a->draft, "paper");
	const char *end = json_text(paper, "until");
	char *address;
	const uint32_t closes = answer_time(a->o, ANSWER_CLOSES);
	struct fault fault;
	uint32_t until = 0;

	a->o->paper.until = 0;
	a->o->paper.limit = api_number(paper, "limit");
	if (!json_is_object(paper) && dir_has(&a->o->dir.work, LETTERS_PAPER_ONLY))
		api_add_blocker(a, "invalid", "/paper", FAULT_TEXT("some members are to vote only on "
		                "paper, so allow paper ballots"));
	if (!json_is_object(paper))
		return;
	if (check_is_offered(a, &fault) != ST_OK)
		api_add_problem(a, "invalid", "/paper", true, &fault);
	else if (api_paper_check_end(&until, a, end, closes, &fault) != ST_OK)
		api_add_problem(a, end[0] == '\0' ? "missing" : "invalid", "/paper/until", true, &fault);
	else if (closes != 0)
		a->o->paper.until = until;
	(void)fault_set(&fault, ST_FORMAT, "say in one line where members send or bring their papers");
	address = api_text_plain(json_text(paper, "address"));
	if (names_is_blank(address) || text_check(address, strlen(address), ONLINE_TEXT) != ST_OK)
		api_add_problem(a, address[0] == '\0' ? "missing" : "invalid", "/paper/address", true,
		                &fault);
	free(address);
}

void api_paper_warn_of_blanks(struct api *a, const struct api_ballot *b)
{
	struct fault fault;

	if (!api_is(json_object_get(a->draft, "paper"), "invalid_answers", "blank"))
		return;
	for (unsigned int i = 0; i < b->manifest->contests_len; i++) {
		const struct manifest_contest *c = &b->manifest->contests[i];
		const unsigned int number = (unsigned int)api_ballot_question(b, i) + 1;

		if (!c->blank && c->min > 0)
			(void)fault_set(&fault, ST_FORMAT, "question %u cannot be left blank, so an invalid or "
			                "missing answer to it spoils the whole paper", number);
		else if (c->outcome.needed != NEEDED_MOST && c->outcome.base != BASE_VOTES)
			(void)fault_set(&fault, ST_FORMAT, "an invalid answer on paper counts as blank, and in "
			                "question %u a blank makes the majority harder to reach", number);
		else
			continue;
		api_add_problem(a, "blank", "/paper/invalid_answers", false, &fault);
	}
}

/* --- the state -------------------------------------------------------------------------------- */

json_t *api_paper_member(const struct api *a, const struct members *m, size_t member)
{
	struct member who = m->at[member - 1];
	bool hides_address = api_is(a->request.head, "role", "teller") && who.name[0] != '\0';
	char name[MEMBERS_DESCRIPTION_BYTES];

	for (size_t i = 0; hides_address && i < m->count; i++)
		hides_address = i + 1 == member || strcasecmp(m->at[i].name, who.name) != 0;
	if (hides_address)
		who.address = "";
	return json_pack("{so so}", "member", api_integer(member), "name",
	                 api_string(members_describe(name, &who)));
}

static void put_envelopes(json_t *paper, const struct api *a)
{
	json_t *waiting = json_array(), *accepted = json_array(), *refused = json_array(), *one;
	json_t *mistaken = json_array();
	struct members m = { .count = 0 };
	struct envelopes list;
	const bool is_read = envelopes_read(&list, &a->o->dir, 0, NULL) == ST_OK &&
	                     members_read(&m, &a->o->dir, NULL) == ST_OK;

	for (const struct paper_envelope *e = list.at; is_read && e < list.at + list.count; e++)
		if (e->state <= ENVELOPE_ACCEPTED) {
			json_append(e->state == ENVELOPE_WAITING ? waiting : accepted, api_integer(e->member));
		} else if (e->member <= m.count && e->state == ENVELOPE_MISTAKEN) {
			json_append(mistaken, api_paper_member(a, &m, e->member));
		} else if (e->member <= m.count && e->state < ENVELOPE_MISTAKEN) {
			one = api_paper_member(a, &m, e->member);
			json_put(one, "reason", json_string(REASONS[e->state]));
			json_append(refused, one);
		}
	json_put(paper, "waiting", waiting);
	json_put(paper, "accepted", accepted);
	json_put(paper, "refused", refused);
	json_put(paper, "mistaken", mistaken);
	envelopes_free(&list);
	members_free(&m);
}

void api_paper_describe(json_t *state, struct api *a)
{
	const struct election_dir *dir = &a->o->dir;
	json_t *pile = pile_read(dir), *paper;
	const struct pile_counts n = pile_count(pile);
	char secret[PILE_SECRET_TEXT];
	const size_t early = letters_count_early(a->o);
	struct fault fault;

	if (early > 0)
		json_put(state, "early_letters", api_integer(early));
	if (pile == NULL)
		return;
	paper = json_pack("{so so so so so so}", "until", api_time(60 * pile_end(pile)),
	                  "received", api_integer(n.received), "entered", api_integer(n.entered),
	                  "spoiled", api_integer(n.spoiled), "untyped", api_integer(n.untyped),
	                  "confirmed_by", pile_confirmers(dir, n));
	put_envelopes(paper, a);
	if (pile_is_open(pile) && pile_secret(secret, dir, NULL) == ST_OK)
		json_put(paper, "link", json_sprintf("%s/#tellers.%s.%s", a->o->answer[ANSWER_ADDRESS],
		                                     secret, json_text(state, "fingerprint")));
	mem_wipe(secret, sizeof(secret));
	json_put(state, "paper", paper);
	(void)fault_set(&fault, ST_FORMAT, "typing ends soon, and some papers have not been typed");
	fault_next(&fault, "Only typed papers are counted. Type them, or give the tellers more time.");
	if (pile_is_open(pile) && pile_is_urgent(pile))
		api_add_problem(a, "untyped", "", false, &fault);
	(void)fault_set(&fault, ST_FORMAT, "the server was restored from a backup, so paper ballots "
	                "may be missing");
	fault_next(&fault, "Check in any accepted envelopes that are missing. Then reload the typing "
	           "page, type the papers that it lists, and confirm the numbers.");
	if (pile_is_open(pile) && pile_is_restored(dir))
		api_add_problem(a, "papers-restored", "", false, &fault);
	(void)fault_set(&fault, ST_FORMAT, "more papers were recorded than envelopes were accepted");
	fault_next(&fault, "Check in the member who really sent the envelope, or add a note to the "
	           "report.");
	if (pile_is_open(pile) && n.surplus > 0)
		api_add_problem(a, "surplus", "", false, &fault);
	json_decref(pile);
}

/* --- the blank ballot ------------------------------------------------------------------------- */

bool api_paper_has_ballot(const struct api *a)
{
	return a->record != NULL && json_is_object(json_object_get(a->draft, "paper")) &&
	       dir_has(&a->o->dir.work, LAYOUT_MANIFEST) && !facts_is(&a->o->dir.work, FACT_OVER);
}

enum status api_paper_print(struct api *a, struct fault *fault)
{
	const uint32_t closes = (uint32_t)facts_load(&a->o->dir).closes;
	struct manifest *m;
	enum status st = define_read_manifest(&m, dir_path(&a->o->dir.work, LAYOUT_MANIFEST).text,
	                                      fault);

	zone_enter(a->o->answer[ANSWER_ZONE]);
	if (st == ST_OK) {
		char help[ONLINE_TEXT];
		const struct print_paper paper = letters_paper(help, a->o, a->draft, m,
		                                               closes != 0 ? closes : m->day.members_close);

		st = print_paper_ballot(&a->response.body, &a->response.len, &paper, fault);
	}
	zone_leave();
	manifest_free(m);
	return st;
}
