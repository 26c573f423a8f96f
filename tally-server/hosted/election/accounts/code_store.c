/*
 * code_store.c: reads and writes the files `codes` and `worker/accounts` of the sign-in folder.
 *
 * The codes are replaced atomically. An account is written in place under a lock, so a crash can
 * leave an incomplete last record, which is ignored and later overwritten.
 *
 *     file                     writer    contents
 *     provider, provider-name  API       the public part of the provider's settings
 *     withheld-N               API       member N's code is not released
 *     election                 service   the title, contact, phase and gateways, for the pages
 *     codes                    service   identifier's hash, member's number, code and fingerprint
 *     worker/accounts          workers   for each released code: the hash of `sub`, and the time
 *                                        and nonce hash of the latest sign-in
 *     worker/keys              workers   the provider's public keys
 */
#include "tally-server/hosted/election/accounts/code_store.h"

#include "common/base/alloc.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define WITHHELD_FILE "withheld-%zu"   /* exists while this member's code is withheld */

enum { ACCOUNTS_BYTES_MAX = 1 << 30 };

static const char CODES[] = "codes", ACCOUNTS[] = CODE_STORE_WORKER "/accounts";

uint64_t code_store_number(const uint8_t bytes[static 8])
{
	uint64_t number = 0;

	for (size_t i = 0; i < 8; i++)
		number = number << 8 | bytes[i];
	return number;
}

static void put_number(uint8_t out[static 8], uint64_t number)
{
	for (size_t i = 8; i-- > 0; number >>= 8)
		out[i] = (uint8_t)number;
}

static void digest(uint8_t out[static HASH256_BYTES], const char *purpose, const char *text)
{
	struct hash h;

	hash256_purpose(&h, purpose);
	hash_field_text(&h, text);
	hash256_final(&h, out);
}

/* --- codes ------------------------------------------------------------------------------------ */

/* The file is mapped, so that no copy of the codes has to be wiped. */
struct codes {
	struct stored_code *at;
	size_t count;
};

static enum status map_codes(struct codes *out, const struct dir *folder)
{
	const int fd = open(dir_path(folder, CODES).text, O_RDONLY | O_CLOEXEC);
	struct stat info;
	bool is_read = fd >= 0 && fstat(fd, &info) == 0 && (size_t)info.st_size % sizeof(*out->at) == 0;

	*out = (struct codes){ .at = NULL };
	if (is_read && info.st_size > 0) {
		out->at = mmap(NULL, (size_t)info.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
		is_read = out->at != MAP_FAILED;
		out->count = is_read ? (size_t)info.st_size / sizeof(*out->at) : 0;
	}
	if (fd >= 0)
		(void)close(fd);
	return is_read ? ST_OK : ST_IO;
}

static void unmap_codes(const struct codes *codes)
{
	if (codes->count > 0)
		(void)munmap(codes->at, codes->count * sizeof(*codes->at));
}

void code_store_fill(struct stored_code *out, size_t member, const char *identifier,
                     const char *code, const char *print)
{
	memset(out, 0, sizeof(*out));
	digest(out->identifier, "sign-in/identifier", identifier);
	put_number(out->member, member);
	(void)snprintf(out->print, sizeof(out->print), "%s", print);
	(void)snprintf(out->code, sizeof(out->code), "%s", code);
}

enum status code_store_write(const struct dir *folder, const struct stored_code *codes,
                             size_t count, struct fault *fault)
{
	const enum status st = file_write(dir_path(folder, CODES).text, codes, count * sizeof(*codes),
	                                  FILE_REPLACE, FILE_PRIVATE);

	return st == ST_OK ? ST_OK : dir_refuse(folder, fault, st, CODES);
}

enum status code_store_replace(const struct dir *folder, size_t member,
                               const struct stored_code *code, struct fault *fault)
{
	struct stored_code *kept = NULL;
	struct codes old;
	size_t count = 0;
	enum status st = map_codes(&old, folder);

	if (st == ST_OK && (kept = alloc_zero(old.count + 1, sizeof(*kept))) == NULL)
		st = ST_NO_MEMORY;
	for (size_t i = 0; st == ST_OK && i < old.count; i++)
		if (code_store_number(old.at[i].member) != member)
			kept[count++] = old.at[i];
	unmap_codes(&old);
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", CODES, fault_reason(st));
	if (code != NULL)
		kept[count++] = *code;
	if (code != NULL || count < old.count)
		st = code_store_write(folder, kept, count, fault);
	wipe_and_free(kept, count * sizeof(*kept));
	return st;
}

enum status code_store_withhold(const struct dir *folder, size_t member, bool is_withheld,
                                struct fault *fault)
{
	if (is_withheld)
		return dir_mark(folder, fault, FORMAT(WITHHELD_FILE, member));
	(void)dir_remove(folder, FORMAT(WITHHELD_FILE, member));
	return ST_OK;
}

/* --- accounts --------------------------------------------------------------------------------- */

enum status code_store_accounts(struct stored_account **out, size_t *count,
                                const struct dir *folder)
{
	uint8_t *bytes;
	size_t len;
	const enum status st = dir_read(folder, ACCOUNTS, &bytes, &len, ACCOUNTS_BYTES_MAX);

	*out = (struct stored_account *)bytes;
	*count = st == ST_OK ? len / sizeof(**out) : 0;
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* A code that has been replaced no longer ties its account to a member. */
static bool is_current(const struct codes *codes, const struct stored_account *a)
{
	for (size_t i = 0; i < codes->count; i++)
		if (memcmp(codes->at[i].print, a->print, sizeof(a->print)) == 0)
			return true;
	return false;
}

/* Sets *place to the index of the record that `login` replaces, or to count if it is new. */
static enum status find_place(size_t *place, const struct stored_account *accounts, size_t count,
                              const struct codes *codes, const struct stored_account *login)
{
	*place = count;
	for (const struct stored_account *a = accounts; a < accounts + count; a++) {
		const bool has_account = memcmp(a->account, login->account, sizeof(a->account)) == 0;
		const bool has_code = memcmp(a->print, login->print, sizeof(a->print)) == 0;

		if (has_code && !has_account)
			return ST_DUPLICATE;
		if (has_account && !has_code && is_current(codes, a))
			return ST_CONFLICT;
		if (has_account && (memcmp(a->nonce, login->nonce, sizeof(a->nonce)) == 0 ||
		                    code_store_number(login->began_s) < code_store_number(a->began_s)))
			return ST_DENIED;
		if (has_code)
			*place = (size_t)(a - accounts);
	}
	return ST_OK;
}

/* The lock is released before the sync, so that concurrent sign-ins share it. Nobody gets a code
 * before its record is on disk. */
static enum status bind_account(const struct dir *folder, const struct codes *codes,
                                const struct stored_account *login)
{
	const int fd = open(dir_path(folder, ACCOUNTS).text, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	struct stored_account *accounts = NULL;
	size_t count = 0, place;
	enum status st = ST_IO;

	if (fd >= 0 && flock(fd, LOCK_EX) == 0 &&
	    code_store_accounts(&accounts, &count, folder) == ST_OK &&
	    (st = find_place(&place, accounts, count, codes, login)) == ST_OK &&
	    (pwrite(fd, login, sizeof(*login), (off_t)(place * sizeof(*login))) != sizeof(*login) ||
	     (count == 0 && file_sync_folder(dir_path(folder, CODE_STORE_WORKER).text) != ST_OK) ||
	     flock(fd, LOCK_UN) != 0 || fdatasync(fd) != 0))
		st = ST_IO;
	free(accounts);
	if (fd >= 0)
		(void)close(fd);
	return st;
}

/* After a refused card change, two codes can have the same identifier. The older is used. */
enum status code_store_release(struct stored_code *out, const struct dir *folder,
                               const struct code_store_login *login)
{
	uint8_t wanted[HASH256_BYTES];
	struct stored_account account;
	struct codes codes;
	size_t i = 0;
	enum status st = map_codes(&codes, folder);

	digest(wanted, "sign-in/identifier", login->identifier);
	while (i < codes.count && (!mem_is_equal(codes.at[i].identifier, wanted, sizeof(wanted)) ||
	       dir_has(folder, FORMAT(WITHHELD_FILE, (size_t)code_store_number(codes.at[i].member)))))
		i++;
	if (i < codes.count) {
		digest(account.account, "sign-in/account", login->subject);
		digest(account.nonce, "sign-in/used-nonce", login->nonce);
		memcpy(account.member, codes.at[i].member, sizeof(account.member));
		memcpy(account.print, codes.at[i].print, sizeof(account.print));
		put_number(account.began_s, login->began_s);
		if ((st = bind_account(folder, &codes, &account)) == ST_OK)
			*out = codes.at[i];
	} else if (st == ST_OK) {
		st = ST_NOT_FOUND;
	}
	unmap_codes(&codes);
	return st;
}
