/*
 * transport_usb.c: the USB drive as a transport.  Each laptop also keeps a copy of all files.
 */
#include "common/desk/transport.h"

#include "common/base/file.h"
#include "common/desk/desk.h"

static enum status read_both(struct desk *d, const uint8_t which[static USB_FILE_DESK_BYTES],
                             struct fault *fault)
{
	const char *root = d->transport.context;
	char folder[LIMIT_PATH_BYTES] = "", store[LIMIT_PATH_BYTES];
	enum status st;

	if ((root[0] != '\0' && (st = file_join(folder, sizeof(folder), root, DESK_FOLDER)) != ST_OK) ||
	    (st = file_join(store, sizeof(store), d->home, DESK_STORE)) != ST_OK)
		return fault_set(fault, st, "the folder name is too long");
	return stick_read(&d->stick, folder, store, which, fault);
}

static enum status copy_to_laptop(struct desk *d)
{
	return stick_keep(&d->stick, &d->chain);
}

static enum status write_both(struct desk *d, struct fault *fault)
{
	return stick_write(&d->stick, &d->people, d->has_chain ? &d->chain : NULL, fault);
}

struct transport transport_usb(const char *root)
{
	return (struct transport){ read_both, copy_to_laptop, write_both, root, false };
}
