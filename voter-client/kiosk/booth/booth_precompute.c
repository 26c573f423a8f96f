/*
 * booth_precompute.c: precomputes the ballot's proof while the voter is choosing (booth_impl.h,
 * protocol-ballotproof.md 7.4).
 *
 * Invariant: at most one ballot is being prepared.  It belongs to the present voter, and is wiped
 * when they leave.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/clock.h"
#include "common/base/writer.h"

#include <assert.h>

/* STEPS is the number of precomputation steps per tick. They delay a key press by a few
 * milliseconds at most. */
enum { STEPS = 4, NAME_BYTES = 64 };

static bool is_choosing(const struct session *s)
{
	return s->at == AT_BALLOT || s->at == AT_OLD_SLIP || s->at == AT_CONTEST ||
	       s->at == AT_REVIEW;
}

/* Writes a name that is unique to this preparation, even if the disk is restored to an older state.
 * Returns its length. */
static size_t write_name(struct booth *b, uint8_t out[static NAME_BYTES])
{
	uint8_t before[32];
	uint32_t sequence = spool_next(b->spool, before);
	struct writer w;

	writer_init(&w, out, NAME_BYTES);
	writer_u16(&w, b->c.session.kiosk);
	writer_u32(&w, sequence);
	writer_bytes(&w, before, sizeof(before));
	writer_u64(&w, clock_unix_s());
	writer_u64(&w, clock_mono_us());
	writer_u32(&w, ++b->begun);
	assert(!w.failed);
	return w.pos;
}

/* b->room is the protected memory that holds the precomputed values. */
void booth_work_ahead(struct booth *b)
{
	uint8_t name[NAME_BYTES];
	struct ballot_intent intent;

	if (b->room == NULL || b->locked != NULL || session_is_belenios(b->session) ||
	    !is_choosing(b->session))
		return;
	if (!b->room->is_begun) {
		intent = booth_intent(b, NULL);
		ballot_room_begin(b->room, b->setup, &intent, name, write_name(b, name));
	}
	for (int i = 0; i < STEPS && ballot_room_work(b->room, b->setup); i++)
		continue;
}
