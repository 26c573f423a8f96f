/*
 * orders_members.c: the organiser's terminal commands that concern members: members, add, resend,
 * remove and letters.
 *
 * This file prompts and prints; the logic is in reissue.h and delivery.h.
 */
#include "tally-server/hosted/election/online/terminal/orders.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/letters.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

/* --- members ---------------------------------------------------------------------------------- */

static bool is_listed(enum delivery_state state, const char *filter)
{
	return strcmp(filter, "all") == 0 || strcmp(filter, delivery_state_name(state)) == 0 ||
	       (strcmp(filter, "unsent") == 0 && delivery_is_unsent(state));
}

static void put_member(const struct online *o, const struct delivery *d, size_t i, json_t *list)
{
	const struct member *who = &d->members.at[i];
	const char *state = delivery_state_name(d->state[i]);
	struct queue_failure failure = { .tries = 0 };
	char text[MEMBERS_DESCRIPTION_BYTES];

	if (d->state[i] == DELIVERY_REFUSED)
		queue_failure_get(&failure, &o->dir, FORMAT("code-%zu", i + 1));
	if (list == NULL) {
		(void)members_describe(text, who);
		text_mask(text);
		text_mask(failure.reason);
		printf("%-8s  %s%s%s\n", state, text, failure.tries > 0 ? ": " : "", failure.reason);
		return;
	}
	json_append(list, json_pack("{sI so so so ss so}", "line", (json_int_t)i + 1,
		"number", json_of_text(who->label), "name", json_of_text(who->name),
		"address", json_of_text(who->address), "state", state,
		"reason", json_of_text(failure.tries > 0 ? failure.reason : NULL)));
}

static void put_members(const struct online *o, const struct delivery *d, const char *filter,
                        bool is_json)
{
	json_t *all = json_pack("{s[] so}", "members", "totals", mail_status_totals_json(d));

	for (size_t i = 0; i < d->members.count; i++)
		if (is_listed(d->state[i], filter))
			put_member(o, d, i, is_json ? json_object_get(all, "members") : NULL);
	if (!is_json)
		mail_status_totals(stdout, d, words_locale());
	else if (json_dumpf(all, stdout, 0) == 0)
		printf("\n");
	json_decref(all);
}

enum status terminal_list(struct order_call *c, struct fault *fault)
{
	const char *filter = api_is(c->keys, "filter", "") ? "all" : json_text(c->keys, "filter");
	const struct online *o = c->o;
	enum delivery_state state = 0;
	struct delivery d;
	enum status st;
	int lock;

	while (state <= DELIVERY_SIGN_IN && !is_listed(state, filter))
		state++;
	if (state > DELIVERY_SIGN_IN) {
		(void)fault_set(fault, ST_USAGE, "\"%s\" is not a state of a member's code", filter);
		fault_next(fault, "Use one of these: %s",
		           "waiting, sent, refused, printed, replaced, removed, sign-in, unsent, all");
		return ST_USAGE;
	}
	if ((st = home_lock(&o->dir, &lock, fault)) != ST_OK)
		return st;
	st = delivery_read(&d, &o->dir, fault);
	file_unlock(lock);
	if (st == ST_OK)
		put_members(o, &d, filter, host_opt.json);
	delivery_free(&d);
	return st;
}

/* --- what the commands share ------------------------------------------------------------------ */

enum status terminal_order_confirm(struct order_call *c, struct fault *fault)
{
	const char *word = c->order->name;
	char line[TALK_LINE];

	if (!c->o->is_asking)
		return ST_OK;
	if (talk_ask(line, "%s %s", talk_word("To go on, type"), word) != ST_OK)
		return talk_interrupted(fault);
	return strcmp(line, word) == 0 ? ST_OK :
	       fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
}

/* Tells the organiser when the old code stops working, and how to make that happen sooner. */
static void say_change(const struct reissue *r, uint64_t due)
{
	char when[CLOCK_TEXT_BYTES];

	online_format_time(when, r->o, due);
	if (due <= clock_unix_min())
		talk_say(TALK_OK, "The change is being made now.");
	else
		talk_say(TALK_WAIT, "The change will be made on %s. Until then the old code still works, "
		         "for whoever has it. To make it at once, repeat the command with --now.", when);
	if (host_opt.now || due > clock_unix_min())
		talk_say(TALK_PLAIN, "If a code is changed at once, anybody who knows when you did it can "
		         "tell from the public record whether and when that member votes, but not how.");
	talk_say(TALK_PLAIN, words_count(words_locale(), "%u more code can be replaced.",
	                                 "%u more codes can be replaced.", r->left), r->left);
}

static void say_first_code(const struct online *o, const struct reissue_outcome *outcome)
{
	char when[CLOCK_TEXT_BYTES];

	online_format_time(when, o, outcome->due);
	if (outcome->way == REISSUE_AT_OPENING)
		talk_say(TALK_OK, "The code will be sent when voting opens.");
	else
		talk_say(TALK_OK, "The new code will be sent on %s, or when voting opens.", when);
}

/* --- add, resend and remove ------------------------------------------------------------------- */

enum status terminal_add(struct order_call *c, struct fault *fault)
{
	const enum status st = order_give(c, fault);

	if (st == ST_OK)
		say_first_code(c->o, &c->outcome);
	return st;
}

static enum status identify(struct order_call *c, struct fault *fault)
{
	enum status st = reissue_begin(&c->members, c->o, fault);

	if (st == ST_OK)
		st = members_identify(&c->member, &c->members.delivery.members, json_text(c->keys, "who"),
		                      fault);
	json_put(c->keys, "member", api_integer(c->member + 1));
	json_put(c->keys, "now", json_boolean(host_opt.now));
	return st;
}

static void say_resent(const struct reissue *r, size_t index, const char *address,
                       const struct reissue_outcome *outcome)
{
	const struct member *who = &r->delivery.members.at[index];
	const char *to = address[0] != '\0' ? address : who->address;
	char name[MEMBERS_DESCRIPTION_BYTES];

	(void)members_describe(name, who);
	if (to[0] == '\0')
		talk_say(TALK_OK, "The code of %s goes into a letter, which you print with: kalpis online "
		         "letters letters.pdf", name);
	else
		talk_say(TALK_OK, "The code of %s goes to %s.", name, to);
	if (who->address[0] != '\0' && strcmp(to, who->address) != 0)
		talk_say(TALK_PLAIN, "The old address is told of the change.");
	if (outcome->way == REISSUE_NEW_CARD)
		say_change(r, outcome->due);
	else if (outcome->way == REISSUE_UNSEEN)
		talk_say(TALK_OK, "The code had not reached anybody, so it need not be replaced.");
	else
		say_first_code(r->o, outcome);
}

enum status terminal_resend(struct order_call *c, struct fault *fault)
{
	enum status st = identify(c, fault);

	if (st == ST_OK && (st = order_give(c, fault)) == ST_OK)
		say_resent(&c->members, c->member, json_text(c->keys, "address"), &c->outcome);
	return st;
}

enum status terminal_remove(struct order_call *c, struct fault *fault)
{
	char name[MEMBERS_DESCRIPTION_BYTES];
	enum status st = identify(c, fault);

	if (st != ST_OK)
		return st;
	talk_say(TALK_PLAIN, "%s will not be able to vote.",
	         members_describe(name, &c->members.delivery.members.at[c->member]));
	if ((st = terminal_order_confirm(c, fault)) != ST_OK || (st = order_give(c, fault)) != ST_OK)
		return st;
	if (c->outcome.way == REISSUE_NEW_CARD)
		say_change(&c->members, c->outcome.due);
	else
		talk_say(TALK_OK, "%s", json_text(c->receipt, "what"));
	if (c->outcome.way != REISSUE_FIRST_CARD && facts_is(&c->o->dir.work, FACT_ENROLLED))
		talk_say(TALK_PLAIN, "The published number of voters is already fixed, and still includes "
		         "this member.");
	return ST_OK;
}

/* --- letters ---------------------------------------------------------------------------------- */

static enum status cannot_write(const char *typed, struct fault *fault)
{
	const int error = errno;

	return fault_set(fault, file_status(error), "%s cannot be written: %s", typed, strerror(error));
}

static enum status print_letters(struct order_call *c, int fd, struct fault *fault)
{
	const char *file = json_text(c->keys, "file"), *who = json_text(c->keys, "who");
	struct reissue *r = &c->members;
	struct letters l = { .pdf = NULL };
	size_t only = SIZE_MAX;
	enum status st = order_lock(c, fault);

	if (st == ST_OK && who[0] != '\0')
		st = members_identify(&only, &r->delivery.members, who, fault);
	if (st == ST_OK && (st = letters_make(&l, r, only, false, fault)) == ST_OK)
		st = write(fd, l.pdf, l.len) == (ssize_t)l.len && fsync(fd) == 0 ?
		     letters_confirm(&l, r, fault) : cannot_write(file, fault);
	if (st == ST_OK) {
		talk_say(TALK_OK, words_count(words_locale(), "%zu letter is in %s.",
		                              "%zu letters are in %s.", l.count),
		         l.count, file);
		talk_say(TALK_NEXT, "Print the file, post the letters in sealed envelopes, and then delete "
		         "the file. Whoever reads it can vote in these members' place.");
	}
	letters_free(&l);
	return st;
}

/* The file is created with the rights of whoever ran the command, and never replaces another. */
enum status terminal_letters(struct order_call *c, struct fault *fault)
{
	const char *file = json_text(c->keys, "file");
	const struct path path = dir_path(&c->o->from, file);
	enum status st = order_check_stage(c, IN(VOTING), fault);
	int fd;

	if (st != ST_OK)
		return st;
	home_as_root(true);
	if ((fd = open(path.text, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)) < 0)
		st = cannot_write(file, fault);
	home_drop_root();
	if (st != ST_OK)
		return st;
	st = print_letters(c, fd, fault);
	if (lseek(fd, 0, SEEK_CUR) == 0)
		(void)unlink(path.text);
	(void)close(fd);
	return st;
}
