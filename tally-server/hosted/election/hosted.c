/*
 * hosted.c: writes and reads the operator's settings for an election that `kalpis server` runs. The
 * file has one line for each text setting, and a last line with the numbers.
 */
#include "tally-server/hosted/election/hosted.h"

#include "common/base/alloc.h"
#include "crypto/mem.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ACCOUNT_FILE "account"
#define REPAIRED_FILE "repaired"
#define OLD_PASSWORD "../mail-password"   /* earlier releases wrote it */

enum { TEXTS = 8, SETTINGS_BYTES = 2 * DIR_TEXT, STORAGE_BYTES = 2 * SETTINGS_BYTES };

/* --- the mail account ------------------------------------------------------------------------- */

enum status hosted_write_account(const struct hosted *h, const struct dir *account,
                                 struct fault *fault)
{
	const char *return_path = h->mail.return_path != NULL ? h->mail.return_path : "";
	const struct oauth_client *oauth = &h->mail.oauth;
	struct draft d;
	enum status st = dir_make(account, fault, ".", FILE_PRIVATE);

	if (st != ST_OK || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)dir_remove(account, OLD_PASSWORD);
	(void)fprintf(d.f, "%s\n%s\n%s\n%s\n%s\n%llu %llu %llu %u\n", h->operator_address, h->from,
	              h->mail.server, h->mail.user, h->mail.password,
	              (unsigned long long)h->limits.per_minute, (unsigned long long)h->limits.per_hour,
	              (unsigned long long)h->limits.per_day, h->mail.connections);
	if (return_path[0] != '\0' || oauth_is_used(oauth))
		(void)fprintf(d.f, "%s\n", return_path);
	if (oauth_is_used(oauth))
		(void)fprintf(d.f, "%s\n%s\n%s\n%s\n", oauth->tenant, oauth->id, oauth->secret,
		              oauth->scope);
	return draft_save(&d, account, ACCOUNT_FILE, FILE_PRIVATE, fault);
}

void hosted_note_repair(const struct dir *account)
{
	(void)!dir_mark(account, NULL, REPAIRED_FILE);   /* or each pause ends by itself */
}

uint64_t hosted_account_version(const struct dir *account)
{
	return dir_changed_ns(account, ACCOUNT_FILE) + dir_changed_ns(account, REPAIRED_FILE);
}

static void parse_limits(struct throttle_limits *out, char **rest)
{
	out->per_minute = strtoull(*rest, rest, 10);
	out->per_hour = strtoull(*rest, rest, 10);
	out->per_day = strtoull(*rest, rest, 10);
}

static const char *take_line(char **rest)
{
	return strchr(*rest, '\n') == NULL ? "" : strsep(rest, "\n");
}

bool hosted_follow_account(struct hosted *h)
{
	const struct dir account = dir_child(&h->folder, HOSTED_ACCOUNT);
	const uint64_t version = hosted_account_version(&account);
	char text[SETTINGS_BYTES] = "", *rest = h->storage + SETTINGS_BYTES;

	if (version == h->account_version || !dir_get(&account, text, sizeof(text), ACCOUNT_FILE))
		return false;
	memcpy(rest, text, sizeof(text));
	mem_wipe(text, sizeof(text));
	h->account_version = version;
	h->operator_address = take_line(&rest);
	h->from = take_line(&rest);
	h->mail.server = take_line(&rest);
	h->mail.user = take_line(&rest);
	h->mail.password = take_line(&rest);
	parse_limits(&h->limits, &rest);
	h->mail.connections = (unsigned int)strtoul(take_line(&rest), NULL, 10);
	h->mail.return_path = take_line(&rest);
	h->mail.oauth.tenant = take_line(&rest);
	h->mail.oauth.id = take_line(&rest);
	h->mail.oauth.secret = take_line(&rest);
	h->mail.oauth.scope = take_line(&rest);
	h->mail.lock_folder = h->throttle_folder;
	return true;
}

/* --- one election's settings ------------------------------------------------------------------ */

static void list_texts(const char **out[static TEXTS], struct hosted *h)
{
	const char **const texts[TEXTS] = {
		&h->origin, &h->console, &h->operator_address, &h->socket, &h->from, &h->mail.server,
		&h->mail.user, &h->throttle_folder
	};

	memcpy((void *)out, (const void *)texts, sizeof(texts));
}

static uint32_t own_address(unsigned int first_port)
{
	return 127U << 24 | 75U << 16 | first_port;
}

uint32_t hosted_node_address(unsigned int first_port)
{
	const struct sockaddr_in at = { .sin_family = AF_INET,
	                                .sin_addr.s_addr = htonl(own_address(first_port)) };
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const bool is_missing = fd >= 0 && bind(fd, (const struct sockaddr *)&at, sizeof(at)) != 0 &&
	                        errno == EADDRNOTAVAIL;

	if (fd >= 0)
		(void)close(fd);
	return is_missing ? INADDR_LOOPBACK : own_address(first_port);
}

enum status hosted_write(const struct hosted *h, const struct dir *folder, struct fault *fault)
{
	const struct dir account = dir_child(folder, HOSTED_ACCOUNT);
	struct hosted copy = *h;
	const char **texts[TEXTS];
	struct draft d;
	enum status st = hosted_write_account(h, &account, fault);

	if (st != ST_OK || (st = draft_open(&d, fault)) != ST_OK)
		return st;
	list_texts(texts, &copy);
	for (size_t i = 0; i < TEXTS; i++)
		(void)fprintf(d.f, "%.*s\n", (int)strcspn(*texts[i], "\n"), *texts[i]);
	(void)fprintf(d.f, "%u %llu %llu %llu %d %d\n", h->first_port,
	              (unsigned long long)h->limits.per_minute, (unsigned long long)h->limits.per_hour,
	              (unsigned long long)h->limits.per_day, h->has_backup,
	              hosted_node_address(h->first_port) == INADDR_LOOPBACK);
	return draft_save(&d, folder, HOSTED_SETTINGS, FILE_PRIVATE, fault);
}

static enum status cannot_read(const struct dir *folder, const char *name, struct fault *fault)
{
	return fault_set(fault, ST_CONFIG, "%s cannot be read: %s", dir_path(folder, name).text,
	                 fault_reason(ST_CONFIG));
}

static void read_bounce_key(struct bounce_key *out, const struct dir *folder)
{
	size_t len;

	if (file_read_into(dir_path(folder, BOUNCE_KEY_FILE).text, out, &len, sizeof(*out)) != ST_OK ||
	    len != sizeof(*out))
		mem_wipe(out, sizeof(*out));
}

enum status hosted_read(struct hosted *out, const struct dir *folder, bool needs_password,
                        struct fault *fault)
{
	char *rest = alloc_zero(STORAGE_BYTES, 1);
	struct in_addr address;
	const char **texts[TEXTS];

	*out = (struct hosted){ .mail.password = "", .folder = *folder, .storage = rest };
	if (rest == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	(void)dir_get(folder, rest, SETTINGS_BYTES, HOSTED_SETTINGS);
	list_texts(texts, out);
	for (size_t i = 0; i < TEXTS; i++)
		*texts[i] = strsep(&rest, "\n");
	if (rest == NULL)
		return cannot_read(folder, HOSTED_SETTINGS, fault);
	out->first_port = (unsigned int)strtoul(rest, &rest, 10);
	parse_limits(&out->limits, &rest);
	out->has_backup = strtoul(rest, &rest, 10) != 0;
	address.s_addr = htonl(strtoul(rest, &rest, 10) != 0 ? INADDR_LOOPBACK :
	                                                       own_address(out->first_port));
	(void)inet_ntop(AF_INET, &address, out->node_host, sizeof(out->node_host));
	if (needs_password)
		read_bounce_key(&out->bounce_key, folder);
	return !needs_password || hosted_follow_account(out) ? ST_OK :
	       cannot_read(folder, HOSTED_ACCOUNT, fault);
}

void hosted_free(struct hosted *h)
{
	wipe_and_free(h->storage, STORAGE_BYTES);
	mem_wipe(&h->bounce_key, sizeof(h->bounce_key));
	*h = (struct hosted){ .storage = NULL };
}

/* --- when the service runs -------------------------------------------------------------------- */

bool hosted_is_cleaning_up(const struct election_dir *dir)
{
	return dir_has(&dir->work, HOSTED_NODES_OFF) && !facts_is(&dir->work, FACT_RESTORED) &&
	       !facts_is(&dir->work, FACT_AMENDMENTS) && !facts_is(&dir->work, FACT_NOTES_DUE);
}

static bool test_ballot_exists(const struct dir *home)
{
	return facts_is(home, FACT_TEST_CURRENT) || facts_is_in(home, STATE_TEST_NEXT, FACT_STARTED);
}

enum hosted_need hosted_need(const struct election_dir *dir)
{
	if (!facts_is(&dir->work, FACT_STARTED))
		return test_ballot_exists(&dir->home) ? HOSTED_ALWAYS : HOSTED_NEVER;
	return hosted_is_cleaning_up(dir) && !facts_is(&dir->work, FACT_ORDERED) ? HOSTED_DAILY :
	                                                                           HOSTED_ALWAYS;
}

bool hosted_needs_ports(const struct election_dir *dir)
{
	return hosted_need(dir) == HOSTED_ALWAYS || facts_is(&dir->work, FACT_TIED);
}
