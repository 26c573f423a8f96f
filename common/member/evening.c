/*
 * evening.c: reads the archives that a member keeps of its earlier votes (evening.h).
 */
#include "common/member/evening.h"

#include "common/base/alloc.h"
#include "common/define/vote_number.h"
#include "common/explain/declaration.h"
#include "common/member/next_ballot.h"
#include "common/office/office.h"
#include "common/transport/network/votes.h"

#include <stdlib.h>
#include <string.h>

/* Returns the vote before the one with this manifest, or NULL. Its chain has ended for good, so it
 * is kept until the process ends. */
static const struct election *read_before(const struct member *m, const struct manifest *later)
{
	static struct audit *known[MANIFEST_VOTES_MAX];
	const unsigned int number = manifest_vote_number(later) - 1;
	struct audit **a = &known[number];

	if (*a == NULL && (*a = alloc_zero(1, sizeof(**a))) != NULL &&
	    office_archive(*a, member_path(m, VOTES_EARLIER_ARCHIVE, number).text, NULL,
	                   &(struct fault){ .st = ST_OK }) != ST_OK) {
		audit_free(*a);
		free(*a);
		*a = NULL;
	}
	return *a != NULL &&
	               memcmp((*a)->manifest->election_id, later->previous.before,
	                      ELECTION_ID_BYTES) == 0 ?
	           (*a)->election :
	           NULL;
}

enum status evening_read(struct evening *out, const struct member *m, const struct election *last)
{
	const struct election *all[MANIFEST_VOTES_MAX];
	const size_t count = manifest_vote_number(election_manifest(last));
	size_t first = count - 1;

	*out = (struct evening){ .count = 0 };
	all[first] = last;
	while (first > 0 && election_manifest(last)->format >= MANIFEST_FORMAT_10 &&
	       (all[first - 1] = read_before(m, election_manifest(all[first]))) != NULL)
		first--;
	out->count = first == 0 ? count : 1;
	return first == 0 ? declare_evening(out->vote, all, count) : result_new(out->vote, last, false);
}

const struct result *evening_open_vote(const struct evening *e)
{
	for (size_t i = e->count; i-- > 0;)
		if (next_ballot_has_any_run_off(e->vote[i]))
			return e->vote[i];
	return e->vote[e->count - 1];
}

void evening_free(struct evening *e)
{
	while (e->count > 0)
		result_free(e->vote[--e->count]);
}
