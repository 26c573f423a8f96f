/*
 * group_terms.c: stores the terms (pairs of an element and a scalar) of a large multi-scalar
 * multiplication over public data (group.h).
 *
 * If the group offers a compact form for this number of terms, the memory holds the terms in that
 * form.  Otherwise it holds all elements, followed by all scalars.
 */
#include "crypto/group/group_impl.h"
#include "crypto/mem.h"

#include <assert.h>
#include <string.h>

static struct element *elements(const struct group_terms *t)
{
	return (struct element *)t->mem;
}

static struct scalar *scalars(const struct group_terms *t)
{
	return (struct scalar *)(void *)(elements(t) + t->room);
}

static void *term_at(const struct group_terms *t, size_t at)
{
	return (unsigned char *)t->mem + at * t->each;
}

/* The size of one compact term; 0 if the group offers no compact form for `room` terms. */
static size_t each(const struct group *g, size_t room)
{
	return g->term_bytes == NULL ? 0 : g->term_bytes(g, room);
}

size_t group_terms_bytes(const struct group *g, size_t room)
{
	size_t one = each(g, room);

	if (one == 0)
		one = sizeof(struct element) + sizeof(struct scalar);
	return (room * one + 63) / 64 * 64;
}

void group_terms_init(struct group_terms *t, const struct group *g, size_t room, void *mem)
{
	*t = (struct group_terms){ .g = g, .mem = mem, .room = room, .each = each(g, room) };
}

void group_terms_put_var(const struct group_terms *t, size_t at, const struct scalar *k,
                         const struct element *a, size_t len)
{
	assert(at + len <= t->room);
	if (t->each > 0) {
		t->g->put_terms(t->g, term_at(t, at), k, a, len);
		return;
	}
	memcpy(elements(t) + at, a, len * sizeof(*a));
	memcpy(scalars(t) + at, k, len * sizeof(*k));
}

void group_terms_sum_var(const struct group_terms *t, struct element *out, size_t at, size_t len,
                         struct element *work, size_t work_len)
{
	assert(at + len <= t->room);
	if (t->each > 0)
		t->g->sum_terms(t->g, out, term_at(t, at), len, work, work_len);
	else
		group_msm_var(t->g, out, scalars(t) + at, elements(t) + at, len, work, work_len);
}

void group_terms_wipe(const struct group_terms *t, size_t len)
{
	assert(len <= t->room);
	if (t->each > 0)
		mem_wipe(t->mem, len * t->each);
	else
		mem_wipe(scalars(t), len * sizeof(struct scalar));
}
