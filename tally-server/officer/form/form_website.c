/*
 * form_website.c: the website for the result, from a form's row or a prompt.  It becomes the last
 * sentence of the introduction for voters (common/desk/website.h).
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/desk/website.h"
#include "tally-server/officer/editor/texts.h"

#include <stdio.h>
#include <string.h>

#define UNUSABLE \
	WORDS("\"%s\" cannot be used. Write a public address of at most 90 characters " \
	      "that works with https, like example.org/election")

/* A language without an introduction of its own gets the first one, as in plan_write. */
static enum status add_to_introduction(struct plan *p, const char *link)
{
	const char *first = NULL;

	for (uint16_t i = 0; i < LIMIT_LANGUAGES && first == NULL; i++)
		first = p->description.in[i];
	for (uint16_t i = 0; i == 0 || i < p->languages; i++) {
		const char *before = p->description.in[i] != NULL ? p->description.in[i] : first;
		const char *sentence = words_in(i < p->languages ? p->language[i] : "en",
		                                "The result will be published at");
		const size_t size = (before == NULL ? 0 : strlen(before)) + WEBSITE_SENTENCE_BYTES;
		char *text = arena_alloc(&p->arena, size, 1);

		if (text == NULL)
			return ST_NO_MEMORY;
		(void)snprintf(text, size, "%s%s%s %s" WEBSITE_FRAGMENT, before == NULL ? "" : before,
		               before == NULL ? "" : "\n\n", sentence, link);
		p->description.in[i] = text;
	}
	return ST_OK;
}

void form_read_website(struct form_reading *r)
{
	const char *typed = table_text(r->t, r->row, r->answer);
	char link[WEBSITE_BYTES];
	bool is_yes;

	if (form_yes(&is_yes, typed) == ST_OK && !is_yes)
		return;
	if (!website_parse(link, typed))
		form_mistake(r, UNUSABLE, typed);
	else if (r->f->for_belenios)
		form_mistake(r, "an election that is checked with Belenios cannot name this website");
	else if (add_to_introduction(&r->f->plan, link) != ST_OK)
		form_mistake(r, "not enough memory");
}

enum status form_ask_website(struct form *f)
{
	char link[WEBSITE_BYTES];
	char before[WEBSITE_BYTES];
	const bool has_link = website_find(before, f->plan.description.in[0])[0] != '\0';
	const char *typed;
	enum status st;

	talk_say(TALK_PLAIN,
	         "After the count, you get the result page as a file. If you will put it "
	         "on a website, the cards, the poster and the slips can show voters its address.");
	for (;;) {
		typed = has_link ? before : NULL;
		st = texts_edit(&typed, f, FIELD_MAY_END,
		                has_link ?
		                    WORDS("What will its address be? For no website, type a hyphen") :
		                    WORDS("What will its address be? For no website, press Enter"));
		if (st != ST_OK || typed == before)
			return st;
		if (typed[0] == '\0' || website_parse(link, typed))
			break;
		talk_say(TALK_WAIT, UNUSABLE, typed);
	}
	f->plan.description = (struct manifest_text){ .in = { NULL } }; /* no other prompt sets it */
	return typed[0] == '\0' ? ST_OK : add_to_introduction(&f->plan, link);
}
