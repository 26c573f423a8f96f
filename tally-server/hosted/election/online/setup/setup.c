/*
 * setup.c: completes and checks the definition of an online election, starts it, and replaces a
 * trustee.
 */
#include "tally-server/hosted/election/online/setup/setup.h"

#include "common/base/clock.h"
#include "common/define/minimum.h"
#include "common/paper/pdf.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/state/members.h"
#include "tally-server/officer/form/form_ask.h"

#include <stdlib.h>
#include <string.h>

enum { FINISH_MINUTES = 5, LOST_CODES_MIN = 100, LOST_CODES_MAX = 10000 };

/* --- the definition --------------------------------------------------------------------------- */

static const char *time_of(struct online *o, uint64_t minutes)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format(text, minutes * 60, 1);
	return minutes == 0 ? NULL : arena_text(&o->form->plan.arena, text);
}

/* Adds the settings that all online elections share, and checks the definition. */
static enum status complete(struct online *o, struct fault *fault)
{
	const char *organiser = o->answer[ANSWER_ORGANISER];
	struct plan *p = &o->form->plan;

	if (p->may_change) {
		(void)fault_set(fault, ST_FORMAT, "the form lets voters change their vote, which is not "
		                "possible in an online election");
		fault_next(fault, "In the row \"Voters may change their vote\", write no.");
		return ST_FORMAT;
	}
	if (p->languages == 0)
		p->language[p->languages++] = o->language;
	o->form->trustees = (uint16_t)online_trustees(o);
	o->form->for_belenios = false;
	p->threshold = online_threshold(o);
	p->has_finish = true;
	p->finish_minutes = FINISH_MINUTES;
	p->rehearsal = p->rehearsal || o->is_test || online_is_rehearsal(o);
	p->remote = (struct manifest_remote){ .gateways = { o->answer[ANSWER_ADDRESS] },
	                                      .gateways_len = 1,
	                                      .help.in = { organiser[0] != '\0' ? organiser : "-" } };
	form_complete(o->form);
	return form_try(o->form, fault);
}

static void allow_papers(struct online *o, size_t places)
{
	struct plan *p = &o->form->plan;

	p->members_close = p->closes;
	p->closes = time_of(o, o->paper.until);
	p->papers = o->paper.limit != 0 ? o->paper.limit :
	            places > CARD_CHANGES_MAX ? CARD_CHANGES_MAX : (uint32_t)places;
	p->removals = p->lost_codes;
}

uint32_t setup_vacant(const struct online *o, size_t members)
{
	return o->late_members != 0 ? o->late_members : members_vacant(members);
}

enum status setup_complete(struct online *o, size_t members, struct fault *fault)
{
	struct plan *p = &o->form->plan;
	char *minimum = o->answer[ANSWER_MINIMUM];
	enum status st;

	p->opens = time_of(o, answer_time(o, ANSWER_OPENS));
	p->closes = time_of(o, answer_time(o, ANSWER_CLOSES));
	p->closes_automatically = p->closes != NULL;
	p->publish_min = minimum[0] == '\0' ? MINIMUM_USUAL : (uint32_t)strtoul(minimum, NULL, 10);
	p->late_voters = setup_vacant(o, members);
	p->lost_codes = members < LOST_CODES_MIN ? LOST_CODES_MIN :
	                members > LOST_CODES_MAX ? LOST_CODES_MAX : (uint32_t)members;
	if (o->paper.until != 0)
		allow_papers(o, members + p->late_voters);
	if ((st = complete(o, fault)) == ST_OK && minimum[0] == '\0' && !o->is_test) {
		p->publish_min = minimum_for_plan(p, members);
		(void)snprintf(minimum, TALK_LINE, "%u", p->publish_min);
	}
	return st;
}

enum status setup_new_ballot(struct online *o, struct fault *fault)
{
	form_free(o->form);
	if ((o->form = form_new()) != NULL)
		return ST_OK;
	(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return ST_NO_MEMORY;
}

/* --- the start -------------------------------------------------------------------------------- */

enum status setup_start(const struct dir *work, const struct setup_definition *d,
                        struct fault *fault)
{
	enum status st = dir_write(work, fault, LAYOUT_DEFINITION, d->text, d->len, FILE_PRIVATE);

	if (st != ST_OK || (st = dir_put(work, fault, STATE_TITLE, "%s", d->title)) != ST_OK ||
	    (st = dir_put(work, fault, STATE_LANGUAGE, "%s", d->language)) != ST_OK ||
	    (st = dir_put(work, fault, STATE_VACANT, "%u", d->vacant)) != ST_OK)
		return st;
	return dir_mark(work, fault, STATE_STARTED);
}

/* --- replacing a trustee ---------------------------------------------------------------------- */

enum status setup_replace_trustee(const struct online *o, unsigned int i, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const char *name = FORMAT(SETUP_INVITED, i + 1);
	char invited[2 * TALK_LINE], now[2 * TALK_LINE], id[INVITATION_ID];
	enum status st;

	if (!dir_get(work, invited, sizeof(invited), name))
		return ST_OK;
	(void)snprintf(now, sizeof(now), "%u %s", online_trustees(o), o->answer[ANSWER_TRUSTEE_1 + i]);
	if (strcmp(invited, now) != 0 && invitation_id(id, work, i)) {
		(void)dir_remove(&o->dir.public, FORMAT(INVITATION_FILE, id));
		(void)dir_remove(&o->dir.inbox, FORMAT(INVITATION_CARD, id));
		(void)dir_remove(work, layout_name(TRUSTEE_CARD, i).text);
		(void)dir_remove(work, layout_name(TRUSTEE_TOKEN, i).text);
	}
	if ((st = invitation_make_token(work, i, fault)) == ST_OK)
		(void)dir_remove(work, name);
	return st;
}

enum status setup_note_invited(const struct online *o, unsigned int trustee, const char *answer,
                               struct fault *fault)
{
	const char *name = FORMAT(SETUP_INVITED, trustee + 1);

	return dir_has(&o->dir.work, name) ?
	           ST_OK :
	           dir_put(&o->dir.work, fault, name, "%u %s", online_trustees(o), answer);
}

/* --- characters that letters and the report cannot show --------------------------------------- */

/* A draft is checked whenever it is saved, so the number of names is bounded. */
enum { QUOTE_BYTES = 80, NAMES_MAX = 500 };

static bool in_text(struct fault *warning, const char *text)
{
	if (text == NULL || pdf_has_fonts(text, strlen(text)))
		return false;
	(void)fault_set(warning, ST_NOT_FOUND,
	                "this server cannot print some characters in \"%.*s\", "
	                "so letters and the report will show question marks in their place",
	                (int)text_fit(text, strcspn(text, "\n"), QUOTE_BYTES), text);
	fault_next(warning, "Web pages and emails are not affected. You can continue, spell it "
	                    "differently, or ask the server's operator to add a font.");
	return true;
}

static bool in_contest(struct fault *warning, const struct manifest_contest *c, uint16_t language)
{
	/* sure_len counts the named options, without the spare ones. */
	for (uint16_t i = 0; i < c->sure_len; i++)
		if (in_text(warning, c->options[i].name.in[language]) ||
		    in_text(warning, c->options[i].details.description.in[language]))
			return true;
	return in_text(warning, c->title.in[language]) ||
	       in_text(warning, c->details.description.in[language]);
}

bool unprintable_in_ballot(struct fault *warning, const struct online *o, const struct manifest *m)
{
	for (uint16_t language = 0; language < m->languages_len; language++) {
		for (uint16_t i = 0; i < m->contests_len; i++)
			if (in_contest(warning, &m->contests[i], language))
				return true;
		if (in_text(warning, m->title.in[language]) ||
		    in_text(warning, m->details.description.in[language]))
			return true;
	}
	for (unsigned int i = 0; i < ONLINE_TRUSTEES_MAX; i++)
		if (in_text(warning, o->answer[ANSWER_TRUSTEE_1 + i]))
			return true;
	return in_text(warning, o->answer[ANSWER_ORGANISATION]);
}

bool unprintable_in_letters(struct fault *warning, const struct online *o)
{
	struct members m;
	bool is_found = false;

	if (members_read(&m, &o->dir, warning) == ST_OK)
		for (size_t i = 0, names = 0; !is_found && i < m.count && names < NAMES_MAX; i++)
			if (m.at[i].address[0] == '\0') {
				is_found = in_text(warning, m.at[i].name) || in_text(warning, m.at[i].postal) ||
				           (names == 0 && in_text(warning, o->message));
				names++;
			}
	members_free(&m);
	return is_found;
}
