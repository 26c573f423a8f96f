/*
 * host.c: implements files, randomness, time and secret memory for the trustee's WebAssembly
 * module, on top of the functions that the web page supplies.
 *
 * Functions that the shared sources reference but a trustee never calls are omitted. web.mk lists
 * them, and the page supplies a stub for each that throws an error.
 */
#include "tally-server/trustee/web/module/module.h"

#include "common/audit/cache.h"
#include "common/base/alloc.h"
#include "common/base/broker.h"
#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/progress.h"
#include "common/desk/keyring.h"
#include "common/words/words.h"
#include "crypto/ceremony/dkg_impl.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/mem.h"
#include "crypto/sign_fast.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* These are called by libsodium or Jansson, or replace functions of those libraries or libc (see
 * web.mk). */
int sodium_init(void);
void sodium_misuse(void);
void randombytes_buf(void *out, size_t len);
void json_object_seed(size_t seed);
void *page_secret_alloc(size_t len);
void page_secret_free(void *p);
int page_mlock(void *p, size_t len);

enum { ARCHIVE_BYTES_MAX = 1 << 30, TRANSLATION_BYTES_MAX = 4096, SECRET_ALIGN = 64 };

/* --- files ----------------------------------------------------------------------------------- */

enum status file_read_into(const char *path, void *buf, size_t *len, size_t size)
{
	const long have = page_size(path);

	if (have < 0 || (size_t)have > size)
		return have < 0 ? ST_NOT_FOUND : ST_LIMIT;
	page_read(path, buf);
	*len = (size_t)have;
	return ST_OK;
}

enum status file_read(const char *path, uint8_t **out, size_t *len, size_t max)
{
	const long have = page_size(path);

	*out = NULL;
	if (have < 0 || (size_t)have > max)
		return have < 0 ? ST_NOT_FOUND : ST_LIMIT;
	*out = alloc_zero(1, (size_t)have + 1);
	return *out == NULL ? ST_NO_MEMORY : file_read_into(path, *out, len, max);
}

enum status file_write(const char *path, const void *p, size_t len, enum file_mode mode,
                       enum file_access access)
{
	uint8_t *old;
	size_t old_len;
	bool is_same;

	(void)access;
	if (mode == FILE_REPLACE || page_size(path) < 0) {
		page_write(path, p, len);
		return ST_OK;
	}
	if (mode == FILE_NEW)
		return ST_EXISTS;
	is_same = file_read(path, &old, &old_len, len) == ST_OK && old_len == len &&
	          memcmp(old, p, len) == 0;
	free(old);
	return is_same ? ST_OK : ST_EXISTS;
}

/* Only the archive is read as a stream, so one copy at a time is enough. */
FILE *broker_fopen(const char *path)
{
	static uint8_t *bytes;
	size_t len;

	free(bytes);
	return file_read(path, &bytes, &len, ARCHIVE_BYTES_MAX) == ST_OK ? fmemopen(bytes, len, "rb") :
	                                                                   NULL;
}

bool file_is_folder(const char *path)
{
	(void)path;
	return false;
}

enum status file_status(int error)
{
	(void)error;
	return ST_NOT_FOUND;
}

const char *file_advice(const char *path, enum status st)
{
	(void)path, (void)st;
	return "";
}

enum status cache_folder(char out[static LIMIT_PATH_BYTES])
{
	out[0] = '\0';
	return ST_NOT_FOUND;
}

bool spare_is_used(const char *key)
{
	(void)key;
	return false;
}

/* --- time and messages ----------------------------------------------------------------------- */

uint64_t clock_unix_min(void)
{
	return page_minutes();
}

/* Writes the time between two U+0001 characters, for the page to format in its time zone. */
void clock_format_here(char out[static CLOCK_TEXT_BYTES], uint64_t unix_min)
{
	(void)snprintf(out, CLOCK_TEXT_BYTES, "\001%llu\001", (unsigned long long)unix_min);
}

/* Asks the page for a translation into its language. Results are interned and never freed. */
const char *words_count(const char *language, const char *one, const char *many, unsigned long n)
{
	static struct kept {
		struct kept *next;
		uint8_t *text;
	} *all;
	struct kept *k;
	uint8_t *text;
	size_t len;

	(void)language;
	page_translate(one, many, n);
	if (file_read("translation", &text, &len, TRANSLATION_BYTES_MAX) != ST_OK)
		__builtin_trap();
	for (k = all; k != NULL; k = k->next)
		if (strcmp((const char *)k->text, (const char *)text) == 0) {
			free(text);
			return (const char *)k->text;
		}
	if ((k = malloc(sizeof(*k))) == NULL)
		__builtin_trap();
	*k = (struct kept){ all, text };
	all = k;
	return (const char *)text;
}

const char *words_in(const char *language, const char *text)
{
	return words_count(language, text, NULL, 1);
}

void crash_point(const char *name)
{
	(void)name;
}

void cli_say(const char *format, ...)
{
	(void)format;
}

void progress_begin(struct progress *p, const char *what, size_t of)
{
	*p = (struct progress){ .what = what, .of = of };
}

void progress_step(struct progress *p, size_t done)
{
	page_progress(done, p->of);
}

void progress_end(struct progress *p)
{
	page_progress(p->of, p->of);
}

/* --- libraries ------------------------------------------------------------------------------- */

/* Called by crypto_init. Seeds Jansson, which would otherwise read the clock for a seed. */
int sodium_init(void)
{
	size_t seed;

	page_random(&seed, sizeof(seed));
	json_object_seed(seed | 1);
	return 0;
}

void sodium_misuse(void)
{
	__builtin_trap();
}

void randombytes_buf(void *out, size_t len)
{
	page_random(out, len);
}

/* A web page cannot lock memory. Each block starts with its length, so that page_secret_free can
 * wipe it. */
void *page_secret_alloc(size_t len)
{
	size_t *block = aligned_alloc(SECRET_ALIGN, (len / SECRET_ALIGN + 2) * SECRET_ALIGN);

	if (block == NULL)
		return NULL;
	*block = len;
	return block + SECRET_ALIGN / sizeof(*block);
}

void page_secret_free(void *p)
{
	size_t *block = p;

	if (p == NULL)
		return;
	block -= SECRET_ALIGN / sizeof(*block);
	mem_wipe(p, *block);
	free(block);
}

int page_mlock(void *p, size_t len)
{
	(void)p, (void)len;
	return 0;
}

/* Global state is safe here: there is one thread, and no comparison function calls qsort_r. */
static int (*sort_compare)(const void *, const void *, void *);
static void *sort_ctx;

static int compare_with_ctx(const void *a, const void *b)
{
	return sort_compare(a, b, sort_ctx);
}

void qsort_r(void *base, size_t count, size_t size,
             int (*compare)(const void *, const void *, void *), void *ctx)
{
	sort_compare = compare;
	sort_ctx = ctx;
	qsort(base, count, size, compare_with_ctx);
}

/* A copy of the function in crypto/sign_fast.c, which is not linked, to leave out its tables. */
bool sign_is_sound(const uint8_t key[static SIGN_KEY_BYTES], const uint8_t sig[static SIGN_BYTES],
                   const uint8_t again[static SIGN_BYTES], const void *p, size_t len)
{
	return mem_is_equal(sig, again, SIGN_BYTES) && sign_verify_bytes(key, sig, p, len) == ST_OK;
}

/* Stubs for data that only Belenios-compatible elections need. The module does not load those. */
enum status dkg_coefexps_make(const struct dkg_params *p, struct dkg_deal *deal,
                              const struct dkg_self *self)
{
	(void)p, (void)deal, (void)self;
	return ST_OK;
}

enum status dkg_key_prove(const struct dkg_params *p, uint8_t *bytes, const struct dkg_self *self,
                          const struct scalar *x, const struct element *key)
{
	(void)p, (void)bytes, (void)self, (void)x, (void)key;
	return ST_OK;
}

enum status thdec_factors_make(const struct thdec *d, uint8_t *bytes, const struct element *partial,
                               const struct scalar *x, const struct element *key)
{
	(void)d, (void)bytes, (void)partial, (void)x, (void)key;
	return ST_OK;
}
