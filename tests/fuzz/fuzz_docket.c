/*
 * fuzz_docket.c: fuzzes the workflow files on the USB drive (their magic string calls them
 * dockets), and the list of officials. Whatever decodes must encode to the same bytes, and names
 * must be safe for terminals and file names.
 */
#include "common/desk/people.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

const uint32_t fuzz_runs = 20000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void read_people(const uint8_t *data, size_t len)
{
	struct people p;

	if (people_read(&p, data, len) == ST_OK) {
		must(p.trustees >= 1 && p.trustees <= LIMIT_TRUSTEES && p.count <= PEOPLE_MAX);
		for (size_t i = 0; i < p.count; i++) {
			char slug[PEOPLE_SLUG];

			must(text_check(p.list[i].name, strlen(p.list[i].name), LIMIT_TEXT_BYTES) == ST_OK);
			people_slug(slug, p.list[i].name);
			must(strspn(slug, "abcdefghijklmnopqrstuvwxyz0123456789-") == strlen(slug));
		}
	}
	people_free(&p);
}

/* Appends a valid checksum, so that the input reaches the parser. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	uint8_t *bytes = malloc(len + HASH256_BYTES), *again = malloc(len + HASH256_BYTES);
	struct workflow_file d;
	size_t again_len;

	must(bytes != NULL && again != NULL);
	read_people(data, len);
	memcpy(bytes, data, len);
	hash256(bytes + len, data, len);
	if (workflow_file_decode(&d, bytes, len + HASH256_BYTES) == ST_OK) {
		must(workflow_file_encode(&d, again, len + HASH256_BYTES, &again_len) == ST_OK);
		must(again_len == len + HASH256_BYTES && memcmp(again, bytes, again_len) == 0);
		must(workflow_file_word(&d)[0] != '\0' && workflow_file_step(&d) >= 1);
		if (d.kind == WORKFLOW_FILE_PEOPLE)
			read_people(d.bytes, d.len);
	}
	free(bytes);
	free(again);
	return 0;
}
