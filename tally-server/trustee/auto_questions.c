/*
 * auto_questions.c: the questions that an automatic trustee asks its operator only when partner
 * servers share the key.  Each gives the facts, and then says what an approval does and when to
 * give it (docs/spec/auto-trustee.md 6.4).
 *
 * Invariant: the organiser's own text comes last, so that it cannot push a warning out of sight.
 */
#include "tally-server/trustee/auto.h"

#include "common/base/clock.h"
#include "common/ledger/amend.h"
#include "common/office/key_holders.h"
#include "common/text/bidi.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct moment {
	char text[CLOCK_TEXT_BYTES];
};

static struct moment moment(uint64_t minutes)
{
	struct moment m;

	clock_format_here(m.text, minutes);
	return m;
}

__attribute__((format(printf, 2, 3)))
static void paragraph(FILE *out, const char *format, ...)
{
	va_list args;

	if (ftell(out) > 0)
		(void)fputc('\n', out);
	va_start(args, format);
	(void)vfprintf(out, format, args);
	va_end(args);
	(void)fputc('\n', out);
}

static void quote(FILE *out, const struct manifest *m, const struct amend_texts *t)
{
	paragraph(out, "%s", words_in(words_locale(), "The organiser wrote this text, which nobody has "
	          "checked:"));
	for (unsigned int i = 0; i < t->count; i++)
		(void)fprintf(out, "> [%s] %.*s\n", m->languages[i], (int)t->len[i],
		              (const char *)t->text[i]);
}

static void turnout(FILE *out, const struct auto_run *run)
{
	struct state_summary now;

	election_summary(run->visit.audit.election, &now);
	paragraph(out, words_in(words_locale(), "Ballots recorded so far: %u of %u."), now.live,
	          now.voters);
}

static void districts(FILE *out, const struct auto_run *run)
{
	const struct manifest *m = run->facts.m;

	if (m->units_len > 1 || m->styles_len > 1)
		paragraph(
			out,
			words_in(
				words_locale(),
				"The election divides its %u members into %u groups. "
				"By filling a group with invented members, the organiser's server could read one "
				"real vote in each."),
			run->offer.members, m->units_len > m->styles_len ? m->units_len : m->styles_len);
	if (m->weights_reveal)   /* the election has weighted votes */
		paragraph(
			out, "%s",
			words_in(
				words_locale(),
				"Members can have different voting weights. By "
				"choosing the weights, the organiser's server could read about twenty votes from "
				"each total."));
	paragraph(out, "%s", words_in(words_locale(), "Approve only if you know that this organisation "
	          "really votes in this way."));
}

static void duration(FILE *out, const struct auto_run *run)
{
	paragraph(out, words_in(words_locale(), "Voting closes at %s, in more than 60 days. Approve if "
	          "you will keep this server running until then."),
	          moment(run->facts.m->day.closes).text);
}

/* An approved request stays valid. The home server can keep it off the chain if every server is
 * needed, or withhold its own signature if it has not yet given it. */
static void warn_of_later_use(FILE *out, const struct auto_run *run)
{
	if (!run->facts.partners.is_requested)
		paragraph(out, words_in(words_locale(), "The server %s has not signed this request. If it "
		          "still has its key, it could keep your approval and use it later. Approve only "
		          "if its operator confirms that it was restored from a backup."),
		          run->offer.servers[0].host);
	else if (run->facts.m->threshold == run->facts.m->trustees_len)
		paragraph(out, "%s", words_in(words_locale(), "You cannot take an approval back. The "
		          "organiser's server could delay its effect, and decide later whether to use "
		          "it."));
}

static void extension(FILE *out, const struct auto_run *run)
{
	const struct auto_partner_facts *p = &run->facts.partners;

	paragraph(out,
	          words_in(words_locale(), "The organiser wants to move the closing time from %s to "
	                                   "%s."),
	          moment(p->closes).text, moment(p->new_closes).text);
	if (p->closes != run->facts.m->day.closes)
		paragraph(out, words_in(words_locale(), "Voting was already extended. At first it was to "
		          "close at %s."), moment(run->facts.m->day.closes).text);
	turnout(out, run);
	paragraph(out, "%s", words_in(words_locale(), "The organiser can see who has voted, and could "
	          "use more time to favour one side. Approve only if you know a good reason, such as "
	          "an outage."));
	warn_of_later_use(out, run);
}

static bool cancellation(FILE *out, const struct auto_run *run)
{
	struct amend_cancel c;

	if (amend_cancel_decode(&c, &run->tx, run->facts.m->languages_len) != ST_OK)
		return false;
	paragraph(out, words_in(words_locale(), "The organiser wants to cancel the election, which "
	          "closes at %s. No vote would ever be counted."),
	          moment(run->facts.partners.closes).text);
	turnout(out, run);
	paragraph(
		out, "%s",
		words_in(words_locale(),
	             "The organiser can see who has voted, and could be "
	             "trying to avoid a defeat. Approve only if somebody else in that organisation "
	             "confirms the request."));
	warn_of_later_use(out, run);
	quote(out, run->facts.m, &c.texts);
	return true;
}

static bool announcement(FILE *out, const struct auto_run *run)
{
	/* NOLINTBEGIN(bugprone-suspicious-missing-comma): each entry has its own index */
	static const char *const NOTICES[] = {
		[NOTICE_CORRECTION] = WORDS("The organiser wants to show voters a correction."),
		[NOTICE_WITHDRAWAL] = WORDS("The organiser wants to withdraw an option, so that it cannot "
		                            "win."),
		[NOTICE_CALLED_OFF] = WORDS("The organiser wants to call off a question, so that it is "
		                            "never counted."),
		[NOTICE_NAMED] = WORDS("The organiser wants to add an option."),
	}, *const DECISIONS[] = {
		[DECISION_LOT] = WORDS("The organiser wants to record who won a tie. No server can "
		                       "check the lot or the run-off."),
		[DECISION_DECLINED] = WORDS("The organiser wants to record that a winner has declined."),
		[DECISION_ANNULLED] = WORDS("The organiser wants to annul a result."),
		[DECISION_OTHER] = WORDS("The organiser wants to add a ruling to the result."),
		[DECISION_RUN_OFF] = WORDS("The organiser wants to record who won a run-off. This server "
		                           "has not checked it."),
	};
	/* NOLINTEND(bugprone-suspicious-missing-comma) */
	const struct manifest *m = run->facts.m;
	struct amend_notice n;

	if (amend_notice_decode(&n, &run->tx, m->languages_len) != ST_OK)
		return false;
	paragraph(out, "%s",
	          words_in(words_locale(), (run->tx.type == TX_NOTICE ? NOTICES : DECISIONS)[n.kind]));
	if (n.contest == AMEND_WHOLE)
		paragraph(out, "%s", words_in(words_locale(), "This concerns the whole election."));
	else
		paragraph(out, words_in(words_locale(), "This concerns the question “%s”."),
		          bidi_isolate(m->contests[n.contest].title.in[0]).text);
	if (n.option != AMEND_WHOLE)
		paragraph(out, words_in(words_locale(), "This concerns the option “%s”."),
		          bidi_isolate(m->contests[n.contest].options[n.option].name.in[0]).text);
	paragraph(out, "%s", words_in(words_locale(), "This can change who is elected. Approve only if "
	          "those affected, or somebody else in that organisation, confirm it."));
	warn_of_later_use(out, run);
	quote(out, m, &n.texts);
	return true;
}

static bool late_list(FILE *out, const struct auto_run *run)
{
	const struct auto_partner_facts *p = &run->facts.partners;
	struct tx_closing c;

	if (tx_closing_decode(&c, &run->tx, run->facts.m->format) != ST_OK)
		return false;
	paragraph(out, words_count(words_locale(),
	          "The server %s says that it took %u ballot in time, but could not deliver it by %s.",
	          "The server %s says that it took %u ballots in time, but could not deliver them by "
	          "%s.", c.waiting_len), run->offer.servers[p->reporter - 1].host,
	          (unsigned int)c.waiting_len, moment(p->finish).text);
	turnout(out, run);
	paragraph(out, "%s", words_in(words_locale(), "Late ballots count only if enough operators "
	          "approve. Somebody with unused voting codes could have made them after the close. "
	          "Approve if you know that there was an outage, and the number is plausible."));
	return true;
}

static void dropped_ballots(FILE *out, const struct auto_run *run)
{
	char hosts[KEY_HOLDERS_LIST];

	paragraph(out, words_in(words_locale(), "Voting ended at %s, but ballots may still be waiting "
	          "at: %s."), moment(run->facts.partners.finish).text,
	          key_holders_hosts(hosts, run->facts.m, auto_policy_dropped(&run->facts)));
	turnout(out, run);
	paragraph(out, "%s", words_in(words_locale(), "If you approve, the votes are counted without "
	          "those ballots. Their voters have no receipt. Approve only if the operator concerned "
	          "confirms that they cannot be delivered, or if you know that the server is lost."));
}

static void missing_cosigner(FILE *out, const struct auto_run *run)
{
	char host[KEY_HOLDERS_LIST], digest[OFFICE_FINGERPRINT_TEXT], name[MANIFEST_ORIGIN_BYTES + 1];
	const char *label;
	unsigned int silent = 0;

	while (silent + 1 < run->offer.count && trustee_in(run->facts.partners.cosigned, silent + 1))
		silent++;
	/* On each server, the election is named after the first label of its origin. */
	label = strrchr(run->offer.servers[silent].origin, '/');
	label = label == NULL ? "" : label + 1;
	(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(label, "."), label);
	office_fingerprint_format(digest, run->clock.end_block);
	paragraph(out, words_in(words_locale(), "The server %s has not confirmed how voting ended. On "
	          "this server the end of voting has the fingerprint %s."),
	          key_holders_hosts(host, run->facts.m, auto_policy_silent(&run->facts)), digest);
	turnout(out, run);
	paragraph(out, "%s", words_in(words_locale(), "Two dishonest servers could show that server a "
	          "different ending, and two different counts can show how individual members voted. "
	          "Contact its operator yourself. Approve only if that server is lost, or if its "
	          "operator has the same fingerprint or none, and will approve no other."));
	paragraph(out,
	          words_in(words_locale(), "That operator finds the fingerprint under the election "
	                                   "%s with: sudo kalpis server status"),
	          name);
}

static bool describe(FILE *out, const struct auto_run *run, enum auto_clause clause)
{
	if (clause == AUTO_HOME_FIRST)
		clause = run->tx.type == TX_EXTEND ? AUTO_EXTEND :
		         run->tx.type == TX_CANCEL ? AUTO_CANCEL : AUTO_ANNOUNCEMENT;
	if (clause == AUTO_CANCEL)
		return cancellation(out, run);
	if (clause == AUTO_ANNOUNCEMENT)
		return announcement(out, run);
	if (clause == AUTO_LATE_LIST)
		return late_list(out, run);
	if (clause == AUTO_DISTRICTS)
		districts(out, run);
	else if (clause == AUTO_DURATION)
		duration(out, run);
	else if (clause == AUTO_EXTEND)
		extension(out, run);
	else if (clause == AUTO_DROPS_BALLOTS)
		dropped_ballots(out, run);
	else
		missing_cosigner(out, run);
	return true;
}

bool auto_partners_describe(char out[static AUTO_QUESTION_TEXT], const struct auto_run *run,
                            enum auto_clause clause)
{
	FILE *f = fmemopen(out, AUTO_QUESTION_TEXT, "w");
	bool is_complete;

	if (f == NULL)
		return false;
	is_complete = describe(f, run, clause) && fflush(f) == 0 && ftell(f) < AUTO_QUESTION_TEXT - 1;
	return fclose(f) == 0 && is_complete;
}
