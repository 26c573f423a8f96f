/*
 * dialogue.c: the command `papers`. It runs `voter-observer hand-count` for the tellers' files and
 * for the comparison, and has the person's own program sign the findings.
 */
#include "tally-server/join/hand_count/step.h"

#include "common/base/cli.h"
#include "common/desk/print_folder.h"
#include "common/desk/statement/register_count.h"
#include "common/desk/statement/author.h"
#include "common/desk/statement/findings.h"
#include "common/paper/pdf.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/prompt/prompt.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/words/words.h"

#include <stdio.h>
#include <unistd.h>

struct job {
	const struct workspace *d;
	struct member_path archive;
	char fingerprint[65];
	/* The tellers' folder is not the result's, which is published whole. */
	char folder[LIMIT_PATH_BYTES], sheet[LIMIT_PATH_BYTES], findings[LIMIT_PATH_BYTES];
	bool is_alone;
};

static enum status begin(struct job *c, const struct role *r, struct fault *fault)
{
	const struct manifest *m = r->now->workspace.manifest;
	char stem[LIMIT_PATH_BYTES];

	*c = (struct job){ .d = &r->now->workspace,
		               .archive = member_path(&r->member, MEMBER_ARCHIVE) };
	c->is_alone = c->d->params->phase != PHASE_FINAL;
	hex_encode(c->fingerprint, m->election_id, ELECTION_ID_BYTES);
	if (print_folder_stem(stem, m->title.in[0], m->rehearsal) != ST_OK ||
	    !bounded_printf(c->folder, sizeof(c->folder), "%s - hand count %.6s", stem,
	                    c->fingerprint) ||
	    file_join(c->sheet, sizeof(c->sheet), c->folder, "hand-count-result.pdf") != ST_OK ||
	    findings_path(c->findings, member_path(&r->member, MEMBER_KEYS).text, m)[0] == '\0')
		return fault_set(fault, ST_IO, "the folder %s cannot be made", "$HOME");
	return ST_OK;
}

/* Returns its exit code. The spreadsheet and the lot may be NULL. "" stands for the grid. */
static int run_observer(const struct job *c, const char *spreadsheet, const char *lot)
{
	const char *argv[16] = { "voter-observer", "hand-count", "--fingerprint",
		                     c->fingerprint,   "--out",      c->folder };
	const char **more = argv + 6;
	int code;

	if (pdf_local_size() == PDF_LETTER)
		*more++ = "--letter";
	*more++ = c->is_alone ? "--alone" : "--findings";
	if (!c->is_alone)
		*more++ = c->findings;
	if (lot != NULL) {
		*more++ = "--lot";
		*more++ = lot;
	}
	if (spreadsheet != NULL && spreadsheet[0] == '\0') {
		*more++ = "--type";
		spreadsheet = NULL;
	}
	more[0] = "--";
	more[1] = c->archive.text;
	more[2] = spreadsheet;
	talk_gap();
	(void)fflush(stdout);
	visit_leave_signals(true, PERSON_OFFICER);
	code = subprocess_run(&(struct subprocess){ .argv = argv, .is_sibling = true });
	visit_leave_signals(false, PERSON_OFFICER);
	if (code == SUBPROCESS_NOT_STARTED)
		talk_say(TALK_STOP, "The program voter-observer could not be started.");
	talk_gap();
	return code;
}

/* Where the user cannot open a folder, offers to copy it to a USB drive. */
static enum status offer_copy(const struct job *c)
{
	char saved[TALK_LINE];
	bool copies = false;
	const enum status st =
		platform()->chooser == NULL ?
			ST_OK :
			answer_word(&copies,
	                    "To copy these files to a USB drive, type [save]. Otherwise, press Enter");

	if (st == ST_OK && copies &&
	    platform()->chooser->save(saved, c->d->people.title, ARGV(c->folder)) == ST_OK)
		talk_say(TALK_OK, "%s", saved);
	return st;
}

/* `path` is "" for the grid. ST_AGAIN: the user goes back. */
static enum status ask_spreadsheet(char path[static TALK_LINE], const struct job *c)
{
	enum { LATER, GRID, OWN, OTHER };
	char rest[TALK_LINE];
	unsigned int which = LATER;
	enum status st =
		platform()->chooser != NULL ?
			answer_menu(&which, rest,
	                    "To type the tally sheets here, type [grid]. If the tellers have filled "
	                    "in the spreadsheet, type [done]. To come back later, press Enter") :
			answer_menu(&which, rest,
	                    "To type the tally sheets here, type [grid]. When that spreadsheet is "
	                    "filled in and saved, type [done]. If the tellers used another file, type "
	                    "[other]. To come back later, press Enter");

	path[0] = '\0';
	if (st == ST_OK && which == GRID)
		return ST_OK;
	if (st == ST_OK && which == OWN &&
	    (platform()->chooser != NULL ||
	     file_join(path, TALK_LINE, c->folder, "hand-count.xlsx") != ST_OK))
		which = OTHER;
	if (st == ST_OK && which == OTHER) {
		prompt_allow_back();
		st = platform_ask_spreadsheet(path, WORDS("Which file have the tellers filled in?"),
		                              WORDS("Which file have the tellers filled in? Drag it here, "
		                                    "or type its name"));
	}
	if (st != ST_OK || path[0] == '\0')
		return st != ST_OK ? st : ST_AGAIN;
	answer_file(path, NULL);
	return ST_OK;
}

/* Asks for the spreadsheet until it gives a new sheet to sign. */
static enum status count_papers(int *code, const struct job *c)
{
	char path[TALK_LINE], lot[TALK_LINE];
	enum status st;

	do {
		while (prompt_went_back(st = ask_spreadsheet(path, c)))
			continue;
		if (st != ST_OK)
			return st;
		(void)unlink(c->sheet);
		*code = run_observer(c, path, NULL);
		if (c->is_alone && *code == CLI_UNSURE && !file_is_there(c->sheet)) {
			if ((st = talk_ask(lot, "Type the ten throws of the die here, without spaces")) !=
			    ST_OK)
				return st;
			if (path[0] == '\0' &&
			    file_join(path, sizeof(path), c->folder, "typed-count.xlsx") != ST_OK)
				path[0] = '\0';
			if (lot[0] != '\0' && !answer_is_secret(lot))
				*code = run_observer(c, path, lot);
		}
	} while (!file_is_there(c->sheet));
	return offer_copy(c);
}

static enum status introduce(const struct job *c)
{
	bool is_lost;
	enum status st;

	if (!c->is_alone) {
		talk_say(TALK_PLAIN, "Tellers count the papers in the box, in public. This computer then "
		                     "compares each outcome.");
		return ST_OK;
	}
	talk_say(TALK_WAIT, "There is no electronic result yet. Wait for it, unless so many trustees "
	                    "have lost their computers and spare keys that it can never be made.");
	st = answer_word(&is_lost, "To count the papers alone, type [alone]. To go back, press Enter");
	return st == ST_OK && !is_lost ? ST_AGAIN : st;
}

/* ST_OK: the findings are to be signed now. */
static enum status ask_to_record(const struct job *c, int code)
{
	bool records;
	enum status st;

	if (c->is_alone || !register_count_is_offered(c->d)) {
		talk_say(TALK_NEXT, "Print the sheet, and have the tellers and a witness sign it.");
		return ST_AGAIN;
	}
	if (author_is_waiting(c->d, STATEMENT_REGISTER) ||
	    author_is_waiting(c->d, STATEMENT_HAND_COUNT)) {
		talk_say(TALK_WAIT, "What you signed last is not on record yet, so these findings must "
		                    "wait. Print the sheet, and have the tellers and a witness sign it.");
		return ST_AGAIN;
	}
	if (code != CLI_NO)
		return ST_OK;
	st = answer_word(&records, "If the papers have been counted twice, type [record]. To have them "
	                           "counted again first, press Enter");
	return st == ST_OK && !records ? ST_AGAIN : st;
}

enum status hand_count_step_run(struct session *s, struct fault *fault)
{
	const struct role *r = &s->roles.role[0];
	char line[TALK_LINE];
	struct job c;
	int code = CLI_YES;
	enum status st = begin(&c, r, fault);

	if (st != ST_OK)
		return st;
	screen_lend(&s->screen);
	talk_clear();
	if ((st = introduce(&c)) != ST_OK)
		return st == ST_AGAIN ? ST_OK : talk_interrupted(fault);
	if (run_observer(&c, NULL, NULL) != CLI_YES)
		st = ST_AGAIN;
	else if ((st = offer_copy(&c)) == ST_OK && (st = count_papers(&code, &c)) == ST_AGAIN)
		return ST_OK;
	if (st == ST_OK)
		st = ask_to_record(&c, code);
	if (st == ST_OK)
		st = session_visit(s, 0, slot_role(r->member.slot), ROLE_REQUEST_REGISTER, fault);
	else if (st != ST_AGAIN || (st = talk_ask(line, "To go on, press Enter")) != ST_OK)
		st = talk_interrupted(fault);
	(void)unlink(c.findings);
	if (file_is_there(c.sheet))
		platform_add_path(&s->messages, TALK_PLAIN, WORDS("The hand count's own sheet to sign is:"),
		                  c.sheet);
	return st;
}
