/*
 * command.c: `voter-observer hand-count`. Without a spreadsheet, it writes the tellers' files. With
 * one, or with --type, it compares the papers with the result, or counts them alone.
 */
#include "voter-client/observer/hand_count/command.h"

#include "common/audit/hall.h"
#include "common/audit/result_count.h"
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/office/office.h"
#include "common/print/piece.h"
#include "common/words/words.h"
#include "voter-client/observer/hand_count/hand_count.h"
#include "voter-client/observer/observer.h"

#include <stdlib.h>
#include <string.h>

enum { THROWS_MIN = 10, THROWS_MAX = 60, PAPERS_PER_MISCOUNT = 50 };

static const char *folder = "hand-count", *findings, *encoding, *lot;
static bool is_alone, is_typed;

const struct cli_option HAND_COUNT_OPTIONS[] = {
	{ "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX",
	  "the election's fingerprint, as it was announced", 0, 0, true },
	{ "out", 'o', CLI_TEXT, &folder, "DIR", "where to write the documents (default: hand-count)", 0,
	  0, false },
	{ "type", 0, CLI_FLAG, &is_typed, NULL, "type the tally sheets here, instead of a spreadsheet",
	  0, 0, false },
	{ "alone", 0, CLI_FLAG, &is_alone, NULL, "the electronic count is lost: count the papers alone",
	  0, 0, false },
	{ "lot", 0, CLI_TEXT, &lot, "DIGITS",
	  "with --alone, ten throws of a die that break ties within a ranked count", 0, 0, false },
	{ "findings", 0, CLI_TEXT, &findings, "FILE", "also write the findings there, for programs", 0,
	  0, false },
	{ "encoding", 0, CLI_TEXT, &encoding, "NAME",
	  "the encoding of a text file that is not UTF-8, such as windows-1250", 0, 0, false },
	{ "letter", 'L', CLI_FLAG, &opt.is_letter, NULL, "use US Letter instead of A4", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

static enum status check_election(const struct audit *a, struct fault *fault)
{
	const enum election_phase phase = election_phase(a->election);

	if (!a->manifest->hall.has_paper_record) {
		(void)fault_set(fault, ST_PHASE, "this election has no paper record");
		fault_why(fault, "Its voting machines printed no papers to count.");
	} else if (phase < PHASE_OPEN || phase > PHASE_FINAL) {
		(void)fault_set(fault, ST_PHASE, "in this archive, voting has not begun or was cancelled");
		fault_why(fault, "The papers of a cancelled election must not be counted.");
		fault_next(fault, "If the vote went ahead, take a later copy of the archive.");
	} else if (phase == PHASE_FINAL && is_alone) {
		(void)fault_set(fault, ST_PHASE, "this archive has an electronic result");
		fault_why(fault, "The papers are counted alone only if that is lost.");
		fault_next(fault, "Leave out --alone, to compare the two.");
	} else if (phase != PHASE_FINAL && !is_alone) {
		(void)fault_set(fault, ST_PHASE, "this archive has no electronic result");
		fault_why(fault, "There is nothing to compare the papers with.");
		fault_next(fault, "Take a copy from after the count. If too few trustees are left to make "
		                  "that count, take the longest copy and add --alone.");
	} else {
		return ST_OK;
	}
	return ST_PHASE;
}

/* --- files ----------------------------------------------------------------------------------- */

/* With FILE_NEW, a file that the tellers may have filled in is kept. */
static enum status save(const char *name, const void *bytes, size_t len, enum file_mode mode,
                        const char *sentence, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_is_folder(folder) ? ST_OK : file_make_folder(folder, FILE_PRIVATE);

	if (st == ST_OK && (st = file_join(path, sizeof(path), folder, name)) == ST_OK &&
	    (st = file_write(path, bytes, len, mode, FILE_PRIVATE)) == ST_EXISTS) {
		sentence = words_in(tongue, "This spreadsheet was already there, and has been kept:");
		st = ST_OK;
	}
	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written in %s", name, folder);
		fault_next(fault, "Name another folder with --out.");
		return st;
	}
	printf("%s\n  %s\n", sentence, path);
	return ST_OK;
}

static enum status save_pdf(struct hand_count *h, const char *name,
                            void (*draw)(struct pdf *, void *), const char *sentence,
                            struct fault *fault)
{
	char foot[OFFICE_FINGERPRINT_TEXT];
	const struct pdf_about about = { .size = opt.is_letter ? PDF_LETTER : PDF_A4,
		                             .title = h->m->title.in[h->locale.names],
		                             .language = h->locale.tag,
		                             .foot = foot };
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	office_fingerprint_format(foot, h->m->election_id);
	if ((st = pdf_make(&bytes, &len, &about, draw, h, fault)) == ST_OK)
		st = save(name, bytes, len, FILE_REPLACE, sentence, fault);
	free(bytes);
	return st;
}

static enum status save_blanks(struct hand_count *h, struct fault *fault)
{
	uint8_t *bytes = NULL;
	bool has_any = false;
	size_t len;
	enum status st;

	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		const char *obstacle = hand_obstacle(&h->contest[i].question, tongue);

		has_any |= obstacle == NULL;
		if (obstacle != NULL)
			cli_words("", words_in(tongue, "%s: %s"),
			          bidi_isolate(h->m->contests[i].title.in[h->locale.names]).text, obstacle);
	}
	if (!has_any)
		return fault_set(fault, ST_PHASE, "no question's papers may be counted");
	if (hand_make_spreadsheet(&bytes, &len, h) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	if ((st = save_pdf(h, "tally-sheets.pdf", hand_draw_tally_sheets,
	                   words_in(tongue, "Print the tellers' instructions and tally sheets:"),
	                   fault)) == ST_OK)
		st = save("hand-count.xlsx", bytes, len, FILE_NEW,
		          words_in(tongue, "The tellers enter their counts in this spreadsheet:"), fault);
	free(bytes);
	return st;
}

static enum status save_findings(const struct hand_count *h, struct fault *fault)
{
	char *text = NULL;
	size_t len;
	FILE *out = open_memstream(&text, &len);
	enum status st;

	if (out == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		const struct hand_contest *c = &h->contest[i];
		const bool is_new = h->m->format >= MANIFEST_FORMAT_10;

		if (c->totals.papers == 0)
			continue;
		(void)fprintf(out, "contest=%s papers=%u finding=%s", h->m->contests[i].id,
		              c->totals.papers,
		              hall_finding_name(is_new || c->finding != FINDING_IDENTICAL ? c->finding :
		                                                                            FINDING_AGREE));
		if (is_new && h->result->decisions > 0)
			(void)fprintf(out, " decisions=%u", h->result->decisions);
		(void)fputc('\n', out);
	}
	st = fclose(out) == 0 ? file_write(findings, text, len, FILE_REPLACE, FILE_PUBLIC) :
	                        ST_NO_MEMORY;
	free(text);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written", findings);
}

/* --- counting -------------------------------------------------------------------------------- */

/* hall.md 7.6. A machine can change many votes without changing the outcome. */
static enum status compare_totals(struct hand_contest *c, const struct result_contest *electronic)
{
	const uint32_t papers = c->totals.papers;
	const uint64_t miscounted = 1 + papers / PAPERS_PER_MISCOUNT;
	struct hand_totals ballots;
	const enum status st = hand_totals_read(&ballots, electronic);

	c->has_other_totals = st == ST_OK &&
	                      !hand_totals_may_match(&c->totals, &ballots, electronic->contest,
	                                             c->question.named,
	                                             hand_missing(&c->question, papers) + miscounted,
	                                             hand_extra(&c->question, papers) + miscounted);
	hand_totals_free(&ballots);
	return st;
}

static enum status compare(int *code, struct hand_count *h, struct fault *fault)
{
	enum statement_finding worst = FINDING_AGREE;

	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		const struct result_contest *electronic = &h->result->contests[i];
		struct hand_contest *c = &h->contest[i];

		if (c->totals.papers == 0)
			continue;
		if (hand_verdict(&c->finding, electronic, &c->totals, &c->question) != ST_OK ||
		    hand_recount(&c->by_papers, electronic, &c->totals) != ST_OK ||
		    compare_totals(c, electronic) != ST_OK)
			return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
		worst = c->finding < worst ? c->finding : worst;
	}
	*code = worst == FINDING_DIFFER ? CLI_NO : worst == FINDING_AGREE ? CLI_YES : CLI_UNSURE;
	return ST_OK;
}

static bool has_used_lot(const struct result_contest *c)
{
	for (unsigned int i = 0; c->has_rounds && i <= c->count.earlier_len; i++) {
		const struct count *count = count_at(&c->count, i);

		for (unsigned int k = 0; k < count->rounds_len; k++)
			if (count->round[k].tied != 0 && count->round[k].tie_round == 0)
				return true;
		if (count->placed_by_lot != 0 && c->rule.categories_len > 0)
			return true;
	}
	return false;
}

static bool share_a_person(const struct manifest_contest *a, const struct manifest_contest *b)
{
	for (uint16_t i = 0; a->is_post && b->is_post && i < a->options_len; i++)
		if (manifest_find_person(b, a->options[i].person) != MANIFEST_NONE)
			return true;
	return false;
}

/* Whoever wins a post is left out of the later ones, so those cannot be decided without it. */
static enum status check_order(const struct hand_count *h, struct fault *fault)
{
	const struct manifest *m = h->m;

	for (const uint8_t *a = m->counting_order; a < m->counting_order + m->posts_len; a++) {
		if (*a >= m->contests_len || h->contest[*a].totals.papers > 0 ||
		    h->contest[*a].question.obstacle != HAND_COUNTABLE)
			continue;
		for (const uint8_t *b = a + 1; b < m->counting_order + m->posts_len; b++) {
			if ((*b < m->contests_len && h->contest[*b].totals.papers == 0) ||
			    !share_a_person(&m->contests[*a], &m->contests[*b]))
				continue;
			(void)fault_set(fault, ST_FORMAT, "“%s” has not been counted",
			                m->contests[*a].title.in[h->locale.names]);
			fault_why(fault, "Its winner cannot also win “%s”.",
			          m->contests[*b].title.in[h->locale.names]);
			fault_next(fault, "Count it too, and try again.");
			return ST_FORMAT;
		}
	}
	return ST_OK;
}

static enum status count_alone(int *code, struct hand_count *h, struct fault *fault)
{
	struct result *r = h->result;
	enum status st = check_order(h, fault);

	if (st != ST_OK)
		return st;
	memcpy(r->lot.election_id, h->m->election_id, ELECTION_ID_BYTES);
	r->lot.seed = (const uint8_t *)lot;
	r->lot.seed_len = lot == NULL ? 0 : strlen(lot);
	st = result_begin_contests(r);
	for (uint16_t i = 0; st == ST_OK && i < r->contests_len; i++) {
		result_read_terms(&r->contests[i], false);
		if (h->contest[i].totals.papers > 0)
			st = hand_totals_fill(&r->contests[i], &h->contest[i].totals);
	}
	if (st != ST_OK || result_count_all(r) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	*code = CLI_YES;
	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++) {
		*code = c->ways > 0 && hand_is_in_doubt(h, c) ? CLI_UNSURE : *code;
		h->lot = has_used_lot(c) ? lot : h->lot;
		if (!has_used_lot(c) || lot != NULL)
			continue;
		(void)fault_set(fault, ST_INCOMPLETE, "the count of “%s” has a tie that needs a lot",
		                c->contest->title.in[h->locale.names]);
		fault_why(fault, "The trustees' keys would have drawn it.");
		fault_next(fault, "Throw a die ten times, in public. Then try again, and give the ten "
		                  "digits with --lot.");
		return ST_INCOMPLETE;
	}
	return ST_OK;
}

static enum status count(int *code, struct hand_count *h, const char *path, struct fault *fault)
{
	enum status st = hand_read(h, path, encoding, fault);

	if (st != ST_OK || (st = (h->is_alone ? count_alone : compare)(code, h, fault)) != ST_OK)
		return st;
	hand_print_report(h);
	if (*code == CLI_NO)
		tell("%s", words_in(tongue, "THE PAPERS DIFFER from the electronic result. Have other "
		                            "tellers count them again before this is signed or recorded."));
	if (findings != NULL && (st = save_findings(h, fault)) != ST_OK)
		return st;
	return save_pdf(h, "hand-count-result.pdf", hand_draw_report,
	                words_in(tongue, "The sheet to sign is:"), fault);
}

/* What was typed is counted from a spreadsheet too, which a witness can take a copy of. */
static enum status type_and_count(int *code, struct hand_count *h, struct fault *fault)
{
	char name[HAND_MARK_BYTES + 16], path[LIMIT_PATH_BYTES], mark[HAND_MARK_BYTES];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = file_is_folder(folder) ? ST_OK : file_make_folder(folder, FILE_PRIVATE);

	(void)snprintf(name, sizeof(name), "typed-%s.txt",
	               hand_mark(mark, h->m) + strlen(HAND_MARK_PREFIX));
	if (st != ST_OK || (st = file_join(path, sizeof(path), folder, name)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written in %s", name, folder);
	talk_begin();
	if ((st = hand_type(h, path, fault)) == ST_AGAIN || st == ST_DENIED) {
		talk_say(TALK_PLAIN, "What you have typed is kept. You can go on later.");
		*code = CLI_TEMPORARY;
		return ST_OK;
	}
	if (st == ST_OK && hand_make_spreadsheet(&bytes, &len, h) != ST_OK)
		st = fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	if (st == ST_OK)
		st = save("typed-count.xlsx", bytes, len, FILE_REPLACE,
		          words_in(tongue, "What you have typed is in this spreadsheet:"), fault);
	free(bytes);
	if (st == ST_OK && (st = file_join(path, sizeof(path), folder, "typed-count.xlsx")) == ST_OK)
		st = count(code, h, path, fault);
	return st;
}

static enum status run(int *code, struct hand_count *h, const struct audit *a, struct fault *fault)
{
	const uint16_t names = observer_names(a->manifest);

	h->m = a->manifest;
	h->is_alone = is_alone;
	h->locale = (struct result_locale){ names, h->m->languages[names] };
	if (result_new(&h->result, a->election, false) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	for (uint16_t i = 0; i < h->m->contests_len; i++)
		hand_question_read(&h->contest[i].question, a->election, i);
	if (is_typed)
		return type_and_count(code, h, fault);
	return opt.file == NULL ? save_blanks(h, fault) : count(code, h, opt.file, fault);
}

static enum status check_options(struct fault *fault)
{
	if (is_typed && opt.file != NULL)
		return fault_set(fault, ST_USAGE, "give either --type or a spreadsheet");
	if (is_alone ? findings != NULL : lot != NULL)
		return fault_set(fault, ST_USAGE, "--lot needs --alone, and --findings excludes it");
	if (lot != NULL && (lot[strspn(lot, "123456")] != '\0' || strlen(lot) < THROWS_MIN ||
	                    strlen(lot) > THROWS_MAX))
		return fault_set(fault, ST_USAGE, "the lot must be ten throws of a die, like 3615224163");
	return ST_OK;
}

int run_hand_count(void)
{
	struct fault fault = { 0 };
	struct hand_count *h;
	struct audit a;
	int code = CLI_YES;
	enum status st;

	observer_speak();
	if (check_options(&fault) != ST_OK)
		return cli_misuse(&fault);
	if ((h = alloc_zero(1, sizeof(*h))) == NULL)
		return CLI_OS;
	if ((st = open_archive(&a, &(struct observe_hook){ .each = NULL }, &fault)) == ST_OK &&
	    (st = check_election(&a, &fault)) == ST_OK)
		st = run(&code, h, &a, &fault);
	for (struct hand_contest *c = h->contest; c < h->contest + LIMIT_CONTESTS; c++) {
		free(c->typed.figure);
		hand_totals_free(&c->totals);
		hand_recount_free(c->by_papers);
	}
	result_free(h->result);
	free(h);
	audit_free(&a);
	if (st == ST_OK)
		return cli_done(code);
	(void)fflush(stdout); /* the mistakes come before the advice */
	code = cli_fault(&fault);
	return st == ST_INCOMPLETE ? CLI_UNSURE : code == CLI_NO ? CLI_DATA : code;
}
