/*
 * result_notices.c: words the officials' notices and decisions (result_words.h).
 */
#include "common/explain/result_words.h"

#include "common/audit/chronicle.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <string.h>

/* Emits a notice or decision, such as "Withdrawn (Ada Lovelace): ...", after a title unless that is
 * NULL. */
static void announce(const struct result_lines *to, const struct manifest *m, const char *title,
                     const char *kind, const struct election_notice *n, struct result_locale l)
{
	const char *mark = title == NULL ? NULL : strrchr(title, '?');
	char text[RESULT_TEXT] = "";

	if (title != NULL)
		bounded_sentence(text, sizeof(text), mark != NULL && mark[1] == '\0' ? "%s" : "%s.",
		                 bidi_isolate(title).text);
	if (n->option == AMEND_WHOLE)
		bounded_sentence(text, sizeof(text), words_in(l.tag, "%s: %s"), kind,
		                 bidi_isolate(n->text).text);
	else
		bounded_sentence(
			text, sizeof(text), words_in(l.tag, "%s (%s): %s"), kind,
			bidi_isolate(m->contests[n->contest].options[n->option].name.in[l.names]).text,
			bidi_isolate(n->text).text);
	to->line(to->ctx, text);
}

/* run-off.md 1.2. The page's script checks this word for word (outcome_words.ts). */
static void announce_change(const struct result_lines *to, const struct manifest_change *change,
                            struct result_locale l)
{
	char what[RESULT_TEXT] = "", text[RESULT_TEXT] = "";

	if (change->kind == CHANGE_MEMBERS)
		bounded_sentence(what, sizeof(what),
		                 words_in(l.tag, "Members added: %u. Members removed: %u."), change->added,
		                 change->removed);
	else if (change->kind == CHANGE_MAJORITY)
		bounded_sentence(what, sizeof(what), "%s", words_in(l.tag, "Another majority is needed."));
	else
		bounded_sentence(what, sizeof(what),
		                 change->kind == CHANGE_ADDED ? words_in(l.tag, "%s also stands.") :
		                                                words_in(l.tag, "%s does not stand."),
		                 bidi_isolate(change->name.in[l.names]).text);
	if (change->reason.in[0] != NULL)
		bounded_sentence(what, sizeof(what), "%s", bidi_isolate(change->reason.in[l.names]).text);
	bounded_sentence(text, sizeof(text), words_in(l.tag, "%s (%s): %s"),
	                 words_in(l.tag, "Changed for this run-off"), bidi_isolate(change->by).text,
	                 what);
	to->line(to->ctx, text);
}

void result_notices(const struct result_lines *to, const struct result_contest *c,
                    struct result_locale l)
{
	const struct manifest_run_off *run_off = &c->result->manifest->run_off;
	struct election_notice n;

	for (uint16_t i = 0; count_has(run_off->posts, c->index) && i < run_off->changes_len; i++)
		if (run_off->changes[i].kind == CHANGE_MEMBERS || run_off->changes[i].post == c->index)
			announce_change(to, &run_off->changes[i], l);
	for (size_t i = 0; election_notice_at(c->result->election, i, l.names, &n); i++)
		if (n.contest == c->index && n.kind != NOTICE_NAMED)
			announce(to, c->result->manifest, NULL, chronicle_notice_name(l.tag, n.kind), &n, l);
}

void result_contest_decisions(const struct result_lines *to, const struct result_contest *c,
                              struct result_locale l)
{
	struct election_notice d;

	for (size_t i = 0; election_decision_at(c->result->election, i, l.names, &d); i++)
		if (d.contest == c->index && result_is_current(c))
			announce(to, c->result->manifest, NULL, chronicle_decision_name(l.tag, d.kind), &d, l);
}

/* Lists the decisions, except those on the contests below index `first`. */
static void list_decisions(const struct result_lines *to, const struct result *r, uint16_t first,
                           struct result_locale l)
{
	const struct manifest *m = r->manifest;
	struct election_notice d;

	for (size_t i = 0; election_decision_at(r->election, i, l.names, &d); i++)
		if (d.contest >= first)
			announce(to, m,
			         d.contest == AMEND_WHOLE ? NULL : m->contests[d.contest].title.in[l.names],
			         chronicle_decision_name(l.tag, d.kind), &d, l);
}

void result_election_decisions(const struct result_lines *to, const struct result *r,
                               struct result_locale l)
{
	list_decisions(to, r, r->posts_len, l);
}

void result_decisions(const struct result_lines *to, const struct result *r, struct result_locale l)
{
	list_decisions(to, r, 0, l);
}
