/*
 * fuzz_saved.c: fuzzes the readers of text files, voter lines and public-key files.
 *
 * Accepted text is UTF-8 without NUL. A line's fields lie within the line. Accepted keys survive
 * being written and read again.
 */
#include "common/base/limits.h"
#include "common/text/plain.h"
#include "common/text/text.h"
#include "common/wire/pubfile.h"
#include "tally-server/officer/register/voters_line.h"
#include "tests/unit/lib/must.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void try_line(char *line)
{
	const char *end = line + strlen(line);
	struct voters_line cells;
	unsigned int decimals;
	uint32_t digits;

	if (voters_line_cut(&cells, line) != ST_OK)
		return;
	must(cells.style >= line && cells.style <= end);
	must(cells.weight[0] == '\0' || (cells.weight >= line && cells.weight <= end));
	must(cells.note[0] == '\0' || (cells.note >= line && cells.note <= end));
	if (voters_line_number(&digits, &decimals, cells.weight) == ST_OK)
		must(digits >= 1 && digits <= LIMIT_WEIGHT && decimals < strlen(cells.weight));
}

static void try_text(const uint8_t *data, size_t len, enum plain_form form)
{
	char *text, *next;
	size_t text_len;

	if (plain_copy(&text, &text_len, data, len, form) != ST_OK) {
		must(text == NULL && plain_flaw_line(data, len) >= 1);
		return;
	}
	must(strlen(text) == text_len && text_is_utf8(text, text_len));
	for (char *line = text; line != NULL; line = next) {
		if ((next = strchr(line, '\n')) != NULL)
			*next++ = '\0';
		try_line(line);
	}
	free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	char text[PUBFILE_TEXT_MAX];
	struct pubfile keys, again;
	size_t text_len;

	try_text(data, len, PLAIN_AS_IT_IS);
	try_text(data, len, PLAIN_COMPOSED);
	if (pubfile_parse(&keys, (const char *)data, len) == ST_OK) {
		must_ok(pubfile_format(&keys, text, sizeof(text), &text_len));
		must_ok(pubfile_parse(&again, text, text_len));
		must(memcmp(again.signing, keys.signing, 32) == 0);
		must(memcmp(again.transport, keys.transport, 32) == 0);
	}
	return 0;
}
