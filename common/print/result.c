/*
 * result.c: the result sheet: verdict, results, reconciliation of ballots, remaining risks, and
 * signature lines.
 *
 * It must be legible in greyscale, so bars are dark or pale and each has its number beside it.
 * Contests use one column if they fit, otherwise two, and otherwise further pages.  A picture has
 * only one page, and omits the reconciliation and the risks.
 */
#include "common/print/result_impl.h"

#include "common/audit/ballot_audit/complaints.h"
#include "common/explain/result_complaints.h"
#include "common/explain/result_events.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/office/sign_in_name.h"
#include "common/text/wordlist.h"
#include "common/words/date.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

/* --- verdict --------------------------------------------------------------------------------- */

static void say_text(void *ctx, const char *text)
{
	pdf_paragraph(ctx, &PDF_TEXT, text);
}

static void say_soft(void *ctx, const char *text)
{
	pdf_paragraph(ctx, &PDF_SOFT, text);
}

/* What was compared in a hall, and where a later vote stands in its meeting. */
static void say_hall(struct pdf *p, const struct result_sheet *s)
{
	const struct result_locale l = { s->language, s->tag };
	const struct manifest_previous *v = &s->m->previous;
	const struct result_lines lines = { say_soft, p };
	const struct declared_text aside = declared_aside(s->result, s->tag);
	char words[WORDLIST_TEXT];

	if (aside.text[0] != '\0')
		say_text(p, aside.text);
	result_papers_lines(&lines, s->result, l, true);
	result_register_lines(&lines, s->result, l, true);
	if (v->run_off_vote != 0)
		pdf_format(p, &PDF_SOFT,
		           words_in(s->tag, "Vote %u is a run-off. The sheet of vote %u has the earlier "
		                            "round, and any decisions about it."),
		           v->number, v->run_off_vote);
	wordlist_text(words, v->first);
	if (v->number != 0)
		pdf_format(p, &PDF_SOFT, words_in(s->tag, "Words on the poster: %s"), words);
}

/* Draws the mark and its sentences at y, and returns their height. */
static double say_state(struct pdf *p, const struct result_sheet *s, double y, double wide)
{
	const struct declared_text alarm = declared_alarm(s->result, s->tag);
	const bool is_in_doubt = alarm.state == DECLARED_IN_DOUBT;
	const struct pdf_type verdict = { .points = 12, .is_bold = true, .is_red = is_in_doubt };
	const double mark = 9, x = pdf_left(p) + mark + 4, rest = wide - mark - 4;
	const char *checked =
		s->result->is_annulled ?
			words_in(s->tag, "This election was annulled.") :
		s->m->hall.has_paper_record ?
			words_in(s->tag,
	                 "The electronic count was checked and matches the electronic ballots.") :
			words_in(s->tag, "The count was checked and matches the ballots.");
	char passed[RESULT_TEXT];
	double high;

	pdf_mark(p, pdf_left(p), y + 0.5, mark,
	         is_in_doubt ? PDF_NO : s->result->is_annulled ? PDF_NEITHER : PDF_YES);
	(void)snprintf(passed, sizeof(passed), words_in(s->tag, "All %u checks passed."),
	               (unsigned int)AUDIT_CHECKS);
	high = pdf_write(p, x, y, rest, &verdict, is_in_doubt ? alarm.text : checked);
	if (is_in_doubt)
		return high > mark ? high : mark;
	return high + pdf_write(p, x, y + high, rest, &PDF_SOFT, passed);
}

static void say_verdict(struct pdf *p, const struct result_sheet *s)
{
	const double code = 27, wide = pdf_wide(p) - code;
	char day[WORDS_DATE], digits[PIECE_DIGITS];   /* digits: the fingerprint in hex */
	double x = pdf_left(p), y = pdf_y(p);

	piece_digits(digits, s->m->election_id);
	pdf_qr(p, x + wide + 3, y - 3, code, s->link != NULL ? s->link : digits);
	(void)words_local_date(day, s->tag, s->result->end_time);
	piece_rehearsal(p, s->m, s->tag);
	y = pdf_y(p);
	y += pdf_fit(p, x, y, wide, 17, &PDF_TITLE, s->m->title.in[s->language]);
	y += result_say(p, x, y, wide, &PDF_SOFT, words_in(s->tag, "Result of %s"), day);
	if (s->m->previous.number != 0)
		y += result_say(p, x, y, wide, &PDF_SOFT, words_in(s->tag, "Vote %u"),
		                s->m->previous.number);
	if (s->risk.is_remote)
		y += result_say(p, x, y, wide, &PDF_SOFT, words_in(s->tag, "%s: %s"),
		                words_in(s->tag, "Election officer"),
		                bidi_isolate(s->m->officer->name).text);
	pdf_set_y(p, y + 3 + say_state(p, s, y + 3, wide));
}

/* --- reconciliation of ballots --------------------------------------------------------------- */

struct waterfall {
	struct pdf *p;
	const struct result_sheet *s;
	uint64_t whole, left;
};

enum step { STEP_FIRST, STEP_MINUS, STEP_SUM };

static double bar_width(const struct waterfall *f, double wide, uint64_t n)
{
	return f->whole == 0 ? 0 : wide * (double)n / (double)f->whole;
}

/* Draws one row of a waterfall chart: a subtracted bar starts at the remaining total. */
static void waterfall_row(struct waterfall *f, const char *name, enum step step, uint64_t count)
{
	static const char *const SIGN[] = { [STEP_FIRST] = "", [STEP_MINUS] = "−", [STEP_SUM] = "=" };
	const struct pdf_type type = { .points = 9, .is_bold = step != STEP_MINUS };
	const struct pdf_type number = { .points = 9, .is_bold = type.is_bold, .side = PDF_END };
	const double name_wide = 62, end = 24, bars = pdf_wide(f->p) - name_wide - end;
	double x = pdf_left(f->p), y = pdf_y(f->p), high;
	char text[DIGITS_TEXT];

	f->left = step == STEP_MINUS ? f->left - count : count;
	high = pdf_write(f->p, x, y, name_wide - 2, &type, words_in(f->s->tag, name));
	if (count > 0)
		pdf_bar(f->p, x + name_wide + (step == STEP_MINUS ? bar_width(f, bars, f->left) : 0),
		        y + 0.9, bar_width(f, bars, count), 2.8, step == STEP_MINUS ? 0.7 : 0.3);
	(void)pdf_write(f->p, x + name_wide + bars + 2, y, 4, &type, SIGN[step]);
	(void)pdf_write(f->p, x + name_wide + bars + 6, y, end - 6, &number,
	                digits_text(text, f->s->tag, count, 0));
	pdf_set_y(f->p, y + high + 0.3);
}

/* Does the sheet show the kiosks' own ballot counts?  Only if the election has polling stations and
 * no online voting, because two gateways may have reported the same ballot. */
static bool shows_kiosks(const struct result_sheet *s)
{
	return s->risk.has_stations && !s->risk.is_remote;
}

/* Draws the rows down to "In the public record".  The kiosks' counts are included only if all
 * kiosks have sent their close-of-poll report, because a missing report must not count as 0. */
static void kiosk_rows(struct waterfall *f)
{
	const struct state_summary *sum = &f->s->result->sum;
	const struct chronicle *t = f->s->day;

	if (!shows_kiosks(f->s)) {
		waterfall_row(f, WORDS("In the public record"), STEP_FIRST, sum->ballots);
		return;
	}
	if (sum->closings < sum->kiosks || sum->kiosks == 0) {
		pdf_set_y(f->p, pdf_y(f->p) + result_say(f->p, pdf_left(f->p), pdf_y(f->p), pdf_wide(f->p),
		          &PDF_SOFT, words_in(f->s->tag, "No closing report was received from %u of the %u "
		          "kiosks."), sum->kiosks - sum->closings, sum->kiosks) + 0.5);
		waterfall_row(f, WORDS("In the public record"), STEP_FIRST, sum->ballots);
		return;
	}
	waterfall_row(f, WORDS("Encrypted at the kiosks"), STEP_FIRST, t->cast + t->tested + t->voided);
	waterfall_row(f, WORDS("Used for audits"), STEP_MINUS, t->tested);
	waterfall_row(f, WORDS("Void"), STEP_MINUS, t->voided);
	waterfall_row(f, WORDS("Cast as votes"), STEP_SUM, t->cast);
	if (t->cast > sum->ballots)
		waterfall_row(f, WORDS("Cast, but not in the public record"), STEP_MINUS,
		              t->cast - sum->ballots);
	waterfall_row(f, WORDS("In the public record"), t->cast >= sum->ballots ? STEP_SUM : STEP_FIRST,
	              sum->ballots);
}

static void say_reconciliation(struct pdf *p, const struct result_sheet *s)
{
	const struct state_summary *sum = &s->result->sum;
	uint64_t locked = shows_kiosks(s) ? s->day->cast + s->day->tested + s->day->voided : 0;
	struct waterfall f = { .p = p, .s = s, .whole = locked > sum->ballots ? locked : sum->ballots };
	char turnout[RESULT_TEXT];

	pdf_heading(p, words_in(s->tag, "Accounting for every ballot"));
	if (result_register_is_long(s->result))   /* otherwise, say_hall has all the numbers */
		result_register_lines(&(struct result_lines){ say_text, p }, s->result,
		                      (struct result_locale){ s->language, s->tag }, false);
	kiosk_rows(&f);
	if (sum->ballots > sum->live)
		waterfall_row(&f, WORDS("Replaced by a later ballot"), STEP_MINUS,
		              sum->ballots - sum->live);
	waterfall_row(&f, WORDS("Counted"), STEP_SUM, sum->live);
	pdf_set_y(p, pdf_y(p) + result_say(p, pdf_left(p), pdf_y(p) + 0.5, pdf_wide(p), &PDF_SOFT,
	          "%s", result_turnout(turnout, s->result, s->tag)) + 1);
}

/* --- remaining risks ------------------------------------------------------------------------- */

static void say_corrections(struct pdf *p, const struct result_sheet *s)
{
	const struct result_locale l = { s->language, s->tag };
	char text[RESULT_TEXT];

	for (uint16_t unit = 0; s->m->hall.is_set && unit < s->m->units_len; unit++)
		if (result_events_corrections(text, s->a, unit, l)[0] != '\0')
			pdf_paragraph(p, &PDF_TEXT, text);
}

/* Lists the problem reports and mismatches on the chain, which readers might otherwise overlook. */
static void say_reports(struct pdf *p, const struct result_sheet *s)
{
	static const struct pdf_type NOTE = { .points = 9 };
	unsigned int proofs = 0, claims = 0;
	uint32_t voters;

	say_corrections(p, s);
	result_complaints_lines(&(struct result_lines){ say_text, p }, s->a, s->tag);
	for (size_t i = 0; i < s->a->reports_len; i++) {
		const struct audit_report *r = &s->a->reports[i];

		if (r->type == TX_EVIDENCE || r->is_proven)
			proofs++;
		else if (result_events_note(s->m, r) != NULL)
			pdf_format(p, &NOTE, words_in(s->tag, "Note from the organiser, %s"),
			           result_events_note(s->m, r));
		else if (s->risk.is_remote && r->by.role == PARTY_OFFICER && r->text[0] != '\0')
			pdf_format(p, &PDF_TEXT, words_in(s->tag, "Note in the public record: %s"), r->text);
		else if (!complaints_decode(&voters, r))
			claims++;
	}
	if (proofs + claims > 0)
		pdf_format(p, &PDF_STRONG, words_in(s->tag, "Problems reported: %u with proof, %u "
		                                    "without."), proofs, claims);
	if (s->a->incidents_len > 0)
		pdf_format(p, &PDF_STRONG, words_in(s->tag, "Mismatches between closing reports and the "
		                                    "public record: %u."),
		           (unsigned int)(s->a->incidents_len + s->a->incidents_more));
	for (size_t i = 0; i < s->a->incidents_len; i++) {
		const char *why = risk_explain_mismatch(s->m, &s->a->incidents[i], s->tag);

		if (why[0] != '\0')
			pdf_paragraph(p, &PDF_SOFT, why);
	}
}

static void say_odds(struct pdf *p, const struct result_sheet *s)
{
	const struct result_locale l = { s->language, s->tag };
	char text[RESULT_TEXT];

	pdf_paragraph(p, &PDF_SOFT, risk_tests(text, &s->risk, s->tag));
	for (uint16_t i = 0; i < s->result->contests_len; i++) {
		struct risk_contest odds;

		risk_assess(&odds, &s->risk, &s->result->contests[i]);
		if (odds.kind != RISK_UNKNOWN && s->risk.tests > 0 && odds.caught > 0)
			pdf_format(
				p, &PDF_SOFT,
				words_in(
					s->tag,
					"%s: if every test is looked up, the audits "
					"have a %u %% chance of catching a fraud large enough to change the outcome."),
				result_title(&s->result->contests[i], l).text, odds.caught);
	}
}

static void say_key(struct pdf *p, const struct result_sheet *s)
{
	const trustee_set cosigners = s->a->cosigned[COSIGNED_RESULT - 1];
	char text[KEY_HOLDERS_TEXT];

	if (s->risk.is_remote || key_holders_on_one_server(s->m) > 0)
		pdf_paragraph(p, &PDF_TEXT, key_holders_sentence(text, s->m, s->tag));
	if (key_holders_are_partners(s->m) && cosigners != 0)
		pdf_paragraph(p, &PDF_TEXT, key_holders_cosigners_sentence(text, s->m, cosigners, s->tag));
	if (key_holders_are_partners(s->m))
		pdf_paragraph(p, &PDF_TEXT, key_holders_home_sentence(text, s->m, s->tag));
	if (sign_in_name_sentence(text, s->m, s->tag) != NULL)
		pdf_paragraph(p, &PDF_TEXT, text);
	if (s->risk.is_remote)
		pdf_format(p, &PDF_TEXT, "%s %s", words_in(s->tag, "Whoever supplied the voting page could "
		           "have read or changed votes."), words_in(s->tag, "The organiser made the list "
		           "of voters, which the checks cannot confirm."));
}

static void say_risks(struct pdf *p, const struct result_sheet *s)
{
	const struct risk_reason *reason;

	pdf_heading(p, words_in(s->tag, "What the checks cannot show"));
	for (unsigned int i = 0; (reason = risk_reason(&s->risk, i)) != NULL; i++) {
		pdf_format(p, &PDF_TEXT, "%u. %s %s", i + 1, words_in(s->tag, reason->title),
		           words_in(s->tag, reason->text));
		if (i == 0 && s->risk.has_stations)
			say_odds(p, s);
	}
	say_key(p, s);
}

/* --- signatures ------------------------------------------------------------------------------ */

static size_t signers(const struct result_sheet *s, const char *names[static LIMIT_TRUSTEES + 3])
{
	const char *server = words_in(s->m->languages[0], "Election server");
	const char *registrar = s->m->registrar->name;
	size_t len = 0;

	names[len++] = words_in(s->tag, "Place and date");
	names[len++] = s->m->officer->name;
	/* A server cannot sign on paper. */
	names[len] = strstr(registrar, server) == registrar ? words_in(s->tag, "Witness") : registrar;
	len += strcmp(names[len], s->m->officer->name) != 0;   /* one line for both offices */
	for (uint16_t i = 0; i < s->m->trustees_len; i++)
		if (!key_holders_is_server(s->m, i) && strcmp(s->m->trustees[i].name, names[1]) != 0 &&
		    strcmp(s->m->trustees[i].name, registrar) != 0)
			names[len++] = s->m->trustees[i].name;
	return len;
}

static void say_signed(struct pdf *p, const struct result_sheet *s)
{
	const double x = pdf_left(p), wide = pdf_wide(p);
	static const struct pdf_type SMALL = { .points = 8 }, CODE = { .points = 8, .is_code = true };
	char print[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT];
	const char *names[LIMIT_TRUSTEES + 3];
	double y;

	pdf_signatures(p, names, signers(s, names));
	y = pdf_y(p) + 3;
	wordlist_text(words, s->m->election_id);
	office_fingerprint_format(print, s->m->election_id);
	(void)pdf_write(p, x, y, 28, &SMALL, words_in(s->tag, "Fingerprint"));
	y += pdf_write(p, x + 28, y, wide - 28, &CODE, print);
	y += pdf_write(p, x + 28, y, wide - 28, &CODE, words);
	office_fingerprint_format(print, s->a->head_id);
	(void)pdf_write(p, x, y, 28, &SMALL, words_in(s->tag, "Last block"));
	y += pdf_write(p, x + 28, y, wide - 28, &CODE, print);
	if (s->link != NULL)
		y += pdf_write(p, x + 28, y, wide - 28, &CODE, s->link);
	pdf_set_y(p, y);
}

static double signed_height(struct pdf *p, const struct result_sheet *s)
{
	const char *names[LIMIT_TRUSTEES + 3];

	return pdf_signatures_height(p, names, signers(s, names)) + (s->link != NULL ? 20 : 16);
}

/* Signatures that need a new page get the title, outcomes and totals above them, so that nobody
 * signs an empty sheet. */
static void make_room_to_sign(struct pdf *p, const struct result_sheet *s)
{
	if (!s->is_picture && pdf_y(p) + signed_height(p, s) > pdf_bottom(p)) {
		pdf_new_page(p);
		say_verdict(p, s);
		pdf_space(p, 4);
		result_outcomes(p, s, signed_height(p, s));
	}
	pdf_need(p, signed_height(p, s));
}

/* --- the page -------------------------------------------------------------------------------- */

static void say_strong(void *ctx, const char *text)
{
	pdf_paragraph(ctx, &PDF_STRONG, text);
}

enum { REST_HEIGHT = 110 };        /* height of reconciliation and risks, in millimetres */
enum { NOTE_HEIGHT = 7 };          /* of the line that points to page 2 */

static const char *const CONTINUED = WORDS("Continued on the next page. Read on before you sign.");
static const struct pdf_type LOSSES = { .points = 9, .is_bold = true };

/* Says how members were kept from voting, or ballots not counted as cast. Signers must see that. */
static const char *losses_text(char out[static RESULT_TEXT], const struct result_sheet *s)
{
	static const enum stated_count KINDS[] = {
		STATED_RESTORES, STATED_LOST, STATED_STOPPED, STATED_INTERRUPTED, STATED_LAST_HOUR,
		STATED_UNREACHED, STATED_UNCONFIRMED, STATED_UNTYPED, STATED_SURPLUS
	};
	char text[STATED_TEXT];

	out[0] = '\0';
	for (size_t i = 0, len = 0; i < sizeof(KINDS) / sizeof(*KINDS); i++, len = strlen(out))
		if (stated_sentence(text, &s->result->stated, KINDS[i], s->tag)[0] != '\0')
			(void)snprintf(out + len, RESULT_TEXT - len, "%s ", text);
	return out;
}

static void sign_first_page(struct pdf *p, const struct result_sheet *s, const char *pointer)
{
	char losses[RESULT_TEXT];

	if (losses_text(losses, s)[0] != '\0')
		pdf_paragraph(p, &LOSSES, losses);
	pdf_paragraph(p, s->has_overflowed ? &PDF_STRONG : &PDF_SOFT, pointer);
	say_signed(p, s);
}

static void sign_overflowing_page(struct pdf *p, void *ctx)
{
	struct result_sheet *s = ctx;

	s->has_overflowed = true;
	if (s->layout == LAYOUT_CONTINUED)   /* any other layout is discarded */
		sign_first_page(p, s, words_in(s->tag, CONTINUED));
}

/* The height of what sign_first_page draws. */
static double foot_height(struct pdf *p, const struct result_sheet *s)
{
	char losses[RESULT_TEXT];

	return signed_height(p, s) + NOTE_HEIGHT +
	       (losses_text(losses, s)[0] == '\0' ? 0 :
	                                            pdf_measure(p, pdf_wide(p), &LOSSES, losses) + 1.5);
}

/* Every winner stands above the signatures, even if these then leave page 1. */
static void say_brief_summary(struct pdf *p, const struct result_sheet *s)
{
	result_brief_outcomes(p, s, foot_height(p, s));
	result_preamble(p, s);
	result_conclusion(p, s);
	say_hall(p, s);
	pdf_need(p, foot_height(p, s));
	sign_first_page(p, s, words_in(s->tag, CONTINUED));
	pdf_new_page(p);
	pdf_heading(p, words_in(s->tag, "Results"));
	result_decision_list(p, s);
	result_outcomes(p, s, 0);
	say_reports(p, s);
	result_events(p, s);
}

/* The signatures stay on page 1, whatever else has to leave it. */
static void say_summary(struct pdf *p, struct result_sheet *s)
{
	const bool is_continued = s->layout == LAYOUT_CONTINUED;
	const double foot = is_continued ? foot_height(p, s) : signed_height(p, s);

	s->has_overflowed = false;
	pdf_reserve(p, (struct pdf_reserve){ foot, sign_overflowing_page, s });
	result_decision_list(p, s);
	result_outcomes(p, s, 0);
	result_preamble(p, s);
	say_hall(p, s);
	s->has_late_outcome = s->has_overflowed;
	result_conclusion(p, s);
	if (!is_continued)
		result_events(p, s);
	say_reports(p, s);
	pdf_reserve(p, (struct pdf_reserve){ 0 });
	if (!s->has_overflowed) {
		if (is_continued)
			sign_first_page(p, s, words_in(s->tag, "The next page lists what happened during the "
			                                       "election."));
		else
			say_signed(p, s);
		pdf_new_page(p);
	}
	if (is_continued)
		result_events(p, s);
}

/* After a later vote, a page of its own says who holds what. */
static void say_evening(struct pdf *p, const struct result_sheet *s)
{
	if (s->votes_len < 2)
		return;
	pdf_need(p, pdf_bottom(p));
	result_evening(p, s);
	pdf_need(p, signed_height(p, s));
	say_signed(p, s);
	pdf_new_page(p);
}

static bool needs_other_layout(const struct result_sheet *s)
{
	return s->layout == LAYOUT_CONTINUED ? s->has_late_outcome :
	                                       s->layout != LAYOUT_BRIEF && s->has_overflowed;
}

static void draw(struct pdf *p, void *ctx)
{
	struct result_sheet *s = ctx;
	const struct result_locale l = { s->language, s->tag };
	const struct result_lines soft = { say_soft, p };
	struct result_paragraph paragraph;
	const struct result_sentences remarks = result_paragraphs(&paragraph, &soft);
	double below = signed_height(p, s) + (s->is_picture ? 0 : REST_HEIGHT);

	if ((s->has_logo && !s->is_picture) || (s->has_summary && s->m->claims.organisation != NULL))
		pdf_masthead(p, s->m->claims.organisation != NULL ? s->m->claims.organisation : "");
	say_verdict(p, s);
	if (s->has_summary) {
		pdf_space(p, 4);
		if (s->layout == LAYOUT_BRIEF)
			say_brief_summary(p, s);
		else
			say_summary(p, s);
		if (needs_other_layout(s))
			return;
		say_evening(p, s);
		result_background(p, s);
		pdf_need(p, REST_HEIGHT / 1.5);
		pdf_heading(p, words_in(s->tag, "The count"));
		result_explain_remote(&remarks, s->result, l);
	} else {
		pdf_space(p, s->m->hall.is_set ? 3 : 0);
		say_hall(p, s);
		pdf_heading(p, words_in(s->tag, "Results"));
		result_election_decisions(&(struct result_lines){ say_strong, p }, s->result, l);
		result_explain_election(&remarks, s->result, l);
	}
	result_contests(p, s, pdf_bottom(p) - (s->has_summary ? 0 : below));
	if (!s->is_picture) {
		pdf_need(p, REST_HEIGHT / 2.0);
		say_reconciliation(p, s);
		say_risks(p, s);
	}
	if (s->has_summary) {
		result_appendix(p, s);
		return;
	}
	if (!s->is_picture)
		say_reports(p, s);
	make_room_to_sign(p, s);
	say_signed(p, s);
}

enum status print_sheet(uint8_t **out, size_t *len, const struct audit *a,
                         const struct chronicle *day, const struct print_options *options,
                         struct fault *fault)
{
	struct result_sheet s = { .a = a, .m = a->manifest, .day = day, .language = options->language,
		.tag = a->manifest->languages[options->language], .link = options->link,
		.is_picture = options->kind != PDF_PAGES, .votes = options->votes,
		.votes_len = options->votes_len };
	char foot[OFFICE_FINGERPRINT_TEXT];
	struct pdf_about about;
	struct result *made = NULL;
	enum status st;

	*out = NULL;
	if (a->verdict != AUDIT_GOOD || election_phase(a->election) != PHASE_FINAL)
		return fault_set(fault, ST_INCOMPLETE, "a result sheet is made only after all checks have "
		                            "passed");
	if (options->result == NULL && result_new(&made, a->election, false) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	s.result = made != NULL ? made : options->result;
	s.has_summary = !s.is_picture &&
	                result_has_summary(s.result, (struct result_locale){ s.language, s.tag });
	risk_make(&s.risk, a->election, day, options->is_meeting);
	office_fingerprint_format(foot, s.m->election_id);
	about = (struct pdf_about){
		.kind = options->kind, .size = options->size, .title = s.m->title.in[s.language],
		.language = s.tag, .foot = foot, .minutes = (uint32_t)election_time(a->election) };
	s.has_logo = piece_brand(options->brand, &about)->logo_len > 0;
	while ((st = pdf_make(out, len, &about, draw, &s, fault)) == ST_OK && needs_other_layout(&s)) {
		free(*out);
		s.layout++;
	}
	result_free(made);
	return st;
}
