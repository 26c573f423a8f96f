/*
 * fuzz_nearby.c: fuzzes what strangers on the local network can send: broadcasts, and requests to
 * pair.
 */
#include "tally-server/join/nearby/datagram.h"
#include "tally-server/join/nearby/pairing.h"
#include "tests/unit/lib/must.h"

#include <string.h>

const uint32_t fuzz_runs = 2000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void read_datagram(const uint8_t *data, size_t len)
{
	uint8_t again[DATAGRAM_BYTES];
	struct datagram d;

	if (datagram_read(&d, data, len) == ST_OK)
		must(datagram_write(again, &d) == len && memcmp(again, data, len) == 0 &&
		     d.slot < SLOT_HOSTS && strchr(d.title, '\033') == NULL);
}

/* Each request follows the first byte of its sender's key.  An input cannot compute a commitment,
 * so those of senders with an odd key are computed for them. */
static void answer_requests(const uint8_t *data, size_t len)
{
	static const uint8_t SECRET[INVITATION_SECRET_BYTES] = { 1 };
	static struct pairing p;
	uint8_t request[PAIRING_MESSAGE_BYTES], answer[PAIRING_MESSAGE_BYTES];
	const struct pairing_attempt *chosen = NULL;

	memset(&p, 0, sizeof(p));
	for (size_t at = 0; at < len; at += 1 + sizeof(request)) {
		const size_t size = len - at - 1 < sizeof(request) ? len - at - 1 : sizeof(request);
		struct pairing_run run = { .newcomer = { data[at] } };

		memcpy(request, data + at + 1, size);
		if (size == sizeof(request) && request[0] == PAIRING_COMMIT && data[at] % 2 == 1) {
			memcpy(run.newcomer_nonce, request + 1, sizeof(run.newcomer_nonce));
			pairing_commitment(request + 1, &run);
		}
		if (pairing_answer(&p, answer, run.newcomer, request, size) && answer[0] == PAIRING_SECRET)
			must(chosen == &p.attempt[0] && chosen->run.newcomer[0] == data[at]);
		must(p.attempts <= PAIRING_NONCES);
		if (p.attempt[0].is_opened && chosen == NULL)
			must(pairing_choose(&p, &chosen, pairing_digits(&p.attempt[0].run).first, SECRET) !=
			     ST_NOT_FOUND);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	read_datagram(data, len);
	answer_requests(data, len);
	return 0;
}
