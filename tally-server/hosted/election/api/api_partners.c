/*
 * api_partners.c: compares the format that each partner knows with the election's.
 */
#include "tally-server/hosted/election/api/api_partners.h"

#include "tally-server/hosted/election/partners/partner_list.h"

/* Returns the newest format that a partner knows, or 0 if it has not answered. */
static uint32_t format_of(const struct api *a, const char *host)
{
	json_t *formats = json_read(&a->o->hosted->folder, PARTNER_LIST_FORMATS);
	const uint32_t format = api_number(formats, host);

	json_decref(formats);
	return format;
}

static enum status check(const char *host, uint32_t newest, uint32_t needed, struct fault *fault)
{
	if (newest == 0 || newest >= needed)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "the version of Kalpis at %s is too old for this "
	                "election", host);
	fault_next(fault, "Ask its operator to upgrade, or choose another partner.");
	return ST_FORMAT;
}

void api_partners_check(struct api *a)
{
	const json_t *key = json_object_get(a->draft, "key"), *partner;
	struct fault fault;
	size_t i;

	if (!api_is(key, "holder", "partners"))
		return;
	json_array_foreach(json_object_get(key, "partners"), i, partner) {
		const char *host = json_string_value(partner);
		const uint32_t newest = format_of(a, host);

		if (check(host, newest, MANIFEST_FORMAT_NEWEST, &fault) != ST_OK) {
			api_add_problem(a, "old-partner", "/key/partners", true, &fault);
		} else if (newest == 0) {
			(void)fault_set(&fault, ST_FORMAT, "%s has not said which version of Kalpis it runs",
			                host);
			fault_next(&fault, "If that version is too old, you will have to replace this "
			           "partner.");
			api_add_problem(a, "old-partner", "/key/partners", false, &fault);
		}
	}
}

enum status api_partners_check_replacement(const struct api *a, const char *host,
                                           struct fault *fault)
{
	const uint32_t needed = api_number(json_object_get(a->record, "plan"), "format");

	return check(host, format_of(a, host), needed, fault);
}
