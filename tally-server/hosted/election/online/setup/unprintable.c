/*
 * unprintable.c: looks for characters without a font in the texts that an election prints.
 */
#include "tally-server/hosted/election/online/setup/unprintable.h"

#include "common/paper/pdf.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/state/members.h"

#include <string.h>

/* A draft is checked whenever it is saved, so the number of names is bounded. */
enum { QUOTE_BYTES = 80, NAMES_MAX = 500 };

static bool in_text(struct fault *warning, const char *text)
{
	if (text == NULL || pdf_has_fonts(text, strlen(text)))
		return false;
	(void)fault_set(warning, ST_NOT_FOUND, "this server cannot print some characters in \"%.*s\", "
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
