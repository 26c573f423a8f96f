/*
 * pin.c: checks the poll workers' PIN, which is right if it decrypts a small file. Each wrong
 * attempt doubles the delay before the next, up to PIN_WAIT_MAX_S.
 */
#include "voter-client/kiosk/staff/pin.h"

#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/base/limits.h"
#include "common/text/number.h"
#include "crypto/mem.h"
#include "crypto/seal.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static const char PURPOSE[] = "staff-pin";
/* The file's plaintext.  Only successful decryption matters. */
static const char PLAINTEXT[] = "kalpis-staff-1";

enum { FILE_BYTES = sizeof(PLAINTEXT) + SEAL_OVERHEAD_BYTES, TRIES_MAX = 30, TRIES_TEXT = 8 };

struct pin {
	uint8_t sealed[FILE_BYTES];
	char tries_path[LIMIT_PATH_BYTES];
	unsigned int tries;             /* wrong attempts since the last success */
	uint64_t wait_until_ms;
};

/* --- normalising input ------------------------------------------------------------------------ */

/* Removes spaces and hyphens, and converts to upper case.  Returns the length, or 0 if the PIN is
 * too long. */
static size_t clean(char out[static PIN_CHARS_MAX], const char *text, size_t len)
{
	size_t n = 0;

	for (size_t i = 0; i < len; i++) {
		if (text[i] == ' ' || text[i] == '-')
			continue;
		if (n == PIN_CHARS_MAX)
			return 0;
		out[n++] = (char)toupper((unsigned char)text[i]);
	}
	return n;
}

const char *pin_flaw(const char *text, size_t len)
{
	char c[PIN_CHARS_MAX];
	size_t n = clean(c, text, len), same = 0, run = 0, controls = 0;

	for (size_t i = 1; i < n; i++) {
		same += c[i] == c[i - 1];
		run += c[i] == c[i - 1] + 1 || c[i] == c[i - 1] - 1;
	}
	for (size_t i = 0; i < n; i++)
		controls += iscntrl((unsigned char)c[i]) != 0;
	mem_wipe(c, sizeof(c));
	if (controls > 0) /* the staff screen would take such keys as commands */
		return WORDS("it has a key that is not a letter or digit. On the number pad, first press "
		             "Num Lock");
	if (n < PIN_CHARS_MIN)
		return WORDS("it must have 6 to 32 letters or digits");
	if (same + 1 == n || run + 1 == n)
		return WORDS("it is too easy to guess");
	return NULL;
}

/* --- the file --------------------------------------------------------------------------------- */

enum status pin_write(const char *path, const char *text, size_t len, struct fault *fault)
{
	char c[PIN_CHARS_MAX], tries[LIMIT_PATH_BYTES];
	uint8_t sealed[FILE_BYTES];
	size_t n = clean(c, text, len);
	enum status st = seal_close(sealed, PLAINTEXT, sizeof(PLAINTEXT), PURPOSE, c, n);

	mem_wipe(c, sizeof(c));
	if (st == ST_OK)
		st = file_write(path, sealed, sizeof(sealed), FILE_REPLACE, FILE_PRIVATE);
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be written: %s", path, status_text(st));
	if (snprintf(tries, sizeof(tries), "%s.tries", path) < (int)sizeof(tries))
		(void)unlink(tries);   /* reset the count of the old PIN */
	return ST_OK;
}

static void read_tries(struct pin *p)
{
	uint8_t text[TRIES_TEXT];
	size_t len;
	uint64_t n;

	if (file_read_into(p->tries_path, text, &len, sizeof(text)) == ST_OK &&
	    number_decode(&n, (const char *)text, len, TRIES_MAX) == ST_OK)
		p->tries = (unsigned int)n;
}

static void write_tries(const struct pin *p)
{
	char text[TRIES_TEXT];
	int len = snprintf(text, sizeof(text), "%u", p->tries);

	if (p->tries == 0)
		(void)unlink(p->tries_path);
	else   /* if this fails, the delay still grows until the next start */
		(void)!file_write(p->tries_path, text, (size_t)len, FILE_REPLACE, FILE_PRIVATE);
}

static uint64_t delay_ms(const struct pin *p)
{
	uint64_t s = p->tries == 0 ? 0 : (uint64_t)1 << (p->tries - 1);

	return 1000 * (s > PIN_WAIT_MAX_S ? PIN_WAIT_MAX_S : s);
}

enum status pin_open(struct pin **out, const char *path, uint64_t now_ms, struct fault *fault)
{
	struct pin *p = alloc_zero(1, sizeof(*p));
	size_t len = 0;
	enum status st = p == NULL ? ST_NO_MEMORY :
	                 file_read_into(path, p->sealed, &len, sizeof(p->sealed));

	*out = NULL;
	if (st == ST_OK && len != sizeof(p->sealed))
		st = ST_FORMAT;
	if (st == ST_OK &&
	    snprintf(p->tries_path, sizeof(p->tries_path), "%s.tries", path) >= LIMIT_PATH_BYTES)
		st = ST_LIMIT;
	if (st != ST_OK) {
		free(p);
		(void)fault_set(fault, st, "%s is no PIN of poll workers: %s", path, status_text(st));
		fault_next(fault, "Make one with: voter-client pin --out %s",
		           cli_typed((char[CLI_TYPED_BYTES]){ 0 }, path));
		return st;
	}
	read_tries(p);
	/* The time of the last attempt is not stored, so a restart begins the delay again. */
	p->wait_until_ms = now_ms + delay_ms(p);
	*out = p;
	return ST_OK;
}

void pin_close(struct pin *p)
{
	free(p);
}

/* --- trying ----------------------------------------------------------------------------------- */

uint32_t pin_wait_s(const struct pin *p, uint64_t now_ms)
{
	return p->wait_until_ms > now_ms ? (uint32_t)((p->wait_until_ms - now_ms + 999) / 1000) : 0;
}

enum pin_answer pin_try(struct pin *p, uint64_t now_ms, const char *text, size_t len)
{
	uint8_t plain[sizeof(PLAINTEXT)];
	char c[PIN_CHARS_MAX];
	size_t n, plain_len;
	enum status st;

	if (now_ms < p->wait_until_ms)
		return PIN_WAIT;
	/* Count the attempt first, so that switching the machine off during the check does not undo
	 * it. */
	p->tries += p->tries < TRIES_MAX;
	write_tries(p);
	n = clean(c, text, len);
	st = n < PIN_CHARS_MIN ? ST_SEAL :
	     seal_open(plain, &plain_len, p->sealed, sizeof(p->sealed), PURPOSE, c, n);
	mem_wipe(c, sizeof(c));
	if (st == ST_OK) {
		p->tries = 0;
		write_tries(p);
	}
	p->wait_until_ms = now_ms + delay_ms(p);
	return st == ST_OK ? PIN_GOOD : PIN_WRONG;
}
