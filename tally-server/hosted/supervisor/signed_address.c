/*
 * signed_address.c: finds an election's address in its manifest.
 */
#include "tally-server/hosted/supervisor/signed_address.h"

#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/records.h"

/* Each vote of a meeting has its own manifest, but the cards have the address of the first. */
#define MEETING_MANIFEST "waiting-1/" LAYOUT_MANIFEST
#define ELECTION_MANIFEST LAYOUT_WORK "/" LAYOUT_MANIFEST

static bool is_listed(const json_t *gateways, const char *origin)
{
	json_t *wanted = json_string(origin);
	bool is_found = false;

	for (size_t i = 0; i < json_array_size(gateways); i++)
		is_found = is_found || json_equal(json_array_get(gateways, i), wanted);
	json_decref(wanted);
	return is_found;
}

/* With partners, the manifest does not say which of the addresses was this server's. */
enum status signed_address_check(char origin[static SETTINGS_ORIGIN_BYTES],
                                 const struct settings *s, const struct dir *election,
                                 const char *name, struct fault *fault)
{
	const char *file = dir_has(election, MEETING_MANIFEST) ? MEETING_MANIFEST : ELECTION_MANIFEST;
	json_t *manifest = s->is_local ? NULL : json_read(election, file);
	const json_t *gateways = json_object_get(json_object_get(manifest, "remote"), "gateways");
	const char *first = json_string_value(json_array_get(gateways, 0));
	enum status st = first == NULL ? ST_NOT_FOUND : ST_OK;

	settings_origin(origin, s, name);
	if (first != NULL && !is_listed(gateways, origin)) {
		st = fault_set(fault, ST_EXISTS, "the running election %s cannot move to %s", first,
		               origin);
		fault_why(fault, "Its address is signed, and is part of every voting link.");
		fault_next(fault, "Put the earlier domain and port back in server.ini, and run: sudo "
		           "kalpis server setup");
		if (json_array_size(gateways) == 1)
			(void)snprintf(origin, SETTINGS_ORIGIN_BYTES, "%s", first);
	}
	json_decref(manifest);
	return st;
}

enum status signed_address_check_all(const struct settings *s, const struct dir *home,
                                     struct fault *fault)
{
	char origin[SETTINGS_ORIGIN_BYTES];
	enum status st = ST_NOT_FOUND;
	struct fault ignored;   /* the monitor reports a damaged database */
	struct store store;
	json_t *rows = store_connect(&store, home, &ignored) != ST_OK ? NULL :
	               store_rows(&store, "SELECT id, name FROM elections WHERE is_started AND "
	                          "service = ?", "n", (uint64_t)RECORDS_ALWAYS);

	store_disconnect(&store);
	for (size_t i = 0; st != ST_EXISTS && i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, json_uint(row, "id"));
		const enum status found = signed_address_check(origin, s, &folder, json_text(row, "name"),
		                                               fault);

		st = found == ST_NOT_FOUND ? st : found;
	}
	json_decref(rows);
	return st;
}
