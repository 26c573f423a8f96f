/*
 * fuzz_ballotdef.c: fuzzes the import of NIST SP 1500-20 ballot definitions. An input is either
 * refused with a reason, or gives a plan that can be written and has unique ids. A plan is an
 * election definition in memory (common/define/plan.h).
 */
#include "tally-server/officer/import/ballotdef.h"
#include "tests/unit/lib/must.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
const uint32_t fuzz_runs = 3000;

static void check_contents(const struct plan *p)
{
	char *text;
	size_t len;

	must(p->contests > 0 && p->units > 0 && p->styles > 0 && p->languages > 0);
	for (uint16_t i = 0; i < p->contests; i++) {
		must(p->contest[i].id[0] != '\0' && p->contest[i].max <= p->contest[i].options);
		for (uint16_t k = 0; k < i; k++)
			must(strcmp(p->contest[i].id, p->contest[k].id) != 0);
	}
	must_ok(plan_write(&text, &len, p));
	must(strlen(text) == len);
	free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct plan p;
	struct ballotdef_facts facts;
	struct refusal why = { "", "", 0 };

	memset(&p, 0, sizeof(p));
	p.registrar = p.officer = "a.card";
	if (ballotdef_read(&p, &facts, &why, data, len) == ST_OK) {
		plan_complete(&p);
		check_contents(&p);
	} else {
		must(why.reason[0] != '\0');
	}
	plan_free(&p);
	return 0;
}
