/*
 * fuzz_join.c: fuzzes what the members of an election over a network send each other: requests,
 * answers, invitations and bundles.  Whatever decodes must encode to the same bytes.
 */
#include "tally-server/join/messages.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

const uint32_t fuzz_runs = 2000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void read_messages(const uint8_t *data, size_t len)
{
	static uint8_t again[REQUEST_BYTES];
	struct admission a;
	struct request q;
	struct health h;

	if (request_read(&q, data, len) == ST_OK)
		must(request_write(again, &q) == len && memcmp(again, data, len) == 0);
	(void)!index_changes_read(&(struct object_index){ .generation = 0 }, data, len);
	if (health_read(&h, data, len) == ST_OK) {
		health_write(again, &h);
		must(len == HEALTH_BYTES && memcmp(again, data, len) == 0);
	}
	if (admission_read(&a, data, len) == ST_OK) {
		admission_write(again, &a);
		must(a.slot < SLOTS && memcmp(again, data, len) == 0);
	}
}

static void read_invitation(const uint8_t *data, size_t len)
{
	char *text = strndup((const char *)data, len), again[INVITATION_TEXT];
	struct invitation one, other;

	must(text != NULL);
	if (invitation_parse(&one, text) == ST_OK && !one.is_spare) {
		invitation_format(again, &one);
		must(invitation_parse(&other, again) == ST_OK &&
		     memcmp(one.secret, other.secret, sizeof(one.secret)) == 0);
	}
	free(text);
}

/* A member can sign anything, so the input gets a valid signature. */
static void read_bundle(const uint8_t *data, size_t len)
{
	static const uint8_t WORKFLOW_ID[WORKFLOW_ID_BYTES], SEED[SIGN_SEED_BYTES];
	static struct roster roster;
	const struct signable message = { .purpose = "join-bundle", .body = data, .body_len = len };
	uint8_t *bytes = malloc(len + SIGN_BYTES), *again = NULL;
	struct sign_secret secret;
	struct bundle_file file;
	struct bundle b;
	struct reader r;
	size_t again_len;

	must(bytes != NULL);
	sign_from_seed(&secret, roster.slot[0].signing, SEED);
	for (size_t i = 1; i < SLOTS; i++)
		roster.slot[i] = roster.slot[0];
	memcpy(bytes, data, len);
	sign_message(&secret, bytes + len, &message);
	if (bundle_read(&b, bytes, len + SIGN_BYTES, WORKFLOW_ID, &roster) == ST_OK) {
		must(bundle_write(&again, &again_len, &b, WORKFLOW_ID, &secret) == ST_OK);
		must(again_len == len + SIGN_BYTES && memcmp(again, bytes, again_len) == 0);
		reader_init(&r, b.files, b.files_len);
		while (bundle_next_file(&r, &file) == ST_OK)
			must(slot_is_trustee(b.slot) ?
			         file.is.number == b.slot :
			         file.is.role != PERSON_TRUSTEE && file.is.role != PERSON_SERVER);
		bytes[len - 1] ^= 1;
		must(bundle_read(&b, bytes, len + SIGN_BYTES, WORKFLOW_ID, &roster) == ST_SIGNATURE);
	}
	free(again);
	free(bytes);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	read_messages(data, len);
	read_invitation(data, len);
	read_bundle(data, len);
	return 0;
}
