/*
 * spare.c: manages the spare copy of an official's key on their own red USB drive.  The copy is
 * made with the key, tested once the election key exists, and restored if the laptop is lost.  The
 * interface is in keyring.h.
 */
#include "common/desk/keyring.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/desk/checks.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/text/hex.h"
#include "common/transport/usb/usb_mount.h"
#include "crypto/mem.h"
#include "crypto/seal.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FOLDER "kalpis-spare"

enum { KEYFILE_MAX = 1 << 16, COMPUTER_BYTES = 512, NODE_BYTES = 4096, SPARES_MAX = 1024 };

/* Each is the suffix of a file beside the key, and the purpose of its seal. */
static const char COMPUTER[] = ".computer", NODE[] = ".node";
/* An empty file with this suffix says that the drive has NODE. */
static const char NODE_IS_SAVED[] = ".node-saved";
/* A file with this suffix says that the key was copied from the drive. */
static const char FROM_SPARE[] = ".from-spare";
/* The file with this suffix has the time at which the drive's copy was last read back. */
static const char READ_BACK[] = ".read-back";
enum { READ_BACK_S = 12 * 60 * 60 };
/* What NODE holds, each as a vec32. */
static const char *const NODE_FILES[] = { ".pass", ".key" };

struct suffixed {
	char text[LIMIT_PATH_BYTES + sizeof(NODE_IS_SAVED)];
};

static struct suffixed with_suffix(const char *path, const char *suffix)
{
	struct suffixed out;

	(void)snprintf(out.text, sizeof(out.text), "%s%s", path, suffix);
	return out;
}

static const char *const MAIN_FOLDERS[] = { "kalpis", NULL };

static enum status name_on(const struct workspace *d, const char *folder,
                           const struct person *owner, char out[static LIMIT_PATH_BYTES])
{
	char name[64], hex[17];

	hex_encode(hex, d->files.workflow_id, 8);
	(void)snprintf(name, sizeof(name), "%s-%s-%u.key", hex, people_role_name(owner->role),
	               owner->number);
	return file_join(out, LIMIT_PATH_BYTES, folder, name);
}

/* Under `kalpis join`, the organiser's further keys go onto the drive that has her first one. */
static bool has_organisers_drive(const struct workspace *d, char out[static LIMIT_PATH_BYTES])
{
	const struct person *organiser = people_find(&d->people, PERSON_OFFICER, 1);
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];

	return d->transport.is_network && strcmp(organiser->name, d->me.name) == 0 &&
	       usb_mount_look(out, FOLDER, MAIN_FOLDERS) == ST_OK &&
	       file_join(folder, sizeof(folder), out, FOLDER) == ST_OK &&
	       name_on(d, folder, organiser, path) == ST_OK && file_is_there(path);
}

/* Finds the red drive, asking the user to plug it in.  Returns ST_AGAIN if they have none.
 * s->workspace is NULL on a replacement computer that has yet to join. */
static enum status find_spare_drive(const struct keyring *s, char out[static LIMIT_PATH_BYTES])
{
	bool is_missing;
	enum status st;

	if (s->spare != NULL) {
		if (strlen(s->spare) >= LIMIT_PATH_BYTES || !file_is_folder(s->spare))
			return ST_AGAIN;
		memcpy(out, s->spare, strlen(s->spare) + 1);
		return ST_OK;
	}
	if (s->workspace != NULL && has_organisers_drive(s->workspace, out))
		return ST_OK;
	if (platform()->chooser != NULL) {
		talk_say(TALK_PLAIN, "Which USB drive is your red one, for the spare key?");
		return platform()->chooser->drive(out);
	}
	for (;;) {
		st = answer_word(&is_missing, "Plug in the red USB drive, then press Enter. To go on "
		                              "without one for now, type [later]");
		if (st != ST_OK || is_missing)
			return st == ST_OK ? ST_AGAIN : st;
		if (usb_mount_look(out, FOLDER, MAIN_FOLDERS) == ST_OK)
			return ST_OK;
		talk_say(
			TALK_WAIT,
			s->workspace == NULL || s->workspace->transport.is_network ?
				WORDS("The red USB drive has not been found yet. Unplug any other USB drive, and "
		              "open this one once in the file manager.") :
				WORDS("The red USB drive has not been found yet. If there is no free USB port, "
		              "unplug the white drive first."));
	}
}

/* Says what the drive is for, if the user must be asked for it. */
static enum status find_drive_for(const struct keyring *s, char out[static LIMIT_PATH_BYTES],
                                  const char *purpose)
{
	if (s->spare == NULL && !has_organisers_drive(s->workspace, out)) {
		talk_gap();
		talk_say(TALK_PLAIN, "%s", talk_word(purpose));
	}
	return find_spare_drive(s, out);
}

static enum status path_on(const struct workspace *d, const char *red, bool make,
                           char out[static LIMIT_PATH_BYTES])
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = file_join(folder, sizeof(folder), red, FOLDER);

	if (st == ST_OK && make && (st = file_make_folder(folder, FILE_PUBLIC)) == ST_EXISTS)
		st = ST_OK;
	return st == ST_OK ? name_on(d, folder, &d->me, out) : st;
}

/* Copies a key file.  It is encrypted, so the buffer need not be wiped. */
static enum status copy(const char *from, const char *to, enum file_mode mode)
{
	uint8_t *bytes;
	size_t len;
	enum status st = file_read(from, &bytes, &len, KEYFILE_MAX);

	if (st == ST_OK)
		st = file_write(to, bytes, len, mode, FILE_PRIVATE);
	free(bytes);
	return st;
}

static bool is_same(const char *one, const char *other)
{
	uint8_t *a = NULL, *b = NULL;
	size_t a_len = 0, b_len = 0;
	bool same = file_read(one, &a, &a_len, KEYFILE_MAX) == ST_OK &&
	            file_read(other, &b, &b_len, KEYFILE_MAX) == ST_OK && a_len == b_len &&
	            memcmp(a, b, a_len) == 0;

	free(a);
	free(b);
	return same;
}

/* Under `kalpis join`, encrypts the computer's own keys into a file beside the person's key. */
static enum status seal_computer(const struct keyring *s)
{
	uint8_t plain[COMPUTER_BYTES], sealed[COMPUTER_BYTES + SEAL_OVERHEAD_BYTES];
	char path[LIMIT_PATH_BYTES];
	size_t len = 0;
	enum status st = file_join(path, sizeof(path), s->flow.home, SPARE_COMPUTER);

	if (st == ST_OK && (st = file_read_into(path, plain, &len, sizeof(plain))) == ST_OK) {
		memcpy(plain, s->workspace->files.workflow_id, WORKFLOW_ID_BYTES);
		st = seal_close(sealed, plain, len, COMPUTER, s->words->text, s->words->len);
	}
	mem_wipe(plain, sizeof(plain));
	return st == ST_OK ? file_write(with_suffix(s->path, COMPUTER).text, sealed, seal_len(len),
	                                FILE_REPLACE, FILE_PRIVATE) :
	                     st;
}

/* The same for a trustee's node.  Release 0.8.0 opens COMPUTER only if it has its own size. */
static enum status seal_node(const struct keyring *s)
{
	uint8_t file[NODE_BYTES], plain[NODE_BYTES], sealed[NODE_BYTES + SEAL_OVERHEAD_BYTES];
	struct writer w;
	size_t len = 0;
	enum status st = ST_OK;

	writer_init(&w, plain, sizeof(plain));
	for (size_t i = 0; i < 2 && st == ST_OK; i++)
		if ((st = file_read_into(with_suffix(s->node, NODE_FILES[i]).text, file, &len,
		                         sizeof(file))) == ST_OK)
			writer_vec32(&w, file, len);
	if (st == ST_OK && (st = writer_end(&w, &len)) == ST_OK)
		st = seal_close(sealed, plain, len, NODE, s->words->text, s->words->len);
	mem_wipe(file, sizeof(file));
	mem_wipe(plain, sizeof(plain));
	return st == ST_OK ? file_write(with_suffix(s->path, NODE).text, sealed, seal_len(len),
	                                FILE_REPLACE, FILE_PRIVATE) :
	                     st;
}

bool spare_has_node(const char *key)
{
	return file_is_there(with_suffix(key, NODE_IS_SAVED).text);
}

/* Makes the next reader of the file ask the drive, and not the kernel's cache. */
static bool drop_cached(const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	const bool is_dropped = fd >= 0 && fsync(fd) == 0 &&
	                        posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED) == 0;

	if (fd >= 0)
		(void)close(fd);
	return is_dropped;
}

/* Without this note the copy is tested again, so a failure is ignored. */
static void note_read_back(const struct keyring *s)
{
	const uint64_t now_s = clock_unix_s();

	if (checks_trustee(&s->workspace->transport, TRUSTEE_TESTS_SPARE_LATE))
		(void)!file_write(with_suffix(s->path, READ_BACK).text, &now_s, sizeof(now_s), FILE_REPLACE,
		                  FILE_PRIVATE);
}

static bool was_read_back_recently(const struct keyring *s)
{
	uint64_t then_s;
	size_t len;

	return file_read_into(with_suffix(s->path, READ_BACK).text, &then_s, &len, sizeof(then_s)) ==
	           ST_OK &&
	       len == sizeof(then_s) && then_s <= clock_unix_s() &&
	       clock_unix_s() - then_s < READ_BACK_S;
}

/* Copies the key, and the computer's keys if there are any.  Only compares them unless `writes`. */
static bool put_copy(const struct keyring *s, const char *path, bool writes)
{
	const char *const suffixes[] = { "", COMPUTER, NODE };
	bool is_from_drive = true;

	(void)unlink(with_suffix(s->path, READ_BACK).text);
	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		const struct suffixed from = with_suffix(s->path, suffixes[i]);
		const struct suffixed to = with_suffix(path, suffixes[i]);

		if (i > 0 && !file_is_there(from.text))
			continue;
		if (writes && !is_same(from.text, to.text) &&
		    copy(from.text, to.text, FILE_REPLACE) != ST_OK)
			return false;
		is_from_drive &= drop_cached(to.text);
		if (!is_same(from.text, to.text))
			return false;
	}
	if (is_from_drive)
		note_read_back(s);
	return !file_is_there(with_suffix(s->path, NODE).text) ||
	       file_write(with_suffix(s->path, NODE_IS_SAVED).text, "", 0, FILE_REPLACE,
	                  FILE_PRIVATE) == ST_OK;
}

/* Will the organiser make a key for another role right after this one? */
static bool has_further_key(const struct workspace *d)
{
	const bool is_registrar = people_has_one_official(&d->people);
	const bool is_trustee = people_officer_trustee(&d->people) != 0;

	return d->transport.is_network &&
	       (d->me.role == PERSON_OFFICER ?
	            is_registrar || is_trustee :
	            d->me.role == PERSON_REGISTRAR && is_registrar && is_trustee);
}

static void say_saved(const struct workspace *d)
{
	const struct person *registrar = people_find(&d->people, PERSON_REGISTRAR, 1);

	talk_say(TALK_OK, "Your spare key is on the red USB drive. Unplug it and keep it with you.");
	if (registrar != NULL && strcmp(registrar->name, d->me.name) == 0)
		talk_say(TALK_PLAIN, "You will need it again when you make the voting cards.");
}

enum status spare_make(const struct keyring *s, struct fault *fault)
{
	char red[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	enum status st;

	if ((s->workspace->transport.is_network && (st = seal_computer(s)) != ST_OK) ||
	    (s->node != NULL && (st = seal_node(s)) != ST_OK))
		return fault_set(fault, st, "you do not have a spare key yet");
	st = find_drive_for(s, red,
	                    WORDS("Next, a spare copy of your key is saved on a USB drive of your own. "
	                          "These screens call it the red USB drive."));
	if (st == ST_AGAIN) {
		talk_say(TALK_WAIT, "You do not have a spare key yet. If you lose this laptop, you lose "
		         "your key.");
		return ST_OK;
	}
	if (st != ST_OK)
		return fault_set(fault, st, "you do not have a spare key yet");
	if (path_on(s->workspace, red, true, path) != ST_OK || !put_copy(s, path, true))
		talk_say(TALK_WAIT, "Cannot write to the red USB drive. You do not have a spare key yet.");
	else if (!has_further_key(s->workspace))
		say_saved(s->workspace);
	return ST_OK;
}

enum status spare_renew(struct keyring *s, struct fault *fault)
{
	char red[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	enum status st;

	talk_gap();
	talk_say(TALK_PLAIN, "Your spare key will be saved on the red USB drive, together with the key "
	                     "of your server.");
	if ((st = keyring_open(s, KEYRING_CONTINUE, fault)) != ST_OK)
		return st;
	if ((st = seal_node(s)) == ST_OK && (st = find_spare_drive(s, red)) == ST_OK &&
	    (st = path_on(s->workspace, red, true, path)) == ST_OK && !put_copy(s, path, true))
		st = ST_IO;
	if (st != ST_OK)
		return st == ST_AGAIN ?
		           st :
		           fault_set(fault, st, "your spare key was not renewed: %s", fault_reason(st));
	talk_say(TALK_OK, "Your spare key is on the red USB drive. Unplug it and keep it with you.");
	return ST_OK;
}

enum status spare_test(const struct keyring *s, struct fault *fault)
{
	char red[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	enum status st;

	if (was_read_back_recently(s))
		return ST_OK;
	talk_gap();
	talk_say(TALK_PLAIN, "If you have a spare key, it is tested now. If not, you can make one.");
	st = find_spare_drive(s, red);
	if (st != ST_OK && st != ST_AGAIN)
		return fault_set(fault, st, "your spare key has not been tested");
	if (st == ST_AGAIN || path_on(s->workspace, red, true, path) != ST_OK) {
		talk_say(TALK_WAIT, "No spare key was tested or made.");
		return ST_OK;
	}
	if (put_copy(s, path, false))
		talk_say(TALK_OK, "Your spare key works too.");
	else if (put_copy(s, path, true))
		talk_say(TALK_OK, "The spare key was missing or damaged. A new copy has been saved on the "
		         "red USB drive.");
	else
		talk_say(TALK_WAIT, "Cannot write to the red USB drive. You do not have a spare key.");
	talk_say(TALK_PLAIN, "Lock the red USB drive away. Keep your secret words in a different "
	         "place.");
	return ST_OK;
}

/* --- backup of the lists of voting cards ------------------------------------------------------ */

static const char PURPOSE[] = "spare lists";

static enum status lists_on(const struct workspace *d, const char *red,
                            char out[static LIMIT_PATH_BYTES])
{
	const unsigned int vote = d->manifest == NULL ? 0 : d->manifest->previous.number;
	char key[LIMIT_PATH_BYTES];
	enum status st = path_on(d, red, true, key);
	int len = st != ST_OK ? 0 :
	          vote == 0   ? snprintf(out, LIMIT_PATH_BYTES, "%s.lists", key) :
	                        snprintf(out, LIMIT_PATH_BYTES, "%s.lists-%u", key, vote);

	return st != ST_OK ? st : len < LIMIT_PATH_BYTES ? ST_OK : ST_LIMIT;
}

enum status spare_put(const struct keyring *s, const void *bytes, size_t len, struct fault *fault)
{
	char red[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	uint8_t *sealed = len > SEAL_PLAIN_MAX ? NULL : malloc(seal_len(len));
	enum status st;

	st = sealed == NULL ? ST_NO_MEMORY :
	                      find_drive_for(s, red,
	                                     WORDS("Your lists of cards will be backed up on the red "
	                                           "USB drive, in case this laptop is lost."));
	if (st == ST_OK && (st = lists_on(s->workspace, red, path)) == ST_OK &&
	    (st = seal_close(sealed, bytes, len, PURPOSE, s->words->text, s->words->len)) == ST_OK)
		st = file_write(path, sealed, seal_len(len), FILE_REPLACE, FILE_PRIVATE);
	free(sealed);
	if (st == ST_DENIED)
		return fault_set(fault, st, "there is no backup of your lists");
	if (st == ST_OK)
		talk_say(TALK_OK, "An encrypted list of the cards, without their codes, is now on the red "
		                  "USB drive. Unplug it and keep it with you.");
	else
		talk_say(TALK_WAIT, "No backup was made. If you lose this laptop, you will not be able to "
		         "replace lost voting cards.");
	return ST_OK;
}

enum status spare_get(struct keyring *s, uint8_t **out, size_t *len, struct fault *fault)
{
	char red[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	uint8_t *sealed = NULL;
	size_t sealed_len;
	enum status st = s->spare != NULL || usb_mount_look(red, FOLDER, MAIN_FOLDERS) != ST_OK ?
	                 find_spare_drive(s, red) : ST_OK;

	*out = NULL;
	if (st == ST_OK && (st = lists_on(s->workspace, red, path)) == ST_OK)
		st = file_read(path, &sealed, &sealed_len, seal_len(SEAL_PLAIN_MAX));
	if (st != ST_OK)
		return st == ST_AGAIN ? ST_NOT_FOUND : st;
	if ((st = keyring_open(s, "To restore your lists of cards, type your five secret words.",
	                       fault)) == ST_OK) {
		*out = malloc(sealed_len);
		st = *out == NULL ? ST_NO_MEMORY : seal_open(*out, len, sealed, sealed_len, PURPOSE,
		                                             s->words->text, s->words->len);
		if (st != ST_OK) {
			free(*out);
			*out = NULL;
			(void)fault_set(fault, st, "your lists cannot be opened: %s", fault_reason(st));
		}
	}
	free(sealed);
	return st;
}

/* --- recovery from a lost laptop ------------------------------------------------------------- */

/* A drive may hold the spare keys of several people and elections, each with their own words.  An
 * organiser's words also open the copies beside her other keys. */
static enum status open_computers(uint8_t *out, size_t *count, size_t len, const char *folder,
                                  const struct passphrase *words)
{
	const size_t room = *count;
	struct file_names names = { .count = 0 };
	enum status st = ST_NOT_FOUND;

	*count = 0;
	if (file_list(&names, folder, SPARES_MAX) != ST_OK)
		return st;
	for (size_t i = 0; i < names.count && *count < room; i++) {
		uint8_t *const next = out + *count * len;
		const char *suffix = strrchr(names.name[i], '.');
		uint8_t sealed[COMPUTER_BYTES + SEAL_OVERHEAD_BYTES];
		char path[LIMIT_PATH_BYTES];
		size_t got;

		if (suffix == NULL || strcmp(suffix, COMPUTER) != 0 ||
		    file_join(path, sizeof(path), folder, names.name[i]) != ST_OK ||
		    file_read_into(path, sealed, &got, sizeof(sealed)) != ST_OK || got != seal_len(len))
			continue;
		st = seal_open(next, &(size_t){ 0 }, sealed, got, COMPUTER, words->text, words->len);
		*count += st == ST_OK && (*count == 0 || !mem_is_equal(next, out, len));
	}
	file_names_free(&names);
	return *count > 0 ? ST_OK : st;
}

enum status spare_get_computers(struct spare_drive *drive, void *out, size_t *count, size_t len,
                                const char *folder, struct fault *fault)
{
	const struct keyring s = { .spare = folder, .words = drive->words };
	char path[LIMIT_PATH_BYTES];
	enum status st = s.words == NULL ? ST_NO_MEMORY : find_spare_drive(&s, drive->root);

	if (st == ST_OK && (st = file_join(path, sizeof(path), drive->root, FOLDER)) == ST_OK) {
		talk_say(TALK_PLAIN, "%s", talk_word(KEYRING_CONTINUE));
		if ((st = talk_secret(s.words)) == ST_OK)
			st = open_computers(out, count, len, path, s.words);
	}
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "no spare key was opened");
	fault_why(fault, "Without both the red drive and its secret words, a lost computer cannot be "
	                 "replaced. The others' screens say whether the election goes on without it.");
	fault_next(fault, "Check that you have your own red USB drive and secret words. Then run the "
	           "same command again.");
	return st;
}

enum status spare_open_key(struct keyfile *out, const struct spare_drive *drive,
                           const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];
	const enum status st = path_on(d, drive->root, false, path);

	return st == ST_OK ? keyfile_load(out, path, keyring_kind(d->me.role), drive->words) : st;
}

enum status spare_restore_node(const char *node, const struct spare_drive *drive,
                               const struct workspace *d)
{
	uint8_t plain[NODE_BYTES], sealed[NODE_BYTES + SEAL_OVERHEAD_BYTES];
	char path[LIMIT_PATH_BYTES];
	const uint8_t *file;
	struct reader r;
	size_t got, len = 0;
	enum status st = path_on(d, drive->root, false, path);

	if (st == ST_OK &&
	    (st = file_read_into(with_suffix(path, NODE).text, sealed, &got, sizeof(sealed))) == ST_OK)
		st = seal_open(plain, &len, sealed, got, NODE, drive->words->text, drive->words->len);
	reader_init(&r, plain, len);
	for (size_t i = 0; i < 2 && st == ST_OK; i++)
		if ((st = reader_vec32(&r, &file, &len, NODE_BYTES)) == ST_OK)
			st = file_write(with_suffix(node, NODE_FILES[i]).text, file, len, FILE_REPLACE,
			                FILE_PRIVATE);
	mem_wipe(plain, sizeof(plain));
	return st == ST_OK ? reader_end(&r) : st;
}

bool spare_is_used(const char *key)
{
	return file_is_there(with_suffix(key, FROM_SPARE).text);
}

static enum status say_lost(const struct workspace *d, struct fault *fault)
{
	(void)fault_set(fault, ST_NOT_FOUND, "your key is lost and cannot be recovered");
	if (d->manifest != NULL && d->me.role == PERSON_TRUSTEE) {
		if (turn_other_trustees(d) >= d->manifest->threshold)
			fault_why(fault, "The election can continue: any %u of the other trustees can count "
			          "the votes.", d->manifest->threshold);
		else
			fault_why(fault,
			          "There may be NO result: the count needs %u trustees, and the number "
			          "still able to take part is %u.",
			          d->manifest->threshold, turn_other_trustees(d));
	}
	fault_next(fault, "Call the election officer today, and mention it if anything was stolen.");
	return ST_NOT_FOUND;
}

/* The user chose somebody else's name by mistake.  Resets the user, so that nothing is written. */
static enum status say_other(const struct keyring *s, struct fault *fault)
{
	(void)fault_set(fault, ST_DENIED, "you chose the name of %s", s->workspace->me.name);
	fault_why(fault, "Nothing was signed or changed.");
	fault_next(fault, "Run the same command again, and choose your own name.");
	s->workspace->me = (struct person){ .role = 0 };
	return ST_DENIED;
}

/* Asks for the red drive until the spare key is found on it, and writes the key's path to path. */
static enum status find_spare(const struct keyring *s, char path[static LIMIT_PATH_BYTES],
                              const char *name, struct fault *fault)
{
	enum { LOST = 1, OTHER = 2 };
	char red[LIMIT_PATH_BYTES], rest[TALK_LINE];
	unsigned int which = 0;
	enum status st = ST_OK;

	for (bool asks = s->spare == NULL;; asks = true) {
		if (asks)
			st = answer_menu(&which, rest, "Plug in the red USB drive that belongs to %s, then "
			                 "press Enter. If it is lost, type [lost]. If you are somebody else, "
			                 "type [other]", name);
		if (st != ST_OK)
			return fault_set(fault, st, "there is no key on this laptop");
		if (which == LOST)
			return say_lost(s->workspace, fault);
		if (which == OTHER)
			return say_other(s, fault);
		if (s->spare != NULL)
			(void)snprintf(red, sizeof(red), "%s", s->spare);
		if ((s->spare != NULL || usb_mount_look(red, FOLDER, MAIN_FOLDERS) == ST_OK) &&
		    path_on(s->workspace, red, false, path) == ST_OK && file_is_there(path))
			return ST_OK;
		talk_say(TALK_WAIT, "The spare key has not been found yet.");
	}
}

enum status spare_take(const struct keyring *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], name[WORKFLOW_NAME];
	enum status st;

	workflow_name(name, &s->workspace->me);
	talk_gap();
	talk_say(TALK_PLAIN,
	         "%s already has a key, but it is not on this laptop yet. It can be copied from the "
	         "red USB drive.",
	         name);
	if ((st = find_spare(s, path, name, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "Your spare key has been found.");
	talk_say(TALK_PLAIN, "From now on, use only this laptop. If you find the old one, do not use "
	         "it.");
	if ((st = file_write(with_suffix(s->path, FROM_SPARE).text, "1\n", 2, FILE_REPLACE,
	                     FILE_PRIVATE)) != ST_OK ||
	    (st = copy(path, s->path, FILE_SAME)) != ST_OK)
		return fault_set(fault, st, "the key could not be copied to this laptop");
	talk_say(TALK_OK, "Your key now works on this laptop. Unplug the red USB drive and lock it "
	         "away again.");
	return ST_OK;
}
