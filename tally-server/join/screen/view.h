/*
 * view.h: everything that the officials' screen says, as text.  The full screen (screen.h), line
 * mode and `kalpis status` all show this.  Only the full screen draws its bars.
 */
#ifndef KALPIS_JOIN_SCREEN_VIEW_H
#define KALPIS_JOIN_SCREEN_VIEW_H

#include "common/desk/situation_words.h"
#include "common/desk/workflow.h"
#include "common/view/pane.h"
#include "common/view/public_page.h"
#include "tally-server/join/invitation.h"
#include "tally-server/join/next.h"

enum { VIEW_TEXT = LIMIT_TEXT_BYTES + 128, VIEW_COMMANDS = 20 };

struct view_row {
	const struct participant *of;
	char name[VIEW_TEXT];
	const char *role;
	char state[SITUATION_STATE_TEXT];
	char invitation[INVITATION_TEXT]; /* "" unless the organiser has one to give out */
	struct notices obstacles;         /* that concern this computer */
};

struct view_command {
	const char *word, *what;
};

/* Bars that illustrate the body. */
struct view_chart {
	size_t headline, before; /* messages of the body */
	struct pane bars;
};

/* It points into the roles that it was made from. */
struct officials_view {
	char title[VIEW_TEXT], stage[WORKFLOW_STAGE]; /* "" until the election is known */
	const char *user;                             /* NULL until then */
	unsigned int step;                            /* 0 until then */
	char turnout[VIEW_TEXT];                      /* "" unless there is one to give */
	uint32_t votes, voters;
	char page[PUBLIC_PAGE_URL_BYTES]; /* "" unless phones can reach a public page */
	struct notices problems;          /* of this computer */
	struct notices identity;          /* who the user is, and then which election this is */
	struct view_row row[SLOTS];
	size_t rows;
	struct notices body; /* other obstacles, the code, the result */
	struct view_chart chart[LIMIT_CONTESTS];
	size_t charts;
	struct pane shares;          /* during the count: which trustees have taken part */
	struct notices verification; /* commands, which need the whole width */
	struct notices awaited; /* or, in the end, where the sheet to sign is */
	struct notices margin; /* how many computers may fail; advice in line mode */
	struct notices advice; /* which is shown only on request */
	struct notices next;   /* what this person should do */
	const char *action;    /* the command that `next` names first, or NULL */
	struct view_command command[VIEW_COMMANDS];
	size_t commands;
};

/* Returns NULL if memory runs out. */
struct officials_view *view_compose(const struct roles *all);
void view_free(struct officials_view *v);

/* Adds all but the advice, `next` and the commands, as line mode says it. */
void view_add_lines(struct notices *to, const struct officials_view *v);
/* Adds nothing unless the row has an invitation. */
void view_add_invitation(struct notices *to, const struct view_row *row);
void view_add_commands(struct notices *to, const struct officials_view *v);
/* Prints all but `next` and the commands. */
void view_print(const struct officials_view *v);

/* These serve a USB drive's election too. */
void view_print_heading(const struct workspace *d);
/* Adds the outcome of every question, with each lot and vacancy, or says that there is none. */
void view_add_result(struct notices *to, const struct workspace *d);
/* Writes "" before the polls open, and once the election is over. */
void view_turnout(char out[static VIEW_TEXT], const struct workspace *d);

#endif
