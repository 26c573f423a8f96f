/*
 * personal.c: words and queues each member's reminder and result mail.
 */
#include "tally-server/hosted/election/online/service/personal.h"

#include "common/explain/declaration_words.h"
#include "common/explain/result_events.h"
#include "common/explain/result_summary.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/online/members/interventions.h"
#include "tally-server/hosted/election/online/members/lost_links.h"
#include "tally-server/hosted/election/online/members/reissue.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/service/restores.h"
#include "tally-server/hosted/election/online/service/statements.h"
#include "tally-server/hosted/election/state/envelopes.h"

#include <string.h>
#include <strings.h>

struct reminder {
	const char *key;
	bool is_for_all;
	struct envelopes envelopes;
	char note[ONLINE_TEXT], closes[WORDS_MOMENT], provider[TALK_LINE];
};

static enum status remind_member(const struct online *o, const struct reminder *r, size_t index,
                                 const struct member *who, struct fault *fault)
{
	const struct paper_envelope *envelope = envelopes_find(&r->envelopes, index + 1);
	const char *l = o->language;
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, words_in(l, "Voting closes: %s"), r->closes);
	(void)fprintf(d.f, "\n\n%s%s", r->note, r->note[0] == '\0' ? "" : "\n");
	if (envelope != NULL && envelope->state <= ENVELOPE_ACCEPTED) {
		(void)fprintf(d.f, words_in(l, "The tellers have a paper ballot from %s, so there is "
		              "nothing more to do."), members_name(who));
	} else if (envelope != NULL && envelope->state >= ENVELOPE_MISTAKEN) {
		(void)fprintf(d.f, words_in(l, "The voting link of %s no longer works. If you still want "
		              "to vote, write to %s."), members_name(who), o->answer[ANSWER_ORGANISER]);
	} else if (members_signs_in(who)) {
		(void)fprintf(d.f, words_in(l, "If you have not voted yet, sign in with %s here:\n\n%s"),
		              r->provider, sign_in_url(o).text);
	} else {
		(void)fprintf(d.f, words_in(l, "If you have not voted yet, use the link in your latest "
		              "invitation. If you cannot find it, ask for a new link for %s. It comes in "
		              "another email.\n\n"), members_name(who));
		st = lost_links_put_personal(d.f, o, index, who, fault);
	}
	(void)fprintf(d.f, "\n\n%s\n", words_in(l, r->is_for_all ? PERSONAL_TO_ALL : PERSONAL_TO_SOME));
	(void)fprintf(d.f, words_in(l, "Help: %s"), o->answer[ANSWER_ORGANISER]);
	return queue_draft(&o->dir, r->key, index + 1, who->address, &d, st, fault);
}

/* A reminder refers to the code, so it is not for a member who has yet to get one. */
enum status personal_remind(const struct online *o, const char *key, const char *message,
                            struct fault *fault)
{
	struct reminder reminder = { .key = key,
	                             .is_for_all = strstr(key, PERSONAL_NON_VOTERS_KEY) != key };
	struct reissue r;
	enum status st;

	if (queue_key_time(&o->dir, key) != 0)
		return ST_OK;
	online_time_in_words(reminder.closes, o, online_closes(o));
	online_quote(reminder.note, message);
	(void)sign_in_label(reminder.provider, &o->dir);
	if ((st = reissue_borrow(&r, o, fault)) == ST_OK)
		st = envelopes_read(&reminder.envelopes, &o->dir, 0, fault);
	queue_begin_mailing();
	for (size_t i = 0; st == ST_OK && i < r.delivery.members.count; i++)
		if (r.delivery.members.at[i].address[0] != '\0' && !reissue_is_removed(&r, i) &&
		    r.delivery.state[i] != DELIVERY_WAITING && (reminder.is_for_all || !r.has_voted[i]))
			st = remind_member(o, &reminder, i, &r.delivery.members.at[i], fault);
	st = queue_end_mailing(&o->dir, st, fault);
	reissue_close(&r);
	envelopes_free(&reminder.envelopes);
	if (st == ST_OK)
		st = queue_key_mark(&o->dir, key, fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, STATE_REMINDED) : st;
}

/* Appends to the text of the result, as far as it leaves room for the link. */
static void add_paragraph(void *out, const char *text)
{
	const size_t len = strlen(out);

	if (len + strlen(text) < PERSONAL_RESULT_BYTES - ONLINE_TEXT)
		(void)snprintf((char *)out + len, PERSONAL_RESULT_BYTES - len, "%s\n\n", text);
}

/* The posts' part of the mail. It leaves room for the turnout, the losses and the link. */
struct posts_text {
	char text[PERSONAL_RESULT_BYTES * 5 / 8];
	bool is_cut;
};

static void add_post_line(void *posts, const char *text)
{
	struct posts_text *t = posts;
	const size_t len = strlen(t->text);

	t->is_cut = t->is_cut || !bounded_printf(t->text + len, sizeof(t->text) - len, "%s\n\n", text);
}

/* Describes as many whole posts as fit, and returns their number. */
static uint16_t describe_posts(struct posts_text *t, const struct result *r, bool explains_slate,
                               struct result_locale l)
{
	const struct result_lines lines = { add_post_line, t };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &lines);
	char headline[RESULT_TEXT], heading[2 * RESULT_TEXT];

	*t = (struct posts_text){ .is_cut = false };
	for (uint16_t told = 0; told < r->posts_len; told++) {
		const struct result_contest *c = result_post(r, told);
		const struct declared_text note = declared_note(c, l.tag);
		const size_t len = strlen(t->text);

		(void)snprintf(heading, sizeof(heading), "%s\n" MAIL_HEADING "\n%s",
		               result_title(c, l).text, result_headline(headline, c, l));
		add_post_line(t, heading);
		if (note.text[0] != '\0')
			add_post_line(t, note.text);
		result_contest_decisions(&lines, c, l);
		if (explains_slate)
			result_explain_slate(&sentences, c, l);
		result_explain_outcome(&sentences, c, l);
		if (t->is_cut) {
			t->text[len] = '\0';
			return told;
		}
	}
	return r->posts_len;
}

/* Appends the outcomes. If space is short, the history of the slate is dropped first. */
static uint16_t add_posts(char out[static PERSONAL_RESULT_BYTES], const struct result *r,
                          struct result_locale l)
{
	struct posts_text posts;
	uint16_t told = describe_posts(&posts, r, true, l);

	if (told < r->posts_len)
		told = describe_posts(&posts, r, false, l);
	bounded_append(out, PERSONAL_RESULT_BYTES, "", "%s", posts.text);
	return told;
}

void personal_describe_result(char out[static PERSONAL_RESULT_BYTES], const struct online *o)
{
	const struct result_locale l = { 0, o->language };
	const size_t size = PERSONAL_RESULT_BYTES;
	size_t len = (size_t)snprintf(out, size, "%s\n\n",
	                              words_in(l.tag, "The votes have been counted."));
	const struct result_lines lines = { add_paragraph, out };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &lines);
	char headline[RESULT_TEXT];
	struct result *r;

	if (result_new(&r, o->conductor.chain.election, false) == ST_OK) {
		uint16_t told;

		r->stated = statements_collect(o);
		if (declare_all(r).state == DECLARED_IN_DOUBT)
			add_paragraph(out, declared_alarm(r, l.tag).text);
		if (restores_describe_gaps(headline, o)[0] != '\0')
			add_paragraph(out, headline);
		told = add_posts(out, r, l);
		if (told < r->posts_len)
			add_paragraph(out, words_in(l.tag, "The other questions are on the result page."));
		add_paragraph(out, result_turnout(headline, r, l.tag));
		for (enum stated_count i = STATED_RESTORES; i <= STATED_LAST_HOUR; i++)
			if (stated_sentence(headline, &r->stated, i, l.tag)[0] != '\0')
				add_paragraph(out, headline);
		if (told == r->posts_len)   /* otherwise it might be cut short */
			result_events_brief(&sentences, r, l);
		len = strlen(out);
		result_free(r);
	}
	(void)snprintf(out + len, size - len,
	               words_in(l.tag, "You can see and check the whole result here:\n\n%s"),
	               FORMAT("%s/result/", o->answer[ANSWER_ADDRESS]));
}

/* Papers are shuffled, so nobody knows whether a particular one was counted. */
static void describe_ballot(char out[static ONLINE_TEXT], const struct reissue *r, size_t index,
                            const struct envelopes *envelopes, const struct election_day *day,
                            bool has_loss)
{
	const struct paper_envelope *envelope = envelopes_find(envelopes, index + 1);
	const struct member *who = &r->delivery.members.at[index];
	const char *l = r->o->language;

	if (envelope != NULL && envelope->state == ENVELOPE_ACCEPTED) {
		(void)snprintf(out, ONLINE_TEXT, words_in(l, "The tellers received an envelope from %s. "
		               "Paper ballots counted: %u of %u. If you sent none, tell %s and somebody "
		               "else who oversees this election."), members_name(who), day->papers_entered,
		               (unsigned int)envelopes_count(envelopes, ENVELOPE_ACCEPTED),
		               r->o->answer[ANSWER_ORGANISER]);
		return;
	}
	(void)snprintf(out, ONLINE_TEXT, r->has_voted[index] ?
	               words_in(l, "A ballot was cast in the name of %s. If you did not vote, tell %s "
	                        "and somebody else who oversees this election.") :
	               has_loss ?
	               words_in(l, "No ballot was counted in the name of %s. If you did vote, your "
	                        "ballot may have been lost when the server was restored. Please tell "
	                        "%s and somebody else who oversees this election.") :
	               words_in(l, "No ballot was cast in the name of %s. If you did vote, tell %s "
	                        "and somebody else who oversees this election."),
	               members_name(who), r->o->answer[ANSWER_ORGANISER]);
	/* The mail never gives the number: a dishonest server would give that of its own ballot. */
	if (r->has_voted[index])
		(void)snprintf(out + strlen(out), ONLINE_TEXT - strlen(out), "\n\n%s", words_in(l,
		               "Please look up the ballot number that you kept when you voted. If the "
		               "result page does not find exactly that number, tell the same people."));
}

/* The organiser may have redirected a member's mail, so the first address is warned once more. It
 * may also be a stranger's, and so does not learn whether the member voted. */
static enum status tell_first_address(const struct reissue *r, size_t index, const char *address,
                                      const char *result, struct fault *fault)
{
	const struct online *o = r->o;
	char warning[ONLINE_TEXT], all[QUEUE_TEXT_BYTES];

	(void)snprintf(warning, sizeof(warning), words_in(o->language, "The email address of %s was "
	               "changed during this election, and the voting code went to the new address. If "
	               "you are this member and did not ask for that, tell %s and somebody else who "
	               "oversees this election."), members_name(&r->delivery.members.at[index]),
	               o->answer[ANSWER_ORGANISER]);
	(void)snprintf(all, sizeof(all), "%s\n\n%s", result, warning);
	return queue_notice(&o->dir, FORMAT("over-listed-%zu", index + 1), address, all, fault);
}

enum status personal_tell_result(const struct online *o, char own[static ONLINE_TEXT],
                                 const char *text, struct fault *fault)
{
	const bool is_due = queue_key_time(&o->dir, "result") == 0;
	const bool has_loss = restores_loss(o).restores > 0;
	char ballot[ONLINE_TEXT], all[QUEUE_TEXT_BYTES], listed[MAIL_ADDRESS_BYTES];
	struct envelopes envelopes = { .at = NULL };
	struct election_day day;
	struct reissue r;
	enum status st = reissue_borrow(&r, o, fault);

	if (st == ST_OK)
		st = envelopes_read(&envelopes, &o->dir, 0, fault);
	election_day(o->conductor.chain.election, &day);
	own[0] = '\0';
	queue_begin_mailing();
	for (size_t i = 0; st == ST_OK && i < r.delivery.members.count; i++) {
		const char *to = r.delivery.members.at[i].address;

		if (to[0] == '\0' || (r.delivery.state[i] == DELIVERY_REMOVED && !r.has_voted[i]))
			continue;
		describe_ballot(ballot, &r, i, &envelopes, &day, has_loss);
		(void)snprintf(all, sizeof(all), "%s\n\n%s", text, ballot);
		if (own[0] == '\0' && strcasecmp(to, o->answer[ANSWER_ORGANISER]) == 0)
			memcpy(own, ballot, strlen(ballot) + 1);
		else if (is_due)
			st = queue_for_member(&o->dir, "result", i + 1, to, all, fault);
		if (st == ST_OK && interventions_listed_address(listed, o, i + 1) &&
		    strcasecmp(listed, to) != 0)
			st = tell_first_address(&r, i, listed, text, fault);
	}
	st = queue_end_mailing(&o->dir, st, fault);
	reissue_close(&r);
	envelopes_free(&envelopes);
	return st == ST_OK ? queue_key_mark(&o->dir, "result", fault) : st;
}
