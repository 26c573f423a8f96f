/*
 * staff_impl.h: what the files of the staff screen share.
 */
#ifndef KALPIS_STAFF_STAFF_IMPL_H
#define KALPIS_STAFF_STAFF_IMPL_H

#include "voter-client/kiosk/booth/closing.h"
#include "voter-client/kiosk/staff/staff.h"

enum staff_at { STAFF_PIN, STAFF_LEFT, STAFF_REPORT };   /* LEFT: a ballot was abandoned */

/* The staff screen's actions.  The value is the slot of a CMD_STAFF_ACT item. */
enum staff_act {
	STAFF_PAUSE,
	STAFF_PRINT,
	STAFF_REPRINT,
	STAFF_LIST,
	STAFF_CLOSE,
	STAFF_VOID,
	STAFF_EXIT
};

enum staff_message { SAYS_NOTHING, SAYS_WRONG, SAYS_PRINTING, SAYS_NO_SLIP };   /* WRONG: the PIN */

/* Kept in locked memory, because it holds the typed PIN. */
struct staff {
	struct staff_config c;
	struct session_staff callbacks;
	struct booth *booth;
	enum staff_at at;
	uint64_t now_ms;
	uint64_t refresh_ms;              /* when to refresh the report */
	char typed[PIN_CHARS_MAX + 1];
	size_t typed_len;
	enum staff_message message;
	bool wants_void;                  /* staff_tick is to void the abandoned ballot */
	bool wants_exit;
	struct checks checks;
	struct closing *closing;          /* NULL until closing was requested */
	enum closing_state closing_state;
	char *list;                       /* owned; the closing list, while it is being printed */
	size_t list_at;                   /* offset of its next part */
	struct sheet sheet;
};

/* staff_screen.c */
void staff_screen(void *ctx, struct screen *out);
/* Lays out the readiness report for printing. */
void staff_sheet(const struct staff *d, struct sheet *out, const char *language);
/* Lays out the next part of the closing list.  Returns false at its end. */
bool staff_next_list(struct staff *d, struct sheet *out, const char *language);

#endif
