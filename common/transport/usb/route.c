/*
 * route.c: reads and writes the note. It holds the workflow id, the recipient's role and number,
 * and the sets of absent trustees and servers.
 */
#include "common/transport/usb/route.h"

#include "common/base/file.h"
#include "common/desk/absence.h"

#include <string.h>

#define ROUTE_FILE ".route"

struct note {
	uint8_t workflow_id[WORKFLOW_ID_BYTES], role, number, trustees[2], servers[2];
};

static bool note_path(char out[static LIMIT_PATH_BYTES], const struct workspace *d)
{
	return d->files.folder[0] != '\0' &&
	       file_join(out, LIMIT_PATH_BYTES, d->files.folder, ROUTE_FILE) == ST_OK;
}

const struct person *route_read(struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];
	struct note n;
	size_t len;

	if (!note_path(path, d) || file_read_into(path, &n, &len, sizeof(n)) != ST_OK ||
	    len != sizeof(n) || memcmp(n.workflow_id, d->files.workflow_id, sizeof(n.workflow_id)) != 0)
		return NULL;
	d->absent_trustees = (trustee_set)(n.trustees[0] << 8 | n.trustees[1]);
	d->absent_servers = (trustee_set)(n.servers[0] << 8 | n.servers[1]);
	return people_find(&d->people, (enum person_role)n.role, n.number);
}

void route_write(const struct workspace *d, const struct person *next)
{
	char path[LIMIT_PATH_BYTES];
	struct note n = {
		.role = next == NULL ? 0 : (uint8_t)next->role, .number = next == NULL ? 0 : next->number,
		.trustees = { (uint8_t)(d->absent_trustees >> 8), (uint8_t)d->absent_trustees },
		.servers = { (uint8_t)(d->absent_servers >> 8), (uint8_t)d->absent_servers },
	};

	memcpy(n.workflow_id, d->files.workflow_id, sizeof(n.workflow_id));
	if (note_path(path, d))
		(void)!file_write(path, &n, sizeof(n), FILE_REPLACE, FILE_PUBLIC);
}

/* Until the key is made, everybody is needed, so the order of visits means nothing. */
void route_arrive(struct workspace *d)
{
	const struct person *recipient = route_read(d);

	if (recipient != NULL && d->has_chain && d->params->has_key && recipient->role == d->me.role &&
	    recipient->number != d->me.number && turn_awaits(d, recipient) &&
	    (d->me.role == PERSON_SERVER || turn_awaits(d, &d->me)))
		for (const struct person *p = d->people.list; p < d->people.list + d->people.count; p++)
			if (strcmp(p->name, recipient->name) == 0)   /* a trustee may also run a server */
				absence_set(d, p, true);
	absence_set(d, &d->me, false);
}
