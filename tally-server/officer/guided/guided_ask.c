/*
 * guided_ask.c: defines a new election from a spreadsheet form or from typed answers (guided.h).
 *
 * Invariant: `tally-officer check` accepts the resulting definition once the public-key files
 * exist.
 */
#include "tally-server/officer/guided/guided.h"

#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/form/form_ask.h"

#include "common/base/file.h"
#include "common/define/minimum.h"
#include "common/prompt/saved_answers.h"
#include "common/text/text.h"
#include "common/transport/usb/pick_election.h"
#include "tally-server/officer/guided/guided_next.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

enum { ANSWERS_BYTES = 1 << 22 };

static void put_person(FILE *f, const char *role, const char *name, const char *phone)
{
	const char *text = phone == NULL ? "" : phone;

	(void)fprintf(f, "%s\t%s\t%.*s\n", role, name,
	              (int)text_fit(text, strlen(text), PEOPLE_PHONE_MAX), text);
}

/* List the people in the order in which they get the USB drive, and any invited gateways. */
static void put_people(FILE *f, const struct form *form, const struct manifest *invited)
{
	(void)fprintf(f, "title\t%s\n", form->plan.title.in[0]);
	put_person(f, "officer", form->officer.name, form->officer.phone);
	for (unsigned int i = 0; i < form->trustees; i++)
		put_person(f, "server", form->trustee[i].server, "");
	for (unsigned int i = 0; i < form->trustees; i++)
		put_person(f, "trustee", form->trustee[i].name, form->trustee[i].phone);
	for (unsigned int i = 0; i < form->machines; i++)
		put_person(f, "machine", form->machine[i], "");
	for (unsigned int i = 0; invited != NULL && i < invited->remote.gateways_len; i++)
		put_person(f, "machine", invited->remote.gateways[i], "");
	put_person(f, "registrar", form->registrar.name, form->registrar.phone);
	(void)fputc('\n', f);
}

/* The definition file that the officer named, or else one generated from the answers. */
static enum status make_definition(char **out, size_t *len, const struct form *form,
                                   struct fault *fault)
{
	uint8_t *bytes = NULL;
	enum status st;

	if (opt.definition == NULL)
		return plan_write(out, len, &form->plan);
	st = office_read(&bytes, len, opt.definition, LIMIT_MANIFEST_BYTES, fault);
	*out = (char *)bytes;
	return st;
}

static enum status write_all(char **people, size_t *len, const struct form *form,
                             struct fault *fault)
{
	char *definition;
	size_t definition_len;
	struct manifest *m = NULL;
	enum status st = make_definition(&definition, &definition_len, form, fault);
	FILE *f = st == ST_OK ? open_memstream(people, len) : NULL;

	if (f == NULL)
		return ST_NO_MEMORY;
	if (opt.flow.network != NULL)
		st = form_compile_text(&m, definition, definition_len, fault);
	put_people(f, form, m);
	manifest_free(m);
	(void)fwrite(definition, 1, definition_len, f);   /* errors are reported by fclose */
	free(definition);
	return fclose(f) == 0 ? st : ST_NO_MEMORY;
}

/* Each trustee's signing key is tied to a position in the list of trustees, so a form may correct
 * names but not rearrange trustees. */
static enum status check_trustees(const struct form *f, const struct people *known,
                                  struct fault *fault)
{
	bool is_moved = f->trustees != 0 && f->trustees != known->trustees;

	for (unsigned int i = 0; i < f->trustees && !is_moved; i++)
		for (unsigned int k = 0; k < known->trustees; k++)
			is_moved = is_moved ||
			           (k != i && strcmp(f->trustee[i].name,
			                             people_find(known, PERSON_TRUSTEE, k + 1)->name) == 0);
	if (!is_moved)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "the number or the order of the trustees in the form has "
	                "changed");
	fault_why(fault, "Keys have already been made, so only names can be corrected.");
	fault_next(fault, "Restore the list of trustees in the form, or start a new election on an "
	           "empty USB drive.");
	return ST_FORMAT;
}

/* The officials have already made their keys, so keep the previous person in each role that the
 * form leaves empty. */
static void keep_people(struct form *f, const struct people *known)
{
	const bool has_trustees = f->trustees > 0, has_machines = f->machines > 0;

	for (size_t i = 0; i < known->count; i++) {
		const struct person *p = &known->list[i];
		const struct form_person is = { .name = p->name, .phone = p->phone };

		if (p->role == PERSON_OFFICER && f->officer.name[0] == '\0')
			f->officer = is;
		else if (p->role == PERSON_REGISTRAR && f->registrar.name[0] == '\0')
			f->registrar = is;
		else if (p->role == PERSON_MACHINE && !people_is_gateway(p) && !has_machines &&
		         f->machines < FORM_MACHINES)
			f->machine[f->machines++] = p->name;
		else if (p->role == PERSON_TRUSTEE && !has_trustees)
			f->trustee[f->trustees++] = is;
	}
	for (unsigned int i = 0; i < f->trustees; i++) {
		const char *before = people_find(known, PERSON_SERVER, i + 1)->name;
		struct form_person *t = &f->trustee[i];

		if (t->server == NULL || t->server[0] == '\0')
			t->server = strcmp(before, people_find(known, PERSON_TRUSTEE, i + 1)->name) == 0 ?
			                t->name :
			                before;
	}
	f->has_keys = true;
	f->plan.rehearsal = known->is.is_rehearsal;
	f->for_belenios = known->is.suite != group_ristretto255();
}

/* The rules of a further vote are not asked for.  These decide how its questions are counted. */
static void keep_rules(struct form *f, const struct manifest *last)
{
	f->is_further_vote = true;
	f->plan.has_finish = true;
	f->plan.has_weights = last->weights_reveal;
	for (uint16_t i = 0; !f->is_file && i < last->contests_len; i++)
		f->plan.weight_decimals = MAX(f->plan.weight_decimals, last->contests[i].weight_decimals);
}

/* Ask all questions once. `last` is the vote that this one follows, or NULL.
 * *is_right is set if the user confirms the summary. */
static enum status ask_all(struct form **form, const struct people *known,
                           const struct manifest *last, bool *is_right, struct fault *fault)
{
	struct form *f;
	enum status st;

	if ((st = form_restart(form)) != ST_OK)
		return st;
	f = *form;
	f->workflow = opt.flow.network != NULL ? FORM_NETWORK : FORM_DRIVE;
	f->plan.rehearsal = opt.rehearse;
	f->for_belenios = opt.for_belenios;
	if (opt.definition != NULL) {   /* the ballot is given, so ask only about people */
		f->plan.contests = 1;
		f->plan.has_finish = true;
	}
	if ((st = form_ask_name(f, fault)) != ST_OK)
		return st;
	if (known != NULL && (st = check_trustees(f, known, fault)) != ST_OK) {
		f->file[0] = '\0';
		return st;
	}
	for (size_t i = 0; i < f->found.notes; i++)
		talk_say(TALK_WAIT, "%s", f->found.note[i]);
	if (known != NULL)
		keep_people(f, known);
	if (last != NULL)
		keep_rules(f, last);
	if ((st = form_ask_rest(f, true)) != ST_OK)
		return st;
	*is_right = opt.definition != NULL;
	if (*is_right)
		return ST_OK;
	f->plan.rehearsal = f->plan.rehearsal || opt.rehearse;
	if (f->plan.publish_min == 0 && !f->is_file) /* a typed ballot has no quorum */
		f->plan.publish_min = MINIMUM_LEAST;
	form_complete(f);
	return form_confirm(f, is_right);
}

static enum status check_definition(const char *definition, size_t len, struct fault *fault)
{
	struct manifest *m = NULL;
	enum status st = form_compile_text(&m, definition, len, fault);

	if (st == ST_OK && opt.definition != NULL)
		st = ballot_doubts_check_definition(m, definition, len, fault);
	manifest_free(m);
	return st;
}

static enum status ask_election(char **people, size_t *len, const struct people *known,
                                const struct manifest *last, const char *kept, struct fault *fault)
{
	struct form *form = NULL;
	char *definition = NULL;
	bool is_right = false;
	enum status st = ST_OK;

	*people = NULL;
	*fault = (struct fault){ .st = ST_OK };
	if (opt.definition != NULL)   /* validate it before the user types all the names */
		st = make_definition(&definition, len, NULL, fault);
	if (definition != NULL && st == ST_OK &&
	    (st = check_definition(definition, *len, fault)) != ST_OK)
		fault_next(fault, "Correct %s, or leave out --definition to type the ballot or use a form.",
		           opt.definition);
	free(definition);
	if (st != ST_OK)
		return st;
	if (saved_answers_begin(kept))
		talk_say(TALK_PLAIN, "Your earlier answers are filled in below. You can correct any of "
		         "them at the end.");
	while (st == ST_OK && !is_right) {
		st = ask_all(&form, known, last, &is_right, fault);
		if (st == ST_OK || st == ST_DENIED || st == ST_NO_MEMORY)
			continue;
		findings_say(&form->found, fault);   /* the form has mistakes, or is not a form */
		st = ST_OK;
	}
	saved_answers_end();
	if (st == ST_OK)
		st = write_all(people, len, form, fault);
	form_free(form);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "no election was created");
}

enum status guided_ask_election(char **people, size_t *len, const char *kept, struct fault *fault)
{
	return ask_election(people, len, NULL, NULL, kept, fault);
}

enum status guided_ask_ballot(struct manifest **out, const struct workspace *d, struct fault *fault)
{
	struct people asked = { .text = NULL };
	char *text = NULL, kept[LIMIT_PATH_BYTES];
	size_t len = 0;
	enum status st = file_join(kept, sizeof(kept), d->home, "next-" GUIDED_ANSWERS);

	if (st == ST_OK &&
	    (st = ask_election(&text, &len, &d->people, d->manifest, kept, fault)) == ST_OK &&
	    (st = people_read(&asked, text, len)) == ST_OK)
		st = form_compile_text(out, asked.definition, asked.definition_len, fault);
	people_free(&asked);
	free(text);
	return st;
}

/* Whether anybody besides the officer has made a key. If so, the list of people must be kept. */
static bool have_others_keys(const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++) {
		const struct workflow_file *is = &d->files.items[i].is;

		if (!d->files.items[i].is_gone && is->role != PERSON_OFFICER &&
		    (is->kind == WORKFLOW_FILE_CARD || is->kind == WORKFLOW_FILE_SERVER))
			return true;
	}
	return false;
}

enum status guided_change(struct keyring *s, bool *changes, struct fault *fault)
{
	const enum status st = answer_word(changes, "If something on the ballot is wrong, or "
	                                   "somebody's name is misspelled, type [change]. If not, "
	                                   "press Enter");

	if (st != ST_OK)
		return talk_interrupted(fault);
	return *changes ? guided_change_now(s, fault) : ST_OK;
}

enum status guided_change_now(struct keyring *s, struct fault *fault)
{
	const struct people *known = &s->workspace->people;
	bool keeps_people = have_others_keys(s->workspace);
	char *people = NULL, kept[LIMIT_PATH_BYTES];
	size_t len = 0;
	enum status st;

	if (keeps_people)
		talk_say(TALK_PLAIN, "Everybody keeps their key. There will be a new poster, and trustees "
		         "who have already signed must sign again.");
	opt.rehearse = known->is.is_rehearsal;
	opt.for_belenios = known->is.suite != group_ristretto255();
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK)
		return st;
	if ((st = file_join(kept, sizeof(kept), s->workspace->home, GUIDED_ANSWERS)) == ST_OK &&
	    (st = ask_election(&people, &len, keeps_people ? known : NULL, NULL, kept, fault)) == ST_OK)
		st = workspace_change(s->workspace, people, len, fault);
	free(people);
	return st;
}

/* --- starting again -------------------------------------------------------------------------- */

/* Finds the saved answers of the most recent election on this laptop that has any. Returns true
 * only if that election was cancelled, failed or could not start. */
static bool find_abandoned(char path[static LIMIT_PATH_BYTES],
                           char label[static PICK_ELECTION_TITLE], const char *home)
{
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	const size_t count = workspace_list(workflows, "", home);
	char answers[LIMIT_PATH_BYTES];
	struct fault none = { 0 };
	struct stat info;
	time_t newest = 0;
	bool is_found = false;

	for (size_t i = 0; i < count; i++) {
		struct workspace d;

		if (workspace_open(&d, "", home, workflows[i], &none) == ST_OK &&
		    file_join(answers, sizeof(answers), d.home, GUIDED_ANSWERS) == ST_OK &&
		    stat(answers, &info) == 0 && info.st_mtime >= newest) {
			newest = info.st_mtime;
			is_found = workflow_is_abandoned(&d) || (d.has_chain && d.chain.height == 0);
			memcpy(path, answers, sizeof(answers));
			pick_election_label(label, &d);
		}
		workspace_close(&d);
	}
	return is_found;
}

enum status guided_offer_answers(const char *home, const char *kept)
{
	char path[LIMIT_PATH_BYTES], label[PICK_ELECTION_TITLE];
	uint8_t *bytes = NULL;
	size_t len;
	bool is_blank;
	enum status st;

	if (opt.definition != NULL || file_is_there(kept) || !find_abandoned(path, label, home))
		return ST_OK;
	st = answer_word(&is_blank, "To reuse your answers for %s, press Enter. You can correct them "
	                 "at the end. To start from scratch, type [new]", label);
	if (st == ST_OK && !is_blank && (file_read(path, &bytes, &len, ANSWERS_BYTES) != ST_OK ||
	                                 file_write(kept, bytes, len, FILE_NEW, FILE_PRIVATE) != ST_OK))
		talk_say(TALK_WAIT, "Your earlier answers cannot be copied. Please type them again.");
	free(bytes);
	return st;
}
