/*
 * result_papers.c: words the findings of common/audit/hall.h.
 */
#include "common/explain/result_papers.h"

#include "common/audit/hall.h"
#include "common/explain/sentence.h"
#include "common/words/words.h"

#include <string.h>

#define FACT "papers-counted"

enum { FEW_CONTESTS = 2, AUTHOR_BYTES = 512 /* an author's sentences, without the name */ };

/* What all contests have in common. */
struct findings {
	bool is_due;      /* some contest's papers may be counted */
	bool is_recorded; /* some were */
	bool differ;
	bool lacks_witness;
};

static struct findings read_findings(const struct result *r)
{
	struct findings f = { .is_due = false };
	struct hall_entries x;

	for (uint16_t i = 0; r->manifest->hall.has_paper_record && i < r->contests_len; i++) {
		hall_findings(&x, r->election, i);
		f.is_due |= r->contests[i].ways > 0;
		f.is_recorded |= x.count > 0;
		f.differ |= x.leading == FINDING_DIFFER;
		f.lacks_witness |= x.count > 0 && !x.is_witnessed;
	}
	return f;
}

bool result_papers_are_outdated(const struct result_contest *c)
{
	struct hall_entries x;

	hall_findings(&x, c->result->election, c->index);
	for (const struct hall_entry *entry = x.at; entry < x.at + x.count; entry++)
		if (entry->decisions >= c->after_decision)
			return false;
	return x.count > 0 && x.leading != FINDING_DIFFER && x.leading != FINDING_IDENTICAL;
}

const char *result_papers_warning(const struct result *r, const char *tag)
{
	const struct findings f = read_findings(r);

	if (f.differ)
		return words_in(tag, "The papers differ from this result.");
	return f.is_due && !f.is_recorded ?
	           words_in(tag, "This copy of the record has no hand count of the papers.") :
	           "";
}

const char *result_papers_finding(enum statement_finding finding, const char *tag)
{
	switch (finding) {
	case FINDING_DIFFER:
		return words_in(tag, "the papers differ, and give another outcome");
	case FINDING_TOO_CLOSE:
		return words_in(tag, "too close to compare, because papers may be missing or extra");
	case FINDING_AGREE_NOT_CERTAIN:
		return words_in(tag, "the papers give the same outcome, but not for certain");
	case FINDING_IDENTICAL:
		return words_in(tag, "the papers have exactly the same totals");
	case FINDING_AGREE:
		break;
	}
	return words_in(tag, "the papers give the same outcome");
}

static bool simply_agrees(const struct hall_entries *x)
{
	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		if (entry->value < FINDING_AGREE || entry->first < FINDING_AGREE)
			return false;
	return x->count > 0;
}

static void say_author(const struct result_sentences *to, const struct manifest *m,
                       const struct hall_entry *entry, bool is_leading, const char *tag)
{
	const struct bidi_text name = bidi_isolate(hall_person(m, &entry->by));

	if (is_leading)
		say(to, FACT,
		    words_count(tag, "%s stated this for %u paper.", "%s stated this for %u papers.",
		                entry->papers),
		    name.text, entry->papers);
	else
		say(to, FACT, words_in(tag, "%s stated instead: %s."), name.text,
		    result_papers_finding((enum statement_finding)entry->value, tag));
	if (entry->first != entry->value)
		say(to, FACT, words_in(tag, "%s had first stated: %s."), name.text,
		    result_papers_finding((enum statement_finding)entry->first, tag));
}

static void say_contest(const struct result_sentences *to, const struct result_contest *c,
                        const struct hall_entries *x, struct result_locale l)
{
	say(to, FACT, words_in(l.tag, "Hand count of “%s”: %s."), result_title(c, l).text,
	    x->count == 0 ? words_in(l.tag, "none is recorded") :
	                    result_papers_finding((enum statement_finding)x->leading, l.tag));
	if (result_papers_are_outdated(c))
		say(to, FACT, "%s",
		    words_in(l.tag, "That may not hold for the new count after a later decision."));
	for (size_t pass = 0, len = 0; pass < 2; pass++) /* "this" is the leading finding */
		for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++) {
			if ((entry->value == x->leading) != (pass == 0))
				continue;
			if (len > RESULT_TEXT / 2) {
				end_paragraph(to);
				len = 0;
			}
			len += AUTHOR_BYTES + 2 * strlen(hall_person(c->result->manifest, &entry->by));
			say_author(to, c->result->manifest, entry, pass == 0, l.tag);
		}
	end_paragraph(to);
}

void result_papers_findings(const struct result_sentences *to, const struct result *r,
                            struct result_locale l, bool is_brief)
{
	const struct findings f = read_findings(r);
	unsigned int omitted = 0;
	struct hall_entries x;

	if (!f.is_recorded)
		return;
	for (uint16_t i = 0; i < r->contests_len; i++) {
		hall_findings(&x, r->election, i);
		if (is_brief && r->contests_len > FEW_CONTESTS && simply_agrees(&x) &&
		    !result_papers_are_outdated(&r->contests[i]))
			omitted++;
		else if (x.count > 0 || r->contests[i].ways > 0)
			say_contest(to, &r->contests[i], &x, l);
	}
	if (omitted > 0)
		say(to, FACT,
		    words_count(l.tag, "The hand count gives the same outcome for %u question.",
		                "The hand count gives the same outcome for %u questions.", omitted),
		    omitted);
	if (f.lacks_witness)
		say(to, FACT, "%s",
		    words_in(l.tag, "No independent trustee has confirmed the whole hand count."));
	end_paragraph(to);
}

void result_papers_lines(const struct result_lines *to, const struct result *r,
                         struct result_locale l, bool is_brief)
{
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, to);

	result_papers_findings(&sentences, r, l, is_brief);
}
