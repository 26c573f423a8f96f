/*
 * menu.h: the items of a screen that can have the focus, in navigation order.
 */
#ifndef KALPIS_SESSION_MENU_H
#define KALPIS_SESSION_MENU_H

#include "common/base/limits.h"
#include "voter-client/kiosk/session/session_event.h"

#include <stdint.h>

enum { MENU_MAX = LIMIT_OPTIONS + 8 };

/*
 * The focus cycles through the items in this order: the choices, the next page, the button that
 * continues, the previous page, the search, the Back button, help, and the question itself.  The
 * first button after a list therefore always leads forward.
 */
enum menu_kind {
	MENU_OPTION,
	MENU_BLANK,       /* leaves the contest blank */
	MENU_COMMAND,
	MENU_CONTEST,
	MENU_FIELD,       /* the code entry field */
	MENU_KEY,         /* a key of the on-screen keyboard */
	MENU_LANGUAGE,
	MENU_NAME,        /* a search result; selecting it moves the focus to that option */
	MENU_ASK          /* the question; selecting it only shows a hint */
};

/* The area of the screen in which an item is drawn. */
enum menu_place {
	PLACE_BODY,
	PLACE_PAGES,      /* below a long list: Previous, More, Find */
	PLACE_NEXT,       /* the button that continues */
	PLACE_BACK,
	PLACE_HELP,
	PLACE_ASK         /* the question */
};

struct menu_item {
	enum menu_kind kind;
	enum menu_place place;
	/* For MENU_OPTION and MENU_NAME, the option's index; for MENU_CONTEST, the contest's index in
	 * the ballot style; for MENU_KEY, the character; for MENU_LANGUAGE, the language's index. */
	uint32_t slot;
	enum session_command command;     /* COMMAND, FIELD */
};

struct menu {
	uint16_t len;                     /* 0 only where the session waits or is out of service */
	struct menu_item item[MENU_MAX];
};

#endif
