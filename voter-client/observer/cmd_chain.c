/*
 * cmd_chain.c: `voter-observer chain`, which lists an archive's blocks or shows one of them.
 *
 * Invariant: nothing is printed until the whole archive has been verified.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/office/key_holders.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "voter-client/observer/site/site.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { SIGNERS_TEXT = 3 * LIMIT_TRUSTEES + 1, HASH_TEXT = 2 * BLOCK_ID_BYTES + 1 };

static enum status read_listing(void *listing, const struct audit *a, FILE *file)
{
	return listing_read(listing, a, file);
}

/* Formats node numbers as "1,2,4". */
static const char *signers_text(char out[static SIGNERS_TEXT], trustee_set signers)
{
	out[0] = '\0';
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++)
		if (trustee_in(signers, i))
			bounded_append(out, SIGNERS_TEXT, ",", "%u", i);
	return out;
}

/* --- JSON ------------------------------------------------------------------------------------ */

static void json_block(const struct listing *l, uint64_t height)
{
	const struct listing_block *b = &l->blocks[height];
	char hash[HASH_TEXT], signers[SIGNERS_TEXT], number[BALLOT_TRACKER_TEXT];

	hex_encode(hash, b->id, sizeof(b->id));
	printf("{\"height\": %" PRIu64 ", \"hash\": \"%s\", ", height, hash);
	if (height > 0) {
		hex_encode(hash, b[-1].id, sizeof(b->id));
		printf("\"parent\": \"%s\", \"certified_by\": %" PRIu64 ", ", hash, b->certified_by);
	}
	printf("\"signers\": [%s], \"items\": [", signers_text(signers, b->signers));
	for (uint32_t i = 0; i < b->count; i++) {
		printf("%s{\"type\": \"%s\"", i > 0 ? ", " : "", tx_type_name(b->items[i].type));
		ballot_tracker_format(number, b->items[i].number);
		if (tx_has_tracker(b->items[i].type))
			printf(", \"tracker\": \"%s\"", number);
		printf("}");
	}
	printf("]}");
}

/* Streams one block per line.  No value is a user's text, so nothing needs escaping. */
static void json_blocks(const struct audit *a, const struct listing *l, uint64_t from, uint64_t to)
{
	char hash[HASH_TEXT];

	hex_encode(hash, a->manifest->election_id, sizeof(a->manifest->election_id));
	printf("{\"fingerprint\": \"%s\", \"fingerprint_checked\": %s, \"phase\": \"%s\", "
	       "\"blocks\": [\n", hash, opt.fingerprint != NULL ? "true" : "false",
	       election_phase_name(election_phase(a->election)));
	for (uint64_t height = from; height <= to; height++) {
		json_block(l, height);
		printf("%s\n", height < to ? "," : "");
	}
	printf("]}\n");
}

/* --- text ------------------------------------------------------------------------------------ */

static void print_servers(const struct manifest *m, trustee_set servers)
{
	char name[KEY_HOLDERS_NAME];

	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(servers, i))
			cli_words("    ", "%u  %s", i, key_holders_node_operator(name, m, i - 1));
	if (site_hosts(m) == 1 && m->trustees_len > 1)
		tell(words_in(tongue, "All these servers have the same network address, so their "
		              "signatures are not independent."));
}

/* Prints one line for each run of items with the same label. */
static void print_row(const struct listing_block *b, uint64_t height, int signers_width)
{
	char hash[HASH_TEXT], signers[SIGNERS_TEXT];
	int indent;

	hex_encode(hash, b->id, sizeof(b->id));
	indent = printf("%6" PRIu64 "  %.12s  %-*s  ", height, hash, signers_width,
	                b->signers == 0 ? "-" : signers_text(signers, b->signers));
	for (uint32_t i = 0, run; i < b->count; i += run) {
		const char *label = listing_label(b->items[i].type);

		for (run = 1; i + run < b->count; run++)
			if (strcmp(listing_label(b->items[i + run].type), label) != 0)
				break;
		printf("%*s%s", i > 0 ? indent : 0, "", words_in(tongue, label));
		if (run > 1)
			printf(" × %u", run);
		printf("\n");
	}
	if (b->count == 0)
		printf("%s\n", words_in(tongue, "Empty block"));
}

static void print_list(const struct audit *a, const struct listing *l)
{
	const trustee_set all = (trustee_set)((1U << a->manifest->trustees_len) - 1);
	const char *heading = words_in(tongue, "Signers");
	char signers[SIGNERS_TEXT];
	const size_t longest = strlen(signers_text(signers, all));
	const int width = (int)(longest > strlen(heading) ? longest : strlen(heading));

	print_title(a);
	printf("\n%6s  %-12s  %-*s  %s\n", words_in(tongue, "Block"), words_in(tongue, "Hash"), width,
	       heading, words_in(tongue, "Contents"));
	for (uint64_t height = 0; height < l->count; height++)
		print_row(&l->blocks[height], height, width);
	printf("\n");
	tell(words_in(tongue, "The signers are servers, run by:"));
	print_servers(a->manifest, all);
	tell(words_in(tongue, "Each block contains the hash of the one before it, so a signature "
	              "also covers all earlier blocks."));
	tell(words_in(tongue, "To open a block, add --block and its number."));
}

static void print_block(const struct audit *a, const struct listing *l, uint64_t height)
{
	const struct listing_block *b = &l->blocks[height];
	char hash[HASH_TEXT], number[BALLOT_TRACKER_TEXT];

	hex_encode(hash, b->id, sizeof(b->id));
	printf("%s %" PRIu64 "\n%s\n    %s\n", words_in(tongue, "Block"), height,
	       words_in(tongue, "Hash"), hash);
	if (height == 0) {
		tell(words_in(tongue, "Every trustee signed the setup."));
	} else {
		hex_encode(hash, b[-1].id, sizeof(b->id));
		printf("%s\n    %s\n", words_in(tongue, "Hash of the previous block"), hash);
		if (b->certified_by == height)
			tell(words_in(tongue, "Signed by the servers of"));
		else
			tell(words_in(tongue, "Covered by block %llu, which was signed by the servers of"),
			     (unsigned long long)b->certified_by);
		print_servers(a->manifest, l->blocks[b->certified_by].signers);
	}
	tell(b->count > 0 ? words_in(tongue, "Contents") : words_in(tongue, "Empty block"));
	for (uint32_t i = 0; i < b->count; i++) {
		const enum tx_type type = b->items[i].type;

		ballot_tracker_format(number, b->items[i].number);
		tell_more(tx_has_tracker(type) ? "%s %s" : "%s (%s)", words_in(tongue, listing_label(type)),
		          tx_has_tracker(type) ? number : tx_type_name(type));
	}
}

static int show(const struct audit *a, const struct listing *l)
{
	const bool is_one = opt.block != UINT64_MAX;
	struct fault fault;

	if (is_one && opt.block >= l->count) {
		(void)fault_set(&fault, ST_NOT_FOUND, "this archive has no block %llu",
		                (unsigned long long)opt.block);
		fault_why(&fault, "Its last block is %llu.", (unsigned long long)l->count - 1);
		fault_next(&fault, "Check the number, or try a newer archive.");
		return cli_fault(&fault);
	}
	if (opt.json)
		json_blocks(a, l, is_one ? opt.block : 0, is_one ? opt.block : l->count - 1);
	else if (is_one)
		print_block(a, l, opt.block);
	else
		print_list(a, l);
	if (opt.fingerprint == NULL && !opt.json)
		tell(words_in(tongue, "CANNOT TELL whether this is your election. Give the announced "
		              "fingerprint with --fingerprint."));
	return opt.fingerprint == NULL ? CLI_UNSURE : CLI_YES;
}

int run_chain(void)
{
	struct listing listing = { .count = 0 };
	const struct observe_hook hook = {
		.reread = read_listing, .ctx = &listing, .needs_no_fingerprint = true
	};
	struct fault fault = { 0 };
	struct audit a;
	int code;

	observer_speak();
	code = open_archive(&a, &hook, &fault) == ST_OK ? show(&a, &listing) : cli_fault(&fault);
	listing_free(&listing);
	audit_free(&a);
	return cli_done(code);
}
