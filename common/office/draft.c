/*
 * draft.c: builds unsigned transactions (proposals) from the election officer's arguments: roll
 * corrections, card replacements, extensions, notices, decisions and cancellation.
 */
#include "common/office/draft.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/text/hex.h"
#include "common/text/moment.h"
#include "common/text/text.h"

#include <stdlib.h>
#include <string.h>

/* --- arguments -------------------------------------------------------------------------------- */

static const char *const NOTICES[] = { "correction", "withdrawal", "called-off", "named", NULL };
static const char *const DECISIONS[] = { "lot", "declined", "annulled", "other", "run-off", NULL };

const char *draft_kind_name(enum tx_type type, unsigned int kind)
{
	if (kind < 1 || kind > (type == TX_DECISION ? DECISION_RUN_OFF : (unsigned int)NOTICE_NAMED))
		return "?";
	return (type == TX_DECISION ? DECISIONS : NOTICES)[kind - 1];
}

static enum status find_kind(uint8_t *out, enum tx_type type, const char *name, struct fault *fault)
{
	const char *const *names = type == TX_DECISION ? DECISIONS : NOTICES;

	for (unsigned int i = 0; name != NULL && names[i] != NULL; i++) {
		if (strcmp(names[i], name) == 0) {
			*out = (uint8_t)(i + 1);
			return ST_OK;
		}
	}
	return fault_set(fault, ST_USAGE, "--kind must be %s",
	                 type == TX_DECISION ? "lot, run-off, declined, annulled or other" :
	                                       "correction, withdrawal, called-off or named");
}

/* The text after "LANGUAGE=".  NULL if no argument, or more than one, has that prefix. */
static const char *text_in(const struct draft_request *request, const char *language)
{
	size_t len = strlen(language);
	const char *found = NULL;

	for (size_t i = 0; i < request->texts_len; i++) {
		if (strncmp(request->texts[i], language, len) != 0 || request->texts[i][len] != '=')
			continue;
		if (found != NULL)
			return NULL;
		found = request->texts[i] + len + 1;
	}
	return found;
}

static enum status read_texts(struct amend_texts *out, const struct draft_request *request,
                              const struct manifest *m, struct fault *fault)
{
	out->count = m->languages_len;
	for (unsigned int i = 0; i < m->languages_len; i++) {
		const char *text = text_in(request, m->languages[i]);
		size_t at = 0, len = text == NULL ? 0 : strlen(text);
		enum text_flaw flaw = text == NULL ? TEXT_FINE : text_flaw(text, len, &at);

		if (len == 0) {
			(void)fault_set(fault, ST_USAGE, "the text in \"%s\" is missing or was given twice",
			                m->languages[i]);
			fault_why(fault, "Voters see the text in the language of their ballot.");
			fault_next(fault, "Write one for each language: \"%s=...\"", m->languages[i]);
			return ST_USAGE;
		}
		if (len > LIMIT_REPORT_TEXT)
			return fault_set(fault, ST_LIMIT, "the text in \"%s\" is %zu bytes long; the limit is "
			                 "%d",
			                 m->languages[i], len, LIMIT_REPORT_TEXT);
		if (flaw != TEXT_FINE)
			return fault_set(fault, ST_FORMAT, "the text in \"%s\" %s, at byte %zu",
			                 m->languages[i], fault_word(text_flaw_phrase(flaw)), at + 1);
		out->text[i] = (const uint8_t *)text;
		out->len[i] = len;
	}
	if (request->texts_len == m->languages_len)
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "the number of texts (%zu) does not match the number of "
	                "languages (%u)", request->texts_len,
	                m->languages_len);
	fault_next(fault, "Put each text in quotes: \"%s=...\"", m->languages[0]);
	return ST_USAGE;
}

/* --- extensions, notices and cancellation ----------------------------------------------------- */

static enum status draft_extend(struct writer *w, const struct draft_request *request,
                                const struct election *e, const uint8_t anchor[static 32],
                                struct fault *fault)
{
	struct amend_extend x = { .anchor = anchor };
	struct election_day day;

	election_day(e, &day);
	x.closes = day.closes;
	x.members_close = day.members_close;
	if (request->members_close != NULL && day.members_close == 0)
		return fault_set(fault, ST_USAGE, "members have a deadline of their own only in an "
		                 "election with paper ballots");
	if (request->members_close != NULL &&
	    moment_read(&x.members_close, request->members_close) != ST_OK)
		return fault_set(fault, ST_USAGE, "write the members' deadline like "
		                 "2026-11-03T21:00+01:00");
	if (request->closes == NULL ? request->members_close == NULL :
	                              moment_read(&x.closes, request->closes) != ST_OK) {
		(void)fault_set(fault, ST_USAGE, "the new closing time is missing");
		fault_next(fault, "Give --closes with the date, time and time zone, for example "
		           "2026-11-03T21:00+01:00");
		return ST_USAGE;
	}
	amend_extend_body(w, &x);
	return ST_OK;
}

static enum status find_place(struct amend_notice *n, const struct draft_request *request,
                              const struct manifest *m, enum tx_type type, struct fault *fault)
{
	n->contest = AMEND_WHOLE;
	n->option = AMEND_WHOLE;
	if (request->contest == NULL)
		return request->option == NULL ? ST_OK :
		       fault_set(fault, ST_USAGE, "--option needs --contest");
	n->contest = type == TX_DECISION ? manifest_find_post(m, request->contest) :
	                                   manifest_find_contest(m, request->contest);
	if (n->contest == MANIFEST_NONE)
		return fault_set(fault, ST_USAGE, "there is no contest \"%s\"", request->contest);
	if (request->option != NULL &&
	    (n->option = manifest_find_option(&m->contests[n->contest],
	                                      request->option)) == MANIFEST_NONE)
		return fault_set(fault, ST_USAGE, "\"%s\" has no option \"%s\"", request->contest,
		                 request->option);
	return ST_OK;
}

/* Chooses the contest's first placeholder candidate that has no name yet. */
static enum status find_free(struct amend_notice *n, const struct election *e, struct fault *fault)
{
	const struct manifest_contest *c = n->contest == AMEND_WHOLE ? NULL :
	                                   &election_manifest(e)->contests[n->contest];

	if (c == NULL || n->option != AMEND_WHOLE)
		return fault_set(fault, ST_USAGE, "to add a candidate, give --contest without --option: "
		                 "the name fills the next free place");
	n->option = election_named(e, n->contest);
	if (n->option < c->options_len)
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "\"%s\" has no free place on the ballot", c->id);
	fault_next(fault, "This candidate can only be added by cancelling the election and defining a "
	           "new one.");
	return ST_NOT_FOUND;
}

static enum status draft_notice(struct writer *w, enum tx_type type,
                                const struct draft_request *request, const struct election *e,
                                struct fault *fault)
{
	const struct manifest *m = election_manifest(e);
	struct amend_notice n = { 0 };
	struct election_day day;
	enum status st;

	election_day(e, &day);
	n.number = (uint16_t)((type == TX_DECISION ? day.decisions : day.notices) + 1);
	if ((st = find_kind(&n.kind, type, request->kind, fault)) != ST_OK ||
	    (st = find_place(&n, request, m, type, fault)) != ST_OK ||
	    (st = read_texts(&n.texts, request, m, fault)) != ST_OK)
		return st;
	if (type == TX_NOTICE && n.kind == NOTICE_NAMED &&
	    (st = find_free(&n, e, fault)) != ST_OK)
		return st;
	if (type == TX_NOTICE && (n.contest == AMEND_WHOLE ||
	                          (n.kind == NOTICE_WITHDRAWAL && n.option == AMEND_WHOLE) ||
	                          (n.kind == NOTICE_CALLED_OFF && n.option != AMEND_WHOLE)))
		return fault_set(fault, ST_USAGE, "a correction needs --contest and may have --option; a "
		                 "withdrawal needs both; called-off needs only --contest");
	if (type == TX_NOTICE && n.kind == NOTICE_WITHDRAWAL &&
	    outcome_is_reopen(&m->contests[n.contest].outcome, n.option))
		return fault_set(fault, ST_USAGE, "the option to re-open nominations is part of the signed "
		                 "rules, and cannot be withdrawn");
	n.run_off = request->run_off;
	amend_notice_body(w, &n);
	return ST_OK;
}

static enum status draft_cancel(struct writer *w, const struct draft_request *request,
                                const struct election_params *p, struct fault *fault)
{
	struct amend_cancel c = { .anchor = p->anchor };
	uint8_t successor[32];
	enum status st;

	if (request->successor != NULL) {
		if (hex_decode_typed(successor, sizeof(successor), request->successor,
		                     strlen(request->successor)) != ST_OK)
			return fault_set(fault, ST_USAGE, "--successor must be the 64-digit fingerprint of "
			                 "another election");
		c.successor = successor;
	}
	if ((st = read_texts(&c.texts, request, p->manifest, fault)) == ST_OK)
		amend_cancel_body(w, &c);
	return st;
}

/* --- the roll -------------------------------------------------------------------------------- */

static void begin(struct proposal *p, struct writer *w, uint8_t *tx, size_t cap, enum tx_type type,
                  const struct manifest *m)
{
	*p = (struct proposal){ .tx = tx };
	memcpy(p->election_id, m->election_id, sizeof(p->election_id));
	writer_init(w, tx, cap);
	tx_begin(w, type);
}

enum status draft_roll(struct proposal *p, uint8_t *tx, size_t cap, struct roll **next,
                       const struct roll *roll, const struct draft_change *change,
                       struct fault *fault)
{
	const struct group *g = roll->manifest->suite;
	struct refusal why = { "", "", 0 };
	struct amend_roll c = {
		.root = roll->root, .struck = change->struck, .added = change->added,
		.struck_len = change->struck_count * group_element_len(g),
		.added_len = change->added_count * roll_entry_len(g),
	};
	struct writer w;
	enum status st = roll_correct(next, &why, roll, change->struck, change->struck_count,
	                              change->added, change->added_count);

	if (st != ST_OK)
		return fault_set(fault, st, "the corrected roll is invalid: %s %s",
		                 why.reason[0] == '\0' ? fault_reason(st) : why.path, why.reason);
	c.new_root = (*next)->root;
	c.count = (*next)->count;
	c.weight_sum = (*next)->weight_sum;
	begin(p, &w, tx, cap, TX_ROLL_CHANGE, roll->manifest);
	amend_roll_body(&w, &c);
	if ((st = writer_end(&w, &p->tx_len)) == ST_OK)
		return ST_OK;
	roll_free(*next);
	*next = NULL;
	return fault_set(fault, st, "the correction is too large for a transaction");
}

/* Ends a `card-change`, and explains why the chain would reject it, if it would. */
static enum status finish_cards(struct proposal *p, struct writer *w, struct election *e,
                                enum card_reason reason, struct fault *fault)
{
	const struct manifest *m = election_manifest(e);
	enum status st;

	if ((st = writer_end(w, &p->tx_len)) == ST_OK && (st = act_judge(e, p)) == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "this card cannot be replaced: %s", fault_reason(st));
	if (reason > CARD_ADDED && m->day.card_changes[reason - 1] == 0)
		fault_why(fault, "The election's signed rules allow no change for this reason.");
	else if (st == ST_VOTED && manifest_has_paper(m))
		fault_why(fault, "This member has voted, or their paper ballot has been checked in.");
	else if (st == ST_VOTED)
		fault_why(fault, "Somebody has voted with the old card, so a new card would allow a second "
		          "vote.");
	else if (st == ST_QUOTA)
		fault_why(fault, "The manifest allows %u replacements for this reason, and all of them "
		          "have been used.",
		          m->day.card_changes[reason - 1]);
	else if (st == ST_DUPLICATE)
		fault_why(fault, "The new card has been on the roll before.  Use another reserve card.");
	return st;
}

enum status draft_card(struct proposal *p, uint8_t *tx, size_t cap, struct election *e,
                       const uint8_t *old_key, const uint8_t *new_key, enum card_reason reason,
                       struct fault *fault)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	uint32_t place = roll == NULL ? ROLL_NONE : roll_find(roll, old_key);
	size_t len = group_element_len(m->suite);
	const struct amend_card c = {
		.place = place, .old_key = old_key, .old_len = len, .new_key = new_key, .new_len = len,
		.reason = (uint8_t)reason,
	};
	struct writer w;

	if (place == ROLL_NONE)
		return fault_set(fault, ST_ROLL, "the old card is not on the roll");
	begin(p, &w, tx, cap, TX_CARD_CHANGE, m);
	amend_card_body(&w, &c);
	return finish_cards(p, &w, e, reason, fault);
}

static int by_place(const void *a, const void *b)
{
	const struct draft_place *x = a, *y = b;

	return (x->place > y->place) - (x->place < y->place);
}

enum status draft_cards(struct proposal *p, uint8_t *tx, size_t cap, struct election *e,
                        struct draft_place *changes, size_t count, enum card_reason reason,
                        struct fault *fault)
{
	const struct roll *roll = election_roll(e);
	struct roll_entry entry;
	struct writer w;

	qsort(changes, count, sizeof(*changes), by_place);
	begin(p, &w, tx, cap, TX_CARD_CHANGE, election_manifest(e));
	for (size_t i = 0; i < count; i++) {
		if (roll == NULL || changes[i].place >= roll->count)
			return fault_set(fault, ST_ROLL, "the old card is not on the roll");
		roll_at(roll, changes[i].place, &entry);
		amend_card_body(&w, &(struct amend_card){
			.place = changes[i].place, .old_key = entry.key, .old_len = ROLL_CARD_BYTES,
			.new_key = changes[i].new_key, .new_len = ROLL_CARD_BYTES, .reason = (uint8_t)reason,
		});
	}
	return finish_cards(p, &w, e, reason, fault);
}

/* --- validation ------------------------------------------------------------------------------- */

/* Explains why the nodes would reject the proposal.  Returns st. */
static enum status refuse(struct fault *fault, const struct election *e, enum tx_type type,
                          enum status st)
{
	char now[CLOCK_TEXT_BYTES];
	struct election_day day;

	election_day(e, &day);
	(void)fault_set(fault, st, "the nodes would reject this %s: %s", tx_type_name(type),
	                fault_reason(st));
	if (!tx_is_of_format(type, election_manifest(e)->format)) {
		fault_why(fault, "This election uses format 1, which does not support %s.",
		          tx_type_name(type));
	} else if (st == ST_PHASE) {
		fault_why(fault, "The election's current phase is \"%s\".",
		          election_phase_name(election_phase(e)));
	} else if (type == TX_EXTEND && st == ST_TIME && day.closes == 0) {
		fault_why(fault, "The manifest sets no closing time, so the polls stay open until the "
		          "trustees close them.");
	} else if (type == TX_EXTEND && st == ST_TIME && day.members_close != 0) {
		fault_why(fault, "The closing time or the members' deadline must become later. Neither can "
		          "become earlier, and the deadline cannot be after the closing time.");
	} else if (type == TX_EXTEND && st == ST_TIME) {
		clock_format_here(now, day.closes);
		fault_why(fault, "The polls close at %s. The new closing time must be later.", now);
	}
	return st;
}

enum status draft_make(struct proposal *p, uint8_t *tx, size_t cap, enum tx_type type,
                       const struct draft_request *request, struct election *e, struct fault *fault)
{
	const struct election_params *params = election_params(e);
	struct writer w;
	enum status st;

	begin(p, &w, tx, cap, type, params->manifest);
	if (type == TX_EXTEND)
		st = draft_extend(&w, request, e, params->anchor, fault);
	else if (type == TX_CANCEL)
		st = draft_cancel(&w, request, params, fault);
	else
		st = draft_notice(&w, type, request, e, fault);
	params_unref(params);
	if (st != ST_OK)
		return st;
	if ((st = writer_end(&w, &p->tx_len)) == ST_OK)
		st = act_judge(e, p);
	return st == ST_OK ? ST_OK : refuse(fault, e, type, st);
}
