/*
 * mail_logo.h: the logo as a part of a mail (RFC 2387), so that reading the mail causes no request.
 * Without a logo, these functions write nothing.
 */
#ifndef KALPIS_OFFICER_MAIL_MAIL_LOGO_H
#define KALPIS_OFFICER_MAIL_MAIL_LOGO_H

#include "common/office/brand.h"

/* These two enclose the HTML part with its headers, which must be quoted-printable. */
void mail_logo_open(struct writer *w, const struct brand *brand);
void mail_logo_close(struct writer *w, const struct brand *brand);
/* Begins the <img> element, up to the value of `alt`, or returns false without a logo. A preview
 * has no parts, so it gets a data URL. */
bool mail_logo_image(struct writer *w, const struct brand *brand, bool is_preview);

#endif
