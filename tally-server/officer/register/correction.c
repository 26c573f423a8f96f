/*
 * correction.c: compares the issued cards with a corrected list of voters by sorting and merging
 * both, and splits the resulting change to the roll into transactions.
 */
#include "tally-server/officer/register/correction.h"

#include "common/base/alloc.h"
#include "common/define/credential.h"

#include <stdlib.h>
#include <string.h>

/* --- matching the two lists ------------------------------------------------------------------ */

static int compare(const struct voter *a, const struct voter *b)
{
	if (a->style != b->style)
		return a->style < b->style ? -1 : 1;
	if (a->weight != b->weight)
		return a->weight < b->weight ? -1 : 1;
	return strcmp(a->note, b->note);
}

static int compare_pointers(const void *a, const void *b)
{
	const struct voter *x = *(const struct voter *const *)a, *y = *(const struct voter *const *)b;
	int order = compare(x, y);

	return order != 0 ? order : (x->line > y->line) - (x->line < y->line);
}

/* Returns pointers to the voters, sorted by style, weight, note and line number, or NULL if memory
 * runs out. The caller frees the array. */
static const struct voter **sorted(const struct voters *v)
{
	const size_t size = sizeof(v->list);   /* NOLINT(bugprone-sizeof-expression): of a pointer */
	const struct voter **list = alloc_zero(v->count + 1, size);

	if (list == NULL)
		return NULL;
	for (size_t i = 0; i < v->count; i++)
		list[i] = &v->list[i];
	qsort(list, v->count, size, compare_pointers);
	return list;
}

/* Counts the consecutive entries, starting at `from`, that are equal to `like`. */
static size_t run_length(const struct voter *const *list, size_t from, size_t count,
                         const struct voter *like)
{
	size_t at = from;

	while (at < count && compare(list[at], like) == 0)
		at++;
	return at - from;
}

struct lists {
	const struct manifest *m;
	const struct voters *issued;
	const struct voters *voters;
	const struct voter **old;       /* sorted */
	const struct voter **new;
};

static enum status refuse_fewer(const struct lists *l, const struct voter *like, size_t had,
                                size_t has, struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "there were %zu voters with the line \"%s %u%s%s\", and now "
	                "there are %zu",
	                had, l->m->styles[like->style].id, like->weight,
	                like->note[0] == '\0' ? "" : " ", like->note, has);
	fault_why(fault, "It is not possible to tell whose card should be cancelled.");
	fault_next(fault, "Add a different note to each of these lines, in both lists.");
	return ST_FORMAT;
}

/* Rejects a table without voter numbers, in which a removed voter and an added one could not be
 * told apart. */
static enum status check_numbers(const struct lists *l, struct fault *fault)
{
	if (l->voters->table == NULL || l->voters->columns.at[COLUMN_NUMBER] != COLUMNS_NONE)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "the list has no voter numbers, so cards cannot be matched "
	                "to voters");
	fault_why(fault, "People who were removed could still vote, and people who were added could "
	          "not.");
	fault_next(fault, "If the cards were made with a column that identifies each voter, name it, "
	           "for example: --number-column Email");
	return ST_FORMAT;
}

/* Merges the two sorted lists, one run of equal entries at a time, and marks the cards to keep and
 * the voters to add. */
static enum status match(struct correction *c, const struct lists *l, struct fault *fault)
{
	size_t i = 0, k = 0;

	while (i < l->issued->count || k < l->voters->count) {
		const struct voter *like = k < l->voters->count ? l->new[k] : l->old[i];
		size_t had, has;

		if (i < l->issued->count && compare(l->old[i], like) < 0)
			like = l->old[i];
		had = run_length(l->old, i, l->issued->count, like);
		has = run_length(l->new, k, l->voters->count, like);
		if (has > 0 && has < had)
			return refuse_fewer(l, like, had, has, fault);
		for (size_t j = 0; j < had; j++)
			c->is_kept[l->old[i + j] - l->issued->list] = has > 0;
		for (size_t j = had; j < has; j++)
			c->is_new[l->new[k + j] - l->voters->list] = true;
		c->added += has > had ? has - had : 0;
		i += had;
		k += has;
	}
	return ST_OK;
}

/* --- the roll -------------------------------------------------------------------------------- */

struct card_slot {
	uint64_t print;   /* the card's fingerprint */
	uint32_t at;      /* its position on the roll */
	bool is_issued;
};

static int compare_cards(const void *a, const void *b)
{
	const struct card_slot *x = a, *y = b;

	return (x->print > y->print) - (x->print < y->print);
}

static struct card_slot *list_cards(const struct roll *roll)
{
	struct card_slot *list = alloc_zero((size_t)roll->count + 1, sizeof(*list));
	const struct manifest *m = roll->manifest;
	struct roll_entry entry;

	for (uint32_t i = 0; list != NULL && i < roll->count; i++) {
		roll_at(roll, i, &entry);
		list[i] = (struct card_slot){ .at = i, .print = credential_fingerprint(
			m->election_id, entry.key, group_element_len(m->suite)) };
	}
	if (list != NULL)
		qsort(list, roll->count, sizeof(*list), compare_cards);
	return list;
}

static enum status strike(struct correction *c, const struct roll *roll,
                          const struct voters *issued, struct fault *fault)
{
	struct card_slot *cards = list_cards(roll);
	enum status st = cards == NULL ? ST_NO_MEMORY : ST_OK;

	for (size_t i = 0; st == ST_OK && i < issued->count; i++) {
		const struct card_slot wanted = { .print = issued->list[i].print };
		struct card_slot *found = bsearch(&wanted, cards, roll->count, sizeof(*cards),
		                                  compare_cards);

		if (found == NULL || found->is_issued) {
			st = ST_ROLL;
			break;
		}
		found->is_issued = true;
		c->is_struck[found->at] = !c->is_kept[i];
		c->struck += c->is_kept[i] ? 0 : 1;
	}
	free(cards);
	if (st == ST_OK && issued->count == roll_voters(roll))
		return ST_OK;
	if (st == ST_NO_MEMORY)
		return fault_set(fault, st, "not enough memory");
	(void)fault_set(fault, ST_ROLL, "the issued cards do not match the published roll");
	fault_why(fault, "A card that is cancelled by mistake cannot be restored.");
	fault_next(fault, "Use the latest issued.txt from enrol or correct-roll, and an up-to-date "
	           "archive.");
	return ST_ROLL;
}

enum status correction_make(struct correction *c, const struct roll *roll,
                            const struct voters *issued, const struct voters *voters,
                            struct fault *fault)
{
	struct lists l = { .m = roll->manifest, .issued = issued, .voters = voters,
	                   .old = sorted(issued), .new = sorted(voters) };
	enum status st;

	*c = (struct correction){
		.is_struck = alloc_zero((size_t)roll->count + 1, sizeof(bool)),
		.is_kept = alloc_zero(issued->count + 1, sizeof(bool)),
		.is_new = alloc_zero(voters->count + 1, sizeof(bool)),
	};
	if (l.old == NULL || l.new == NULL || c->is_struck == NULL || c->is_kept == NULL ||
	    c->is_new == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	else if ((st = check_numbers(&l, fault)) == ST_OK && (st = match(c, &l, fault)) == ST_OK)
		st = strike(c, roll, issued, fault);
	free(l.old);
	free(l.new);
	return st;
}

void correction_free(struct correction *c)
{
	free(c->is_struck);
	free(c->is_kept);
	free(c->is_new);
	*c = (struct correction){ 0 };
}

/* --- splitting a change into transactions ---------------------------------------------------- */

size_t correction_part_max(const struct group *g)
{
	size_t room = (LIMIT_TX_BYTES - 1024) / (group_element_len(g) + roll_entry_len(g));

	return room < LIMIT_ROLL_CHUNK ? room : LIMIT_ROLL_CHUNK;
}

/* Returns how many of count items remain from index `from` on, limited to `most`. */
static size_t slice(size_t count, size_t from, size_t most)
{
	size_t left = count > from ? count - from : 0;

	return left < most ? left : most;
}

struct draft_change correction_part(const struct group *g, const struct draft_change *whole,
                                    size_t part, size_t most)
{
	size_t from = part * most;
	struct draft_change c = {
		.struck_count = slice(whole->struck_count, from, most),
		.added_count = slice(whole->added_count, from, most),
	};

	if (c.struck_count > 0)
		c.struck = whole->struck + from * group_element_len(g);
	if (c.added_count > 0)
		c.added = whole->added + from * roll_entry_len(g);
	return c;
}
