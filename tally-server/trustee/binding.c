/*
 * binding.c: the file KEY.election, which binds a trustee's key file KEY to one election
 * (formats.md §9).
 *
 * Its first line is the election's fingerprint.  The optional second line says whether the election
 * is running or over, according to the archives that this trustee has seen.
 *
 * Invariant: bind_ask refuses another election while this file says that its election is running.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/file.h"
#include "common/text/hex.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum binding_state { BINDING_SIGNED, BINDING_RUNS, BINDING_OVER };
enum { BINDING_BYTES = 128 };

struct binding {
	uint8_t election_id[32];
	enum binding_state state;
};

static const char *const WORD[] = { [BINDING_SIGNED] = "", [BINDING_RUNS] = "runs\n",
                                    [BINDING_OVER] = "over\n" };

static enum status binding_path(char out[static LIMIT_PATH_BYTES], struct fault *fault)
{
	int n = snprintf(out, LIMIT_PATH_BYTES, "%s.election", opt.key);

	return n < 0 || n >= LIMIT_PATH_BYTES ?
	       fault_set(fault, ST_LIMIT, "the key file's name is too long") : ST_OK;
}

/* Reads KEY.election.  Returns ST_NOT_FOUND if the trustee's key is not bound to an election. */
static enum status binding_read(struct binding *out, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *text = NULL;
	const char *word;
	size_t len;
	enum status st = binding_path(path, fault);

	if (st == ST_OK && (st = file_read(path, &text, &len, BINDING_BYTES)) == ST_OK)
		st = len >= 64 ? hex_decode(out->election_id, 32, (const char *)text, 64) : ST_FORMAT;
	if (st == ST_OK) {
		word = (const char *)text + 64 + strspn((const char *)text + 64, " \t\r\n");
		out->state = strncmp(word, "runs", 4) == 0 ? BINDING_RUNS :
		             strncmp(word, "over", 4) == 0 ? BINDING_OVER : BINDING_SIGNED;
	}
	free(text);
	return st;
}

static enum status binding_write(const struct binding *b, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], text[BINDING_BYTES], id[65];
	enum status st = binding_path(path, fault);
	int len;

	if (st != ST_OK)
		return st;
	hex_encode(id, b->election_id, 32);
	len = snprintf(text, sizeof(text), "%s\n%s", id, WORD[b->state]);
	if ((st = file_write(path, text, (size_t)len, FILE_REPLACE, FILE_PRIVATE)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", path);
	return ST_OK;
}

/* --- for commands ---------------------------------------------------------------------------- */

static enum status refuse_running(const struct binding *b, struct fault *fault)
{
	char print[OFFICE_FINGERPRINT_TEXT];

	office_fingerprint_format(print, b->election_id);
	(void)fault_set(fault, ST_CONFLICT, "%s is in use for another election that is not over",
	                opt.key);
	fault_why(fault, "That election has the fingerprint %s. A key can be used for only one "
	          "election at a time.",
	          print);
	fault_next(fault,
	           "Make a new key for this election: tally-trustee keygen. If the other "
	           "election is over, prove it with its archive: tally-trustee check-key --key %s "
	           "--archive FILE",
	           cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.key));
	return ST_CONFLICT;
}

enum status bind_ask(const uint8_t election_id[static 32], bool is_confirmed, struct fault *fault)
{
	char print[OFFICE_FINGERPRINT_TEXT];
	struct binding old;

	if (binding_read(&old, NULL) != ST_OK || memcmp(old.election_id, election_id, 32) == 0)
		return ST_OK;
	if (old.state == BINDING_RUNS)
		return refuse_running(&old, fault);
	office_fingerprint_format(print, old.election_id);
	cli_say(old.state == BINDING_OVER ?
	        FAULT_TEXT("\nnote         this key was used for another election, which is over:\n"
	                   "             %s") :
	        FAULT_TEXT("\nnote         this key was already used to sign another election:\n"
	                   "             %s"), print);
	return is_confirmed ? ST_OK : ask_yes("Use the key for this election instead?", fault);
}

enum status bind_election(const uint8_t election_id[static 32], struct fault *fault)
{
	struct binding old, new = { .state = BINDING_SIGNED };

	if (binding_read(&old, NULL) == ST_OK && memcmp(old.election_id, election_id, 32) == 0)
		return ST_OK;
	memcpy(new.election_id, election_id, 32);
	return binding_write(&new, fault);
}

enum status bound_election(uint8_t out[static 32], struct fault *fault)
{
	struct binding b;
	enum status st;

	if (opt.fingerprint != NULL)
		return office_fingerprint(out, opt.fingerprint, fault);
	if ((st = binding_read(&b, fault)) != ST_OK) {
		(void)fault_set(fault, st, "it is not known which election this key belongs to");
		fault_why(fault, "Signing for the wrong election could be useless or harmful.");
		fault_next(fault, "Give the fingerprint from the poster with --fingerprint, or sign the "
		           "manifest first: tally-trustee sign-genesis");
		return st;
	}
	memcpy(out, b.election_id, 32);
	return ST_OK;
}

/*
 * Records in KEY.election whether the election is running or over.  An election stays marked as
 * over, even if an older archive is read later.  A failure to write is ignored: sign-genesis then
 * asks before it reuses the key, instead of refusing.
 */
void bind_phase(const struct audit *a)
{
	enum election_phase phase = election_phase(a->election);
	enum binding_state state = phase >= PHASE_FINAL ? BINDING_OVER : BINDING_RUNS;
	struct binding b;

	if (binding_read(&b, NULL) != ST_OK || b.state == state || b.state == BINDING_OVER ||
	    memcmp(b.election_id, a->manifest->election_id, 32) != 0)
		return;
	b.state = state;
	(void)binding_write(&b, NULL);
}
