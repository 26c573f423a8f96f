/*
 * partners.c: reads the operator's list of partner servers.
 */
#include "tally-server/hosted/supervisor/partners/partners.h"

#include "tally-server/hosted/supervisor/folders.h"

#include <string.h>

enum { FILES_MAX = 1024 };

void partners_load(struct partner_list *out, const struct settings *s)
{
	struct file_names names = { 0 };

	memset(out, 0, sizeof(*out));
	(void)snprintf(out->self, sizeof(out->self), "%s", s->host);
	(void)snprintf(out->exceptions, sizeof(out->exceptions), "%s", s->exceptions);
	if (dir_list(&s->home, FOLDERS_PARTNERS, &names, FILES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count && out->count < PARTNER_LIST_MAX; i++)
		if (partner_list_is_host(names.name[i]))
			(void)snprintf(out->host[out->count++], sizeof(out->host[0]), "%s", names.name[i]);
	file_names_free(&names);
}

enum status partners_copy(const struct settings *s, const struct dir *folder, struct fault *fault)
{
	struct partner_list list;

	partners_load(&list, s);
	return partner_list_write(&list, folder, fault);
}

json_t *partners_describe(const struct settings *s)
{
	const struct dir folder = dir_child(&s->home, FOLDERS_PARTNERS);
	char name[LIMIT_TEXT_BYTES + 1];
	struct partner_list list;
	json_t *array = json_array();

	partners_load(&list, s);
	for (size_t i = 0; i < list.count; i++) {
		(void)dir_get(&folder, name, sizeof(name), list.host[i]);
		(void)json_array_append_new(array, json_pack("{ss ss}", "host", list.host[i], "operator",
		                                             name));
	}
	return array;
}
