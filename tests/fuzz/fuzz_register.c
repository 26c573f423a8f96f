/*
 * fuzz_register.c: fuzzes the reader of voter lists. Each voter must have a valid ballot style, a
 * weight within the limit and a note that fits on a card. Each error must have a message.
 */
#include "tally-server/officer/register/register.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/must.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
const uint32_t fuzz_runs = 4000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static const struct voters_config NOTHING;
	static struct town *t;   /* town: an election in memory */
	static struct manifest m;
	struct voters v = { 0 };
	struct fault fault = { 0 };
	enum status st;

	if (t == NULL) {
		t = attack_town(ATTACK_NEVER, PHASE_COMMIT);   /* NEVER: no revoting */
		m = *t->m;
		m.weights_reveal = true;
	}
	st = register_read(&v, &m, "file", &NOTHING, data, len, &fault);
	must(st != ST_INTERNAL && (st == ST_OK || st == ST_NOT_FOUND || fault.what[0] != '\0'));
	for (size_t i = 0; i < v.count; i++) {
		must(v.list[i].style < m.styles_len && v.list[i].line > 0);
		must(v.list[i].weight >= 1 && v.list[i].weight <= LIMIT_WEIGHT);
		must(voters_check_note(v.list[i].note) == ST_OK);
	}
	for (size_t i = 0; i < v.found.mistakes && i < FINDINGS_KEPT; i++)
		must(v.found.mistake[i].text[0] != '\0');
	voters_free(&v);
	return 0;
}
