/*
 * projector.h: the pages that the projector shows to the people at a meeting.
 */
#ifndef KALPIS_HOST_MEETING_DOCUMENTS_PROJECTOR_H
#define KALPIS_HOST_MEETING_DOCUMENTS_PROJECTOR_H

#include "common/paper/qr.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

#define MEETING_NEW_PAGE "\f"
enum { MEETING_FULL_BAR = 1000 };   /* a bar's length is in thousandths */

/* Parses a chart's bar from a line of a page, in place. Returns false if the line is ordinary
 * text. */
bool meeting_read_bar(char *line, const char **name, unsigned int *permille, const char **figure);
/* Writes one HTML element, with the text escaped. */
void meeting_put_html(FILE *f, const char *tag, const char *text);
/* Encodes the text as a QR code. The result's `side` is 0 if it cannot be encoded. */
struct qr meeting_make_qr(const char *text);
/* Replaces what the projector shows.  Form feeds separate pages, and the first line of each is
 * its heading.  A bar is the line "\tNAME\tPERMILLE FIGURE". */
void meeting_project(const struct meeting *h, const char *text);
/* Like meeting_project, while members vote. If they use phones, the web page has no QR code until
 * the result, because they would scan it instead of their cards. */
void meeting_project_question(const struct meeting *h, const char *text);
/* Shows the outcome of the question `only` or, if that is NULL, of all decided questions. */
void meeting_project_outcomes(const struct meeting *h, const struct meeting_question *only);
/* Shows the final page, which remains after the meeting. */
void meeting_project_end(const struct meeting *h);
/* Writes a question with its number, names and rules, and one page of its text, from 1. */
void meeting_put_question(FILE *f, const struct meeting *h, const struct meeting_question *q,
                          unsigned int page);
unsigned int meeting_count_pages(const struct meeting_question *q);   /* of q's text */
/* The page that the projector shows of a question that is under debate or open. */
unsigned int meeting_shown_page(const struct meeting *h, const struct meeting_question *q);
/* Shows a page of a waiting question, or the outcome of a decided one. */
void meeting_project_item(struct meeting *h, const struct meeting_question *q, unsigned int page);
/* Call it after every command, which may have changed the question under debate. */
void meeting_update_projector(struct meeting *h);

#endif
