/*
 * changes.c: reads and writes the requests to change a member's voting card.
 *
 * The file `changes/N` holds the time of request N, the member's number, and the flags is_urgent,
 * is_removal, is_hosted and is_letter; earlier releases wrote fewer. All requests up to the number
 * in `changes-done` are done. A request that was done ahead of older ones is marked by the file
 * `changes/done-N`.
 */
#include "tally-server/hosted/election/state/changes.h"

#include "common/base/alloc.h"

#include <stdlib.h>

enum { HOUR = 60, DAY = 24 * HOUR, HOSTED_BATCH = 5 };

static bool is_done_early(const struct election_dir *dir, unsigned int number)
{
	return dir_has(&dir->work, FORMAT(STATE_CHANGE_DONE, number));
}

enum status changes_read(struct changes *out, const struct election_dir *dir, struct fault *fault)
{
	const unsigned int first = (unsigned int)dir_number(&dir->work, STATE_CHANGES_DONE) + 1;

	*out = (struct changes){ .next = first };
	while (dir_has(&dir->work, FORMAT(STATE_CHANGE, out->next)))
		out->next++;
	if ((out->at = alloc_zero(out->next - first + 1, sizeof(*out->at))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (unsigned int number = first; number < out->next; number++) {
		struct change *c = &out->at[out->count];
		char text[64], *at = text;

		if (is_done_early(dir, number))
			continue;
		(void)dir_get(&dir->work, text, sizeof(text), FORMAT(STATE_CHANGE, number));
		c->number = number;
		c->asked = strtoull(at, &at, 10);
		c->member = strtoul(at, &at, 10);
		c->is_urgent = strtoul(at, &at, 10) != 0;
		c->is_removal = strtoul(at, &at, 10) != 0;
		c->is_hosted = strtoul(at, &at, 10) != 0;
		c->is_letter = strtoul(at, &at, 10) != 0;
		out->count++;
	}
	return ST_OK;
}

void changes_free(struct changes *list)
{
	free(list->at);
	*list = (struct changes){ .at = NULL };
}

const struct change *changes_find(const struct changes *list, size_t member)
{
	for (size_t i = list->count; i > 0; i--)
		if (list->at[i - 1].member == member)
			return &list->at[i - 1];
	return NULL;
}

enum status changes_save(struct changes *list, const struct election_dir *dir,
                         struct change *change, struct fault *fault)
{
	if (change->number == 0)
		change->number = list->next++;
	return dir_put(&dir->work, fault, FORMAT(STATE_CHANGE, change->number),
	               "%llu %zu %d %d %d %d", (unsigned long long)change->asked, change->member,
	               change->is_urgent, change->is_removal, change->is_hosted, change->is_letter);
}

enum status changes_finish(const struct election_dir *dir, unsigned int number, struct fault *fault)
{
	unsigned int done = (unsigned int)dir_number(&dir->work, STATE_CHANGES_DONE);
	enum status st;

	if (number == done + 1) {
		for (done++; is_done_early(dir, done + 1);)
			done++;
		st = dir_put(&dir->work, fault, STATE_CHANGES_DONE, "%u", done);
	} else {
		st = dir_mark(&dir->work, fault, FORMAT(STATE_CHANGE_DONE, number));
	}
	if (st == ST_OK)
		dir_empty(&dir->work, FORMAT(STATE_CHANGE_RESERVE, number));
	return st;
}

uint64_t changes_due(const struct change *change, uint64_t closes)
{
	const uint64_t asked = change->asked;

	if (change->is_urgent || closes < asked + HOUR)
		return asked;
	if (change->is_hosted)
		return asked + (closes - asked) % HOSTED_BATCH;
	return asked + (closes - asked) % (closes - asked < DAY ? HOUR : DAY);
}

bool changes_has_card(const struct election_dir *dir, size_t member)
{
	return member <= dir_number(&dir->work, STATE_ENROLLED) ||
	       dir_has(&dir->work, FORMAT(STATE_MEMBER_CARD, member));
}

uint32_t changes_left(const struct changes *list, const struct election_dir *dir,
                      const struct election *e)
{
	struct election_day day;
	uint32_t left;

	election_day(e, &day);
	left = election_manifest(e)->day.card_changes[CARD_LOST - 1] - day.card_changes[CARD_LOST - 1];
	for (size_t i = 0; i < list->count && left > 0; i++)
		left -= changes_has_card(dir, list->at[i].member);
	return left;
}
