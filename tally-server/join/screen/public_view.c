/*
 * public_view.c: the public page on the officials' screen (public_view.h).
 */
#include "tally-server/join/screen/public_view.h"

#include "common/net/ports.h"
#include "common/prompt/answer.h"
#include "common/prompt/frame.h"
#include "tally-server/join/service/public.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct shown_page {
	enum public_state state;
	const struct member *member;
	struct address address;
	char url[PUBLIC_PAGE_URL_BYTES];
};

/* Of a person's two roles, only one has a page. */
static struct shown_page find_page(const struct roles *all)
{
	struct shown_page p = { .state = PUBLIC_NONE };

	for (size_t i = all->count; i-- > 0 && p.state == PUBLIC_NONE;) {
		p.member = &all->role[i].member;
		if (all->role[i].is_connected)
			p.state = public_read_state(&p.address, p.member);
	}
	/* The service follows the switch a moment later. */
	if (p.state != PUBLIC_NONE && public_is_switched_off(p.member))
		p.state = PUBLIC_OFF;
	else if (p.state == PUBLIC_OFF)
		p.state = PUBLIC_NONE;
	public_page_url(p.url, &p.address);
	return p;
}

static void add_obstacle(struct notices *to, const struct shown_page *p)
{
	if (p->state == PUBLIC_OFF) {
		notices_add(to, TALK_PLAIN, "This computer's public page is switched off.");
	} else if (p->state == PUBLIC_BROKEN) {
		notices_add(to, TALK_WAIT,
		            "This computer's public page does not work. Another program may be using "
		            "port %u. Voters can use the page of another official's computer.",
		            p->address.base);
		notices_add(to, TALK_LIST, "    The reason is at the end of the log file %s",
		            member_path(p->member, MEMBER_LOG).text);
	}
}

void public_view_add(struct officials_view *v, const struct roles *all)
{
	const struct shown_page p = find_page(all);

	add_obstacle(&v->identity, &p);
	if (p.state != PUBLIC_SERVING)
		return;
	notices_add(&v->identity, TALK_PLAIN, "For voters and observers: %s", p.url);
	if (ports_loopback(p.address.host) == NULL)
		memcpy(v->page, p.url, sizeof(v->page));
}

/* --- the command ----------------------------------------------------------------------------- */

bool public_view_is_dark(const struct qr *code, int column, int row)
{
	return qr_is_dark(code, column - PUBLIC_VIEW_MARGIN, row - PUBLIC_VIEW_MARGIN);
}

static void print_qr(const char *url)
{
	static const char *const HALVES[] = { "█", "▀", "▄", " " };
	const char *term = getenv("TERM");
	const bool has_colours = term != NULL && strcmp(term, "dumb") != 0;
	struct qr code;

	if (frame_is_open())
		frame_send(&(struct frame_record){ FRAME_CODE, .text = { url } });
	if (frame_is_open() || qr_text(&code, url, QR_RECOVERS_7) != ST_OK)
		return;
	for (int y = 0; y < code.side + 2 * PUBLIC_VIEW_MARGIN; y += 2) {
		(void)fputs(has_colours ? "  \033[97;40m" : "  ", stdout); /* white on black */
		for (int x = 0; x < code.side + 2 * PUBLIC_VIEW_MARGIN; x++)
			(void)fputs(
				HALVES[2 * public_view_is_dark(&code, x, y) + public_view_is_dark(&code, x, y + 1)],
				stdout);
		(void)fputs(has_colours ? "\033[m\n" : "\n", stdout);
	}
}

static void print_page(const struct shown_page *p)
{
	if (ports_loopback(p->address.host) == NULL)
		print_qr(p->url);
	talk_say(TALK_PLAIN, "Voters on this network check their slips at %s", p->url);
	talk_say(TALK_PLAIN, "For a projector, open %s/wall.html", p->url);
	talk_say(TALK_PLAIN, "An observer types this, followed by the fingerprint from the poster:");
	talk_say(TALK_VERBATIM, "kalpis watch %s --fingerprint", p->url);
}

enum status public_view_ask(const struct roles *all, struct fault *fault)
{
	const struct shown_page p = find_page(all);
	const bool is_off = public_is_switched_off(&roles_main(all)->member);
	struct notices obstacle = { .count = 0 };
	bool switches;
	enum status st;

	talk_gap();
	add_obstacle(&obstacle, &p);
	notices_flush(&obstacle);
	if (p.state == PUBLIC_SERVING)
		print_page(&p);
	else if (p.state == PUBLIC_NONE || p.state == PUBLIC_ALONE)
		talk_say(TALK_PLAIN, "This computer can show a public page to voters and observers once "
		                     "the trustees have signed the ballot, and another computer of this "
		                     "election answers on this network.");
	st = is_off ? answer_word(&switches, "To switch the page on, type [on]. To leave it off, "
	                                     "press Enter") :
	              answer_word(&switches, "To switch the page off, type [off]. To leave it on, "
	                                     "press Enter");
	if (st != ST_OK)
		return talk_interrupted(fault);
	for (size_t i = 0; switches && st == ST_OK && i < all->count; i++)
		st = public_switch(&all->role[i].member, is_off, fault);
	return st;
}
