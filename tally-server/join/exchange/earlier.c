/*
 * earlier.c: serves the files that further/move.c has kept of each earlier vote (earlier.h).
 */
#include "tally-server/join/exchange/earlier.h"

#include "common/transport/network/votes.h"

size_t earlier_write_index(uint8_t out[static CHANGES_BYTES_MAX], const struct member *m,
                           const struct request *q)
{
	const unsigned int vote = q->earlier_votes + 1U;
	struct object_index index;
	bool has_changed[OBJECTS];

	(void)member_read(&index, sizeof(index), member_path(m, VOTES_EARLIER_INDEX, vote).text);
	index.generation = vote < votes_number(m) ? GENERATION_AHEAD : GENERATION_BEHIND;
	if (q->kind == REQUEST_INDEX) {
		index_write(out, &index);
		return INDEX_BYTES;
	}
	for (size_t i = 0; i < OBJECTS; i++)
		has_changed[i] = true;
	return index_changes_write(out, &index, has_changed);
}

struct member_path earlier_path(const struct member *m, const struct request *q)
{
	const unsigned int vote = q->earlier_votes + 1U;

	return q->object == OBJECT_ARCHIVE ? member_path(m, VOTES_EARLIER_ARCHIVE, vote) :
	                                     member_path(m, VOTES_EARLIER_BUNDLE, vote, q->object);
}
