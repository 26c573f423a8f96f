/*
 * succession.c: tries a decision on the result, and puts the changes into words.
 */
#include "common/office/succession.h"

#include "common/audit/result.h"
#include "common/base/fault.h"
#include "common/words/words.h"

#include <stdio.h>

enum { SENTENCE_BYTES = 6 * LIMIT_TEXT_BYTES };

static void tell_post(const struct result_contest *c, void (*say)(const char *))
{
	const struct result *r = c->result;
	const char *post = c->contest->title.in[0];
	char text[SENTENCE_BYTES];

	if (c->after_decision == r->decisions) {
		(void)snprintf(text, sizeof(text), fault_word(WORDS(
			"\"%s\" will be counted again. Its other winners keep their seats.")), post);
		say(text);
	}
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const char *name = c->contest->options[i].name.in[0];

		if (c->won_in[i] != r->decisions + 1)
			continue;
		(void)snprintf(text, sizeof(text), fault_word(WORDS("%s will be elected in \"%s\".")), name,
		               post);
		say(text);
		if (c->moved_from[i] == MANIFEST_NONE)
			continue;
		(void)snprintf(text, sizeof(text), fault_word(WORDS(
			"Ask %s first, because they would give up \"%s\". If they would rather keep it, do not "
			"sign this yet: first record that they decline \"%s\".")), name,
			r->manifest->contests[c->moved_from[i]].title.in[0], post);
		say(text);
	}
}

enum status succession_tell(const struct election *e, const struct amend_notice *decision,
                            void (*say)(const char *text))
{
	const struct manifest *m = election_manifest(e);
	struct result *r;
	enum status st;

	if (decision->contest >= m->posts_len || !m->contests[decision->contest].is_post ||
	    (decision->option >= m->contests[decision->contest].options_len &&
	     decision->option != AMEND_WHOLE))
		return ST_OK;
	if ((st = result_new(&r, e, false)) == ST_OK)
		st = result_decide(r, (enum decision_kind)decision->kind, decision->contest,
		                   decision->option);
	for (uint16_t i = 0; st == ST_OK && i < r->posts_len; i++)
		tell_post(&r->contests[m->counting_order[i]], say);
	if (st == ST_OK && r->posts_len > 0 && decision->kind == DECISION_DECLINED &&
	    decision->option != AMEND_WHOLE &&
	    r->contests[decision->contest].won_in[decision->option] > 0 &&
	    m->contests[decision->contest].options[decision->option].person != NULL)
		say(fault_word(WORDS("A winner who declines cannot take a post further down the ballot "
		                     "instead. Make sure that they know this.")));
	result_free(r);
	return st;
}
