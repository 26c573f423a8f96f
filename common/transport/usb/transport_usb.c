/*
 * transport_usb.c: the USB drive as a transport.  Each laptop also keeps a copy of all files.
 */
#include "common/desk/transport.h"

#include "common/base/file.h"
#include "common/desk/workspace.h"
#include "common/transport/usb/usb_drive.h"

static enum status read_both(struct workspace *d, const uint8_t which[static WORKFLOW_ID_BYTES],
                             struct fault *fault)
{
	const char *root = d->transport.context;
	char folder[LIMIT_PATH_BYTES] = "", store[LIMIT_PATH_BYTES];
	enum status st;

	if ((root[0] != '\0' && (st = file_join(folder, sizeof(folder), root, USB_FOLDER)) != ST_OK) ||
	    (st = file_join(store, sizeof(store), d->home, USB_STORE)) != ST_OK)
		return fault_set(fault, st, "the folder name is too long");
	return usb_read(&d->files, folder, store, which, fault);
}

static enum status copy_to_laptop(struct workspace *d)
{
	return usb_keep(&d->files, &d->chain);
}

static enum status write_both(struct workspace *d, struct fault *fault)
{
	return usb_write(&d->files, &d->people, d->has_chain ? &d->chain : NULL, fault);
}

struct transport transport_usb(const char *root)
{
	return (struct transport){ read_both, copy_to_laptop, write_both, root, false };
}
