/*
 * office_key.c: key files and passphrases, with messages for people: see office.h.
 *
 * A file of its own, so that a program that opens a key is not linked with all that checks a chain.
 */
#include "common/office/office.h"

#include "common/base/fault_cause.h"
#include "common/base/file.h"
#include "crypto/mem.h"

#include <stdio.h>

void office_forget(void *secret)
{
	mem_secret_free(secret);   /* wipes */
}

/* With the passphrase as it stands on paper, or as an earlier program read it: *p becomes that. */
static enum status load(struct keyfile *k, const char *path, enum keyfile_kind kind,
                        struct passphrase *p)
{
	struct passphrase *form = mem_secret_alloc(sizeof(*form));
	enum status st = form == NULL ? ST_NO_MEMORY : ST_SEAL;

	for (int f = 0; f < PASSPHRASE_FORMS && st == ST_SEAL; f++)
		if (passphrase_form(form, p, (enum passphrase_form)f))
			st = keyfile_load(k, path, kind, form);
	if (st == ST_OK)
		*p = *form;
	mem_secret_free(form);
	return st;
}

enum status office_key_with(struct keyfile **out, struct passphrase **with, const char *path,
                            enum keyfile_kind kind, const char *passphrase_file,
                            struct fault *fault)
{
	struct keyfile *k = mem_secret_alloc(sizeof(*k));
	struct passphrase *p = NULL;
	enum status st;

	*out = NULL;
	*with = NULL;
	if (k == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	if ((st = office_passphrase(&p, passphrase_file, fault)) == ST_OK &&
	    (st = load(k, path, kind, p)) != ST_OK) {
		(void)fault_set(fault, st, "the %s key %s cannot be opened: %s",
		                fault_word(keyfile_kind_name(kind)), path, fault_reason(st));
		fault_why(fault, "Nothing was signed or changed.");
		fault_next(fault, "%s", st == ST_SEAL ?
		           fault_word(FAULT_TEXT("Check the passphrase, and that this is the right file. A "
		                                 "backup copy opens with the same passphrase.")) :
		                                 file_advice(path, st));
	}
	if (st == ST_OK) {
		*out = k;
		*with = p;
		return ST_OK;
	}
	office_forget(p);
	office_forget(k);
	return st;
}

enum status office_key(struct keyfile **out, const char *path, enum keyfile_kind kind,
                       const char *passphrase_file, struct fault *fault)
{
	struct passphrase *p;
	enum status st = office_key_with(out, &p, path, kind, passphrase_file, fault);

	office_forget(p);
	return st;
}

enum status office_new_key(struct keyfile **out, const char *path, enum keyfile_kind kind,
                           const struct group *suite, const char *passphrase_file,
                           struct fault *fault)
{
	struct keyfile *k = mem_secret_alloc(sizeof(*k));
	struct passphrase *p = NULL;
	enum status st;

	*out = NULL;
	if (k == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	if (file_is_there(path)) {
		st = fault_set(fault, ST_EXISTS, "%s already exists", path);
		fault_why(fault, "Overwriting it would destroy that key permanently.");
		fault_next(fault, "Choose another name or folder for the new key.");
		goto out;
	}
	if ((st = office_new_passphrase(&p, passphrase_file, fault)) != ST_OK)
		goto out;
	keyfile_generate(k, kind, suite);
	if ((st = keyfile_save(path, k, p)) != ST_OK) {
		(void)fault_set(fault, st, "the key could not be written to %s", path);
		fault_next(fault, "%s",
		           st == ST_NO_MEMORY ?
		               fault_remedy(st) :
		               fault_word("Check that the folder exists and that the disk is not full."));
		goto out;
	}
	*out = k;
	k = NULL;
out:
	office_forget(p);
	office_forget(k);
	return st;
}

/* 32 random bytes, for a machine that starts alone. */
static enum status write_machine_key(const char *file, struct fault *fault)
{
	struct passphrase *p = mem_secret_alloc(sizeof(*p));
	enum status st = ST_NO_MEMORY;

	if (p != NULL) {
		passphrase_make_key(p);
		st = file_write(file, p->text, p->len, FILE_NEW, FILE_PRIVATE);
	}
	office_forget(p);
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be written: %s", file, fault_reason(st));
	printf("passphrase_file=%s\n", file);
	return ST_OK;
}

enum status office_new_pair(struct keyfile **out, const char *path, const char *public_half,
                            enum keyfile_kind kind, const char *passphrase_file,
                            struct fault *fault)
{
	bool is_machine = kind == KEYFILE_NODE || kind == KEYFILE_KIOSK;
	enum status st = ST_OK;

	if (file_is_there(path) && !file_is_there(public_half))
		return office_key(out, path, kind, passphrase_file, fault);
	if (is_machine && passphrase_file != NULL && !file_is_there(passphrase_file) &&
	    !file_is_there(path))
		st = write_machine_key(passphrase_file, fault);
	return st != ST_OK ? st : office_new_key(out, path, kind, NULL, passphrase_file, fault);
}
