/*
 * api_draft.c: handles the web console's requests for a draft election. It validates the draft with
 * the settings' checks, collects the problems, and starts the election.
 */
#include "tally-server/hosted/election/api/api_draft.h"

#include "common/define/minimum.h"
#include "common/define/names.h"
#include "common/define/roll.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/api/api_disclosure.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/api/api_pictures.h"
#include "tally-server/hosted/election/api/api_sign_in.h"
#include "tally-server/hosted/election/api/api_slate.h"
#include "tally-server/hosted/election/api/api_state.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/api/nominations/overview.h"
#include "tally-server/hosted/election/api/questions/meaning.h"
#include "tally-server/hosted/election/api/questions/start_doubts.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/letters.h"
#include "tally-server/hosted/election/online/service/statements.h"
#include "tally-server/hosted/election/online/service/test_ballot.h"
#include "tally-server/hosted/election/online/setup/setup.h"
#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/screening/list_doubts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { FORM_BYTES_MAX = 2 << 20, FILE_NAME_BYTES = 200, PARTNER_DAYS = 60 };

void api_draft_load(struct api *a)
{
	const struct election_dir *dir = &a->o->dir;

	a->draft = json_read(&dir->work, API_DRAFT);
	if (a->draft == NULL || facts_is(&dir->work, FACT_STARTED))
		a->record = json_read(&dir->home, API_RECORD);
	if (a->o->own != 0 || api_is(a->request.head, "kind", "partner"))   /* it has no draft */
		a->record = json_pack("{so ss so s{}}", "title", api_string(a->o->title), "phase", "keys",
		                      "members", api_integer(a->o->offer.members), "draft");
	if (a->draft == NULL)
		a->draft = a->record != NULL ? json_incref(json_object_get(a->record, "draft")) :
		           json_object();
}

enum status api_draft_save(struct api *a, struct fault *fault)
{
	enum status st = dir_make(&a->o->dir.work, fault, API_FOLDER, FILE_PRIVATE);

	if (st == ST_OK)
		st = json_save(&a->o->dir.work, API_DRAFT, a->draft, fault);
	return st == ST_OK ? api_pictures_follow(a, fault) : st;
}

/* --- validating the settings ------------------------------------------------------------------ */

/* Validates one setting, and adds a problem if it is invalid. missing is the message for an empty
 * value, or NULL if the value may be empty. remedy is the advice to show if the check itself gives
 * none. */
static void try_answer(struct api *a, enum answer which, const char *field, const char *value,
                       const char *missing, const char *remedy)
{
	char *plain = api_text_plain(value);
	const bool is_missing = missing != NULL && names_is_blank(plain);
	struct fault fault;
	const bool is_valid = !is_missing && answer_try(a->o, which, plain, &fault) == ST_OK;

	free(plain);
	if (is_missing)
		api_add_blocker(a, "missing", field, missing);
	if (is_missing || is_valid)
		return;
	if (fault.next[0] == '\0')
		fault_next(&fault, "%s", fault_word(remedy != NULL ? remedy :
		                                    FAULT_TEXT("Correct it, or type it again.")));
	api_add_problem(a, "invalid", field, true, &fault);
}

static void answer_times(struct api *a)
{
	static const char LATER[] = FAULT_TEXT("Choose a later day or time.");
	const json_t *d = a->draft;
	struct fault warning;

	try_answer(a, ANSWER_ZONE, "/zone", json_text(d, "zone"),
	           FAULT_TEXT("choose your time zone"), NULL);
	try_answer(a, ANSWER_OPENS, "/opens", json_text(d, "opens"), NULL, LATER);
	try_answer(a, ANSWER_CLOSES, "/closes", json_text(d, "closes"),
	           FAULT_TEXT("say when voting closes"), LATER);
	if (online_closes_far_ahead(a->o, &warning))
		api_add_problem(a, "far-ahead", "/closes", false, &warning);
}

/* Validates one trustee. The setting has the form NAME <ADDRESS>, so the name must not contain
 * an address. */
static void answer_person(struct api *a, unsigned int index, const json_t *person)
{
	const char *name = json_text(person, "name"), *typed = json_text(person, "address");
	const char *name_field = FORMAT("/key/people/%u/name", index);
	const char *address_field = FORMAT("/key/people/%u/address", index);
	char address[MAIL_ADDRESS_BYTES], text[8 * TALK_LINE];
	const bool has_name = !names_is_blank(name) && strpbrk(name, "<>@\"") == NULL;
	struct fault fault;

	if (!has_name)
		api_add_blocker(a, names_is_blank(name) ? "missing" : "invalid", name_field,
		                FAULT_TEXT("write this person's name, without an address or quotation "
		                           "marks"));
	if (names_is_blank(typed)) {
		api_add_blocker(a, "missing", address_field,
		                FAULT_TEXT("give this person's email address"));
	} else if (!mail_address(address, typed)) {
		(void)fault_set(&fault, ST_FORMAT, "\"%s\" is not an email address", typed);
		fault_next(&fault, "Correct it, or type it again.");
		api_add_problem(a, "invalid", address_field, true, &fault);
	} else if (has_name) {
		(void)snprintf(text, sizeof(text), "%s <%s>", name + strspn(name, " "), address);
		try_answer(a, ANSWER_TRUSTEE_1 + index, name_field, text, NULL, NULL);
	}
}

static void answer_partners(struct api *a, const json_t *partners)
{
	char hosts[TALK_LINE] = "";
	const json_t *partner;
	size_t i;

	json_array_foreach(partners, i, partner) {
		const char *host = json_string_value(partner);
		const size_t len = strlen(hosts);

		(void)snprintf(hosts + len, sizeof(hosts) - len, "%s%s", i == 0 ? "" : " ",
		               partner_list_is_host(host) ? host : "?");
	}
	try_answer(a, ANSWER_PARTNERS, "/key/partners", hosts,
	           FAULT_TEXT("choose one to three partners"),
	           FAULT_TEXT("Choose other partners, or another key holder."));
}

static void answer_key(struct api *a)
{
	const json_t *key = json_object_get(a->draft, "key"), *person;
	const json_t *people = json_object_get(key, "people");
	const uint32_t threshold = api_number(key, "threshold");
	struct fault fault;
	size_t i;

	if (api_is(key, "holder", ""))
		api_add_blocker(a, "missing", "/key/holder", FAULT_TEXT("choose who holds the key"));
	if (api_is(key, "holder", "partners"))
		answer_partners(a, json_object_get(key, "partners"));
	if (!api_is(key, "holder", "people"))
		return;
	if (json_array_size(people) < ONLINE_TRUSTEES_MIN)
		api_add_blocker(a, "missing", "/key/people", FAULT_TEXT("name at least three trustees"));
	json_array_foreach(people, i, person)
		answer_person(a, (unsigned int)i, person);
	if (threshold == 0 || threshold == online_threshold(a->o))
		return;
	(void)fault_set(&fault, ST_FORMAT, "the count needs a majority of the trustees, which is %u",
	                online_threshold(a->o));
	api_add_problem(a, "invalid", "/key/threshold", true, &fault);
}

/* Reports a missing or unfinished member list. The minimum number of votes is checked only once the
 * list is complete, because it is compared with the number of members. */
static void answer_members(struct api *a)
{
	const uint32_t minimum = api_number(a->draft, "minimum");
	const struct dir *work = &a->o->dir.work;
	const uint32_t least = (uint32_t)MIN(dir_number(work, STATE_LISTED), MINIMUM_LEAST);

	if (facts_is(work, FACT_LISTED))
		try_answer(a, ANSWER_MINIMUM, "/minimum", FORMAT("%u", minimum != 0 ? minimum : least),
		           NULL, FAULT_TEXT("Change the fewest votes for which a result is published."));
	else if (dir_has(work, API_FINDINGS))
		api_add_blocker(a, "undecided", "/members",
		                FAULT_TEXT("answer the open questions about the list of members"));
	else
		api_add_blocker(a, "missing", "/members", FAULT_TEXT("add the list of members"));
	if (minimum == 0)   /* setup_complete derives it from the ballot */
		a->o->answer[ANSWER_MINIMUM][0] = '\0';
}

void api_draft_answer(struct api *a)
{
	const json_t *d = a->draft;
	char *message = api_text_plain(json_text(d, "message"));
	char *help = api_text_plain(json_text(d, "letter_help"));
	struct online *o = a->o;
	struct fault fault;

	for (enum answer which = 0; which < ANSWERS; which++)
		if (!answer_is_operators(which))
			o->answer[which][0] = '\0';   /* an interrupted start may have saved it */
	(void)snprintf(o->language, sizeof(o->language), "%s",
	               api_is(d, "language", "") ? "en" : json_text(d, "language"));
	try_answer(a, ANSWER_ORGANISATION, "/organisation", json_text(d, "organisation"), NULL, NULL);
	try_answer(a, ANSWER_ORGANISER, "/contact", json_text(d, "contact"),
	           FAULT_TEXT("give an email address to which members can write"), NULL);
	try_answer(a, ANSWER_KEY_HOLDERS, "/key/holder", json_text(json_object_get(d, "key"), "holder"),
	           NULL, NULL);
	api_sign_in_check(a);
	answer_members(a);
	answer_key(a);
	answer_times(a);
	api_paper_check_draft(a);
	api_disclosure_check(a);
	if (answer_check_message(help, &fault) != ST_OK)
		api_add_problem(a, "invalid", "/letter_help", true, &fault);
	if (answer_check_message(message, &fault) != ST_OK) {
		api_add_problem(a, "invalid", "/message", true, &fault);
		message[0] = '\0';
	}
	(void)snprintf(o->message, sizeof(o->message), "%s", message);
	api_scrutineer_check(a);
	o->late_members = api_number(d, "late_members");
	free(message);
	free(help);
}

/* --- partners whose release cannot hold the election ------------------------------------------ */

/* Returns the newest format that a partner knows, or 0 if it has not answered. */
static uint32_t format_of(const struct api *a, const char *host)
{
	json_t *formats = json_read(&a->o->hosted->folder, PARTNER_LIST_FORMATS);
	const uint32_t format = api_number(formats, host);

	json_decref(formats);
	return format;
}

static enum status check_format(const char *host, uint32_t newest, uint32_t needed,
                                struct fault *fault)
{
	if (newest == 0 || newest >= needed)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT,
	                "the version of Kalpis at %s is too old for this "
	                "election",
	                host);
	fault_next(fault, "Ask its operator to upgrade, or choose another partner.");
	return ST_FORMAT;
}

/* Adds a problem for each of the draft's partners that is too old, or has not answered. */
static void api_partners_check(struct api *a)
{
	const json_t *key = json_object_get(a->draft, "key"), *partner;
	struct fault fault;
	size_t i;

	if (!api_is(key, "holder", "partners"))
		return;
	json_array_foreach(json_object_get(key, "partners"), i, partner) {
		const char *host = json_string_value(partner);
		const uint32_t newest = format_of(a, host);

		if (check_format(host, newest, MANIFEST_FORMAT_NEWEST, &fault) != ST_OK) {
			api_add_problem(a, "old-partner", "/key/partners", true, &fault);
		} else if (newest == 0) {
			(void)fault_set(&fault, ST_FORMAT, "%s has not said which version of Kalpis it runs",
			                host);
			fault_next(&fault, "If that version is too old, you will have to replace this "
			                   "partner.");
			api_add_problem(a, "old-partner", "/key/partners", false, &fault);
		}
	}
}

enum status api_partners_check_replacement(const struct api *a, const char *host,
                                           struct fault *fault)
{
	const uint32_t needed = api_number(json_object_get(a->record, "plan"), "format");

	return check_format(host, format_of(a, host), needed, fault);
}

/* --- what follows from the draft -------------------------------------------------------------- */

/* How many trustees get their invitation in this mailbox. */
static unsigned int count_in_mailbox(const struct online *o, const char *mailbox)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	unsigned int count = 0;

	for (unsigned int i = 0; i < online_trustees(o); i++)
		count += answer_trustee(o, i, name, address) && mail_is_same_mailbox(address, mailbox);
	return count;
}

/* A run-off keeps the trustees, members and weights that were accepted for the first round. */
static void doubt_people(struct api *a, const struct manifest *m)
{
	const uint64_t members = dir_number(&a->o->dir.work, STATE_LISTED);
	const uint32_t late = a->o->late_members;
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	json_t *doubts = json_array();
	struct fault fault;

	for (unsigned int i = 0; online_has_people(a->o) && i < online_trustees(a->o); i++) {
		const char *field = FORMAT("/key/people/%u/address", i);

		if (!answer_trustee(a->o, i, name, address))
			continue;
		if (ballot_doubts_is_candidate(m, name, &fault))
			start_doubts_add(doubts, "candidate", name, FORMAT("/key/people/%u/name", i), &fault);
		if (!mail_trustee_is_alias(&fault, a->o, i, envelope_text(&a->request, "organiser")))
			continue;
		if (count_in_mailbox(a->o, address) >= online_threshold(a->o))
			api_add_problem(a, "alias", field, true, &fault);
		else
			start_doubts_add(doubts, "alias", address, field, &fault);
	}
	if (list_doubts_late_places(late, members_vacant(members), members, &fault))
		start_doubts_add(doubts, "late-members", FORMAT("%u", late), "/late_members", &fault);
	if (m->weights_reveal)
		start_doubts_add_weights(doubts, &a->o->dir.home);
	if (dir_has(&a->o->dir.home, API_RUN_OFF))
		(void)json_array_clear(doubts);
	api_merge_problems(a, doubts);
}

static void check_ballot(struct api *a, const struct manifest *m)
{
	const uint64_t members = dir_number(&a->o->dir.work, STATE_LISTED);
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "a result of only one or two ballots shows how those "
	                "members voted");
	fault_next(&fault, "Choose a higher minimum.");
	if (api_number(a->draft, "minimum") == 1 || api_number(a->draft, "minimum") == 2)
		api_add_problem(a, "minimum", "/minimum", false, &fault);
	(void)fault_set(&fault, ST_FORMAT, "the quorum or the list of members is below %d, and a "
	                "result of so few ballots can reveal votes", MINIMUM_LEAST);
	fault_next(&fault, "State the fewest votes to publish (in the API, \"minimum\"). With fewer "
	           "votes there is no result, even if the quorum is met.");
	if (api_number(a->draft, "minimum") == 0 && m->publish_min < MINIMUM_LEAST)
		api_add_problem(a, "minimum", "/minimum", true, &fault);
	if (ballot_doubts_check_minimum(m, members, &fault) != ST_OK)
		api_add_problem(a, "minimum", "/minimum", true, &fault);
	if (unprintable_in_ballot(&fault, a->o, m))
		api_add_problem(a, "font", "/questions", false, &fault);
	if (members > 0 && unprintable_in_letters(&fault, a->o))
		api_add_problem(a, "font", "/members", false, &fault);
	(void)fault_set(&fault, ST_FORMAT, "the quorum is larger than the number of members");
	fault_next(&fault, "Give the quorum as a number of members, not as a percentage.");
	if (members > 0 && api_number(a->draft, "quorum") > members + setup_vacant(a->o, members) &&
	    !dir_has(&a->o->dir.work, API_FORM))
		api_add_problem(a, "invalid", "/quorum", true, &fault);
}

/* Districts, weights or a distant close need each partner operator's approval (auto-trustee.md). */
static void warn_of_approval(struct api *a, const struct manifest *m)
{
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "each partner's operator must approve this election by "
	                "hand, which can take days");
	fault_next(&fault, "They are asked about districts, weights, and closing times more than %d "
	           "days away.", PARTNER_DAYS);
	if (online_has_partners(a->o) &&
	    (m->styles_len > 1 || m->units_len > 1 || m->weights_reveal ||
	     answer_time(a->o, ANSWER_CLOSES) > clock_unix_min() + (uint64_t)PARTNER_DAYS * DAY_MIN))
		api_add_problem(a, "approval", "/key/partners", false, &fault);
}

/* Builds Election.plan: what the organiser can expect after the start. `vacant` counts the places
 * on the roll for members who are added later. */
static json_t *plan_of(struct api *a)
{
	const struct online *o = a->o;
	const uint64_t members = dir_number(&o->dir.work, STATE_LISTED);
	const uint64_t opens = answer_time(o, ANSWER_OPENS), closes = answer_time(o, ANSWER_CLOSES);
	const uint64_t from = opens != 0 ? opens : clock_unix_min();
	json_t *findings = json_read(&o->dir.work, API_FINDINGS), *reminders = json_array(), *plan;
	json_t *doubts = json_array();
	const uint32_t letters = members == 0 ? 0 : api_number(findings, "letters");
	const uint64_t minutes = outbox_estimate(o, members - letters);
	const char *minimum = o->answer[ANSWER_MINIMUM];
	uint64_t times[2];
	struct fault fault;

	for (size_t i = 0; i < schedule_reminders(times, o->answer[ANSWER_ZONE], from, closes); i++)
		json_append(reminders, api_time(60 * times[i]));
	(void)fault_set(&fault, ST_FORMAT, "voting would close before all members have their email");
	fault_next(&fault, "Choose a later day or time.");
	if (closes > from && minutes > closes - from)
		start_doubts_add(doubts, "too-short", o->answer[ANSWER_CLOSES], "/closes", &fault);
	api_merge_problems(a, doubts);
	plan = json_pack("{so so so so so so si}", "rows_left_out",
	                 api_integer(api_number(json_object_get(findings, "totals"), "excluded")),
	                 "letters", api_integer(letters),
	                 "vacant", api_integer(setup_vacant(o, members)),
	                 "minimum", api_integer(strtoul(minimum[0] != '\0' ? minimum :
	                                                QUESTIONS[ANSWER_MINIMUM].usual, NULL, 10)),
	                 "mail_minutes", api_integer(minutes), "reminders", reminders, "keep_days",
	                 ONLINE_KEEP_DAYS);
	if (members > 0 && json_object_get(findings, "sign_in") != NULL)
		json_put(plan, "sign_in", api_integer(api_number(findings, "sign_in")));
	if (members > 0 && json_object_get(findings, "weights") != NULL)
		json_put(plan, "weights", json_incref(json_object_get(findings, "weights")));
	json_decref(findings);
	return plan;
}

/* Checks the sum of the weights as the roll will. Members added later may have the largest one.
 * Automatic trustees accept rare weights only with the operator's approval (auto-trustee.md). */
static void check_weights(struct api *a, const struct manifest *m, const json_t *plan)
{
	const json_t *weights = json_object_get(plan, "weights");
	const uint64_t total = json_uint(weights, "total") +
	                       (uint64_t)manifest_vacant_count(m) * api_number(weights, "most");
	struct refusal why;
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "if few members share a weight, the server's operator must "
	                "approve this election before it can go on");
	fault_next(&fault, "The operator is asked by email after you start. If people hold the key, no "
	           "approval is needed.");
	if (api_is(json_object_get(a->draft, "key"), "holder", "server") &&
	    api_number(weights, "least") != api_number(weights, "most"))
		api_add_problem(a, "approval", "/key/holder", false, &fault);
	if (roll_weights_check(m, &why, total, false) != ST_OK)
		api_add_blocker(a, "invalid", "/members", FAULT_TEXT("the weights add up to more than can "
		                "be counted. Use smaller numbers or fewer decimal places"));
}

static json_t *describe(struct api *a, const struct api_ballot *b)
{
	const struct online *o = a->o;
	const bool has_form = dir_has(&o->dir.work, API_FORM);
	char name[TALK_LINE];
	json_t *out = json_pack(
		"{so so ss so so so so si}", "title",
		api_string(b->is_whole ? b->manifest->title.in[0] : json_text(a->draft, "title")),
		"organisation", api_string(o->answer[ANSWER_ORGANISATION]), "phase", "draft", "zone",
		api_string(o->answer[ANSWER_ZONE]), "opens", api_time(60ULL * answer_time(o, ANSWER_OPENS)),
		"closes", api_time(60ULL * answer_time(o, ANSWER_CLOSES)), "members",
		api_integer(dir_number(&o->dir.work, STATE_LISTED)), "ballots", 0);

	if (b->manifest != NULL) {
		check_ballot(a, b->manifest);
		doubt_people(a, b->manifest);
		warn_of_approval(a, b->manifest);
		api_paper_warn_of_blanks(a, b);
		api_partners_check(a);
	}
	overview_describe(a, out);
	json_put(out, "plan", plan_of(a));
	if (b->manifest != NULL)
		check_weights(a, b->manifest, json_object_get(out, "plan"));
	if (b->is_whole) {
		json_put(out, "ballot", api_ballot_questions(b));
		json_put(json_object_get(out, "plan"), "format", api_integer(b->manifest->format));
		json_put(json_object_get(out, "plan"), "counts_removed",
		         json_boolean(b->manifest->day.card_changes[CARD_REMOVED - 1] == 0));
	}
	if (b->is_whole && !has_form)
		json_put(json_object_get(out, "plan"), "consequences", api_ballot_consequences(b, a));
	json_put(json_object_get(out, "plan"), "majorities", meaning_majorities(a));
	api_slate_describe(json_object_get(out, "plan"), a, b);
	(void)dir_get(&o->dir.work, name, sizeof(name), API_FORM_NAME);
	if (has_form)
		json_put(out, "form", json_pack("{so so}", "name", api_string(name), "lines", b->is_whole ?
		                                api_ballot_lines(b->manifest, a->language) : json_array()));
	return out;
}

/* The supervisor takes the answer from the order `start`. */
static void ask_about_gap(struct api *a)
{
	char from[WORDS_MOMENT], to[WORDS_MOMENT];
	struct fault question;
	struct gaps g;
	struct gap gap;

	gaps_read(&g, &a->o->dir.work);
	if (!(gap = gaps_extent(&g, PRESENCE_DRAFT)).is_open)
		return;
	online_time_in_words(from, a->o, gap.from);
	online_time_in_words(to, a->o, gap.to);
	(void)fault_set(&question, ST_OK,
	                "the server lacks records from between %s and %s, so it "
	                "cannot tell whether this election was started in that time",
	                from, to);
	fault_next(&question, "If it was, it gets a new web address, and the invitation and the "
	                      "result say that any earlier votes are void.");
	api_add_problem(a, "started-before", "", false, &question);
}

static enum status check(struct api_ballot *b, json_t **description, struct api *a,
                         struct fault *fault)
{
	json_t *setting_problems;
	enum status st;

	api_draft_answer(a);
	setting_problems = a->problems;
	a->problems = json_array();   /* the ballot's problems come first, as on the screens */
	st = api_ballot_make(b, a, false, fault);
	api_merge_problems(a, setting_problems);
	ask_about_gap(a);
	for (size_t i = 0; i < json_array_size(a->problems); i++)
		api_text_locate_flaw(json_array_get(a->problems, i), a->draft);
	*description = st == ST_OK ? describe(a, b) : NULL;
	return st;
}

enum status api_draft_describe(json_t **out, struct api *a, struct fault *fault)
{
	struct api_ballot b;
	const enum status st = check(&b, out, a, fault);

	api_ballot_free(&b);
	return st;
}

/* --- requests --------------------------------------------------------------------------------- */

enum status api_draft_put(struct api *a, struct fault *fault)
{
	enum status st;

	json_decref(a->draft);
	a->draft = json_incref(a->body);
	if ((st = candidates_save_draft(a, fault)) != ST_OK ||
	    (st = api_sign_in_follow(a, fault)) != ST_OK)
		return st;
	return api_state_get(a, fault);
}

const char *api_draft_file_name(const struct api *a)
{
	static char name[FILE_NAME_BYTES + 1];
	const char *given = api_query(a, "name");

	(void)snprintf(name, sizeof(name), "%.*s", (int)text_fit(given, strlen(given), FILE_NAME_BYTES),
	               given);
	(void)clean_line(name);   /* the name is only shown */
	return name;
}

enum status api_draft_keep_form(struct api *a, const char *name, const uint8_t *bytes, size_t len,
                                struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;
	enum status st;

	(void)dir_remove(work, STATE_LISTED);
	if ((st = dir_put(work, fault, API_FORM_NAME, "%s", name)) != ST_OK ||
	    (st = dir_write(work, fault, API_FORM, bytes, len, FILE_PRIVATE)) != ST_OK)
		return st;
	return api_list_refresh(a, fault);
}

enum status api_draft_put_form(struct api *a, struct fault *fault)
{
	const char *name = api_query(a, "name")[0] == '\0' ? "form" : api_draft_file_name(a);
	enum status st;

	if (a->request.len > FORM_BYTES_MAX) {
		(void)fault_set(fault, ST_LIMIT, "this file is too large to be an election form");
		fault_next(fault, "Download the empty form, fill it in, and upload that.");
		return ST_LIMIT;
	}
	if ((st = api_ballot_check_form(a, name, a->request.body, a->request.len, fault)) != ST_OK ||
	    (st = api_draft_keep_form(a, name, a->request.body, a->request.len, fault)) != ST_OK ||
	    (st = candidates_save_draft(a, fault)) != ST_OK)
		return st;
	return api_state_get(a, fault);
}

enum status api_draft_remove_form(struct api *a, struct fault *fault)
{
	enum status st;

	(void)dir_remove(&a->o->dir.work, STATE_LISTED);
	(void)dir_remove(&a->o->dir.work, API_FORM);
	(void)dir_remove(&a->o->dir.work, API_FORM_NAME);
	return (st = api_list_refresh(a, fault)) == ST_OK ? api_state_get(a, fault) : st;
}

/* Builds the ballot for a preview or a test. Problems with the other settings are discarded. */
static enum status make_ballot(struct api_ballot *b, struct api *a, bool is_test,
                               struct fault *fault)
{
	api_draft_answer(a);
	(void)json_array_clear(a->problems);
	return api_ballot_make(b, a, is_test, fault);
}

enum status api_draft_preview(struct api *a, struct fault *fault)
{
	struct api_ballot b;
	char *text = NULL, *html = NULL, *body;
	enum status st = make_ballot(&b, a, false, fault);

	if (st == ST_OK)
		st = b.manifest == NULL ? api_refuse_first_problem(a, fault) :
		     mail_sample(&text, a->o, b.manifest, false, fault);
	if (st == ST_OK && (st = mail_sample(&html, a->o, b.manifest, true, fault)) == ST_OK) {
		body = text;
		(void)strsep(&body, "\n");
		st = api_reply(a, API_OK, json_pack("{ss ss ss ss ss}", "from", a->o->answer[ANSWER_FROM],
		                                    "sender_name", mail_sender_name(a->o), "html", html,
		                                    "subject", text, "text", body + 1), fault);
	}
	free(text);
	free(html);
	api_ballot_free(&b);
	return st;
}

enum status api_draft_replace_partner(struct api *a, const char *old, const char *with,
                                      struct fault *fault)
{
	json_t *key = json_object_get(a->draft, "key"), *partner;
	enum status st;
	size_t i;

	json_array_foreach(json_object_get(key, "partners"), i, partner)
		if (strcmp(json_string_value(partner), old) == 0)
			(void)json_string_set(partner, with);
	json_put(json_object_get(json_object_get(a->record, "draft"), "key"), "partners",
	         json_incref(json_object_get(key, "partners")));
	st = api_draft_save(a, fault);
	return st == ST_OK ? json_save(&a->o->dir.home, API_RECORD, a->record, fault) : st;
}

/* --- starting the election -------------------------------------------------------------------- */

static struct setup_definition definition_of(const struct api_ballot *b)
{
	const struct manifest *m = b->manifest;

	return (struct setup_definition){ b->definition, strlen(b->definition), m->title.in[0],
	                                  m->languages[0], manifest_vacant_count(m) };
}

enum status api_draft_test(struct api *a, struct fault *fault)
{
	struct setup_definition d;
	struct api_ballot b;
	enum status st = make_ballot(&b, a, true, fault);

	if (st == ST_OK && !b.is_whole)
		st = api_refuse_first_problem(a, fault);
	else if (st == ST_OK && b.lacks_vote)
		st = fault_set(fault, ST_FORMAT, "no post is contested, so no election is needed");
	if (st == ST_OK && (st = api_pictures_prepare(a, b.manifest, true, fault)) == ST_OK) {
		d = definition_of(&b);
		st = test_ballot_start(a->o, &d, envelope_text(&a->request, "organiser"), fault);
	}
	api_ballot_free(&b);
	return st;
}

/* Saves the permanent record of the election. It omits the trustees' names and addresses and the
 * personal message, which must be deleted with the member list. */
static enum status save_record(struct api *a, json_t *record, const struct manifest *m,
                               struct fault *fault)
{
	json_t *draft = json_deep_copy(a->draft);

	(void)json_object_del(draft, "message");
	(void)json_object_del(draft, "letter_help");
	(void)json_object_del(json_object_get(draft, "scrutineer"), "address");
	(void)json_object_del(json_object_get(draft, "key"), "people");
	json_put(record, "draft", draft);
	json_put(record, "phase", json_string("keys"));
	json_put(record, "is_uniform", json_boolean(m->styles_len == 1 && !m->weights_reveal));
	return json_save(&a->o->dir.home, API_RECORD, record, fault);
}

/* Returns, as a bit mask, the contests whose options are things and not people. */
static uint64_t things_of(const struct api *a, const struct api_ballot *b)
{
	uint64_t things = 0;

	for (size_t i = 0; i < b->manifest->contests_len; i++)
		if (api_is(json_array_get(candidates_questions(a), api_ballot_question(b, i)), "kind",
		           "options"))
			things |= 1ULL << i;
	return things;
}

/* Saves the settings and starts the election. Then deletes the uploaded member list, which may have
 * columns that the election does not need. */
static enum status start(struct api *a, const struct api_ballot *b, json_t *record,
                         struct fault *fault)
{
	const struct setup_definition d = definition_of(b);
	char *help = api_text_plain(json_text(a->draft, "letter_help"));
	enum status st = dir_put(&a->o->dir.work, fault, ONLINE_MESSAGE, "%s", a->o->message);

	if (st == ST_OK)
		st = dir_put(&a->o->dir.work, fault, LETTERS_HELP, "%s", help);
	free(help);
	if (st == ST_OK)
		st = dir_put(&a->o->dir.work, fault, LOCAL_TRUSTEES_STRICT, "%d", 1);
	if (st == ST_OK)
		st = dir_put(&a->o->dir.work, fault, STATE_REMIND_SOME, "%d",
		             json_is_true(json_object_get(a->draft, "remind_non_voters")));
	if (st == ST_OK)
		st = dir_put(&a->o->dir.work, fault, STATE_REMIND_DIRECT, "%d",
		             json_is_true(json_object_get(a->draft, "remind_with_link")));
	for (enum answer which = 0; st == ST_OK && which < ANSWERS; which++)
		if (!answer_is_operators(which))
			st = answer_save(a->o, which, fault);
	if (st != ST_OK || (st = statements_keep_things(a->o, things_of(a, b), fault)) != ST_OK ||
	    (st = save_record(a, record, b->manifest, fault)) != ST_OK ||
	    (st = api_pictures_prepare(a, b->manifest, false, fault)) != ST_OK ||
	    (st = embargo_set(&a->o->dir, b->manifest->claims.announce_by, fault)) != ST_OK ||
	    (st = setup_start(&a->o->dir.work, &d, fault)) != ST_OK)
		return st;
	a->record = json_incref(record);
	(void)dir_remove(&a->o->dir.work, API_LIST);
	(void)dir_remove(&a->o->dir.work, API_ROWS);
	(void)dir_remove(&a->o->dir.work, API_FINDINGS);
	return ST_OK;
}

/* Shuffles options only after validation, so that a refused start does not reveal their order. The
 * draft is reordered too, because commands and results name options by their index. */
static enum status draw_order(struct api_ballot *b, json_t *record, struct api *a,
                              struct fault *fault)
{
	enum status st;

	if (!api_ballot_draw_order(a->draft))
		return ST_OK;
	api_ballot_free(b);
	if ((st = api_ballot_make(b, a, false, fault)) != ST_OK)
		return st;
	if (!b->is_whole)
		return api_refuse_first_problem(a, fault);
	json_put(record, "ballot", api_ballot_questions(b));
	json_put(json_object_get(json_object_get(record, "plan"), "slate"), "left_out",
	         json_incref(json_object_get(b->slate, "left_out")));
	return api_draft_save(a, fault);
}

enum status api_draft_start(struct api *a, struct fault *fault)
{
	struct api_ballot b = { .manifest = NULL };
	json_t *record = NULL;
	const json_t *obstacle;
	enum status st = candidates_save_draft(a, fault);
	int lock;

	if (st == ST_OK)
		st = check(&b, &record, a, fault);
	if (st == ST_OK && (obstacle = start_doubts_obstacle(a->problems, a->body)) != NULL)
		st = api_refuse_problem(a, obstacle, fault);
	else if (st == ST_OK && !b.is_whole)
		st = api_refuse_first_problem(a, fault);
	if (st == ST_OK && (st = home_lock(&a->o->dir, &lock, fault)) == ST_OK) {
		if ((st = draw_order(&b, record, a, fault)) == ST_OK &&
		    (st = candidates_finish(a, fault)) == ST_OK)
			st = start(a, &b, record, fault);
		file_unlock(lock);
	}
	json_decref(record);
	api_ballot_free(&b);
	return st;
}
