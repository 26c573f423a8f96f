/*
 * guided_same_members.c: finds the members of a further vote in the registrar's lists and the rolls
 * of the earlier ones (guided_next.h).
 */
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/member/role_program.h"
#include "common/office/office.h"
#include "common/transport/network/votes.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/guided/guided_next.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* One vote that had a roll. */
struct source {
	unsigned int vote;
	const struct election *election;
	struct voters issued;
	char names[LIMIT_PATH_BYTES];
};

/* --- the list that belongs to a roll --------------------------------------------------------- */

static int compare_prints(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

/* Are these the roll's cards, except for those that were replaced or added during the vote? */
static bool is_on_roll(const struct voters *issued, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	uint64_t *prints = alloc_zero(roll->count + 1, sizeof(*prints));
	struct election_late_voters late;
	struct election_day day;
	struct roll_entry entry;
	size_t missing = 0;

	if (prints == NULL)
		return false;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		prints[i] = credential_fingerprint(m->election_id, entry.key, group_element_len(m->suite));
	}
	qsort(prints, roll->count, sizeof(*prints), compare_prints);
	for (size_t i = 0; i < issued->count; i++)
		missing += bsearch(&issued->list[i].print, prints, roll->count, sizeof(*prints),
		                   compare_prints) == NULL;
	free(prints);
	election_day(e, &day);
	election_late_voters(e, &late);
	return missing <= day.card_changes[CARD_LOST - 1] &&
	       issued->count + late.given == roll_voters(roll);
}

/* The newest correction may never have reached the chain. */
static bool find_list(struct source *s)
{
	const struct member then = votes_member(role_program_files()->member, s->vote);
	struct workspace *old = alloc_zero(1, sizeof(*old)); /* only its home is used */
	char path[LIMIT_PATH_BYTES];
	bool is_found = false;

	if (old == NULL)
		return false;
	memcpy(old->home, member_home_file(&then, PROGRAM_PERSON, ".").text, sizeof(old->home));
	for (unsigned int nth = guided_folders(old); nth > 0 && !is_found; nth--) {
		voters_free(&s->issued);
		is_found = guided_file(path, old, nth, FOLDER_ISSUED) == ST_OK &&
		           voters_read_issued(&s->issued, election_manifest(s->election), path,
		                              &(struct fault){ .st = ST_OK }) == ST_OK &&
		           is_on_roll(&s->issued, s->election) &&
		           guided_file(s->names, old, nth, FOLDER_NAMES) == ST_OK;
	}
	free(old);
	return is_found;
}

/* --- collecting ------------------------------------------------------------------------------ */

static enum status add(struct same_members *all, struct voter v, struct fault *fault)
{
	const size_t count = all->holders.count;
	char **notes = realloc((void *)all->notes, (count + 1) * sizeof(*notes));
	enum status st;

	if (notes != NULL)
		all->notes = notes;
	if (notes == NULL || (v.note = notes[count] = strdup(v.note)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	v.line = (unsigned int)count + 1;
	v.print = 0;
	if ((st = voters_add(&all->holders, &v, fault)) != ST_OK)
		free(notes[count]);
	return st;
}

/* All late places of a style have the same weight. */
static enum status add_style(struct same_members *all, const struct source *s, uint16_t style,
                             struct fault *fault)
{
	const struct roll *roll = election_roll(s->election);
	const uint16_t own = manifest_find_style(roll->manifest, all->first->styles[style].id);
	uint64_t count = 0, weight = 0;
	struct roll_entry entry;
	char note[VOTERS_NOTE_MAX + 1];
	enum status st = ST_OK;

	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (entry.style == own && !roll_is_vacant(roll, i)) {
			count++;
			weight += entry.weight;
		}
	}
	for (size_t i = 0; i < s->issued.count && st == ST_OK; i++) {
		struct voter v = s->issued.list[i];

		if (v.style != own)
			continue;
		if (count == 0 || weight < v.weight)
			return ST_NOT_FOUND;
		count--;
		weight -= v.weight;
		v.style = style;
		all->has_bag |= bag_serial(v.note) != NULL;
		st = add(all, v, fault);
	}
	for (uint64_t i = 0; i < count && st == ST_OK; i++) {
		(void)snprintf(note, sizeof(note), "late %u-%u", s->vote, ++all->late);
		st = add(all,
		         (struct voter){
					 .style = style, .weight = (uint32_t)(weight / count), .note = note },
		         fault);
	}
	return st;
}

/* Adds the styles that are still wanted and that this vote had. */
static enum status add_vote(struct same_members *all, bool is_wanted[static LIMIT_STYLES],
                            const struct election *e, unsigned int vote, struct fault *fault)
{
	struct source s = { .vote = vote, .election = e };
	bool has_list = false;
	enum status st = ST_OK;

	for (uint16_t i = 0; i < all->first->styles_len && election_roll(e) != NULL && st == ST_OK;
	     i++) {
		if (!is_wanted[i] ||
		    manifest_find_style(election_manifest(e), all->first->styles[i].id) == MANIFEST_NONE)
			continue;
		has_list = has_list || find_list(&s);
		st = has_list ? add_style(all, &s, i, fault) : ST_NOT_FOUND;
		is_wanted[i] = false;
	}
	if (has_list && file_is_there(s.names))
		memcpy(all->names, s.names, sizeof(s.names));
	voters_free(&s.issued);
	return st;
}

static enum status add_earlier_vote(struct same_members *all, bool is_wanted[static LIMIT_STYLES],
                                    unsigned int vote, struct fault *fault)
{
	const struct member *m = role_program_files()->member;
	struct audit a;
	enum status st = office_archive(&a, member_path(m, VOTES_EARLIER_ARCHIVE, vote).text, NULL,
	                                fault);

	if (st == ST_OK)
		st = add_vote(all, is_wanted, a.election, vote, fault);
	audit_free(&a);
	return st;
}

static bool has_any(const bool is_wanted[static LIMIT_STYLES])
{
	return memchr(is_wanted, true, LIMIT_STYLES) != NULL;
}

/* Serial numbers are those of the first vote, so that they fit a pack that was printed ahead. */
static enum status fill_bag(struct same_members *all, struct fault *fault)
{
	uint32_t count[LIMIT_STYLES] = { 0 };

	for (size_t i = 0; i < all->holders.count; i++) {
		count[all->holders.list[i].style]++;
		free(all->notes[i]);
	}
	free((void *)all->notes);
	all->notes = NULL;
	voters_free(&all->holders);
	return bag_fill(&all->holders, all->first, count, fault);
}

enum status guided_same_members(struct same_members *out, const struct workspace *d, bool for_pack,
                                struct fault *fault)
{
	const struct member *m = role_program_files()->member;
	unsigned int vote = votes_number(m);
	bool is_wanted[LIMIT_STYLES] = { false };
	enum status st = ST_OK;

	*out = (struct same_members){ .first = votes_manifest(m, 1) };
	if (out->first == NULL)
		return ST_NOT_FOUND;
	for (uint16_t i = 0; i < out->first->styles_len; i++)
		is_wanted[i] = for_pack ||
		               manifest_find_style(d->manifest, out->first->styles[i].id) != MANIFEST_NONE;
	if (for_pack)
		st = add_vote(out, is_wanted, d->audit.election, vote, fault);
	while (st == ST_OK && has_any(is_wanted) && --vote > 0)
		st = add_earlier_vote(out, is_wanted, vote, fault);
	if (st == ST_OK && (has_any(is_wanted) || out->holders.count == 0))
		st = ST_NOT_FOUND;
	return st == ST_OK && out->has_bag ? fill_bag(out, fault) : st;
}

void guided_free_same_members(struct same_members *all)
{
	for (size_t i = 0; all->notes != NULL && i < all->holders.count; i++)
		free(all->notes[i]);
	free((void *)all->notes);
	voters_free(&all->holders);
	manifest_free(all->first);
	*all = (struct same_members){ .first = NULL };
}
