/*
 * manifest_hall.c: loads the keys of a vote in a hall: who is an official, the paper record, and
 * the votes before this one (hall.md §1).
 */
#include "common/define/manifest_load.h"

#include <string.h>

bool manifest_counts_present(const struct manifest *m)
{
	for (uint16_t i = 0; m->hall.is_set && i < m->contests_len; i++)
		if (m->contests[i].outcome.base == BASE_CARDS && m->contests[i].outcome.is_format10)
			return true;
	return false;
}

static bool has_name(const struct card *official, const char *name)
{
	return official != NULL && strcmp(official->name, name) == 0;
}

static bool is_namesake(const struct manifest *m, const char *name)
{
	return has_name(m->officer, name) || has_name(m->registrar, name) ||
	       has_name(m->day.officer_deputy, name) || has_name(m->day.registrar_deputy, name);
}

/* hall.md 1.2, 1.3 */
static enum status load_officials(struct manifest *m, const struct jnode *hall)
{
	static const char *const keys[] = { "officials", NULL };
	const struct jnode list = jnode_child(hall, "officials");
	uint32_t number, last = 0;
	enum status st = jnode_keys(hall, keys, JNODE_NO_KEYS);

	if (st != ST_OK)
		return st;
	if (!json_is_array(list.json))
		return jnode_refuse(&list, ST_DEFINITION, "this must be a list of trustees' numbers");
	for (size_t i = 0; i < json_array_size(list.json); i++) {
		const struct jnode item = jnode_item(&list, i);

		if ((st = jnode_uint(&item, &number, 1, m->trustees_len)) != ST_OK)
			return st;
		if (number <= last)
			return jnode_refuse(&item, ST_DEFINITION, "list each trustee once, lowest first");
		m->hall.officials |= (uint16_t)(1u << (number - 1));
		last = number;
	}
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (manifest_is_witness(m, i) && is_namesake(m, m->trustees[i - 1].name))
			return jnode_refuse(&list, ST_DEFINITION,
			                    "trustee %u has the name of an official, and "
			                    "must be listed here",
			                    i);
	return ST_OK;
}

/* hall.md 1.4 */
static enum status load_paper_record(struct manifest *m, const struct jnode *at)
{
	if (!json_is_true(at->json))
		return jnode_refuse(at, ST_DEFINITION, "this must be true, or be left out");
	if (m->weights_reveal || m->revote == REVOTE_LAST)
		return jnode_refuse(at, ST_DEFINITION,
		                    "a paper record cannot be combined with unequal "
		                    "weights or with voting again");
	m->hall.has_paper_record = true;
	return ST_OK;
}

/* hall.md 1.6 */
static enum status load_earlier_vote(struct manifest *m, const struct jnode *at)
{
	static const char *const keys[] = { "posts", "vote", NULL };
	const struct jnode vote = jnode_child(at, "vote"), posts = jnode_child(at, "posts");
	struct manifest_previous *p = &m->previous;
	enum status st;

	if ((st = jnode_keys(at, keys, JNODE_NO_KEYS)) != ST_OK ||
	    (st = jnode_uint(&vote, &p->run_off_vote, 1, p->number - 1)) != ST_OK)
		return st;
	return load_run_off_posts(&p->run_off_posts, m, &posts);
}

/* hall.md 1.5 */
static enum status load_previous(struct manifest *m, const struct jnode *at)
{
	static const char *const keys[] = { "before", "draft", "first", "number", NULL };
	static const char *const optional[] = { "run_off", NULL };
	const struct jnode first = jnode_child(at, "first"), before = jnode_child(at, "before");
	const struct jnode run_off = jnode_child(at, "run_off");
	struct manifest_previous *p = &m->previous;
	enum status st;

	if ((st = jnode_keys(at, keys, optional)) != ST_OK ||
	    (st = load_number(&p->number, at, "number", 2, MANIFEST_VOTES_MAX)) != ST_OK ||
	    (st = load_number(&p->draft, at, "draft", 1, UINT16_MAX)) != ST_OK ||
	    (st = jnode_hex(&first, p->first, sizeof(p->first))) != ST_OK ||
	    (st = jnode_hex(&before, p->before, sizeof(p->before))) != ST_OK)
		return st;
	if ((memcmp(p->first, p->before, sizeof(p->first)) == 0) != (p->number == 2))
		return jnode_refuse(&before, ST_DEFINITION,
		                    "this must equal \"first\" in the second vote, "
		                    "and in no other");
	return run_off.json == NULL ? ST_OK : load_earlier_vote(m, &run_off);
}

enum status load_hall(struct manifest *m, const struct jnode *root)
{
	const struct jnode hall = jnode_child(root, "hall"), paper = jnode_child(root, "paper_record");
	const struct jnode previous = jnode_child(root, "previous");
	enum status st;

	if (hall.json == NULL && paper.json == NULL && previous.json == NULL)
		return ST_OK;
	if (hall.json == NULL)
		return jnode_refuse(paper.json != NULL ? &paper : &previous, ST_DEFINITION,
		                    "this needs the key \"hall\"");
	if (manifest_is_remote(m) || manifest_has_paper(m))
		return jnode_refuse(&hall, ST_DEFINITION,
		                    "a vote in a hall cannot be combined with remote "
		                    "voting or with paper ballots that tellers type in");
	m->hall.is_set = true;
	if ((st = load_officials(m, &hall)) != ST_OK ||
	    (paper.json != NULL && (st = load_paper_record(m, &paper)) != ST_OK))
		return st;
	return previous.json == NULL ? ST_OK : load_previous(m, &previous);
}
