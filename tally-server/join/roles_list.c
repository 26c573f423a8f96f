/*
 * roles_list.c: groups this computer's members into elections (roles_list.h).
 */
#include "tally-server/join/roles_list.h"

#include <stdlib.h>
#include <string.h>

/* Folders that were made within one second are listed in any order. */
static void put_organiser_first(struct member *members, size_t count, size_t index)
{
	const struct member first = members[index];

	for (size_t i = index + 1; i < count; i++)
		if (members[i].slot == SLOT_ORGANISER &&
		    memcmp(members[i].workflow_id, first.workflow_id, sizeof(first.workflow_id)) == 0) {
			members[index] = members[i];
			members[i] = first;
			return;
		}
}

void roles_list_open(struct roles_list *list, const char *home)
{
	*list = (struct roles_list){ .locks = { -1, -1 } };
	list->count = member_list(&list->members, home);
	for (size_t i = 0; i < list->count; i++)
		if (member_has_election(&list->members[i]))
			put_organiser_first(list->members, list->count, i);
}

bool roles_list_begins(const struct roles_list *list, size_t index)
{
	return member_has_election(&list->members[index]) && !list->is_second_role[index];
}

static enum status add_role(struct roles_list *list, const struct member *m, struct fault *fault)
{
	const size_t i = list->loaded.count++;
	struct role *r = &list->loaded.role[i];
	const enum status st = member_wait_for_lock(&list->locks[i],
	                                            member_path(m, MEMBER_WORK "/status.lock").text);

	r->member = *m;
	return st == ST_OK ? roles_load(r, "status", fault) : member_locked(m, st, fault);
}

enum status roles_list_load(struct roles_list *list, size_t index, struct fault *fault)
{
	struct roles *all = &list->loaded;
	enum status st;

	roles_list_unload(list);
	st = add_role(list, &list->members[index], fault);
	for (size_t i = index + 1; i < list->count && st == ST_OK && all->count == 1; i++)
		if (all->role[0].member.slot == SLOT_ORGANISER &&
		    roles_belong_together(&all->role[0], &list->members[i])) {
			list->is_second_role[i] = true;
			st = add_role(list, &list->members[i], fault);
		}
	if (st == ST_OK)
		roles_survey(all);
	return st;
}

void roles_list_unlock(struct roles_list *list)
{
	for (size_t i = 0; i < ROLES_MAX; i++) {
		file_unlock(list->locks[i]);
		list->locks[i] = -1;
	}
}

void roles_list_unload(struct roles_list *list)
{
	roles_free(&list->loaded);
	list->loaded.count = 0;
	roles_list_unlock(list);
}

void roles_list_close(struct roles_list *list)
{
	roles_list_unload(list);
	free(list->members);
	list->members = NULL;
}
