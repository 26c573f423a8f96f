/*
 * office_passphrase.c: asks for the passphrase of a key file, or reads it from a file. The
 * interface is in office.h.
 *
 * Invariant: a passphrase protects a new key only if it is the suggested one, or is strong. A typed
 * one of the user's own must be typed twice.
 */
#include "common/office/office.h"

#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRIES = 3, TEXT = 512, ABOVE = 6 };   /* ABOVE: lines from passphrase to prompt */

static enum status refuse_none(struct fault *fault, enum status st, const char *file)
{
	if (file != NULL)
		(void)fault_set(fault, st, "no passphrase in %s: %s", file, st != ST_FORMAT ?
		                fault_reason(st) :
		                fault_word("it does not contain exactly one line of UTF-8 text"));
	else
		(void)fault_set(fault, st, "no passphrase was given");
	fault_why(fault, "The key file is encrypted with a passphrase.");
	fault_next(fault, st == ST_NOT_FOUND && file == NULL ?
	           "There is no terminal to ask for it. Use --passphrase-file." :
	           FAULT_TEXT("Try again, or use --passphrase-file to give a file that contains the "
	                      "passphrase."));
	return st;
}

enum status office_passphrase(struct passphrase **out, const char *file, struct fault *fault)
{
	struct passphrase *p = mem_secret_alloc(sizeof(*p));
	enum status st;

	*out = NULL;
	if (p == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	st = file != NULL ? passphrase_file(p, file) :
	     passphrase_ask(p, fault_word(WORDS("Passphrase: ")), false);
	if (st == ST_OK) {
		*out = p;
		return ST_OK;
	}
	mem_secret_free(p);
	return refuse_none(fault, st, file);
}

/* --- new keys --------------------------------------------------------------------------------- */

static enum status refuse_weak(struct fault *fault, const char *flaw, const char *file)
{
	if (file != NULL)
		(void)fault_set(fault, ST_FORMAT, "the passphrase in %s is too weak: %s", file,
		                fault_word(flaw));
	else
		(void)fault_set(fault, ST_FORMAT, "the passphrase was not accepted: %s", fault_word(flaw));
	fault_why(fault, "Anybody who gets the key file could guess it. No key was made.");
	fault_next(fault, file == NULL ?
	           FAULT_TEXT("Use the suggested passphrase, or choose one of at least 16 characters, "
	                      "such as five unrelated words.") :
	           FAULT_TEXT("Leave out --passphrase-file to get a suggested passphrase, or choose "
	                      "one of at least 16 characters, such as five unrelated words."));
	return ST_FORMAT;
}

static enum status from_file(struct passphrase *out, const char *file, struct fault *fault)
{
	struct passphrase *given = NULL;
	enum status st = office_passphrase(&given, file, fault);
	const char *flaw = NULL;

	if (st == ST_OK)
		flaw = passphrase_form(out, given, PASSPHRASE_CLEAN) ? passphrase_flaw(out) :
		                                                       FAULT_TEXT("it is blank");
	office_forget(given);
	return flaw == NULL ? st : refuse_weak(fault, flaw, file);
}

/* --- on the terminal ------------------------------------------------------------------------- */

/* Erases the suggested passphrase from the screen.  A dumb terminal cannot do that. */
static void hide(unsigned int lines)
{
	const char *term = getenv("TERM");
	char text[32];

	if (term == NULL || term[0] == '\0' || strcmp(term, "dumb") == 0)
		return;
	(void)snprintf(text, sizeof(text), "\r\033[%uA\033[J", lines);
	passphrase_show(text);
}

static bool matches(const struct passphrase *typed, const struct passphrase *made,
                    struct passphrase *work)
{
	bool same = false;

	for (int f = 0; f < PASSPHRASE_FORMS && !same; f++)
		same = passphrase_form(work, typed, (enum passphrase_form)f) && work->len == made->len &&
		       mem_is_equal(work->text, made->text, made->len);
	return same;
}

/* A passphrase that the user chose is typed twice, because it may not be written down. */
static enum status take_own(struct passphrase *out, const struct passphrase *typed,
                            struct passphrase *again)
{
	enum status st = passphrase_ask(again, fault_word("Repeat the passphrase: "), false);

	if (st == ST_OK && (again->len != typed->len ||
	                    !mem_is_equal(again->text, typed->text, typed->len)))
		st = ST_FORMAT;
	return st == ST_OK && !passphrase_form(out, typed, PASSPHRASE_CLEAN) ? ST_FORMAT : st;
}

/* The secrets of the dialogue, in locked memory. */
struct asking {
	struct passphrase made;
	struct passphrase typed;
	struct passphrase work;
	char prompt[TEXT];
};

static enum status ask(struct passphrase *out, struct asking *a, const char **flaw)
{
	enum status st = ST_OK;

	passphrase_make(&a->made);
	(void)snprintf(a->prompt, sizeof(a->prompt),
	               fault_word("Here is a passphrase for your key.  Write it on paper now:\n"
	                          "\n    %.*s\n\nThen type it, or type one of your own with at least "
	                          "16 characters.\nNew passphrase: "), (int)a->made.len, a->made.text);
	for (unsigned int i = 0; i < TRIES; i++) {
		if ((st = passphrase_ask(&a->typed, i == 0 ? a->prompt :
		                         fault_word("New passphrase: "), false)) != ST_OK)
			return st;
		if (matches(&a->typed, &a->made, &a->work)) {
			*flaw = NULL;
			*out = a->made;
			hide(ABOVE + 2 * i);
			return ST_OK;
		}
		*flaw = passphrase_is_made(&a->typed) ?
		        FAULT_TEXT("it does not match the one that was shown") :
		        passphrase_form(&a->work, &a->typed, PASSPHRASE_CLEAN) ?
		        passphrase_flaw(&a->work) : FAULT_TEXT("it is blank");
		if (*flaw == NULL)
			return take_own(out, &a->typed, &a->work);
		passphrase_show(fault_word("That does not match the passphrase above, and is too weak to "
		                           "use as your own.\n"));
	}
	return ST_FORMAT;
}

static enum status from_terminal(struct passphrase *out, struct fault *fault)
{
	struct asking *a = mem_secret_alloc(sizeof(*a));
	const char *flaw = NULL;
	enum status st = a == NULL ? ST_NO_MEMORY : ask(out, a, &flaw);

	mem_secret_free(a);
	if (st == ST_OK)
		return ST_OK;
	if (flaw != NULL)
		return refuse_weak(fault, flaw, NULL);
	(void)refuse_none(fault, st, NULL);
	if (st == ST_FORMAT)
		(void)snprintf(fault->what, sizeof(fault->what), "%s",
		               fault_word("the passphrase was empty, or the two entries did not match"));
	return st;
}

enum status office_new_passphrase(struct passphrase **out, const char *file, struct fault *fault)
{
	struct passphrase *p = mem_secret_alloc(sizeof(*p));
	enum status st;

	*out = NULL;
	if (p == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	st = file != NULL ? from_file(p, file, fault) : from_terminal(p, fault);
	if (st == ST_OK)
		*out = p;
	else
		mem_secret_free(p);
	return st;
}
