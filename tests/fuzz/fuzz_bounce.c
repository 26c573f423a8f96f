/*
 * fuzz_bounce.c: any bytes as a returned mail. The verdict survives its encoding, and no id is
 * valid under a key that the sender does not know.
 */
#include "tally-server/hosted/bounces/classify.h"
#include "tests/unit/lib/must.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static const struct bounce_key KEY = { .election = 1 };
	static struct excerpt excerpt;
	static bool has_started;
	char text[BOUNCE_TEXT] = "";
	struct bounce b, again;
	struct bounce_id id;

	if (!has_started)
		excerpt_start();
	has_started = true;
	if (len > 0 && len < sizeof(text) && bounce_parse(&b, memcpy(text, data, len)))
		must(strncmp(bounce_format(text, &b), (const char *)data, len) == 0);
	excerpt_read(&excerpt, len == 0 ? "" : (const char *)data, len);
	b = classify_mail(&excerpt);
	must(bounce_parse(&again, bounce_format(text, &b)) && again.verdict == b.verdict);
	must(strcmp(again.status, b.status) == 0 && strcmp(again.id, b.id) == 0);
	must(strcmp(again.reply, b.reply) == 0 && strpbrk(b.reply, "@/") == NULL);
	must(!bounce_id_open(&id, &KEY, b.id));
	return 0;
}
