/*
 * terminal_screen.c: labels, bars and QR codes as text, and the projector's view in a second
 * terminal window, which lays out the posted pages for its own size.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/text/bidi.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>

enum { POSTED_MAX = 1 << 20, POLL_MS = 1000, QR_MARGIN = 2, PAGE_POLLS = 8, COLUMNS_MIN = 40 };
enum { FIGURE_COLUMNS = 18 };

static struct winsize window(void)
{
	struct winsize w;

	if (ioctl(fileno(stdout), TIOCGWINSZ, &w) != 0 || w.ws_col < COLUMNS_MIN)
		w = (struct winsize){ .ws_col = 80, .ws_row = 24 };
	return w;
}

size_t meeting_screen_rows(void)
{
	struct winsize w;

	return ioctl(fileno(stdout), TIOCGWINSZ, &w) == 0 && w.ws_row > 0 ? w.ws_row : SIZE_MAX;
}

size_t meeting_screen_columns(void)
{
	return window().ws_col;
}

void meeting_put_label(FILE *f, const char *text, size_t columns)
{
	const size_t all = strlen(text);
	const bool is_cut = text_width(text, all) > columns;
	char part[MEETING_TEXT];
	size_t len = is_cut ? 0 : all;

	while (len < all && text_width(text, len + text_next(text + len, all - len)) < columns)
		len += text_next(text + len, all - len);
	(void)snprintf(part, sizeof(part), "%.*s%s", (int)len, text, is_cut ? "…" : "");
	(void)fprintf(f, "%s%*s", bidi_isolate(part).text,
	              (int)(columns - text_width(text, len) - is_cut), "");
}

static void put_wrapped(FILE *f, const char *text, size_t columns, int indent)
{
	size_t len = strlen(text), take, skip;

	do {
		text_wrap(text, len, columns - (size_t)indent, &take, &skip);
		(void)fprintf(f, "%*s%.*s\n", indent, "", (int)take, text);
		text += take + skip;
		len -= take + skip;
	} while (len > 0);
}

void meeting_put_bar(FILE *f, size_t columns, const char *name, unsigned int permille,
                     const char *figure)
{
	const size_t label = columns * 3 / 8, bar = columns - label - FIGURE_COLUMNS - 4;
	const bool is_long = text_width(name, strlen(name)) > label;

	if (is_long)   /* two names may differ only at the end, so none is cut */
		put_wrapped(f, name, columns, 2);
	(void)fputs("  ", f);
	meeting_put_label(f, is_long ? "" : name, label);
	(void)fputc(' ', f);
	for (size_t i = 0; i < bar * permille / MEETING_FULL_BAR; i++)
		(void)fputs("▄", f);     /* half as high as a line, so that bars stand apart */
	(void)fprintf(f, " %s\n", figure);
}

/* --- the second window ----------------------------------------------------------------------- */

/* Prints one line of a QR code, which holds two rows.  It draws the light modules, because most
 * terminals are dark. */
static void put_qr(const struct qr *q, int line)
{
	static const char *const HALF[] = { "█", "▀", "▄", " " };
	int side = (int)q->side, y = 2 * line - QR_MARGIN;

	for (int x = -QR_MARGIN; side > 0 && y < side + QR_MARGIN && x < side + QR_MARGIN; x++)
		(void)fputs(HALF[2 * qr_is_dark(q, x, y) + qr_is_dark(q, x, y + 1)], stdout);
}

void meeting_show_qr(const char *text)
{
	const struct qr q = meeting_make_qr(text);

	for (int line = 0; 2 * line < q.side + 2 * QR_MARGIN; line++) {
		(void)fputs("\033[97;40m", stdout);   /* white on black, whatever the terminal's colours */
		put_qr(&q, line);
		(void)fputs("\033[m\n", stdout);
	}
}

static void lay_out(FILE *f, const struct meeting *h, char *page, size_t columns, bool has_qr)
{
	const char *name, *figure;
	unsigned int permille;

	put_wrapped(f, h->title, columns, 0);
	(void)fputc('\n', f);
	for (char *line; (line = strsep(&page, "\n")) != NULL;)
		if (meeting_read_bar(line, &name, &permille, &figure))
			meeting_put_bar(f, columns, name, permille, figure);
		else
			put_wrapped(f, line, columns, 0);
	(void)fputc('\n', f);
	if (has_qr)
		put_wrapped(f, talk_word("This QR code is the fingerprint of this vote. To check the count "
		            "later, take a photo of it."), columns, 0);
}

/* Shows the text on the left and the QR code on the right, centred vertically. */
static void show_page(const struct meeting *h, char *page, const struct qr *q)
{
	const struct winsize w = window();
	const size_t square = q->side == 0 ? 0 : q->side + (size_t)2 * QR_MARGIN + 2;
	const size_t columns = w.ws_col < square + COLUMNS_MIN ? COLUMNS_MIN : w.ws_col - square - 2;
	char *text = NULL, *at;
	size_t len = 0, lines = 0;
	FILE *f = open_memstream(&text, &len);

	if (f == NULL)
		return;
	lay_out(f, h, page, columns, q->side > 0);
	at = fclose(f) == 0 ? text : NULL;
	for (size_t i = 0; at != NULL && i < len; i++)
		lines += text[i] == '\n';
	lines = lines > square / 2 ? lines : square / 2;
	talk_clear();
	for (size_t i = lines + 2; i < w.ws_row; i += 2)
		putchar('\n');
	for (size_t i = 0; i < lines; i++) {
		const char *line = at == NULL ? "" : strsep(&at, "\n");
		const size_t wide = text_width(line, strlen(line));

		printf("%s%*s", line, wide > columns ? 0 : (int)(columns + 1 - wide), "");
		put_qr(q, (int)i);
		putchar('\n');
	}
	(void)fflush(stdout);
	free(text);
}

/* Shows the projector's page number `turn`, modulo the number of pages. */
static void show_turn(const struct meeting *h, const char *posted, unsigned int turn)
{
	char *copy = strdup(posted), *at = copy, *page = NULL;
	const char *digits = strsep(&at, "\n");
	unsigned int pages = 0;

	for (const char *c = at; c != NULL && *c != '\0'; c++)
		pages += *c == MEETING_NEW_PAGE[0] || c[1] == '\0';
	for (unsigned int i = 0; pages > 0 && i <= turn % pages; i++)
		page = strsep(&at, MEETING_NEW_PAGE);
	if (page != NULL) {
		const struct qr q = meeting_make_qr(digits);

		show_page(h, page, &q);
	}
	free(copy);
}

/* Runs until Enter is pressed, or the meeting's process in the other window ends. */
void meeting_watch_projector(struct meeting *h)
{
	struct pollfd in = { .fd = chair_view()->descriptor, .events = POLLIN };
	char *shown = NULL;

	talk_say(TALK_PLAIN, "The meeting is running in another window. This window is for the "
	                     "projector. To close it, press Enter.");
	(void)fflush(stdout);
	for (unsigned int polls = 1; poll(&in, 1, POLL_MS) == 0; polls++) {
		uint8_t *now = NULL;
		size_t len;

		if (dir_read(&h->folder, MEETING_POSTED, &now, &len, POSTED_MAX) == ST_OK &&
		    (shown == NULL || strcmp(shown, (const char *)now) != 0)) {
			free(shown);
			shown = (char *)now;
			polls = 0;
		} else {
			free(now);
		}
		if (shown != NULL && polls % PAGE_POLLS == 0)
			show_turn(h, shown, polls / PAGE_POLLS);
		if (meeting_lock(h) == ST_OK)
			break;
	}
	free(shown);
}
