/*
 * result_slate.c: explains how the posts of a slate affect each other, and the counts that a
 * decline caused (docs/spec/slate.md).
 */
#include "common/explain/sentence.h"

#include "common/words/words.h"

static void explain_other_posts(const struct result_sentences *to, const struct result_contest *c,
                                struct result_locale l)
{
	const struct result_contest *posts = c->result->contests;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (c->option[i].reason == RESULT_BY_OTHER_POST) {
			const struct result_contest *won = &posts[c->other_post[i]];
			const uint16_t same = manifest_find_person(won->contest, c->contest->options[i].person);
			const bool is_annulled = same != MANIFEST_NONE &&
			                         won->option[same].status == RESULT_ANNULLED;

			say(to, "other-posts",
			    is_annulled ?
			        words_in(l.tag,
			                 "%s: Not counted here, after winning the vote for %s. That win was "
			                 "annulled later, which does not change this count.") :
			        words_in(l.tag, "%s: Elected as %s, so not counted here."),
			    result_name(c, i, l).text, result_title(won, l).text);
			if (same != MANIFEST_NONE && won->option[same].status == RESULT_DECLINED)
				say(to, NULL, "%s", words_in(l.tag, "This candidate later declined that post."));
		} else if (c->option[i].status == RESULT_ELECTED && c->moved_from[i] != MANIFEST_NONE) {
			say(to, "other-posts", words_in(l.tag, "%s gives up the post of %s to take this one."),
			    result_name(c, i, l).text, result_title(&posts[c->moved_from[i]], l).text);
		}
		end_paragraph(to);
	}
}

/* Says why the count before this one was replaced, and whom it had elected. */
static void explain_recount(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	const struct result_contest *before = c->previous;
	uint16_t won[LIMIT_OPTIONS], out[LIMIT_OPTIONS], won_len = 0, out_len = 0;
	char names[RESULT_TEXT];
	bool have_all_declined = true;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (before->outcome.is_elected[i])
			won[won_len++] = i;
		if (c->is_passed_over[i] && !before->is_passed_over[i]) {
			out[out_len++] = i;
			have_all_declined &= c->option[i].status == RESULT_DECLINED;
		}
	}
	if (out_len > 0)
		say(to, "earlier-counts", have_all_declined ?
		    words_count(l.tag, "%s declined, so the ballots were counted again.",
		                "%s declined, so the ballots were counted again.", out_len) :
		    words_in(l.tag, "The ballots were counted again without %s."),
		    result_names(names, c, out, out_len, l));
	if (won_len > 0)
		say(to, "earlier-counts", words_in(l.tag, "The count before that had elected %s."),
		    result_names(names, c, won, won_len, l));
	end_paragraph(to);
}

/* run-off.md 2.6, 3.1 */
static void explain_run_offs(const struct result_sentences *to, const struct result_contest *c,
                             struct result_locale l)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (c->option[i].status != RESULT_ELECTED || !result_is_by_run_off(c, i))
			continue;
		if (c->run_off[i].vote > 0)
			say(to, "run-offs", words_in(l.tag, "%s won the run-off in vote %u."),
			    result_name(c, i, l).text, c->run_off[i].vote);
		else
			say(to, "run-offs",
			    words_in(l.tag, "The officials state that %s won a run-off. That vote was not "
			                    "checked here."),
			    result_name(c, i, l).text);
		end_paragraph(to);
	}
}

void result_explain_slate(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	explain_run_offs(to, c, l);
	explain_other_posts(to, c, l);
	for (; c->previous != NULL && !c->contest->is_uncontested; c = c->previous)
		explain_recount(to, c, l);
}
