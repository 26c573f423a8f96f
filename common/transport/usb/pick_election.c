/*
 * pick_election.c: lists the available elections, and asks only if there is more than one.
 */
#include "common/transport/usb/pick_election.h"

#include "common/base/file.h"
#include "common/desk/talk.h"
#include "common/desk/workflow.h"

#include <stdio.h>
#include <string.h>

struct list {
	uint8_t workflow_id[WORKFLOWS_MAX][WORKFLOW_ID_BYTES]; /* each election's workflow id */
	size_t count;
};

static bool has(const struct list *l, const uint8_t *workflow_id)
{
	for (size_t i = 0; i < l->count; i++)
		if (memcmp(l->workflow_id[i], workflow_id, WORKFLOW_ID_BYTES) == 0)
			return true;
	return false;
}

static bool is_unfinished(const struct workspace *d)
{
	return !d->has_chain || d->due.act < DUE_NOTHING;
}

static void label_with_id(char out[static PICK_ELECTION_TITLE], const struct workspace *d)
{
	(void)snprintf(out, PICK_ELECTION_TITLE, "%s (%02X%02X)", d->people.title,
	               d->files.workflow_id[0], d->files.workflow_id[1]);
}

/* Does another election in this list have the title of d? */
static bool has_namesake(const struct list *l, const struct workspace *d, const char *root,
                         const char *home)
{
	struct fault none = { 0 };
	bool is_found = false;

	for (size_t i = 0; i < l->count && !is_found; i++) {
		struct workspace other;

		if (memcmp(l->workflow_id[i], d->files.workflow_id, WORKFLOW_ID_BYTES) == 0)
			continue;
		is_found = workspace_peek(&other, root, home, l->workflow_id[i], &none) == ST_OK &&
		           strcmp(other.people.title, d->people.title) == 0;
		workspace_close(&other);
	}
	return is_found;
}

void pick_election_label(char out[static PICK_ELECTION_TITLE], const struct workspace *d)
{
	char home[LIMIT_PATH_BYTES];
	struct list all = { .count = 0 };

	if (file_join(home, sizeof(home), d->home, "..") == ST_OK)
		all.count = workspace_list(all.workflow_id, "", home);
	if (has_namesake(&all, d, "", home))
		label_with_id(out, d);
	else
		(void)snprintf(out, PICK_ELECTION_TITLE, "%s", d->people.title);
}

static enum status ask(uint8_t out[static WORKFLOW_ID_BYTES], const struct list *l,
                       const char *root, const char *home)
{
	struct fault none = { 0 };
	unsigned int chosen;
	enum status st;

	talk_say(TALK_PLAIN, "There is more than one election:");
	for (unsigned int i = 0; i < l->count; i++) {
		char label[PICK_ELECTION_TITLE] = "?", stage[WORKFLOW_STAGE] = "";
		struct workspace d;

		if (workspace_open(&d, root, home, l->workflow_id[i], &none) == ST_OK)
			workflow_stage(stage, &d);
		if (d.people.title != NULL && has_namesake(l, &d, root, home))
			label_with_id(label, &d);
		else if (d.people.title != NULL)
			pick_election_label(label, &d);
		talk_say(TALK_LIST, "%u  %s. %s", i + 1, label, stage);
		workspace_close(&d);
	}
	st = talk_choose(&chosen, (unsigned int)l->count, "Type the number of the election you want. "
	                 "If it is not listed, press Enter");
	if (st == ST_OK && chosen > 0)
		memcpy(out, l->workflow_id[chosen - 1], WORKFLOW_ID_BYTES);
	return st == ST_OK && chosen == 0 ? ST_DENIED : st;
}

/* Picks the only election in the list, or asks the user if there are several. */
static enum status take(uint8_t out[static WORKFLOW_ID_BYTES], const struct list *l,
                        const char *root, const char *home)
{
	if (l->count == 0)
		return ST_NOT_FOUND;
	if (l->count > 1)
		return ask(out, l, root, home);
	memcpy(out, l->workflow_id[0], WORKFLOW_ID_BYTES);
	return ST_OK;
}

enum status pick_election_on(uint8_t out[static WORKFLOW_ID_BYTES], const char *root,
                             const char *home)
{
	struct list here, known, both = { .count = 0 };

	here.count = workspace_list(here.workflow_id, root, home);
	known.count = workspace_list(known.workflow_id, "", home);
	for (size_t i = 0; i < here.count; i++)
		if (has(&known, here.workflow_id[i]))
			memcpy(both.workflow_id[both.count++], here.workflow_id[i], WORKFLOW_ID_BYTES);
	return take(out, both.count == 1 ? &both : &here, root, home);
}

static void list_unfinished(struct list *out, const struct list *all, const char *home)
{
	struct fault none = { 0 };

	out->count = 0;
	for (size_t i = 0; i < all->count; i++) {
		struct workspace d;

		if (workspace_open(&d, "", home, all->workflow_id[i], &none) == ST_OK && is_unfinished(&d))
			memcpy(out->workflow_id[out->count++], all->workflow_id[i], WORKFLOW_ID_BYTES);
		workspace_close(&d);
	}
}

enum status pick_election_at_home(uint8_t out[static WORKFLOW_ID_BYTES], const char *home)
{
	struct list all, left = { .count = 0 };

	all.count = workspace_list(all.workflow_id, "", home);
	if (all.count > 1)
		list_unfinished(&left, &all, home);
	return take(out, left.count > 0 ? &left : &all, "", home);
}

enum status pick_election_unfinished(uint8_t out[static WORKFLOW_ID_BYTES], const char *home)
{
	struct list all, left;

	all.count = workspace_list(all.workflow_id, "", home);
	list_unfinished(&left, &all, home);
	return take(out, &left, "", home);
}

/* Was `earlier` signed but never started, and d begun again under the same title? */
static bool is_first_attempt(const struct workspace *earlier, const struct workspace *d)
{
	return earlier->has_chain && earlier->chain.height == 0 && !d->has_chain &&
	       strcmp(earlier->people.title, d->people.title) == 0;
}

void pick_election_other(char out[static PICK_ELECTION_TITLE], const struct workspace *d,
                         const char *home, const enum person_role *roles)
{
	struct fault none = { 0 };
	struct list all;

	out[0] = '\0';
	all.count = workspace_list(all.workflow_id, "", home);
	for (size_t i = 0; i < all.count && out[0] == '\0'; i++) {
		struct workspace other;

		if (memcmp(all.workflow_id[i], d->files.workflow_id, WORKFLOW_ID_BYTES) == 0)
			continue;
		if (workspace_open(&other, "", home, all.workflow_id[i], &none) == ST_OK &&
		    is_unfinished(&other) && !is_first_attempt(&other, d) &&
		    workflow_known(&other, roles) != NULL) {
			if (strcmp(other.people.title, d->people.title) == 0)
				label_with_id(out, &other);
			else
				pick_election_label(out, &other);
		}
		workspace_close(&other);
	}
}
