/*
 * define.c: compiles definitions, and collects the trustees' signatures of the manifest.
 */
#include "tally-server/officer/operations/define.h"

#include "common/base/cli.h"
#include "common/base/filetype.h"
#include "common/define/names.h"
#include "common/office/due.h"
#include "common/office/office.h"
#include "common/rules/genesis.h"
#include "common/text/bounded.h"

#include <stdlib.h>
#include <string.h>

static enum status compile(struct manifest **out, const uint8_t *text, size_t len,
                           const struct card_source *cards, definition_defaults *complete,
                           const char *called, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	const char *where;
	enum status st = definition_compile_with(out, &why, text, len, cards, complete);

	if (st == ST_OK && (st = names_check(&why, text, len)) != ST_OK) {
		manifest_free(*out);
		*out = NULL;
	}
	if (st == ST_OK)
		return ST_OK;
	where = why.path[0] != '\0' ? why.path : fault_word("the definition as a whole");
	if (why.line > 0)
		(void)fault_set(fault, st, "%s:%u: %s: %s", called, why.line, where, why.reason);
	else
		(void)fault_set(fault, st, "%s: %s: %s", called, where, why.reason);
	fault_why(fault, "The definition cannot be changed once the election has started.");
	fault_next(fault, "Correct it, then run: tally-officer check %s",
	           cli_typed((char[CLI_TYPED_BYTES]){ 0 }, called));
	return st;
}

enum status define_compile(struct manifest **out, const uint8_t *text, size_t len,
                           const struct card_source *cards, const char *called, struct fault *fault)
{
	return compile(out, text, len, cards, defaults_for_new, called, fault);
}

/* Reads a public-key file (card) through the card_source in ctx. If the file NAME holds two cards,
 * the name NAME selects the one without keys for CometBFT, and NAME.cometbft the one with them. */
static enum status read_card(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	static const char SUFFIX[] = ".cometbft";
	const struct card_source *folder = ctx;
	const char *dot = strrchr(name, '.');
	char stem[LIMIT_PATH_BYTES];
	enum status st;

	if (dot != NULL && strcmp(dot, SUFFIX) == 0) {
		(void)snprintf(stem, sizeof(stem), "%.*s", (int)(dot - name), name);
		if (folder->read(folder->ctx, stem, out, cap, len) == ST_OK &&
		    card_select(out, len, true) == ST_OK)
			return ST_OK;
	}
	if ((st = folder->read(folder->ctx, name, out, cap, len)) != ST_OK)
		return st;
	st = card_select(out, len, false);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

enum status define_read(struct manifest **out, const char *path, definition_defaults *complete,
                        struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES] = ".";
	const char *slash = strrchr(path, '/');
	struct card_source files;
	const struct card_source cards = { .read = read_card, .ctx = &files };
	const struct filetype *type;
	uint8_t *text;
	size_t len;
	enum status st;

	if (slash != NULL && (size_t)(slash - path) < sizeof(folder) - 1) {
		memcpy(folder, path, (size_t)(slash - path) + 1);
		folder[slash - path + 1] = '\0';
	}
	if ((st = office_read(&text, &len, path, LIMIT_MANIFEST_BYTES, fault)) != ST_OK)
		return st;
	files = card_source_folder(folder);
	type = filetype_of(text, len);
	if (type != NULL) {
		free(text);
		(void)fault_set(fault, ST_FORMAT, "%s is not an election definition: %s", path, type->is);
		fault_next(fault, "%s", type->next);
		return ST_FORMAT;
	}
	st = compile(out, text, len, &cards, complete, path, fault);
	free(text);
	return st;
}

enum status define_read_manifest(struct manifest **out, const char *path, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	uint8_t *bytes;
	size_t len;
	enum status st = office_read(&bytes, &len, path, LIMIT_MANIFEST_BYTES, fault);

	*out = NULL;
	if (st != ST_OK)
		return st;
	if ((st = manifest_load(out, &why, bytes, len)) != ST_OK) {
		(void)fault_set(fault, st, "%s is not a manifest: %s%s%s", path, why.path,
		                why.path[0] != '\0' ? ": " : "", why.reason);
		fault_next(fault, "Give the file that tally-officer define created.");
	}
	free(bytes);
	return st;
}

/* --- genesis --------------------------------------------------------------------------------- */

static enum status read_signature(uint8_t sig[static TX_SIG_BYTES], const char *path,
                                  struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = office_read(&bytes, &len, path, TX_SIG_BYTES, fault);

	if (st != ST_OK)
		return st;
	if (len == TX_SIG_BYTES)
		memcpy(sig, bytes, TX_SIG_BYTES);
	free(bytes);
	return len == TX_SIG_BYTES ? ST_OK : fault_set(fault, ST_FORMAT, "%s is not a signature file",
	                                               path);
}

/* Returns the signer's index, or m->trustees_len if sig is no trustee's signature of the
 * manifest. */
static unsigned int signer_of(const struct manifest *m, const uint8_t sig[static TX_SIG_BYTES])
{
	const struct signable msg = genesis_message(m);
	unsigned int i = 0;

	while (i < m->trustees_len && sign_verify(m->trustees[i].sign_key, sig, &msg) != ST_OK)
		i++;
	return i;
}

/* Sets an error that lists the trustees who have not signed. `stray`, unless NULL, names a given
 * file that is not a trustee's signature of this manifest. */
static enum status name_missing(const struct manifest *m, trustee_set signed_by, const char *stray,
                                struct fault *fault)
{
	char names[FAULT_TEXT_BYTES] = "";
	unsigned int count = 0;

	for (unsigned int i = 0; i < m->trustees_len; i++) {
		count += trustee_in(signed_by, i + 1);
		if (!trustee_in(signed_by, i + 1))
			bounded_append(names, sizeof(names), ", ", "%s", m->trustees[i].name);
	}
	(void)fault_set(fault, stray != NULL ? ST_SIGNATURE : ST_THRESHOLD, "%u of %u trustees have "
	                "signed this manifest; still missing: %s", count, m->trustees_len, names);
	if (stray != NULL)
		fault_why(fault, "%s is a signature for a different manifest, perhaps an older one, or is "
		          "not from a trustee of this election.", stray);
	fault_next(fault, "Every trustee must sign with tally-trustee sign-genesis. Then give one "
	           "signature file for each, in any order.");
	return fault->st;
}

/* Stores each signature at its signer's index. */
static enum status read_signatures(const struct manifest *m, uint8_t (*sigs)[TX_SIG_BYTES],
                                   const char *const *paths, size_t count, struct fault *fault)
{
	uint8_t sig[TX_SIG_BYTES];
	const char *stray = NULL;
	trustee_set signed_by = 0;
	enum status st;

	for (size_t i = 0; i < count; i++) {
		unsigned int by;

		if ((st = read_signature(sig, paths[i], fault)) != ST_OK)
			return st;
		if ((by = signer_of(m, sig)) == m->trustees_len) {
			stray = paths[i];
			continue;
		}
		memcpy(sigs[by], sig, sizeof(sig));
		signed_by |= (trustee_set)(1u << by);
	}
	return trustee_count(signed_by) == m->trustees_len ? ST_OK :
	       name_missing(m, signed_by, stray, fault);
}

enum status define_genesis(const struct manifest *m, const char *const *signatures, size_t count,
                           const char *out, struct fault *fault)
{
	uint8_t sigs[LIMIT_TRUSTEES][TX_SIG_BYTES];
	char *bytes;
	size_t len;
	enum status st = read_signatures(m, sigs, signatures, count, fault);

	if (st != ST_OK)
		return st;
	if ((st = genesis_archive(&bytes, &len, m, (const uint8_t (*)[TX_SIG_BYTES])sigs)) == ST_OK)
		st = office_write(out, bytes, len, fault);
	else
		(void)fault_set(fault, st, "the first block cannot be created: %s", fault_reason(st));
	free(bytes);
	return st;
}
