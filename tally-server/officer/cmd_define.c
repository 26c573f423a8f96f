/*
 * cmd_define.c: keygen, check, define, genesis.
 */
#include "tally-server/officer/differencing.h"
#include "common/define/consequence.h"
#include "common/office/legible.h"
#include "common/text/hex.h"
#include "common/words/words.h"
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

void print_consequences(const struct manifest *m)
{
	char text[CONSEQUENCE_TEXT];

	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		for (unsigned int i = 0; consequence_paragraph(text, c, i, 0, words_locale()); i++)
			if (text[0] != '\0')
				cli_words(fault_word("note: "), "%s: %s", c->title.in[0], text);
}

/* Notes the languages and characters that a kiosk cannot show. */
static void print_readable(const struct manifest *m)
{
	struct legible_gap gap;

	(void)words_start();
	for (uint16_t i = 0; i < m->languages_len; i++)
		if (!words_has(m->languages[i]))
			printf("note: kiosks have no translation for the language \"%s\": names and titles "
			       "will be in it, and everything else in English\n",
			       m->languages[i]);
	if (!legible_check(&gap, m, legible_on_console, NULL))
		printf("note: %zu text%s letters that a bare console cannot show, such as %s in \"%s\": "
		       "start the kiosks in an xterm whose font has them\n",
		       gap.texts, gap.texts == 1 ? " has" : "s have", gap.letter, gap.text);
}

static void print_manifest(const struct manifest *m)
{
	enum manifest_warning warnings[WARNING_COUNT];
	char print[OFFICE_FINGERPRINT_TEXT], hex[65];
	size_t count = manifest_warnings(m, warnings);

	office_fingerprint_format(print, m->election_id);
	hex_encode(hex, m->election_id, sizeof(m->election_id));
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

/* With --out, it also writes the manifest. */
int run_define(void)
{
	struct fault fault = { 0 };
	struct manifest *m = NULL;
	uint8_t *text = NULL;
	size_t len;
	enum status st;

	if ((st = define_read(&m, opt.definition, defaults_for_new, &fault)) == ST_OK &&
	    (st = office_read(&text, &len, opt.definition, LIMIT_MANIFEST_BYTES, &fault)) == ST_OK &&
	    (st = ballot_doubts_check_definition(m, text, len, &fault)) == ST_OK && opt.out != NULL)
		st = office_write(opt.out, m->bytes, m->len, &fault);
	if (st == ST_OK)
		print_manifest(m);
	if (st == ST_OK && opt.out != NULL) {
		printf("manifest=%s\n", opt.out);
		cli_say("Next: every trustee reviews and signs it: tally-trustee sign-genesis");
	}
	free(text);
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
