/*
 * vectors.c: runs the product on the given files from tests/vectors/verify/, and prints the file,
 * the name and the result of each case, for test_vectors.
 */
#include "common/audit/audit.h"
#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/merkle.h"
#include "crypto/sign.h"
#include "crypto/transcript.h"
#include "tests/unit/lib/hex.h"
#include "tests/unit/lib/must.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <string.h>

enum { ARCHIVE_MAX = 1 << 18, DST_MAX = 255 };

struct bytes {
	uint8_t at[ARCHIVE_MAX];
	size_t len;
};

static struct bytes archive, copy;

static const char *text(const json_t *of, const char *key)
{
	return json_string_value(json_object_get(of, key));
}

static size_t number(const json_t *of, size_t index)
{
	return (size_t)json_integer_value(json_array_get(of, index));
}

static void print_hex(const uint8_t *bytes, size_t len)
{
	char digits[2 * HASH512_BYTES + 1];

	hex_encode(digits, bytes, len);
	puts(digits);
}

/* --- hashes --- */

/* A field's bytes, given in hex or as a range of the archive. Valid until the next call. */
static const uint8_t *field(const json_t *f, size_t *len)
{
	static uint8_t written[ARCHIVE_MAX];

	if (json_is_string(f)) {
		*len = hex_bytes(written, sizeof(written), json_string_value(f));
		return written;
	}
	*len = number(f, 1);
	must(number(f, 0) + *len <= archive.len);
	return archive.at + number(f, 0);
}

static void add_fields(struct hash *h, const json_t *fields)
{
	for (size_t i = 0, len; i < json_array_size(fields); i++) {
		const uint8_t *p = field(json_array_get(fields, i), &len);

		hash_field(h, p, len);
	}
}

static void print_expanded(const char *purpose, const json_t *fields, size_t len)
{
	uint8_t out[HASH512_BYTES], dst[DST_MAX];
	struct hash h;
	size_t dst_len, message_len;
	const uint8_t *message;

	expand_start(&h);
	if (*purpose != '\0') {
		dst_len = (size_t)snprintf((char *)dst, sizeof(dst), "kalpis/v1/%s", purpose);
		add_fields(&h, fields);
	} else {
		dst_len = hex_bytes(dst, sizeof(dst), json_string_value(json_array_get(fields, 0)));
		message = field(json_array_get(fields, 1), &message_len);
		hash_update(&h, message, message_len);
	}
	expand_finish(&h, out, len, dst, dst_len);
	print_hex(out, len);
}

static void print_scalar(const char *purpose, const json_t *fields)
{
	struct transcript t;
	struct scalar k;
	uint8_t out[32];

	transcript_init(&t, group_ristretto255(), purpose);
	add_fields(&t.hash, fields);
	transcript_challenge_var(&t, &k);
	group_scalar_encode(group_ristretto255(), out, &k);
	print_hex(out, sizeof(out));
}

/* [kind, purpose, fields, value] */
static void print_hash(const json_t *of)
{
	const char *kind = json_string_value(json_array_get(of, 0));
	const char *purpose = json_string_value(json_array_get(of, 1));
	const json_t *fields = json_array_get(of, 2);
	uint8_t out[HASH512_BYTES];
	struct hash h;
	size_t len;

	if (strcmp(kind, "H") == 0) {
		hash256_purpose(&h, purpose);
		add_fields(&h, fields);
		hash256_final(&h, out);
		print_hex(out, HASH256_BYTES);
	} else if (strcmp(kind, "H64") == 0) {
		hash512_purpose(&h, purpose);
		add_fields(&h, fields);
		hash512_final(&h, out);
		print_hex(out, HASH512_BYTES);
	} else if (strcmp(kind, "leaf") == 0) {
		const uint8_t *data = field(json_array_get(fields, 0), &len);

		merkle_leaf_hash(out, data, len);
		print_hex(out, MERKLE_HASH_BYTES);
	} else if (strcmp(kind, "H2S") == 0) {
		print_scalar(purpose, fields);
	} else {
		print_expanded(purpose, fields,
		               strlen(json_string_value(json_array_get(of, 3))) / 2);
	}
}

/* --- elections --- */

static const char *check_of(const struct audit *a)
{
	if (a->verdict == AUDIT_PROBLEM)
		return audit_check_name(a->failed);
	for (int i = 0; i < AUDIT_CHECKS; i++)
		if (a->lines[i].outcome == AUDIT_MISSING)
			return audit_check_name((enum audit_check)i);
	return "";
}

/* Prints "yes" and the counts, or the verdict and the check that failed. */
static void print_verdict(struct bytes *b, const char *fingerprint)
{
	uint8_t id[HASH256_BYTES];
	struct audit_options o = { .jobs = 1, .may_be_first = true };
	const uint64_t *counts;
	struct audit a;
	uint32_t len = 0;
	FILE *file = fmemopen(b->at, b->len, "r");

	must(file != NULL);
	if (fingerprint != NULL) {
		hex_exact(id, sizeof(id), fingerprint);
		o.fingerprint = id;
	}
	must_ok(audit_run(&a, file, &o));
	if (a.verdict == AUDIT_GOOD) {
		printf("yes");
		counts = election_result(a.election, &len);
		for (uint32_t i = 0; i < len; i++)
			printf(" %" PRIu64, counts[i]);
		putchar('\n');
	} else {
		printf("%s %s\n", a.verdict == AUDIT_PROBLEM ? "no" : "cannot tell", check_of(&a));
	}
	audit_free(&a);
	(void)fclose(file);
}

/* Applies [[offset, bytes to remove, replacement], ...] backwards, so that offsets stay valid. */
static void change(const json_t *changes)
{
	static uint8_t new[ARCHIVE_MAX];

	copy = archive;
	for (size_t i = json_array_size(changes); i-- > 0;) {
		const json_t *c = json_array_get(changes, i);
		size_t at = number(c, 0), gone = number(c, 1);
		size_t len = hex_bytes(new, sizeof(new), json_string_value(json_array_get(c, 2)));

		must(at + gone <= copy.len && copy.len - gone + len <= sizeof(copy.at));
		memmove(copy.at + at + len, copy.at + at + gone, copy.len - at - gone);
		memcpy(copy.at + at, new, len);
		copy.len = copy.len - gone + len;
	}
}

static void print_hashes(const char *name, const json_t *hashes, const char *where, int height)
{
	for (size_t i = 0; i < json_array_size(hashes); i++) {
		printf("%s %s %d %zu: ", name, where, height, i);
		print_hash(json_array_get(hashes, i));
	}
}

static void print_election(const char *name, const json_t *of)
{
	const json_t *blocks = json_object_get(of, "blocks"), *copies = json_object_get(of, "copies");

	archive.len = hex_bytes(archive.at, sizeof(archive.at), text(of, "archive"));
	copy = archive;
	printf("%s archive: ", name);
	print_verdict(&copy, text(of, "fingerprint"));
	for (size_t i = 0; i < json_array_size(blocks); i++)
		print_hashes(name, json_object_get(json_array_get(blocks, i), "hashes"), "block", (int)i);
	print_hashes(name, json_object_get(of, "behind"), "behind", 0);   /* after the blocks */
	for (size_t i = 0; i < json_array_size(copies); i++) {
		const json_t *w = json_array_get(copies, i);

		change(json_object_get(w, "changes"));
		printf("%s %s: ", name, text(w, "name"));
		print_verdict(&copy, text(w, "fingerprint"));
	}
}

/* --- signatures --- */

static void print_signature(const char *name, size_t index, const json_t *of)
{
	uint8_t key[SIGN_KEY_BYTES], sig[SIGN_BYTES], message[HASH512_BYTES];
	size_t len = hex_bytes(message, sizeof(message), text(of, "message"));
	const char *verdict = "holds";

	hex_exact(key, sizeof(key), text(of, "key"));
	hex_exact(sig, sizeof(sig), text(of, "signature"));
	if (sign_key_check(key) != ST_OK)
		verdict = "key";
	else if (sign_verify_bytes(key, sig, message, len) != ST_OK)
		verdict = "signature";
	printf("%s %zu: %s\n", name, index, verdict);
}

int main(int argc, char **argv)
{
	must_ok(crypto_init());
	for (int i = 1; i < argc; i++) {
		json_t *of = json_load_file(argv[i], 0, NULL);
		const char *name = strrchr(argv[i], '/');

		must(of != NULL && name != NULL);
		if (json_is_object(of))
			print_election(name + 1, of);
		for (size_t k = 0; k < json_array_size(of); k++)
			print_signature(name + 1, k, json_array_get(of, k));
		json_decref(of);
	}
	return 0;
}
