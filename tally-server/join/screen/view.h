/*
 * view.h: everything that the officials' screen says, as text.  The full screen (screen.h), line
 * mode and `kalpis status` all show this, and add nothing.
 */
#ifndef KALPIS_JOIN_SCREEN_VIEW_H
#define KALPIS_JOIN_SCREEN_VIEW_H

#include "common/desk/situation_words.h"
#include "common/desk/workflow.h"
#include "common/view/public_page.h"
#include "tally-server/join/invitation.h"
#include "tally-server/join/next.h"

enum { VIEW_TEXT = LIMIT_TEXT_BYTES + 128, VIEW_COMMANDS = 18 };

struct view_row {
	const struct participant *of;
	char name[VIEW_TEXT];
	const char *role;
	char state[SITUATION_STATE_TEXT];
	char invitation[INVITATION_TEXT]; /* "" unless the organiser has one to give out */
};

struct view_command {
	const char *word, *what;
};

/* It points into the roles that it was made from. */
struct officials_view {
	char title[VIEW_TEXT], stage[WORKFLOW_STAGE]; /* "" until the election is known */
	char turnout[VIEW_TEXT];                      /* "" unless there is one to give */
	char page[PUBLIC_PAGE_URL_BYTES];             /* "" unless phones can reach a public page */
	struct notices problems;                      /* of this computer */
	struct notices identity;                      /* who the user is, and which election this is */
	struct view_row row[SLOTS];
	size_t rows;
	struct notices body; /* obstacles, who is awaited, the code, the result */
	struct notices next; /* what this person should do */
	struct view_command command[VIEW_COMMANDS];
	size_t commands;
};

/* Returns NULL if memory runs out. */
struct officials_view *view_compose(const struct roles *all);
void view_free(struct officials_view *v);

/* Prints all but `next` and the commands. */
void view_print(const struct officials_view *v);
void view_add_commands(struct notices *to, const struct officials_view *v);

/* These serve a USB drive's election too. */
void view_print_heading(const struct workspace *d);
/* Adds the outcome of every question, with each lot and vacancy, or says that there is none. */
void view_add_result(struct notices *to, const struct workspace *d);
/* Writes "" before the polls open, and once the election is over. */
void view_turnout(char out[static VIEW_TEXT], const struct workspace *d);

#endif
