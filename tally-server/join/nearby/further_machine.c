/*
 * further_machine.c: the organiser's dialogue for another voting machine, and how the others accept
 * her longer list of people (further_machine.h).
 */
#include "tally-server/join/nearby/further_machine.h"

#include "common/prompt/answer.h"
#include "common/text/fold.h"
#include "common/text/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- every member ---------------------------------------------------------------------------- */

static enum status pin(const struct member_files *held, const uint8_t *people, size_t people_len)
{
	struct bundle_file file;
	struct reader r;
	char *bytes = NULL;
	size_t len;
	FILE *list = open_memstream(&bytes, &len);
	enum status st;

	if (list == NULL)
		return ST_NO_MEMORY;
	member_files_append(list, people, people_len);
	reader_init(&r, held->pinned.bytes, held->pinned.len);
	while (bundle_next_file(&r, &file) == ST_OK)
		if (file.is.kind != WORKFLOW_FILE_PEOPLE)
			member_files_append(list, file.bytes, file.len);
	st = fclose(list) != 0 ?
	         ST_NO_MEMORY :
	         member_update(member_path(held->member, MEMBER_PINNED).text, bytes, len);
	free(bytes);
	return st;
}

/* A computer that slept through the close still learns the names of machines that the chain has. */
static bool is_in_time(const struct workspace *d, unsigned int machines)
{
	struct params_device known;

	for (unsigned int n = 1; n <= machines; n++)
		if (people_find(&d->people, PERSON_MACHINE, n) == NULL &&
		    election_device(d->audit.election, n - 1, &known) == ST_OK)
			return true;
	return turn_takes_machines(d);
}

void further_machine_follow(const struct snapshot *s)
{
	const struct bundle *b = &s->held.bundle[SLOT_ORGANISER];
	struct bundle_file pinned, offered;
	unsigned int machines;

	if (s->has_workspace && s->workspace.has_chain &&
	    snapshot_find_file(&pinned, s->held.pinned.bytes, s->held.pinned.len,
	                       WORKFLOW_FILE_PEOPLE) &&
	    snapshot_find_file(&offered, b->files, b->files_len, WORKFLOW_FILE_PEOPLE) &&
	    people_appends_machines(&machines, &pinned.is, &offered.is) &&
	    is_in_time(&s->workspace, machines))
		(void)pin(&s->held, offered.bytes, offered.len);
}

/* --- the organiser --------------------------------------------------------------------------- */

/* A newcomer begins in the first vote, so that vote's list of people must have its place. */
bool further_machine_is_possible(const struct snapshot *s)
{
	const struct person *first = people_find(&s->workspace.people, PERSON_MACHINE, 1);

	return s->held.pinned.len > 0 && turn_takes_machines(&s->workspace) && first != NULL &&
	       s->workspace.manifest->previous.number == 0 && !people_is_gateway(first) &&
	       people_find(&s->workspace.people, PERSON_MACHINE, PEOPLE_MACHINES) == NULL;
}

static bool is_taken(const struct people *people, const char *name)
{
	for (const struct person *p = people->list; p < people->list + people->count; p++)
		if (p->role == PERSON_MACHINE && fold_is_same(p->name, name))
			return true;
	return false;
}

/* Leaves the name empty if the organiser goes back. */
static enum status ask_place(char name[static TALK_LINE], const struct people *people)
{
	enum status st;

	while ((st = talk_ask(name, "Where will the new voting machine be? To go back, press Enter")) ==
	           ST_OK &&
	       name[0] != '\0') {
		if (answer_is_secret(name))
			continue;
		if (text_check(name, strlen(name), LIMIT_TEXT_BYTES) != ST_OK ||
		    people_is_gateway(&(struct person){ .role = PERSON_MACHINE, .name = name }))
			talk_say(TALK_WAIT, "Please type the name of a place, such as Library.");
		else if (is_taken(people, name))
			talk_say(TALK_WAIT, "There is already a voting machine with this name.");
		else
			break;
	}
	return st;
}

/* Her own files come first.  If she pinned the list and then failed, nobody else would get it. */
static enum status append(struct snapshot *s, const char *name, struct fault *fault)
{
	struct file_set *files = &s->workspace.files;
	char *text;
	size_t len;
	enum status st = people_add_machine(
		&text, &len, file_set_find(files, WORKFLOW_FILE_PEOPLE, PERSON_OFFICER, 1), name);

	if (st == ST_OK)
		st = file_set_add(files, WORKFLOW_FILE_PEOPLE, PERSON_OFFICER, 1, text, len);
	free(text);
	if (st != ST_OK)
		return fault_set(fault, st, "the list of people cannot be made: %s", fault_reason(st));
	st = workspace_save(&s->workspace, fault);
	for (const struct held_file *f = files->items; st == ST_OK && f < files->items + files->count;
	     f++)
		if (!f->is_gone && f->is.kind == WORKFLOW_FILE_PEOPLE)
			st = member_written(s->member, pin(&s->held, f->bytes, f->len), fault);
	return st;
}

enum status further_machine_ask(struct notices *messages, const struct role *organiser,
                                struct fault *fault)
{
	char name[TALK_LINE];
	struct snapshot *s;
	enum status st;

	if (ask_place(name, &organiser->now->workspace.people) != ST_OK)
		return talk_interrupted(fault);
	if (name[0] == '\0')
		return ST_OK;
	if ((s = snapshot_load(&organiser->member)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = snapshot_open(s, "files", false, fault)) == ST_OK && !further_machine_is_possible(s))
		notices_add(messages, TALK_WAIT, "The polls have closed, so no machine was added.");
	else if (st == ST_OK && (st = append(s, name, fault)) == ST_OK)
		notices_add(messages, TALK_OK,
		            "The voting machine \"%s\" has been added, and can now join.", name);
	snapshot_free(s);
	return st;
}
