/*
 * names.c: checks, derives and reserves host names.
 */
#include "tally-server/hosted/supervisor/names.h"

#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <string.h>

enum { SUFFIXES_MAX = 10000, ENDING_DIGITS = 6 };

static const char LETTERS[] = "abcdefghijklmnopqrstuvwxyz0123456789";

/* Names that the server uses itself, or that software or people would take for the operator's. */
static const char *const RESERVED[] = {
	"console", "signin", "mailbox", "partner", "partners", "server", "kalpis", "www", "api",
	"admin", "login", "account", "help", "support", "status", "mail", "smtp", "imap", "pop", "mx",
	"ns", "ns1", "ns2", "autoconfig", "autodiscover", "mta-sts", "openpgpkey", "wpad", "isatap",
	"localhost"
};

/* Consecutive hyphens are refused: they could form Punycode, which browsers show as other
 * letters. */
bool names_is_valid(const char *name, size_t max)
{
	for (const char *at = name; strspn(at, LETTERS) > 0; at++) {
		at += strspn(at, LETTERS);
		if (*at != '-')
			return *at == '\0' && strlen(name) <= max;
	}
	return false;
}

bool names_is_reserved(const char *name)
{
	for (size_t i = 0; i < sizeof(RESERVED) / sizeof(RESERVED[0]); i++)
		if (strcmp(name, RESERVED[i]) == 0)
			return true;
	return false;
}

bool names_take(struct store *store, struct record *r, const char *name)
{
	if (names_is_reserved(name))
		return false;
	if (store_number(store, "UPDATE OR IGNORE elections SET name = ? WHERE id = ? RETURNING 1",
	                 "tn", name, r->id) == 0)
		return false;
	(void)snprintf(r->name, sizeof(r->name), "%s", name);
	return true;
}

enum status names_use_for_test(const struct settings *s, const struct record *r, const char *name)
{
	const struct dir hosted = folders_of(&s->home, FOLDERS_HOSTED, r->id);
	const struct dir tested = dir_child(&hosted, NAMES_TESTED);
	struct file_names names = { 0 };
	enum status st;

	if (s->is_local || s->certificate[0] != '\0' || s->proxy.kind != PROXY_NONE || s->has_names ||
	    dir_has(&tested, name))
		return ST_OK;
	if ((st = dir_make(&hosted, NULL, ".", FILE_PRIVATE)) == ST_OK &&
	    (st = dir_make(&tested, NULL, ".", FILE_PRIVATE)) == ST_OK &&
	    (st = dir_list(&tested, ".", &names, SUFFIXES_MAX)) == ST_OK)
		st = names.count < NAMES_TESTED_MAX ? dir_mark(&tested, NULL, name) : ST_QUOTA;
	file_names_free(&names);
	return st;
}

/* Keeps the title's Latin letters and digits, and shortens it at the end of a word if it can. */
static void make_stem(char out[static FOLD_BYTES], const char *title, size_t max)
{
	char folded[FOLD_BYTES];
	size_t len = 0;

	fold(folded, title);
	for (const char *at = folded; *(at += strcspn(at, LETTERS)) != '\0';
	     at += strspn(at, LETTERS)) {
		const size_t word = strspn(at, LETTERS) < max ? strspn(at, LETTERS) : max;

		if (len > 0 && len + 1 + word > max)
			break;
		if (len > 0)
			out[len++] = '-';
		memcpy(out + len, at, word);
		len += word;
	}
	out[len] = '\0';
}

void names_derive(struct store *store, struct record *r, const char *title, size_t max)
{
	char stem[FOLD_BYTES], suffix[32] = "", name[sizeof(stem) + sizeof(suffix)];

	for (unsigned int i = 1; i <= SUFFIXES_MAX && store->st == ST_OK; i++) {
		if (i > 1)
			(void)snprintf(suffix, sizeof(suffix), "-%u", i);
		make_stem(stem, title, max - strlen(suffix));
		if (stem[0] == '\0')
			(void)snprintf(stem, max + 1 - strlen(suffix), "vote%llu", (unsigned long long)r->id);
		(void)snprintf(name, sizeof(name), "%s%s", stem, suffix);
		if (names_take(store, r, name))
			return;
	}
}

/* --- the fixed list -------------------------------------------------------------------------- */

static const char *const OWN[] = { "console", "signin", NAMES_SHARED };
enum { OWN_COUNT = sizeof(OWN) / sizeof(OWN[0]), NUMBER_MAX = 999999 };

/* An entry of the list: `stem` alone, or followed by each of `count` numbers. */
struct entry {
	char stem[SETTINGS_NAME_BYTES];
	bool is_range;
	uint64_t first, count;
};

static bool parse_entry(struct entry *e, const char *text, size_t len)
{
	const char *dots = memchr(text, '.', len);
	size_t stem_len = dots == NULL ? len : (size_t)(dots - text);
	uint64_t last;

	*e = (struct entry){ .is_range = dots != NULL, .count = 1 };
	if (e->is_range) {
		const size_t end = stem_len;

		while (stem_len > 0 && text[stem_len - 1] >= '0' && text[stem_len - 1] <= '9')
			stem_len--;
		if (dots[1] != '.' || (text[stem_len] == '0' && end > stem_len + 1) ||
		    number_decode(&e->first, text + stem_len, end - stem_len, NUMBER_MAX) != ST_OK ||
		    number_decode(&last, dots + 2, len - end - 2, NUMBER_MAX) != ST_OK || last < e->first)
			return false;
		e->count = last - e->first + 1;
	}
	return bounded_printf(e->stem, sizeof(e->stem), "%.*s", (int)stem_len, text);
}

/* Writes the list's index-th name, or "" for a malformed entry. False: the list is shorter. */
static bool get_listed(char out[static SETTINGS_NAME_BYTES], const char *list, size_t index)
{
	struct entry e;

	for (size_t len; *(list += strspn(list, " ,")) != '\0'; list += len, index -= e.count) {
		const bool is_parsed = parse_entry(&e, list, len = strcspn(list, " ,"));

		if (is_parsed && index >= e.count)
			continue;
		if (!is_parsed ||
		    !bounded_printf(out, SETTINGS_NAME_BYTES, "%s%s", e.stem,
		                    !e.is_range ? "" : FORMAT("%zu", (size_t)e.first + index)))
			out[0] = '\0';
		return true;
	}
	return false;
}

bool names_list_is_valid(const struct settings *s)
{
	char name[SETTINGS_NAME_BYTES];
	json_t *seen = json_pack("{sb}", NAMES_SHARED, true);
	bool is_valid = true;

	for (size_t i = 0; is_valid && get_listed(name, s->names, i); i++)
		is_valid = i < NAMES_LISTED_MAX && names_is_valid(name, s->name_max) &&
		           !names_is_reserved(name) && json_object_get(seen, name) == NULL &&
		           json_object_set_new(seen, name, json_true()) == 0;
	json_decref(seen);
	return is_valid;
}

bool names_list_get(char out[static SETTINGS_NAME_BYTES], const struct settings *s, size_t index)
{
	return s->has_names &&
	       (index >= OWN_COUNT ? get_listed(out, s->names, index - OWN_COUNT) :
	                             bounded_printf(out, SETTINGS_NAME_BYTES, "%s", OWN[index]));
}

static bool is_listed(const struct settings *s, const char *name)
{
	char listed[SETTINGS_NAME_BYTES];

	for (size_t i = 0; get_listed(listed, s->names, i); i++)
		if (strcmp(listed, name) == 0)
			return true;
	return false;
}

size_t names_list_free(struct store *store, const struct settings *s)
{
	char name[SETTINGS_NAME_BYTES];
	size_t count = 0;

	for (size_t i = 0; get_listed(name, s->names, i); i++)
		count += store_number(store, "SELECT 1 FROM elections WHERE name = ? AND is_started", "t",
		                      name) == 0;
	return count;
}

/* Another draft gives up the name, unless it is being tested or may just have started. */
static bool claim(struct store *store, struct record *r, const char *name)
{
	store_run(store,
	          "UPDATE elections SET name = 'draft-' || lower(hex(randomblob(3))), "
	          "is_named = 0 WHERE name = ? AND id != ? AND service != ? AND NOT (is_started OR "
	          "is_changing OR is_stale)",
	          "tnn", name, r->id, (uint64_t)RECORDS_ALWAYS);
	return names_take(store, r, name);
}

bool names_list_take(struct store *store, struct record *r, const struct settings *s)
{
	char name[SETTINGS_NAME_BYTES];

	for (size_t i = 0; get_listed(name, s->names, i); i++)
		if (claim(store, r, name))
			return true;
	return false;
}

bool names_take_fresh(struct store *store, struct record *r, const struct settings *s)
{
	char name[SETTINGS_NAME_BYTES], stem[FOLD_BYTES], ending[ENDING_DIGITS + 1];
	size_t count = 0;

	if (!s->has_names) {
		format_random_hex(ending, ENDING_DIGITS / 2);
		make_stem(stem, r->name, s->name_max - sizeof(ending));
		return bounded_printf(name, sizeof(name), "%s-%s", stem, ending) &&
		       names_take(store, r, name);
	}
	while (get_listed(name, s->names, count))
		count++;
	while (count-- > 0)
		if (get_listed(name, s->names, count) && claim(store, r, name))
			return true;
	return false;
}

bool names_take_shared(struct store *store, struct record *r)
{
	return claim(store, r, NAMES_SHARED);
}

enum status names_list_check(const struct settings *s, struct fault *fault)
{
	struct partner_list partners;
	struct fault ignored; /* the monitor reports a damaged database */
	struct store store;
	enum status st = ST_OK;
	json_t *rows;

	if (!s->has_names)
		return ST_OK;
	partners_load(&partners, s);
	if (partners.count > 0) {
		(void)fault_set(fault, ST_CONFIG,
		                "a server with partners needs a wildcard, and cannot use "
		                "a list of names");
		return ST_CONFIG;
	}
	if (!dir_has(&s->home, STORE_FILE))
		return ST_OK;
	rows = store_connect(&store, &s->home, &ignored) != ST_OK ?
	           NULL :
	           store_rows(&store, "SELECT name FROM elections WHERE is_started AND service = ?",
	                      "n", (uint64_t)RECORDS_ALWAYS);
	store_disconnect(&store);
	for (size_t i = 0; st == ST_OK && i < json_array_size(rows); i++) {
		const char *name = json_text(json_array_get(rows, i), "name");

		if (!is_listed(s, name))
			st = fault_set(fault, ST_CONFIG,
			               "the list of names must include %s, because that "
			               "election is running",
			               name);
	}
	json_decref(rows);
	return st;
}
