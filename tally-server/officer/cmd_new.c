/*
 * cmd_new.c: the command `form` writes an empty election form, and `new` turns a completed one into
 * an election definition. In a terminal, `new` asks for missing settings.
 */
#include "tally-server/officer/officer.h"

#include "common/desk/talk.h"
#include "common/words/words.h"
#include "tally-server/officer/cmd_new.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_ask.h"

#include <stdio.h>
#include <stdlib.h>

static const char *rules[OFFICER_FILES_MAX];
struct form_options new_options = { .rules = { .word = rules, .max = OFFICER_FILES_MAX } };

int run_form(void)
{
	struct fault fault = { 0 };
	char typed[CLI_TYPED_BYTES];
	uint8_t *bytes;
	size_t len;
	enum status st;

	if (opt.out == NULL)
		opt.out = "election.xlsx";
	(void)words_start();   /* if this fails, the form is in English */
	st = form_empty(&bytes, &len, words_user_language());

	if (st != ST_OK)
		(void)fault_set(&fault, st, "the form cannot be made");
	else
		st = office_write(opt.out, bytes, len, &fault);
	free(bytes);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("form=%s\n", opt.out);
	cli_say("Next: fill it in with Excel or LibreOffice. For an online election, upload it in "
	        "the server's console. Otherwise run: "
	        "tally-officer new --form %s --out election.json", cli_typed(typed, opt.out));
	return cli_done(CLI_YES);
}

/* Fails if a required setting is missing. Used when there is no terminal to ask for it. */
static enum status check_whole(const struct form *f, struct fault *fault)
{
	const char *missing = f->plan.title.in[0] == NULL ? "the name of the election" :
	                      f->plan.contests == 0 ? "any question to vote on" :
	                      f->trustees == 0 ? "the trustees" : NULL;

	if (missing == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_INCOMPLETE, "the form does not give %s", missing);
	fault_next(fault, "Fill it in, or run the command in a terminal to be asked for it.");
	return ST_INCOMPLETE;
}

/* Fills f from the form file and from prompts. Returns ST_AGAIN if the file must be read again,
 * because the user has corrected it. */
static enum status gather(struct form *f, struct fault *fault)
{
	bool is_right = true;
	enum status st = ST_OK;

	f->options = &new_options;
	if (talk_is_terminal())
		f->workflow = FORM_DRIVE;
	if (opt.form != NULL && (st = form_read(f, opt.form, fault)) != ST_OK)
		return st;
	if (opt.form != NULL && (st = findings_judge(&f->found, opt.form, fault)) != ST_OK)
		return st;
	if (talk_is_terminal() && (st = form_ask_name(f, fault)) != ST_OK)
		return st == ST_DENIED ? fault_set(fault, st, "no definition was made") : st;
	if (talk_is_terminal()) { /* they belong to the summary */
		findings_print(&f->found, "");
		f->found.notes = 0;
	}
	if (!talk_is_terminal())
		st = check_whole(f, fault);
	else if ((st = form_ask_rest(f, false)) == ST_OK) {
		form_complete(f);
		st = form_confirm(f, &is_right);
	}
	if (st == ST_OK && !is_right && f->file[0] != '\0')
		return ST_AGAIN;
	if (st == ST_DENIED || !is_right)
		return fault_set(fault, ST_DENIED, "no definition was made");
	return st;
}

enum status write_plan(const struct plan *p, struct fault *fault)
{
	char *text;
	size_t len;
	enum status st = plan_write(&text, &len, p);

	if (st != ST_OK)
		return fault_set(fault, st, "not enough memory");
	text[len++] = '\n';   /* overwrites the terminating NUL */
	st = office_write(opt.out, text, len, fault);
	free(text);
	return st;
}

/* The caller frees *m, also after a failure. */
static enum status write_definition(struct manifest **m, struct form *f, struct fault *fault)
{
	enum status st;

	form_complete(f);
	if ((st = form_compile(m, f, fault)) == ST_OK)
		st = ballot_doubts_check_minimum(*m, 0, fault);
	return st == ST_OK ? write_plan(&f->plan, fault) : st;
}

static void say_next(const struct form *f, const struct manifest *m)
{
	printf("questions=%u\ntrustees=%u\nthreshold=%u\ndefinition=%s\n", f->plan.contests,
	       f->trustees, f->plan.threshold, opt.out);
	findings_print(&f->found, "");
	if (!talk_is_terminal()) /* there was no summary, so say how each question is decided */
		print_consequences(m);
	cli_say("Next: put these card files in the same folder, then run: tally-officer check %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	for (unsigned int i = 0; i < f->trustees; i++)
		cli_words("      ", "%s  %s", f->plan.trustee[i], f->trustee[i].name);
	cli_words("      ", "%s  %s", f->plan.registrar, f->registrar.name);
	cli_words("      ", "%s  %s", f->plan.officer, f->officer.name);
}

int run_new(void)
{
	struct fault fault = { 0 };
	struct manifest *m = NULL;
	struct form *f;
	enum status st;

	if (opt.form == NULL && (new_options.rules.count > 0 || new_options.takes_last_row)) {
		(void)fault_set(&fault, ST_USAGE, "--rule and --last-row need --form");
		return cli_misuse(&fault);
	}
	f = form_new();
	if (talk_is_terminal())
		talk_begin();
	st = f == NULL ? fault_set(&fault, ST_NO_MEMORY, "not enough memory") :
	                 gather(f, &fault);
	while (st == ST_AGAIN && form_restart(&f) == ST_OK)
		st = gather(f, &fault);
	if (st == ST_OK && f != NULL)
		st = write_definition(&m, f, &fault);
	if (st != ST_OK && f != NULL)
		findings_print(&f->found, opt.form == NULL ? "the form" : opt.form);
	if (st == ST_OK && f != NULL)
		say_next(f, m);
	manifest_free(m);
	form_free(f);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}
