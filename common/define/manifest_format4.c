/*
 * manifest_format4.c: lists the JSON keys that format 4 adds, and loads the election-wide ones
 * (docs/spec/protocol.md 7.18 to 7.23, C1).
 *
 * To add a key, put it in one of the four lists below.  It is then optional in format 4, and
 * refused in earlier formats and with Belenios suites.  A definition that uses it and names no
 * format gets format 4.
 */
#include "common/define/manifest_load.h"

#include "common/define/derived.h"
#include "crypto/belenios/belenios.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

const char *const FORMAT4_ELECTION_KEYS[] = { "closing", "remote", NULL };
static const char *const FORMAT4_CARD_CHANGE_KEYS[] = { "added", NULL };
const char *const FORMAT4_CONTEST_KEYS[] = {   /* for every type of contest */
	"apportion", "budget", "categories", "description", "link", "min_votes", NULL
};
const char *const FORMAT4_OPTION_KEYS[] = { "cost", "description", "link", "size", NULL };

enum { OPTIONAL_KEYS_MAX = 48 };

/* --- which keys are allowed ------------------------------------------------------------------ */

enum status load_object_keys(const struct jnode *at, const char *const *required,
                             const char *const *optional, const char *const *format4)
{
	const char *both[OPTIONAL_KEYS_MAX + 1];
	size_t len = 0;

	for (; *optional != NULL && len < OPTIONAL_KEYS_MAX; optional++)
		both[len++] = *optional;
	for (; *format4 != NULL && len < OPTIONAL_KEYS_MAX; format4++)
		both[len++] = *format4;
	assert(*optional == NULL && *format4 == NULL);
	both[len] = NULL;
	return jnode_keys(at, required, both);
}

static enum status refuse_keys(const struct jnode *at, const char *const *keys, bool is_belenios)
{
	for (; *keys != NULL; keys++) {
		struct jnode node = jnode_child(at, *keys);

		if (node.json == NULL)
			continue;
		if (is_belenios)
			return jnode_refuse(&node, ST_DEFINITION, "an election with a Belenios suite cannot "
			                    "have this key: remove it, or use the suite \"ristretto255\"");
		return jnode_refuse(&node, ST_DEFINITION, "this key needs format 4: set \"format\" to 4");
	}
	return ST_OK;
}

static enum status refuse_contest_keys(const struct jnode *contest, bool is_belenios)
{
	struct jnode options = jnode_child(contest, "options");
	enum status st = refuse_keys(contest, FORMAT4_CONTEST_KEYS, is_belenios);

	for (size_t i = 0; st == ST_OK && i < json_array_size(options.json); i++) {
		struct jnode option = jnode_item(&options, i);

		st = refuse_keys(&option, FORMAT4_OPTION_KEYS, is_belenios);
	}
	return st;
}

static enum status refuse_all_keys(const struct jnode *root, bool is_belenios)
{
	struct jnode changes = jnode_child(root, "card_changes");
	struct jnode contests = jnode_child(root, "contests");
	enum status st = refuse_keys(root, FORMAT4_ELECTION_KEYS, is_belenios);

	if (st == ST_OK)
		st = refuse_keys(&changes, FORMAT4_CARD_CHANGE_KEYS, is_belenios);
	for (size_t i = 0; st == ST_OK && i < json_array_size(contests.json); i++) {
		struct jnode contest = jnode_item(&contests, i);

		st = refuse_contest_keys(&contest, is_belenios);
	}
	return st;
}

enum status load_format4_allowed(const struct manifest *m, const struct jnode *root)
{
	const bool is_belenios = belenios_group_name(m->suite) != NULL;

	return m->format >= MANIFEST_FORMAT_4 && !is_belenios ? ST_OK :
	       refuse_all_keys(root, is_belenios);
}

bool load_find_format4_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root)
{
	struct refusal found;
	struct jnode probe = *root;

	probe.why = &found;
	if (refuse_all_keys(&probe, false) == ST_OK)
		return false;
	memcpy(path, found.path, REFUSAL_PATH_BYTES);
	return true;
}

/* --- remote voting (protocol.md 7.22) --------------------------------------------------------- */

/* Returns the length of "https://" or "http://" at the start of text, or 0. */
static size_t scheme_len(const char *text, size_t len)
{
	static const char *const schemes[] = { "https://", "http://" };

	for (size_t i = 0; i < sizeof(schemes) / sizeof(schemes[0]); i++)
		if (len >= strlen(schemes[i]) && memcmp(text, schemes[i], strlen(schemes[i])) == 0)
			return strlen(schemes[i]);
	return 0;
}

/* Does text match [a-z0-9.-]+(:[1-9][0-9]{0,4})? in full? */
static bool is_host_and_port(const char *text)
{
	const char *port = text + strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789.-");
	size_t digits;

	if (port == text || *port != ':')
		return port != text && *port == '\0';
	digits = strspn(++port, "0123456789");
	return digits >= 1 && digits <= 5 && port[0] != '0' && port[digits] == '\0';
}

enum device_kind manifest_device_kind(const struct manifest *m, const void *label, size_t len)
{
	if (m->format < MANIFEST_FORMAT_4 || scheme_len(label, len) == 0)
		return DEVICE_KIOSK;
	for (uint16_t i = 0; i < m->remote.gateways_len; i++)
		if (strlen(m->remote.gateways[i]) == len && memcmp(m->remote.gateways[i], label, len) == 0)
			return DEVICE_GATEWAY;
	return DEVICE_UNLISTED;
}

static enum status load_origin(struct manifest_box *box, const struct jnode *at)
{
	struct manifest_remote *remote = &box->m.remote;
	const char *text;
	size_t scheme;
	enum status st = jnode_string(at, &text, MANIFEST_ORIGIN_BYTES);

	if (st != ST_OK)
		return st;
	scheme = scheme_len(text, strlen(text));
	if (scheme == 0 || !is_host_and_port(text + scheme))
		return jnode_refuse(at, ST_DEFINITION, "write the address like "
		                    "\"https://vote.example.org\": in lower case, with an optional port, "
		                    "and without a path or a final slash");
	if (scheme == strlen("http://") && !box->m.rehearsal)
		return jnode_refuse(at, ST_DEFINITION, "only a rehearsal may use \"http://\": use an "
		                    "address that begins with \"https://\"");
	if (manifest_device_kind(&box->m, text, strlen(text)) == DEVICE_GATEWAY)
		return jnode_refuse(at, ST_DEFINITION, "the address \"%s\" is listed twice", text);
	if ((remote->gateways[remote->gateways_len] = arena_text(&box->arena, text)) == NULL)
		return ST_NO_MEMORY;
	remote->gateways_len++;
	return ST_OK;
}

static enum status load_remote(struct manifest_box *box, const struct jnode *root)
{
	static const char *const keys[] = { "gateways", "help", NULL };
	struct jnode remote = jnode_child(root, "remote"), revote = jnode_child(root, "revote");
	struct jnode list = jnode_child(&remote, "gateways"), help = jnode_child(&remote, "help");
	size_t len;
	enum status st;

	if (remote.json == NULL)
		return ST_OK;
	if (box->m.revote == REVOTE_LAST)
		return jnode_refuse(&revote, ST_DEFINITION, "with remote voting each voter votes once: "
		                    "set \"revote\" to \"never\", or remove \"remote\"");
	if ((st = jnode_keys(&remote, keys, JNODE_NO_KEYS)) != ST_OK ||
	    (st = jnode_list(&list, &len, MANIFEST_GATEWAYS_MAX)) != ST_OK)
		return st;
	for (size_t i = 0; i < len; i++) {
		struct jnode item = jnode_item(&list, i);

		if ((st = load_origin(box, &item)) != ST_OK)
			return st;
	}
	return load_text(box, &box->m.remote.help, &help);
}

/* --- automatic closing (protocol.md 7.18) ----------------------------------------------------- */

static enum status load_closing(struct manifest_day *day, const struct jnode *root)
{
	static const char *const words[] = { "automatic", NULL };
	struct jnode node = jnode_child(root, "closing");
	unsigned int which;
	enum status st;

	if (node.json == NULL)
		return ST_OK;
	if ((st = load_choice(&which, root, "closing", words)) != ST_OK)
		return st;
	if (day->closes == 0)
		return jnode_refuse(&node, ST_DEFINITION, "automatic closing needs a closing time: add "
		                    "\"closes\"");
	day->closes_automatically = true;
	return ST_OK;
}

/* --- late voters (protocol.md 7.20) ----------------------------------------------------------- */

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, MANIFEST_VACANT_KEY_BYTES);
}

bool manifest_is_vacant_key(const struct manifest *m, const uint8_t *key)
{
	return manifest_vacant_count(m) > 0 &&
	       bsearch(key, m->vacant_keys, manifest_vacant_count(m), MANIFEST_VACANT_KEY_BYTES,
	               compare_keys) != NULL;
}

static enum status derive_vacant_keys(struct manifest_box *box)
{
	const uint32_t count = manifest_vacant_count(&box->m);
	uint8_t *keys;

	if (count == 0)
		return ST_OK;
	if ((keys = arena_alloc(&box->arena, count, MANIFEST_VACANT_KEY_BYTES)) == NULL)
		return ST_NO_MEMORY;
	for (uint32_t i = 0; i < count; i++) {
		struct element key;
		enum status st = derived_vacant_key(&key, &box->m, i);

		if (st != ST_OK)
			return st;
		group_encode(box->m.suite, keys + i * (size_t)MANIFEST_VACANT_KEY_BYTES, &key);
	}
	qsort(keys, count, MANIFEST_VACANT_KEY_BYTES, compare_keys);
	box->m.vacant_keys = keys;
	return ST_OK;
}

enum status load_format4(struct manifest_box *box, const struct jnode *root)
{
	enum status st;

	if ((st = load_remote(box, root)) != ST_OK || (st = load_closing(&box->m.day, root)) != ST_OK)
		return st;
	return derive_vacant_keys(box);
}
