/*
 * newer.h: distinguishes malformed Belenios JSON from JSON written by a newer version of Belenios
 * (belenios.md, "Versions").
 *
 * A careless edit usually breaks Belenios's canonical JSON form.  A newer version keeps that form
 * but adds members that we do not know.  Such input can be neither accepted nor declared invalid.
 */
#ifndef KALPIS_BELENIOS_NEWER_H
#define KALPIS_BELENIOS_NEWER_H

#include "crypto/status.h"

#include <stddef.h>

/*
 * Refines the status st with which a decoder rejected these bytes.  Returns ST_VERSION if st is
 * ST_FORMAT and the bytes are canonical Belenios JSON with an unknown member name.  Otherwise
 * returns st.
 */
MUST_USE enum status newer_reason(enum status st, const void *bytes, size_t len);

#endif
