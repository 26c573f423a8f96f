/*
 * destination.c: downloads, judges and uploads the mark that lies beside the backup's folder.
 */
#include "tally-server/hosted/supervisor/copies/destination.h"

#include "common/base/crash.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/operator/backups.h"

#include <fnmatch.h>
#include <netdb.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* In PARTS_WORK. Checks have their own lock, so that they need not wait for a long backup. */
#define DOWNLOAD      "witness"
#define DOWNLOAD_LOCK "witness.lock"
#define ACCEPTED      "accepted"   /* the place, port and serial number of the last mark uploaded */

#define CONTEXT "destination"

enum { LOCK_TRIES = 6000, LOCK_PAUSE_US = 20000 };
enum { LATER_MAX = 4, LISTING_BYTES = 1 << 18, GROWTH_BYTES = 16 << 20 };

static const char *mark_name(char out[static FORMAT_BYTES], const struct lineage *l)
{
	return format_into(out, "kalpis-lineage-%.12s", lineage_mac(FORMAT_BUFFER, l, "name", ""));
}

/* Copies the matching files into DOWNLOAD. Call end_download afterwards, also after a failure. */
static enum status download(int *lock, const struct offsite *place, const char *const options[],
                            struct fault *fault)
{
	enum status st = dir_make(place->dir, fault, ".", FILE_PRIVATE);

	*lock = -1;
	if (st != ST_OK)
		return st;
	if ((st = dir_lock(place->dir, lock, DOWNLOAD_LOCK, LOCK_TRIES, LOCK_PAUSE_US)) != ST_OK) {
		*lock = -1;
		return dir_refuse(place->dir, fault, st, DOWNLOAD_LOCK);
	}
	dir_empty(place->dir, DOWNLOAD);
	if ((st = dir_make(place->dir, fault, DOWNLOAD, FILE_PRIVATE)) != ST_OK ||
	    (st = offsite_transfer(place, "", DOWNLOAD, options, fault)) == ST_OK)
		return st;
	/* The fault begins with the program's name. These words must be rsync's own, and not ssh's. */
	return fnmatch("*rsync*rsync*No such file*", fault->what, 0) == 0 ? ST_NOT_FOUND : st;
}

static void end_download(int lock, const struct offsite *place)
{
	if (lock < 0)
		return;
	dir_empty(place->dir, DOWNLOAD);
	file_unlock(lock);
}

enum status destination_read(struct lineage_mark *out, const struct settings *s,
                             const struct offsite *place, struct fault *fault)
{
	const struct dir folder = dir_child(place->dir, DOWNLOAD);
	char name[FORMAT_BYTES];
	json_t *file = NULL;
	struct lineage l;
	enum status st;
	int lock;

	*out = (struct lineage_mark){ 0 };
	lineage_read(&l, s);
	st = download(&lock, place, ARGV("-r", FORMAT("--include=/%s", mark_name(name, &l)),
	                                 "--exclude=*", "--max-size=4096"), fault);
	if (st == ST_OK)
		file = json_read(&folder, name);
	(void)lineage_verify(out, &l, CONTEXT, file);   /* anything else proves nothing */
	end_download(lock, place);
	json_decref(file);
	lineage_wipe(&l);
	return st;
}

/* Lists the newest server parts at the destination that are later than after_s and are not here. */
static enum status list_later(struct part_name out[static LATER_MAX], const struct parts *own,
                              const struct offsite *place, uint64_t after_s, struct fault *fault)
{
	static char listing[LISTING_BYTES];
	struct offsite listed = *place;
	int lock;

	listed.output = listing;
	listed.output_size = sizeof(listing);
	const enum status st = download(&lock, &listed, ARGV(
		"-r", "--list-only", FORMAT("--include=/%s/", own->name),
		FORMAT("--include=/%s/" PARTS_SERVER ".*", own->name), "--exclude=*"), fault);

	end_download(lock, place);
	for (char *rest = listing, *line; st == ST_OK && (line = strsep(&rest, "\n")) != NULL;) {
		const char *name = strstr(line, "/" PARTS_SERVER ".");

		if (name++ == NULL || strlen(name) >= sizeof(out->text) || strpbrk(name, "/*?[") != NULL ||
		    generations_parse(name).unix_s <= after_s || dir_has(&own->folder, name))
			continue;
		memmove(out + 1, out, (LATER_MAX - 1) * sizeof(*out));   /* rsync sorts by name */
		memcpy(out->text, name, strlen(name) + 1);
	}
	return st;
}

/* Releases up to 0.6.0 wrote no marks, and a mark can be lost. This then looks for a sound part
 * that is later than this disk's last upload, and gives its time in *out. The destination may hold
 * anything, so it fetches only a few parts, and none far larger than this disk's own. */
static enum status find_unmarked(struct lineage_mark *out, const struct settings *s,
                                 const struct offsite *place, struct fault *fault)
{
	struct file_names names = { 0 };
	struct parts own, remote;
	struct part_name sent, later[LATER_MAX] = { 0 };
	struct stat newest = { .st_size = 0 };
	uint64_t known_s;
	enum status st;
	int lock;

	if (!dir_get(place->dir, sent.text, sizeof(sent.text), PARTS_SENT) || sent.text[0] == '\0')
		return ST_OK;
	if ((st = parts_open(&own, &s->home, s->backup_key, fault)) != ST_OK ||
	    (st = parts_list(&own, &names, fault)) != ST_OK)
		return st;
	/* An upload of 0.6.0 may have been cut off before it was recorded. */
	known_s = lineage_last(s).serial != 0 ? 0 :
	          generations_parse(parts_find(&names, PARTS_SERVER).text).unix_s;
	(void)stat(dir_path(&own.folder, parts_find(&names, PARTS_SERVER).text).text, &newest);
	file_names_free(&names);
	if (known_s < generations_parse(sent.text).unix_s)
		known_s = generations_parse(sent.text).unix_s;
	remote = own;
	remote.folder = dir_child(place->dir, FORMAT(DOWNLOAD "/%s", own.name));
	st = list_later(later, &own, place, known_s, fault);
	for (size_t i = 0; st == ST_OK && out->unix_min == 0 && i < LATER_MAX &&
	     later[i].text[0] != '\0'; i++) {
		st = download(&lock, place, ARGV(
			"-r", FORMAT("--max-size=%lld", 2 * (long long)newest.st_size + GROWTH_BYTES),
			FORMAT("--include=/%s/", own.name), FORMAT("--include=/%s/%s", own.name, later[i].text),
			"--exclude=*"), fault);
		if (st == ST_OK && parts_check(&remote, later[i].text) == ST_OK)
			out->unix_min = generations_parse(later[i].text).unix_s / 60;
		end_download(lock, place);
	}
	return st;
}

/* Only this machine's own addresses can be bound. No name is looked up. */
static bool is_own_address(const char *host)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_DGRAM };
	struct addrinfo *found;
	bool is_own;
	int fd;

	if (getaddrinfo(host, NULL, &hints, &found) != 0)
		return false;
	fd = socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	is_own = fd < 0 || bind(fd, found->ai_addr, found->ai_addrlen) == 0;
	if (fd >= 0)
		(void)close(fd);
	freeaddrinfo(found);
	return is_own;
}

/* The place is [USER@]HOST:FOLDER, with an IPv6 address in brackets. */
bool destination_is_remote(const struct settings *s)
{
	char machine[LINEAGE_MACHINE_BYTES], host[FORMAT_BYTES];
	const char *at = s->backup + strcspn(s->backup, "@:[");
	const char *const own[] = { "localhost",
		                        "localhost.*",
		                        "*.localhost",
		                        "ip6-localhost",
		                        lineage_machine(machine),
		                        FORMAT("console.%s", s->domain) };

	if (s->backup[0] == '\0' || s->backup[0] == '/')
		return false;
	at = *at == '@' ? at + 1 : s->backup;
	(void)format_into(host, "%.*s", (int)strcspn(at + (*at == '['), *at == '[' ? "]" : ":"),
	                  at + (*at == '['));
	for (size_t i = 0; i < sizeof(own) / sizeof(own[0]); i++)
		if (fnmatch(own[i], host, FNM_CASEFOLD) == 0)
			return false;
	return !is_own_address(host);
}

bool destination_is_on_own_disk(const struct settings *s)
{
	struct stat home, place;

	return s->backup[0] == '/' && stat(s->home.path, &home) == 0 && stat(s->backup, &place) == 0 &&
	       home.st_dev == place.st_dev;
}

bool destination_is_missing(const struct settings *s)
{
	return !s->is_local && !(s->has_backup_key && destination_is_remote(s));
}

/* No mark can be expected before the first upload with one, or directly after a restore. */
bool destination_is_current(const struct settings *s, const struct lineage_mark *found)
{
	json_t *accepted = json_read(&s->home, PARTS_WORK "/" ACCEPTED);
	const uint64_t serial = json_uint(accepted, "serial");

	json_decref(accepted);
	return found->serial != 0 ? found->serial >= serial :
	       lineage_last(s).serial == 0 || !dir_has(&s->home, PARTS_WORK "/" PARTS_SAVED);
}

/* If an upgrade was rolled back, a release without marks has since replaced the backup that the
 * mark belongs to. The lineage is read after the download, because a backup may add a mark. */
enum status destination_check(struct lineage_mark *out, const struct settings *s,
                              struct fault *fault)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	const struct offsite place = backups_destination(s, &work);
	enum status st = destination_read(out, s, &place, fault);
	bool is_known;

	if (lineage_last(s).serial == 0 && dir_number(&work, PARTS_SAVED) > out->unix_min)
		*out = (struct lineage_mark){ 0 };
	if (st == ST_OK && out->serial == 0)
		st = find_unmarked(out, s, &place, fault);
	is_known = lineage_knows(s, out);
	if (!is_known && !stale_is_set(&s->home) &&
	    (st = stale_set(s, STALE_BACKUP, out, fault)) != ST_OK)
		return st;
	if (!stale_is_set(&s->home) || (is_known && stale_read(&s->home).cause == STALE_MOVED))
		return st;
	return stale_check(&s->home, fault);
}

static enum status write_mark(const struct offsite *place, const struct settings *s,
                              const struct lineage *l, struct fault *fault)
{
	const char *name = mark_name(FORMAT_BUFFER, l);
	json_t *file = lineage_sign(l, CONTEXT);
	enum status st = lineage_save(l, &s->home, fault);

	crash_point("server-mark-saved");
	if (st == ST_OK && (st = json_save(place->dir, name, file, fault)) == ST_OK)
		st = offsite_upload(place, name, ARGV("--ignore-times"), fault);
	crash_point("server-mark-sent");
	json_decref(file);
	return st;
}

enum status destination_write(const struct settings *s, const struct lineage *l,
                              struct fault *fault)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	const struct offsite place = backups_destination(s, &work);
	json_t *accepted = json_pack("{so sI sI}", "place", json_of_text(place.place), "port",
	                             (json_int_t)place.port, "serial", (json_int_t)l->last.serial);
	enum status st = write_mark(&place, s, l, fault);

	if (st == ST_OK && (st = json_save(&work, ACCEPTED, accepted, fault)) == ST_OK)
		(void)dir_remove(&work, DESTINATION_RESTARTED);
	json_decref(accepted);
	return st;
}

/* A snapshot from before the change then stops, and learns where the newer backup is. The former
 * destination may be gone, so its failures are ignored. */
static enum status leave(const struct offsite *former, const struct settings *s,
                         struct fault *fault)
{
	struct lineage_mark there;
	struct fault ignored;
	struct lineage l;

	if (destination_read(&there, s, former, &ignored) != ST_OK || there.serial == 0)
		return ST_OK;
	if (!lineage_knows(s, &there))
		return stale_set(s, STALE_BACKUP, &there, fault) == ST_OK ? stale_check(&s->home, fault) :
		                                                            fault->st;
	lineage_read(&l, s);
	lineage_advance(&l, there.part.text);
	(void)format_into(l.last.next_place, "%s", s->backup);
	(void)!write_mark(former, s, &l, &ignored);
	lineage_wipe(&l);
	return ST_OK;
}

enum status destination_claim(const struct settings *s, const char *part, struct fault *fault)
{
	const struct dir work = dir_child(&s->home, PARTS_WORK);
	json_t *accepted = json_read(&work, ACCEPTED);
	const struct offsite former = { &work, json_text(accepted, "place"),
	                                (unsigned int)json_uint(accepted, "port"), true, NULL, 0 };
	const bool is_same = strcmp(former.place, s->backup) == 0;
	struct lineage_mark there;
	struct lineage l;
	enum status st = destination_check(&there, s, fault);

	if (st == ST_OK || st == ST_NOT_FOUND)   /* the upload creates a missing folder */
		st = is_same || former.place[0] == '\0' ? ST_OK : leave(&former, s, fault);
	json_decref(accepted);
	if (st == ST_OK && is_same && !destination_is_current(s, &there))
		st = dir_mark(&work, fault, DESTINATION_LACKED);
	if (st != ST_OK)
		return st;
	lineage_read(&l, s);
	if (dir_has(&work, DESTINATION_RESTARTED) || !is_same || there.serial == 0 ||
	    strcmp(there.tag, l.last.tag) != 0 || strcmp(part, l.last.part.text) != 0 ||
	    l.restored.text[0] != '\0') {
		lineage_adopt(&l, &there);
		lineage_advance(&l, part);
		st = destination_write(s, &l, fault);
	}
	lineage_wipe(&l);
	return st;
}
