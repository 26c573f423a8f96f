/*
 * usb_export.h: the command `save` on the bootable image, which copies an election's public
 * documents to a USB drive: the papers to print, the result, a kiosk's lists, and any evidence.
 */
#ifndef KALPIS_JOIN_USB_EXPORT_H
#define KALPIS_JOIN_USB_EXPORT_H

#include "common/prompt/notices.h"
#include "tally-server/join/roles.h"

/* Is this the image, and is there anything to copy? */
bool usb_export_is_possible(const struct roles *all);
/* Recommends the command at the steps that need it. */
void usb_export_add_advice(struct notices *to, const struct roles *all);
/* Asks for the drive on the terminal, and says in `to` where the files are. */
void usb_export_run(struct notices *to, const struct roles *all);

#endif
