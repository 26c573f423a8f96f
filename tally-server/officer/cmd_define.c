/*
 * cmd_define.c: keygen, check, define, genesis.
 */
#include "tally-server/officer/differencing.h"
#include "tally-server/officer/form/ballot_doubts.h"
#include "tally-server/officer/officer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- keygen ---------------------------------------------------------------------------------- */

int run_keygen(void)
{
	bool is_officer = strcmp(opt.role, "officer") == 0;
	struct fault fault = { 0 };

	if (!is_officer && strcmp(opt.role, "registrar") != 0) {
		(void)fault_set(&fault, ST_USAGE, "there is no role \"%.40s\"", opt.role);
		fault_next(&fault, "Use --role officer or --role registrar.");
		return cli_misuse(&fault);
	}
	if (official_keygen(is_officer ? CARD_OFFICER : CARD_REGISTRAR, opt.name, GIVEN_KEY, opt.out,
	                    &fault) != ST_OK)
		return cli_fault(&fault);
	printf("key_file=%s\ncard=%s\n", opt.key, opt.out);
	cli_say("Next: keep a copy of the key file in a safe place, and add the card to the "
	        "definition.");
	return cli_done(CLI_YES);
}

/* --- definition ------------------------------------------------------------------------------ */

static enum status compile(struct manifest **out, struct fault *fault)
{
	uint8_t *text = NULL;
	size_t len;
	enum status st;

	*out = NULL;
	st = define_read(out, opt.definition, defaults_for_new, fault);
	if (st == ST_OK &&
	    (st = office_read(&text, &len, opt.definition, LIMIT_MANIFEST_BYTES, fault)) == ST_OK)
		st = ballot_doubts_check_definition(*out, text, len, fault);
	free(text);
	if (st != ST_OK) {
		manifest_free(*out);
		*out = NULL;
	}
	return st;
}

static void print_manifest(const struct manifest *m)
{
	enum manifest_warning warnings[WARNING_COUNT];
	char print[OFFICE_FINGERPRINT_TEXT], hex[65];
	size_t count = manifest_warnings(m, warnings);

	office_fingerprint_format(print, m->election_id);
	for (size_t i = 0; i < 32; i++)
		(void)snprintf(hex + 2 * i, 3, "%02x", m->election_id[i]);
	printf("title=%s\nformat=%u\n", m->title.in[0], m->format);
	printf("trustees=%u\nthreshold=%u\ncontests=%u\nstyles=%u\n", m->trustees_len, m->threshold,
	       m->contests_len, m->styles_len);
	printf("fingerprint=%s\n", hex);
	for (size_t i = 0; i < count; i++)
		cli_say("note: %s", fault_word(manifest_warning_text(warnings[i])));
	print_consequences(m);
	differencing_print(m);
	print_readable(m);
	cli_say("For the poster: %s", print);
}

int run_check(void)
{
	struct fault fault = { 0 };
	struct manifest *m;

	if (compile(&m, &fault) != ST_OK)
		return cli_fault(&fault);
	print_manifest(m);
	manifest_free(m);
	return cli_done(CLI_YES);
}

int run_define(void)
{
	struct fault fault = { 0 };
	struct manifest *m;
	enum status st;

	if (compile(&m, &fault) != ST_OK)
		return cli_fault(&fault);
	st = office_write(opt.out, m->bytes, m->len, &fault);
	if (st == ST_OK) {
		print_manifest(m);
		printf("manifest=%s\n", opt.out);
		cli_say("Next: every trustee reviews and signs it: tally-trustee sign-genesis");
	}
	manifest_free(m);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- genesis --------------------------------------------------------------------------------- */

enum status open_manifest(struct manifest **out, struct fault *fault)
{
	return define_read_manifest(out, opt.manifest, fault);
}

int run_genesis(void)
{
	struct fault fault = { 0 };
	struct manifest *m;
	enum status st;

	if ((st = open_manifest(&m, &fault)) == ST_OK)
		st = define_genesis(m, opt.files.word, opt.files.count, opt.out, &fault);
	manifest_free(m);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("archive=%s\n", opt.out);
	cli_say("Next: give it to every node: tally-server --config node.ini");
	return cli_done(CLI_YES);
}
