/*
 * risk.c: collects the ballots and audits of each kiosk, and estimates for each contest how likely
 * the audits were to detect a decisive fraud (see odds.h).  page/src/risk.ts does the same in the
 * browser.
 */
#include "common/explain/risk.h"

#include "common/audit/result_rules.h"
#include "common/text/bounded.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <string.h>

void risk_make(struct risk *out, const struct election *e, const struct chronicle *day,
               bool is_meeting)
{
	struct params_device device;
	struct state_summary sum;

	memset(out, 0, sizeof(*out));
	out->is_remote = manifest_is_remote(election_manifest(e));
	election_summary(e, &sum);
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		const uint32_t tests = election_kiosk_tests(e, k);

		if (election_device(e, k, &device) != ST_OK || device.is_gateway)
			continue;
		out->least = out->kiosks++ == 0 || tests < out->least ? tests : out->least;
		out->tests += tests;
		if (election_has_closed(e, k)) {
			out->machine[out->machines++] = (struct odds_machine){ day->cast_at[k], tests };
			out->ballots += day->cast_at[k];
		}
	}
	out->has_stations = !is_meeting && (out->kiosks > 0 || !out->is_remote);
	if (out->ballots >= sum.ballots)
		return;
	out->unaccounted = sum.ballots - out->ballots;
	out->ballots = sum.ballots;
	out->machine[out->machines++] = (struct odds_machine){ .ballots = out->unaccounted };
}

#define say(out, ...) bounded_sentence(out, RESULT_TEXT, __VA_ARGS__)

const char *risk_summary(char out[static RESULT_TEXT], const struct risk *r, const char *tag)
{
	char text[DIGITS_TEXT];

	out[0] = '\0';
	if (!r->has_stations)
		return out;
	if (r->tests > 0)
		say(out, words_count(tag, "%s ballot was audited at a kiosk. Only its voter can tell "
		                     "whether it holds the right choices.",
		                     "%s ballots were audited at a kiosk. Only their voters can tell "
		                     "whether they hold the right choices.", r->tests),
		    digits_text(text, tag, r->tests, 0));
	else
		say(out, "%s", words_in(tag, "No ballot was audited at a kiosk."));
	return out;
}

const char *risk_tests(char out[static RESULT_TEXT], const struct risk *r, const char *tag)
{
	char text[DIGITS_TEXT];

	(void)risk_summary(out, r, tag);
	if (r->tests > 0 && r->kiosks > 1)
		say(out, words_in(tag, "The lowest number of audits at any of the %u kiosks was %u."),
		    r->kiosks, r->least);
	(void)digits_text(text, tag, r->unaccounted, 0);
	if (r->unaccounted > 0 && r->is_remote)
		say(out, words_count(tag, "Up to %s ballot came from a voter’s own device. Kiosk audits "
		                     "say nothing about it.", "Up to %s ballots came from voters’ own "
		                     "devices. Kiosk audits say nothing about them.", r->unaccounted),
		    text);
	else if (r->unaccounted > 0)
		say(out, words_count(tag, "%s ballot is in no kiosk’s closing report, so it counts as "
		                     "unaudited.", "%s ballots are in no kiosk’s closing report, so they "
		                     "count as unaudited.", r->unaccounted), text);
	return out;
}

void risk_assess(struct risk_contest *out, const struct risk *r, const struct result_contest *c)
{
	*out = (struct risk_contest){ .kind = RISK_UNKNOWN, .changed = result_narrowest(c) };
	if (out->changed == 0)
		return;
	out->caught = odds_detection(r->machine, r->machines, out->changed);
	out->wanted = odds_audits_needed(r->ballots, out->changed);
	out->kind = out->caught < ODDS_ENOUGH ? RISK_CLOSE : RISK_TESTED;
}

/* The conditions below are the cases in which result_narrowest returns 0. */
const char *risk_why_unknown(const struct result_contest *c)
{
	if (c->state == RESULT_CALLED_OFF)
		return WORDS("This contest was called off.");
	if (c->ways == 0)   /* way: unweighted or weighted */
		return WORDS("There is no overall result.");
	if (manifest_is_ranked(c->contest))
		return WORDS("A ranked vote has no single margin.");
	if (result_has_rules(c))
		return WORDS("The rules of this contest have no single margin.");
	if (c->ways == 2 || (c->view[0].is_weighted && c->view[0].weight != c->view[0].ballots))
		return WORDS("Votes are weighted.");
	if (c->has_outcome && c->outcome.kind == OUTCOME_NO_QUORUM)
		return WORDS("Too few people voted.");
	if (c->has_outcome && c->outcome.kind == OUTCOME_DEPENDS)
		return WORDS("The count alone does not decide the outcome.");
	return c->contest->is_post ? WORDS("The outcome depends on another count.") :
	                             WORDS("There was only one option.");
}

/* A gateway counts the ballots in its on-disk spool.  Backups do not include the spool, so the
 * counts can differ after a restore. */
const char *risk_explain_mismatch(const struct manifest *m, const struct audit_incident *i,
                                  const char *tag)
{
	if (!manifest_is_remote(m) || i->figure != FIGURE_BALLOTS)
		return "";
	if (i->said > i->found && m->remote.gateways_len > 1)
		return words_in(tag, "Two voting websites may have reported the same ballot, or ballots "
		                "were lost, for example when a server was restored from a backup.");
	if (i->said > i->found)
		return words_in(tag, "Ballots may have been lost, for example when the server was restored "
		                "from a backup.");
	return words_in(tag, "A voting website reports too few ballots after its server has been "
	                "restored from a backup. The result uses only the public record, in which "
	                "every ballot comes from a listed voter.");
}

const struct risk_reason *risk_reason(const struct risk *r, unsigned int number)
{
	static const struct risk_reason AT_STATIONS[] = {
		{ WORDS("Did each ballot record the voter’s choice?"),
		  WORDS("At a kiosk, any voter can test the machine before voting: it has to reveal what "
		        "it encrypted, and the voter then starts again. This exposes a kiosk "
		        "that changes votes only if the voter looks up the test’s number and compares "
		        "the choices.") },
		{ WORDS("Did only eligible people vote?"),
		  WORDS("This depends on how the list of voters and the voting cards were kept. Somebody "
		        "with copies of the codes could vote for people who stayed at home. The command "
		        "“voter-observer unused” checks whether any leftover card was used.") },
		{ WORDS("Was every ballot recorded?"),
		  WORDS("Every voter can look up the number on their slip. A signed slip whose ballot is "
		        "missing is proof of an error or of fraud.") },
		{ WORDS("Were the votes free and secret?"),
		  WORDS("No count shows bribes, pressure, or ballots decrypted in private.") },
	};
	static const struct risk_reason ELSEWHERE[] = {
		{ WORDS("Did each ballot record the voter’s choice?"),
		  WORDS("The count cannot show whether the device that a voter used encrypted the choice "
		        "correctly.") },
		{ WORDS("Did only eligible people vote?"),
		  WORDS("This depends on how the list of voters and the voting codes were kept. Somebody "
		        "with copies of the codes could vote for people who did not vote.") },
		{ WORDS("Was every ballot recorded?"),
		  WORDS("Every voter can look up the ballot number that they were shown after voting.") },
		{ WORDS("Were the votes free and secret?"),
		  WORDS("No count shows bribes, pressure, or ballots decrypted in private.") },
	};

	if (number >= sizeof(ELSEWHERE) / sizeof(ELSEWHERE[0]))
		return NULL;
	return r->has_stations ? &AT_STATIONS[number] : &ELSEWHERE[number];
}
