/*
 * absence.h: the trustees and servers that the transport has not reached.  Absence changes only who
 * is asked first, never who may act.
 */
#ifndef KALPIS_DESK_ABSENCE_H
#define KALPIS_DESK_ABSENCE_H

#include "common/desk/workspace.h"

void absence_set(struct workspace *d, const struct person *p, bool is_absent);
bool absence_has(const struct workspace *d, const struct person *p);
/* The number of the server that submits for everybody: the first that is not absent. */
unsigned int absence_first_server(const struct workspace *d);

#endif
