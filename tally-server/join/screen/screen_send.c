/*
 * screen_send.c: divides the officials' view among the parts of the frame, and sends it to the
 * window (screen.h, display.h).
 */
#include "tally-server/join/screen/screen.h"

#include "tally-server/join/screen/display.h"

#include <string.h>

enum { ROWS_AT_A_GLANCE = 13 };

static void send_record(int kind, int style, int number, const char *first, const char *second,
                        const char *third)
{
	frame_send(&(struct frame_record){ (enum frame_kind)kind, style, number,
	                                   .text = { first, second, third } });
}

static void send_text(enum style style, const char *text)
{
	send_record(DISPLAY_TEXT, (int)style, 0, text, NULL, NULL);
}

static void send_pane(const struct pane *p)
{
	for (size_t i = 0; i < p->count; i++) {
		const struct pane_line *line = &p->line[i];

		if (line->value[0] != '\0')
			send_record(DISPLAY_BAR, (int)line->style, line->permille, line->text, line->value,
			            NULL);
		else
			send_record(DISPLAY_TEXT, (int)(line->style + STYLES * line->sign), line->indent,
			            line->text, NULL, NULL);
	}
}

static void send_range(const struct notices *n, size_t first, size_t end)
{
	struct pane lines = { .count = 0 };

	for (size_t i = first; i < end && i < n->count; i++)
		pane_add_message(&lines, n->list[i].sign, -1, n->list[i].text);
	send_pane(&lines);
	pane_clear(&lines);
}

static void send_notices(const struct notices *n)
{
	send_range(n, 0, n->count);
}

static void begin_part(enum display_part part)
{
	send_record(DISPLAY_PART, 0, (int)part, NULL, NULL, NULL);
}

/* Red is only for what stops the election. */
static void send_computer(const struct view_row *row)
{
	const enum computer_state state = row->of->state;
	const bool works = row->obstacles.count == 0 &&
	                   (state == COMPUTER_RUNNING || state == COMPUTER_CONNECTED ||
	                    state == COMPUTER_CLOSED);
	const bool is_absent = row->obstacles.count == 0 &&
	                       (state == COMPUTER_NOT_JOINED || state == COMPUTER_UNKNOWN ||
	                        state == COMPUTER_NODE_UNKNOWN || state == COMPUTER_NOT_APPROVED);
	const enum style style = notices_have_stop(&row->obstacles) ? STYLE_BAD :
	                         works                              ? STYLE_GOOD :
	                         is_absent                          ? STYLE_FAINT :
	                                                              STYLE_WARNING;

	send_record(DISPLAY_COMPUTER, (int)style,
	            works     ? MARK_WORKS :
	            is_absent ? MARK_ABSENT :
	                        MARK_TROUBLE,
	            row->name, row->role, row->state);
	send_notices(&row->obstacles);
}

/* Is there one note, such as that the result is provisional, under every outcome? */
static bool has_common_note(const struct officials_view *v)
{
	for (const struct view_chart *c = v->chart; c < v->chart + v->charts; c++)
		if (c->before != c->headline + 2 ||
		    strcmp(v->body.list[c->headline + 1].text,
		           v->body.list[v->chart[0].headline + 1].text) != 0)
			return false;
	return v->charts > 1;
}

/* Of the text before the outcomes, only warnings and its last line stay above them.  A list or a
 * path stays with the sentence that introduces it. */
static void send_preamble(const struct officials_view *v, bool is_above)
{
	bool is_warning = false;

	for (size_t i = 0; i < v->chart[0].headline; i++) {
		const enum talk_sign sign = v->body.list[i].sign;

		if (sign != TALK_LIST && sign != TALK_VERBATIM)
			is_warning = sign == TALK_STOP || sign == TALK_WAIT;
		if ((is_warning || i + 1 == v->chart[0].headline) == is_above)
			send_range(&v->body, i, i + 1);
	}
}

static size_t rows_before_last_outcome(const struct officials_view *v, size_t common)
{
	size_t rows = 0;

	for (const struct view_chart *c = v->chart; c + 1 < v->chart + v->charts; c++)
		rows += c[1].headline - c->headline - common + c->bars.count;
	return rows;
}

/* If the bars would push an outcome off a small screen, all outcomes come first. */
static void send_result(const struct officials_view *v)
{
	const size_t common = has_common_note(v);
	const bool is_long = rows_before_last_outcome(v, common) > ROWS_AT_A_GLANCE;
	size_t sent = v->chart[0].headline;

	send_preamble(v, true);
	send_range(&v->body, sent + 1, sent + 1 + common);
	for (size_t i = 0; is_long && i < v->charts; i++) {
		send_text(STYLE_STRONG, v->body.list[v->chart[i].headline].text);
		send_range(&v->body, v->chart[i].headline + 1 + common, v->chart[i].before);
	}
	for (const struct view_chart *c = v->chart; c < v->chart + v->charts; c++) {
		send_range(&v->body, sent, c->headline);
		if (is_long)
			send_text(STYLE_PLAIN, "");
		send_text(STYLE_ACCENT, v->body.list[c->headline].text);
		send_range(&v->body, c->headline + 1 + common, c->before);
		send_pane(&c->bars);
		sent = c->before;
	}
	send_range(&v->body, sent, v->body.count);
	send_preamble(v, false);
}

/* The message of `next` that gets the action's place for lack of an action, or else its count. */
static size_t find_wait(const struct officials_view *v)
{
	for (size_t i = 0; i < v->next.count && (v->awaited.count == 0 || v->charts > 0); i++)
		if (v->next.list[i].sign == TALK_WAIT)
			return i;
	return v->next.count;
}

/* Every action goes to the action's place.  Without one, that says what is awaited. */
struct steps {
	struct notices action, others, awaited;
};

static struct steps divide_steps(const struct officials_view *v)
{
	struct steps s = { .action.count = 0 };
	size_t wait = find_wait(v);
	bool has_own;

	for (size_t i = 0; i < v->next.count; i++)
		wait = v->next.list[i].sign == TALK_NEXT ? v->next.count : wait;
	for (const struct notice *n = v->next.list; n < v->next.list + v->next.count; n++)
		notices_add(n->sign == TALK_NEXT || n == v->next.list + wait ? &s.action : &s.others,
		            n->sign, "%s", n->text);
	has_own = s.action.count > 0;
	for (const struct notice *n = v->awaited.list; n < v->awaited.list + v->awaited.count; n++)
		notices_add(n->sign == TALK_NEXT || !has_own ? &s.action : &s.awaited, n->sign, "%s",
		            n->text);
	return s;
}

static void send_panel(const struct officials_view *v, const struct notices *messages)
{
	struct steps steps = divide_steps(v);
	const bool result_is_first = v->charts > 0 && messages->count > 0 &&
	                             messages->list[0].sign == TALK_OK && !notices_have_stop(messages);
	struct notices invitations = { .count = 0 };

	for (size_t i = 0; i < v->rows; i++)
		view_add_invitation(&invitations, &v->row[i]);
	send_record(DISPLAY_PANEL, 0, 0,
	            v->shares.count > 0   ? talk_word("The count") :
	            invitations.count > 0 ? talk_word("Invitations") :
	            v->turnout[0] != '\0' ? talk_word("Turnout") :
	                                    "",
	            v->page, NULL);
	begin_part(PART_PANEL);
	send_notices(&v->problems);
	if (!result_is_first)
		send_notices(messages);
	if (v->problems.count > 0 || (messages->count > 0 && !result_is_first))
		send_text(STYLE_PLAIN, "");
	send_pane(&v->shares);
	if (v->shares.count > 0)
		send_text(STYLE_PLAIN, "");
	send_notices(&invitations);
	if (v->charts == 0) {
		send_notices(&steps.others);
		send_notices(&v->body);
	} else {
		send_result(v);
	}
	if (result_is_first)
		send_notices(messages);
	if (v->charts > 0)
		send_notices(&steps.others);
	send_notices(&steps.awaited);
	send_notices(&v->margin);
	send_range(&v->identity, 1, v->identity.count);
	begin_part(PART_ACTION);
	send_notices(&steps.action);
	notices_free(&steps.action);
	notices_free(&steps.others);
	notices_free(&steps.awaited);
	notices_free(&invitations);
}

void screen_send(const struct officials_view *v, const struct notices *messages)
{
	send_record(DISPLAY_HEAD, 0, (int)v->step, v->title, v->stage, v->user);
	send_record(DISPLAY_TURNOUT, (int)v->voters, (int)v->votes, v->turnout, NULL, NULL);
	for (size_t i = 0; i < v->rows; i++)
		send_computer(&v->row[i]);
	send_panel(v, messages);
	begin_part(PART_HELP);
	send_range(&v->identity, 0, 1);
	send_notices(&v->advice);
	send_notices(&v->verification);
	send_record(DISPLAY_END, 0, 0, NULL, NULL, NULL);
}

void screen_send_commands(const struct officials_view *v)
{
	int current = v->commands > 0 ? 0 : -1;

	for (size_t i = 0; i < v->commands; i++) {
		send_record(FRAME_ITEM, 0, 0, v->command[i].what, NULL, v->command[i].word);
		if (v->command[i].word == v->action)
			current = (int)i;
	}
	frame_pose(&(struct question){ .text = "", .form = FORM_COMMAND, .current = current });
}
