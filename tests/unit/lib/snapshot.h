/*
 * snapshot.h: snapshot tests of kiosk screens, against tests/screens/NAME-COLUMNSxROWS.txt.
 *
 * After an intended change, run `make screens` and review the difference.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_SNAPSHOT_H
#define KALPIS_TESTS_UNIT_LIB_SNAPSHOT_H

#include "voter-client/kiosk/screen/screen.h"

/* Renders a screen as text with attributes, including its introductory pages. Asserts that touch
 * targets do not overlap. The result is valid until the next call. */
const char *snapshot_render(const struct screen *s, uint16_t columns, uint16_t rows);
/* Asserts that the last rendering equals tests/screens/NAME-COLUMNSxROWS.txt. */
void snapshot_compare(const char *name, uint16_t columns, uint16_t rows);

#endif
