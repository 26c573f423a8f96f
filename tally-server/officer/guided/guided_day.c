/*
 * guided_day.c: the officer's steps in the USB workflow: preparing the ballot, registering voting
 * machines and printing the result (guided.h).
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/define/definition.h"
#include "common/desk/checks.h"
#include "common/member/role_program.h"
#include "common/desk/print_folder.h"
#include "common/print/print.h"
#include "common/prompt/platform.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/transport/network/comparison.h"
#include "common/transport/network/paired.h"
#include "common/transport/network/votes.h"
#include "tally-server/officer/guided/guided_next.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the ballot ------------------------------------------------------------------------------ */

/* Read "trustee-1.card", "registrar.card" or "officer.card" from the drive. */
static enum status read_card(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	const struct workspace *d = ctx;

	for (size_t i = 0; i < d->people.count; i++) {
		const struct person *p = &d->people.list[i];
		const struct workflow_file *card = file_set_find(&d->files, WORKFLOW_FILE_CARD, p->role,
		                                                 p->number);
		char file_name[32];

		if (p->role == PERSON_TRUSTEE)
			(void)snprintf(file_name, sizeof(file_name), "trustee-%u.card", p->number);
		else
			(void)snprintf(file_name, sizeof(file_name), "%s.card", people_role_name(p->role));
		if (card == NULL || strcmp(file_name, name) != 0)
			continue;
		if (card->len > cap)
			return ST_LIMIT;
		memcpy(out, card->bytes, card->len);
		*len = card->len;
		return ST_OK;
	}
	return ST_NOT_FOUND;
}

/* Under `kalpis join` there is no USB drive to name, so this says where the documents are instead.
 * On the image, the officials' screen says how to get them.  Returns false with a USB drive. */
static bool say_folder(const struct workspace *d, const char *what)
{
	char folder[LIMIT_PATH_BYTES];

	if (d->transport.is_network &&
	    (print_folder_find(folder, d->files.workflow_id) ||
	     file_join(folder, sizeof(folder), d->files.folder, PRINT_FOLDER) == ST_OK))
		platform_say_path(TALK_OK, what, folder);
	return d->transport.is_network;
}

/* With is_once, existing files are kept. */
static enum status print_samples(const struct workspace *d, const struct manifest *m, bool is_once,
                                 struct fault *fault)
{
	char name[LIMIT_ID_BYTES + 16], path[LIMIT_PATH_BYTES];
	enum status st = ST_OK;
	uint8_t *bytes;
	size_t len;

	for (uint16_t i = 0; i < m->styles_len && st == ST_OK; i++) {
		(void)snprintf(name, sizeof(name), "ballot-%s.pdf", m->styles[i].id);
		if (is_once &&
		    bounded_printf(path, sizeof(path), "%s/" PRINT_FOLDER "/%s", d->files.folder, name) &&
		    file_is_there(path))
			continue;
		if ((st = print_ballot(&bytes, &len, m, i, pdf_local_size(), fault)) == ST_OK)
			st = guided_write_public(d, name, bytes, len, fault);
		free(bytes);
	}
	return st;
}

static enum status print_papers(const struct workspace *d, const struct manifest *m,
                                struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = print_poster(&bytes, &len, m, pdf_local_size(), fault);

	if (st == ST_OK)
		st = guided_write_public(d, "poster.pdf", bytes, len, fault);
	free(bytes);
	if (st == ST_OK && !d->transport.is_network &&
	    (st = print_visits(&bytes, &len, m, &d->people, pdf_local_size(), fault)) == ST_OK) {
		st = file_set_print(&d->files, "visits.pdf", bytes, len, fault);
		free(bytes);
	}
	return st == ST_OK ? print_samples(d, m, false, fault) : st;
}

enum status guided_reprint(const struct workspace *d, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), d->files.folder, "1-to-print/poster.pdf");

	/* The first poster serves every further vote. */
	if (d->manifest->previous.number != 0)
		return print_samples(d, d->manifest, true, fault);
	if (st != ST_OK || file_is_there(path) || (st = print_papers(d, d->manifest, fault)) != ST_OK)
		return st;
	if (!say_folder(d, WORDS("The poster and the sample ballots are in this folder:")))
		talk_say(TALK_OK, "The poster and the sample ballots have been put back on the white USB "
		         "drive, in the folder \"1-to-print\".");
	return ST_OK;
}

/* Others have handled the drive, so show the ballot again before it is printed. An officer whose
 * key is already open has just changed the ballot, and has seen it. Over a network nobody else can
 * have changed it, so an officer who is a trustee reads it only once, before she signs it. */
static enum status agree_to(struct keyring *s, const struct manifest *m, bool *changes,
                            struct fault *fault)
{
	if (s->is_open || (!checks_officer(&s->workspace->transport, OFFICER_REVIEWS_BALLOT) &&
	                   people_officer_trustee(&s->workspace->people) != 0))
		return ST_OK;
	talk_gap();
	if (pages_ballot(m, changes) != ST_OK)
		return fault_set(fault, ST_DENIED, "nothing was printed");
	if (*changes)
		return guided_change_now(s, fault);
	talk_say(TALK_PLAIN, "You are about to send this ballot to the trustees for signing.");
	return keyring_consent(s, fault);
}

enum status guided_define(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	const struct card_source cards = { .read = read_card, .ctx = d };
	struct manifest *m;
	bool changes = false;
	enum status st = define_compile(&m, (const uint8_t *)d->people.definition,
	                                d->people.definition_len, &cards, "the election", fault);

	if (st != ST_OK)
		return st;
	if ((st = agree_to(s, m, &changes, fault)) == ST_OK && !changes &&
	    (st = workspace_add(d, WORKFLOW_FILE_MANIFEST, m->bytes, m->len, fault)) == ST_OK)
		st = print_papers(d, m, fault);
	if (st != ST_OK || changes) {
		manifest_free(m);
		return st;
	}
	d->manifest = m;
	if (d->transport.is_network) /* the officials' screen says when to print them */
		return ST_OK;
	talk_say(TALK_OK, "The poster and the sample ballots are ready. They are on the white USB "
	         "drive, in the folder \"1-to-print\".");
	talk_say(TALK_PLAIN, "Print them now, and hand a copy of each to every trustee in person. The "
	         "file \"visits.pdf\" shows who gets the USB drive when.");
	return ST_OK;
}

/* --- voting machines ------------------------------------------------------------------------- */

enum { SUFFIX_BYTES = 4 };   /* length of the longest suffix, ", 16" */

/* A machine's label: its location, cut to fit the transaction. A replacement machine gets a suffix
 * such as ", 2". A gateway's label is its exact address. */
static void name_machine(char out[static TX_LABEL_BYTES + 1], const struct people *people,
                         unsigned int number)
{
	const char *name = people_machine(people, number)->name;
	unsigned int nth = (number - 1) / PEOPLE_MACHINES + 1;
	size_t len = text_fit(name, strlen(name), TX_LABEL_BYTES - SUFFIX_BYTES);

	if (people_is_gateway(people_machine(people, number)))
		(void)snprintf(out, TX_LABEL_BYTES + 1, "%s", name);
	else
		(void)snprintf(out, TX_LABEL_BYTES + 1, nth == 1 ? "%.*s" : "%.*s, %u", (int)len, name,
		               nth);
}

static enum status admit(struct keyring *s, const struct workflow_file *keys, struct fault *fault)
{
	char name[TX_LABEL_BYTES + 1];
	struct device dev = { .number = (uint16_t)(keys->number - 1), .label = name };
	uint8_t tx[DEVICE_BYTES];
	size_t len;
	enum status st;

	name_machine(name, &s->workspace->people, keys->number);
	if (pubfile_parse(&dev.keys, (const char *)keys->bytes, keys->len) != ST_OK ||
	    !dev.keys.is_kiosk) {
		talk_say(TALK_WAIT, "The keys of the voting machine \"%s\" cannot be read. It must be set "
		         "up again.", name);
		return ST_OK;
	}
	if ((st = device_make(s->workspace->params, s->key, &dev, tx, &len, fault)) == ST_OK)
		st = workspace_add(s->workspace, WORKFLOW_FILE_TX, tx, len, fault);
	return st;
}

static enum status save_ceremony_record(const struct workspace *d, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = print_ceremony(&bytes, &len, &d->audit, pdf_local_size(), fault);

	if (st == ST_OK)
		st = guided_write_public(d, "ceremony.pdf", bytes, len, fault);
	free(bytes);
	return st;
}

/* Pairing vouches only for the first key of a place. A later one can come from whoever has stolen
 * the computer since, because no secret words protect its connection. */
static bool was_in_earlier_vote(const struct workflow_file *keys)
{
	const struct member_keys *known;
	struct votes_machines all;
	struct pubfile now;

	known = &all.of[keys->number - 1];
	return member_read(&all, sizeof(all),
	                   member_path(role_program_files()->member, VOTES_MACHINES).text) &&
	       pubfile_parse(&now, (const char *)keys->bytes, keys->len) == ST_OK &&
	       memcmp(now.signing, known->signing, sizeof(now.signing)) == 0 &&
	       memcmp(now.transport, known->transport, sizeof(now.transport)) == 0;
}

static bool needs_check_number(const struct workspace *d, const struct workflow_file *keys)
{
	const struct member_files *f = role_program_files();

	return checks_officer(&d->transport, OFFICER_COMPARES_CHECK_NUMBER) &&
	       !was_in_earlier_vote(keys) &&
	       (keys->number > PEOPLE_MACHINES || d->manifest->previous.number != 0 ||
	        !paired_is_computer(f->member, &f->roster,
	                            slot_of_person(&d->people,
	                                           people_machine(&d->people, keys->number))));
}

bool guided_knows_machines(const struct workspace *d)
{
	for (size_t i = 0; i < d->files.count; i++)
		if (turn_is_new_machine(d, &d->files.items[i]) &&
		    needs_check_number(d, &d->files.items[i].is))
			return false;
	return true;
}

static void name_machines(const struct workspace *d)
{
	char name[LIMIT_TEXT_BYTES];

	talk_say(TALK_PLAIN, "These voting machines have been set up:");
	for (size_t i = 0; i < d->files.count; i++)
		if (turn_is_new_machine(d, &d->files.items[i])) {
			name_machine(name, &d->people, d->files.items[i].is.number);
			if (needs_check_number(d, &d->files.items[i].is))
				talk_say(TALK_LIST, "    %s, check number %s", name,
				         comparison_check_number(&d->files.items[i].is).text);
			else
				talk_say(TALK_LIST, "    %s", name);
		}
}

void guided_list_machines(const struct workspace *d)
{
	name_machines(d);
	talk_gap();
	if (!guided_knows_machines(d))
		talk_say(TALK_WAIT,
		         "An approval cannot be taken back. First look at each machine's own "
		         "screen, or call whoever set it up. If it does not show this number, somebody "
		         "else has used its invitation: do not agree, and type invite.");
	talk_say(TALK_PLAIN, "You are about to approve these machines for voting.");
}

enum status guided_approve_machines(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st = ST_OK;

	for (size_t i = 0; i < d->files.count && st == ST_OK; i++)
		if (turn_is_new_machine(d, &d->files.items[i]))
			st = admit(s, &d->files.items[i].is, fault);
	if (st == ST_OK)
		talk_say(TALK_OK, "The voting machines are approved.");
	return st;
}

/* A known machine leaves nothing to compare: the organiser chose it when she paired it, or sent
 * this further vote.  Without kept words, she is asked all the same. */
static enum status admit_machines(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st;

	if (d->params->phase == PHASE_ENROL && guided_knows_machines(d) &&
	    (keyring_open_for_draft(s, d->manifest) ||
	     (keyring_is_unlocked(s) && keyring_open_kept(s, KEPT_FOR_SET_UP, NULL)))) {
		name_machines(d);
		return guided_approve_machines(s, fault);
	}
	guided_list_machines(d);
	return (st = keyring_consent(s, fault)) == ST_OK ? guided_approve_machines(s, fault) : st;
}

enum status guided_admit(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool has_machines = false, has_gateways = false;
	enum status st;

	if (d->params->phase == PHASE_ENROL) {
		if ((st = save_ceremony_record(d, fault)) != ST_OK)
			return st;
		if (!d->transport.is_network) /* there, it lies beside the poster */
			talk_say(TALK_OK, "The record of the key ceremony is on the white USB drive, in the "
			         "folder \"1-to-print\".");
	}
	for (size_t i = 0; i < d->files.count; i++)
		has_machines = has_machines || turn_is_new_machine(d, &d->files.items[i]);
	if ((has_machines && (st = admit_machines(s, fault)) != ST_OK) ||
	    (!d->transport.is_network &&
	     (st = guided_admit_gateways(s, &has_gateways, fault)) != ST_OK))
		return st;
	return has_machines || has_gateways ? ST_OK : ST_AGAIN;
}

/* --- the result ------------------------------------------------------------------------------ */

static enum status print_tables(const struct workspace *d, struct fault *fault)
{
	char *text = NULL;
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = guided_table(&text, &len, d->audit.election);

	if (st == ST_OK)
		st = file_set_print(&d->files, "result.csv", text, len, fault);
	free(text);
	if (st == ST_OK && (st = guided_workbook(&bytes, &len, d->audit.election)) == ST_OK)
		st = file_set_print(&d->files, "result.xlsx", bytes, len, fault);
	free(bytes);
	return st == ST_NO_MEMORY ? fault_set(fault, st, "not enough memory") : st;
}

static enum status save_minutes(const struct workspace *d, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = print_minutes(&bytes, &len, d->manifest, d->chain.path, pdf_local_size(),
	                               fault);

	if (st == ST_OK)
		st = guided_write_public(d, "minutes.pdf", bytes, len, fault);
	free(bytes);
	return st;
}

static enum status print_result(const struct workspace *d, struct fault *fault)
{
	const struct print_options options = { .size = pdf_local_size() };
	uint8_t *bytes;
	size_t len;
	enum status st = print_sheet(&bytes, &len, &d->audit, &d->chronicle, &options, fault);

	if (st == ST_OK)
		st = file_set_print(&d->files, "result.pdf", bytes, len, fault);
	free(bytes);
	return st;
}

bool guided_has_result(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];

	return d->due.act == DUE_NOTHING &&
	       file_join(path, sizeof(path), d->files.folder, "1-to-print/result.pdf") == ST_OK &&
	       file_is_there(path);
}

enum status guided_result(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st;

	if (d->audit.verdict == AUDIT_GOOD)
		talk_say(TALK_OK, "All checks passed.");
	else
		talk_say(TALK_WAIT, "No errors were found, but the record of the election is not complete "
		         "yet.");
	if (!d->transport.is_network) /* there, the screen of `kalpis join` has it */
		pages_result(d->audit.election);
	if ((st = print_tables(d, fault)) == ST_OK && (st = print_result(d, fault)) == ST_OK &&
	    (st = save_minutes(d, fault)) == ST_OK && !d->transport.is_network)
		talk_say(TALK_OK, "The result is on the white USB drive, in the folder \"1-to-print\": a "
		         "sheet for the notice board, a spreadsheet for the press, and the minutes.");
	if (st != ST_OK)
		return st;
	guided_page(d);
	if (platform()->chooser == NULL && !d->transport.is_network)
		talk_say(TALK_PLAIN, "Once nothing more needs to be put on record, ask the people who run "
		         "the servers to stop them with the command \"kalpis\".");
	return ST_OK;
}
