/*
 * instance.c: creates the identifier, and answers GET /api/v1/instance.
 */
#include "tally-server/hosted/supervisor/api/instance.h"

#include "tally-server/hosted/supervisor/folders.h"

#define INSTANCE_FILE FOLDERS_FRONT "/instance"   /* backups omit that folder */

static char instance[INSTANCE_TEXT_BYTES];

enum status instance_create(const struct dir *home, struct fault *fault)
{
	/* Reusing it lets the server start on a full disk. */
	if (instance_read(home, instance))
		return ST_OK;
	format_random_hex(instance, INSTANCE_TEXT_BYTES / 2);
	return dir_put(home, fault, INSTANCE_FILE, "%s", instance);
}

bool instance_read(const struct dir *home, char out[static INSTANCE_TEXT_BYTES])
{
	return dir_get(home, out, INSTANCE_TEXT_BYTES, INSTANCE_FILE);
}

unsigned int instance_describe(struct call *c)
{
	return envelope_reply(&c->response, HTTP_OK, json_pack("{ss ss sO*}", "instance", instance,
	                      "client", envelope_text(&c->request, "client"), "copy", c->json));
}
