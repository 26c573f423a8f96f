/*
 * select_sum.c: sums elements in two groups that secret bits select, in constant time.  For each
 * input, one sum gets the element and the other gets the identity.
 */
#include "crypto/group/select_sum.h"

#include "crypto/group/group_impl.h"
#include "crypto/mem.h"

/* Adds a to *sum if the bit is 1, and the identity otherwise. */
static void add_picked(const struct group *g, struct element *sum, const struct element *a,
                       unsigned int bit)
{
	struct element term;

	group_identity(g, &term);
	group_select(g, &term, &term, a, bit);
	group_add(g, sum, sum, &term);
	mem_wipe(&term, sizeof(term));
}

void select_sum(const struct group *g, struct element sums[4], const struct element *a,
                const struct element *b, const uint8_t *bits, size_t len)
{
	if (g->sum_by_bit != NULL && g->sum_by_bit(g, sums, a, b, bits, len))
		return;
	for (size_t i = 0; i < 4; i++)
		group_identity(g, &sums[i]);
	for (size_t i = 0; i < len; i++) {
		add_picked(g, &sums[0], &a[i], bits[i]);
		add_picked(g, &sums[1], &a[i], 1u ^ bits[i]);
		add_picked(g, &sums[2], &b[i], bits[i]);
		add_picked(g, &sums[3], &b[i], 1u ^ bits[i]);
	}
}
