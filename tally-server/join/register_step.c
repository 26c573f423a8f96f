/*
 * register_step.c: the register's count on the officials' screen (register_step.h).
 *
 * It is advised only after the result, so that no open question can hold up the decryption.
 */
#include "tally-server/join/register_step.h"

#include "common/audit/hall.h"
#include "common/desk/statement/register_count.h"
#include "common/desk/statement/author.h"
#include "common/desk/statement/findings.h"
#include "common/explain/declaration_words.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/prompt/answer.h"
#include "common/words/words.h"
#include "tally-server/join/hand_count/step.h"

#include <unistd.h>

/* An organiser who is also a trustee states the count as the organiser, which is her first role. */
static const struct workspace *own_desk(const struct roles *all)
{
	return role_is_sound(&all->role[0]) ? &all->role[0].now->workspace : NULL;
}

static struct register_lacks outstanding(const struct workspace *d)
{
	return d != NULL && d->has_chain && d->due.act == DUE_NOTHING && d->me.role != PERSON_MACHINE ?
	           register_count_lacks(d) :
	           (struct register_lacks){ false, false };
}

static bool is_my_turn(const struct workspace *d, struct register_lacks lacks)
{
	return (d->me.role == PERSON_OFFICER ? lacks.organiser : lacks.witness) &&
	       register_count_is_offered(d) && !author_is_waiting(d, STATEMENT_REGISTER);
}

/* Is the usual count on record, and an outcome still open? Only the trustees can then settle it. */
static bool needs_settling(const struct workspace *d)
{
	const struct register_lacks lacks = outstanding(d);

	return d != NULL && d->me.role != PERSON_MACHINE && !lacks.organiser && !lacks.witness &&
	       register_count_is_awaited(d);
}

/* The role in which this user states the count: to settle it, an official does so as a trustee. */
static size_t stating_role(const struct roles *all)
{
	for (size_t i = 1; i < all->count && needs_settling(own_desk(all)); i++)
		if (role_is_sound(&all->role[i]) && slot_role(all->role[i].member.slot) == PERSON_TRUSTEE)
			return i;
	return 0;
}

const char *register_step_command(const struct roles *all)
{
	const struct workspace *d = own_desk(all);

	return d != NULL && register_count_is_offered(d) ?
	           WORDS("state how many members signed the register") :
	           NULL;
}

static void add_line(void *to, const char *text)
{
	notices_add(to, TALK_PLAIN, "%s", text);
}

static void add_warning(struct notices *to, enum talk_sign sign, const char *text)
{
	if (text[0] != '\0')
		notices_add(to, sign, "%s", text);
}

void register_step_add_result(struct notices *to, const struct workspace *d, const struct result *r)
{
	const struct result_locale l = { 0, words_user_language() };
	const struct result_lines lines = { add_line, to };
	/* A trustee must count the register without knowing the organiser's number. */
	const bool is_blind = d->me.role == PERSON_TRUSTEE && is_my_turn(d, outstanding(d));

	if (is_blind && result_register_surplus(r) > 0) {
		notices_add(to, TALK_WAIT,
		            "By the count that has been stated, the register has fewer "
		            "signatures than there are ballots.");
	} else {
		add_warning(to, TALK_STOP, declared_alarm(r, l.tag).text);
		add_warning(to, TALK_WAIT, declared_aside(r, l.tag).text);
	}
	result_papers_lines(&lines, r, l, true);
	if (!is_blind && election_statements(r->election) > 0)
		result_register_lines(&lines, r, l, true);
}

static bool counts_differ(const struct workspace *d)
{
	struct hall_count count;
	struct hall_entries x;

	if (!d->has_chain || d->due.act != DUE_NOTHING || d->me.role == PERSON_MACHINE)
		return false;
	hall_count(&count, d->audit.election);
	for (uint16_t unit = 0; count.is_due && unit < d->manifest->units_len; unit++) {
		hall_register(&x, &count, unit);
		for (unsigned int i = 1; !x.is_settled && i < x.count; i++)
			if (x.at[i].value != x.at[0].value)
				return true;
	}
	return false;
}

/* Returns whether anything is outstanding.  Counts that differ are not, since that may be final. */
static bool add_outstanding(struct notices *to, const struct workspace *d)
{
	const struct register_lacks lacks = outstanding(d);

	if (d == NULL)
		return false;
	if (author_is_waiting(d, STATEMENT_REGISTER))
		notices_add(to, TALK_WAIT,
		            "Your count of the register is not on record yet. That needs enough trustees' "
		            "computers. Anybody who has stopped theirs types: kalpis join");
	else if (is_my_turn(d, lacks) && d->me.role == PERSON_OFFICER)
		notices_add(to, TALK_NEXT,
		            "Before the sheet is printed, have the signatures in the "
		            "register counted. Then type: register");
	else if (is_my_turn(d, lacks))
		notices_add(to, TALK_NEXT,
		            "Before the sheet is printed, one trustee counts the signatures "
		            "in the register again. If you have done so, type: register");
	else if (lacks.organiser)
		notices_add(to, TALK_WAIT,
		            "The organiser has not stated the register's count yet. Wait "
		            "for that before you print the sheet.");
	else if (lacks.witness)
		notices_add(to, TALK_WAIT,
		            "Show the register to a trustee who is not an official, and ask "
		            "them to confirm its count. Wait for that before you print the "
		            "sheet.");
	else if (needs_settling(d))
		notices_add(to, TALK_NEXT,
		            "The outcome stays open until %u trustees have stated the same numbers. They "
		            "count the register together, and each of them types: register",
		            d->manifest->threshold);
	else if (counts_differ(d))
		notices_add(to, TALK_NEXT,
		            "The counts of the register differ. Before the sheet is printed, count it "
		            "again together. Whoever was wrong types: register");
	return lacks.organiser || lacks.witness || author_is_waiting(d, STATEMENT_REGISTER) ||
	       needs_settling(d);
}

/* The organiser's count is not among the trustees', even if she is one of them. */
static void add_second_role(struct notices *to, const struct workspace *d)
{
	const unsigned int number = people_officer_trustee(&d->people);
	const struct person *p = people_find(&d->people, PERSON_TRUSTEE, number);
	struct report_party by;

	if (p == NULL)
		return;
	by = author_of(p);
	if (election_statements_by(d->audit.election, &by) == 0)
		notices_add(to, TALK_NEXT,
		            "%s has stated the count as the organiser, but not yet as a trustee.", p->name);
}

void register_step_add_next(struct notices *to, const struct roles *all)
{
	const struct workspace *d = own_desk(all);

	/* Afterwards, the result shows the count. */
	if (d != NULL && register_count_is_recorded(d) && !author_is_waiting(d, STATEMENT_REGISTER) &&
	    d->due.act != DUE_NOTHING)
		notices_add(to, TALK_OK, "Your count of the register is on record.");
	(void)add_outstanding(to, d); /* its lines say so */
	if (needs_settling(d))
		add_second_role(to, d);
	hand_count_step_add_next(to, all);
}

enum status register_step_run(struct session *s, struct fault *fault)
{
	const size_t i = stating_role(&s->roles);
	const struct member *me = &s->roles.role[i].member;
	char path[LIMIT_PATH_BYTES];

	/* An interrupted hand count may have left its findings. */
	(void)unlink(
		findings_path(path, member_path(me, MEMBER_KEYS).text, own_desk(&s->roles)->manifest));
	return session_visit(s, i, slot_role(me->slot), ROLE_REQUEST_REGISTER, fault);
}

static enum status may_skip_register(bool *goes_on, struct session *s, struct fault *fault)
{
	struct notices lines = { .count = 0 };

	*goes_on = !add_outstanding(&lines, own_desk(&s->roles));
	notices_free(&lines);
	if (*goes_on)
		return ST_OK;
	screen_lend(&s->screen);
	talk_gap();
	if (register_count_is_awaited(own_desk(&s->roles)))
		talk_say(TALK_STOP, "An outcome of the last vote still depends on how many members were "
		                    "present.");
	talk_say(TALK_WAIT, "The register's count has not been both stated and confirmed, and the "
	                    "sheet says so. It can be recorded only while enough trustees' computers "
	                    "are running.");
	return answer_word(goes_on, "To go on without it, type [skip]. To go back, press Enter") ==
	               ST_OK ?
	           ST_OK :
	           talk_interrupted(fault);
}

enum status register_step_may_skip(bool *goes_on, struct session *s, struct fault *fault)
{
	const enum status st = may_skip_register(goes_on, s, fault);

	return st == ST_OK && *goes_on ? hand_count_step_may_skip(goes_on, s, fault) : st;
}
