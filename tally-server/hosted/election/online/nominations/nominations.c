/*
 * nominations.c: reads and writes the record of nominations, and answers questions about it.
 */
#include "tally-server/hosted/election/online/nominations/nominations.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/state/facts.h"

#include <string.h>
#include <strings.h>

enum { WORDS_WITHOUT_CALL = 500 };
/* A notice that is due sooner might be written before the present change has been saved. */
enum { SAVING_S = 10 };

bool nominations_exist(const struct election_dir *dir)
{
	return facts_is(&dir->work, FACT_NOMINATION_RECORD);
}

enum status nominations_open(struct nominations *out, const struct election_dir *dir,
                             struct fault *fault)
{
	const bool is_new = !nominations_exist(dir);

	*out = (struct nominations){ .dir = dir, .people = json_object() };
	out->record = is_new ? json_pack("{s{} s[] s[] s{} s{} s{} sb}", "call", "entries", "requests",
	                                 "declined", "resent", "notices", "by_address", true) :
	                       json_read(&dir->work, STATE_NOMINATION_RECORD);
	out->call = json_object_get(out->record, "call");
	out->entries = json_object_get(out->record, "entries");
	out->requests = json_object_get(out->record, "requests");
	if (is_new && !nomination_link_load(&out->secret, &dir->work))
		return nomination_link_create(&out->secret, &dir->work, fault);
	if (json_is_object(out->call) && json_is_array(out->entries) && json_is_array(out->requests) &&
	    nomination_link_load(&out->secret, &dir->work))
		return ST_OK;
	(void)fault_set(fault, ST_IO, "the nominations cannot be read");
	fault_next(fault, "Ask the server's operator to restore this election from a backup.");
	return ST_IO;
}

/* Returns, for each address, whether only one member has it.  That member is known by the address
 * alone, and so keeps link and support when the name is corrected.  Not so in older records. */
static json_t *find_own_addresses(const struct nominations *n)
{
	json_t *is_own = json_object();

	for (size_t i = 0; json_object_get(n->record, "by_address") && i < n->members.count; i++) {
		const char *address = n->members.at[i].address;

		json_put(is_own, address, json_boolean(json_object_get(is_own, address) == NULL));
	}
	return is_own;
}

enum status nominations_read_members(struct nominations *n, struct fault *fault)
{
	const enum status st = facts_is(&n->dir->work, FACT_MEMBERS) ?
	                       members_read(&n->members, n->dir, fault) : ST_OK;
	json_t *is_own = find_own_addresses(n);
	char person[NOMINATION_PERSON_TEXT];
	uint8_t digest[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "nomination-list");
	for (size_t i = 0; st == ST_OK && i < n->members.count; i++) {
		const struct member *m = &n->members.at[i];

		if (m->address[0] == '\0')
			continue;
		nomination_link_person(person, &n->secret, m->address,
		                       json_is_true(json_object_get(is_own, m->address)) ? "" : m->name);
		json_put(n->people, person, api_integer(i));
		hash_field_text(&h, person);
	}
	json_decref(is_own);
	hash256_final(&h, digest);
	hex_encode(n->list, digest, sizeof(n->list) / 2);
	return st;
}

enum status nominations_save(const struct nominations *n, struct fault *fault)
{
	return json_save(&n->dir->work, STATE_NOMINATION_RECORD, n->record, fault);
}

void nominations_close(struct nominations *n)
{
	json_decref(n->record);
	json_decref(n->people);
	members_free(&n->members);
	mem_wipe(n, sizeof(*n));
}

/* --- the call --------------------------------------------------------------------------------- */

uint64_t nominations_deadline(const struct nominations *n)
{
	const uint64_t ended = json_uint(n->record, "ended");

	return ended != 0 ? ended : json_uint(n->call, "closes");
}

bool nominations_are_open(const struct nominations *n)
{
	return clock_unix_s() < nominations_deadline(n);
}

bool nominations_may_edit(const struct nominations *n, const json_t *entry)
{
	return nominations_are_open(n) || json_uint(entry, "typed") > nominations_deadline(n);
}

uint64_t nominations_word_limit(const struct nominations *n)
{
	const uint64_t words = json_uint(n->call, "words");

	return words != 0 ? words : WORDS_WITHOUT_CALL;
}

size_t nominations_without_address(const struct nominations *n)
{
	size_t count = 0;

	for (size_t i = 0; i < n->members.count; i++)
		count += n->members.at[i].address[0] == '\0';
	return count;
}

const struct member *nominations_member(const struct nominations *n, const char *person)
{
	const json_t *index = json_object_get(n->people, person);

	return index == NULL ? NULL : &n->members.at[json_integer_value(index)];
}

const json_t *nominations_post(const struct nominations *n, uint64_t post)
{
	const json_t *item;
	size_t i;

	json_array_foreach(json_object_get(n->call, "posts"), i, item)
		if (json_uint(item, "post") == post)
			return item;
	return NULL;
}

/* --- entries and requests --------------------------------------------------------------------- */

json_t *nominations_entry(const struct nominations *n, uint64_t id)
{
	return id == 0 ? NULL : json_array_get(n->entries, id - 1);
}

json_t *nominations_entry_of(const struct nominations *n, const char *person, uint64_t post)
{
	json_t *entry;
	size_t i;

	json_array_foreach(n->entries, i, entry)
		if (strcmp(json_text(entry, "person"), person) == 0 &&
		    json_uint(entry, "post") == post)
			return entry;
	return NULL;
}

enum status nominations_add(struct nominations *n, json_t **entry, struct fault *fault)
{
	const size_t count = json_array_size(n->entries);

	if (count >= NOMINATIONS_MAX) {
		(void)fault_set(fault, ST_QUOTA, "an election can have at most %d nominations",
		                NOMINATIONS_MAX);
		fault_next(fault, "The organiser can still type further candidates into the ballot.");
		return ST_QUOTA;
	}
	*entry = json_pack("{so s{} s{}}", "id", api_integer(count + 1), "supporters", "notices");
	return json_array_append_new(n->entries, *entry) == 0 ? ST_OK : api_no_memory(fault);
}

bool nominations_is(const json_t *entry, const char *state)
{
	return strcmp(json_text(entry, "state"), state) == 0;
}

bool nominations_stands(const json_t *entry)
{
	return nominations_is(entry, "waiting") || nominations_is(entry, "accepted");
}

bool nominations_is_listed(const struct nominations *n, const char *address)
{
	bool is_listed = false;

	for (size_t i = 0; i < n->members.count; i++)
		is_listed |= strcasecmp(n->members.at[i].address, address) == 0;
	return is_listed;
}

bool nominations_keeps_link(const struct nominations *n, const json_t *entry)
{
	return json_uint(entry, "post") == 0 ||
	       nominations_is_listed(n, json_text(entry, "address"));
}

static void add_supporter(json_t *names, const struct nominations *n, const char *person)
{
	const struct member *m = nominations_member(n, person);

	if (m != NULL)
		json_put(names, person, api_string(members_name(m)));
}

json_t *nominations_supporters(const struct nominations *n, const json_t *entry)
{
	const char *address = json_text(entry, "address"), *person;
	json_t *names = json_object(), *value;
	size_t i;

	json_array_foreach(n->requests, i, value)
		if (strcasecmp(json_text(value, "to"), address) == 0 &&
		    json_uint(value, "entry") == 0 &&
		    json_uint(value, "post") == json_uint(entry, "post"))
			add_supporter(names, n, json_text(value, "from"));
	json_object_foreach(json_object_get(entry, "supporters"), person, value)
		if (json_is_true(value))
			add_supporter(names, n, person);
		else
			(void)json_object_del(names, person);
	(void)json_object_del(names, json_text(entry, "person"));
	return names;
}

static const char *answer_key(char out[static FORMAT_BYTES], const json_t *request,
                              const char *person)
{
	return format_into(out, "%s %llu %llu", person,
	                   (unsigned long long)json_uint(request, "post"),
	                   (unsigned long long)json_uint(request, "entry"));
}

bool nominations_is_asked(const struct nominations *n, const json_t *request, const char *person)
{
	const struct member *m = nominations_member(n, person);
	const json_t *entry;
	uint64_t post;

	if (m == NULL || strcasecmp(m->address, json_text(request, "to")) != 0)
		return false;
	entry = nominations_entry(n, json_uint(request, "entry"));
	post = json_uint(request, "post");
	if (strcmp(json_text(request, "from"), person) == 0 || nominations_post(n, post) == NULL ||
	    nominations_member(n, json_text(request, "from")) == NULL ||
	    json_object_get(json_object_get(n->record, "declined"),
	                    answer_key(FORMAT_BUFFER, request, person)) != NULL)
		return false;
	return entry == NULL ? nominations_entry_of(n, person, post) == NULL :
	       nominations_stands(entry) &&
	       json_object_get(json_object_get(entry, "supporters"), person) == NULL;
}

void nominations_decline(struct nominations *n, const json_t *request, const char *person)
{
	json_put(json_object_get(n->record, "declined"), answer_key(FORMAT_BUFFER, request, person),
	         json_true());
}

/* --- notices ---------------------------------------------------------------------------------- */

uint64_t nominations_notified(const json_t *owner, const char *kind)
{
	return json_uint(json_object_get(json_object_get(owner, "notices"), kind), "count");
}

const char *nominations_notice_key(char out[static FORMAT_BYTES], const json_t *owner,
                                   const char *kind)
{
	const char *person = json_text(owner, "person");

	return format_into(out, "%s%s-%s-%llu-%llu",
	                   person[0] != '\0' ? NOMINATIONS_TO_MEMBER : NOMINATIONS_TO_ORGANISER, kind,
	                   person, (unsigned long long)json_uint(owner, "id"),
	                   (unsigned long long)nominations_notified(owner, kind));
}

void nominations_notify(const struct nominations *n, json_t *owner, const char *kind,
                        uint64_t delay_s)
{
	json_t *notices = json_object_get(owner, "notices");
	const uint64_t now = clock_unix_s();
	const uint64_t due = json_uint(json_object_get(notices, kind), "due");
	const bool is_pending = due != 0 && queue_key_time(n->dir, nominations_notice_key(
		FORMAT_BUFFER, owner, kind)) == 0;

	if (!is_pending || due <= now + SAVING_S)
		json_put(notices, kind, json_pack("{so so}", "count",
		                                  api_integer(nominations_notified(owner, kind) + 1), "due",
		                                  api_integer(is_pending ? due : now + delay_s)));
}
