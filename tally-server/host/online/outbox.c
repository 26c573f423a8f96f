/*
 * outbox.c: the mail queue: see online.h.
 *
 * A waiting message is a file in `outbox`: the recipient, then a code and its card's fingerprint,
 * or a text.  It is deleted once sendmail has accepted it, so a crash repeats at most one message.
 * A refused message gets the suffix ".later", and is tried again at growing intervals.  The
 * file `refusals` collects the recipients for one mail to the organiser.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/host/online/members.h"
#include "tally-server/officer/mail/sendmail.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SEND_MS = 2000, RETRY_FIRST_MIN = 5, RETRY_MAX_MIN = 6 * HOUR_MIN, NAME_BYTES = 128 };

enum { REASON_BYTES = 200, REFUSALS_BYTES = ONLINE_TEXT };

static const char LATER[] = ".later";

enum status outbox_configure(const struct online *o, struct fault *fault)
{
	const char *server = o->answer[ANSWER_MAIL_SERVER], *colon = strchr(server, ':');
	const char *port = colon == NULL ? "587" : colon + 1;
	const int len = (int)strcspn(server, ":");
	const bool is_local = strncmp(server, "127.0.0.1:", 10) == 0;
	enum status st;

	if (server[0] == '\0')
		return ST_OK;
	if ((st = store_put(fault, "msmtprc", "account default\nhost %.*s\nport %s\ntimeout 30\n"
	                    "tls %s\ntls_starttls %s\nauth %s\nuser \"%s\"\npassword \"%s\"\n", len,
	                    server, port, is_local ? "off" : "on",
	                    strcmp(port, "465") == 0 ? "off" : "on",
	                    o->answer[ANSWER_MAIL_USER][0] == '\0' ? "off" : is_local ? "plain" : "on",
	                    o->answer[ANSWER_MAIL_USER], o->answer[ANSWER_MAIL_PASSWORD])) != ST_OK ||
	    (st = store_put(fault, "sendmail", "#!/bin/sh\nexec msmtp -C msmtprc \"$@\"\n")) != ST_OK)
		return st;
	return chmod("sendmail", 0700) == 0 ? ST_OK : fault_set(fault, ST_IO, "the disk is full");
}

/* What the program prints names the recipient, so it must stay out of the system's journal. */
static enum status run_sendmail(enum mail_outcome *outcome, char said[static REASON_BYTES],
                                const char *program, const struct mail_message *message,
                                struct fault *fault)
{
	const int output = memfd_create("sendmail", MFD_CLOEXEC);
	const int own = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	ssize_t len = 0;
	enum status st;

	if (output < 0 || own < 0 || dup2(output, STDERR_FILENO) < 0) {
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	} else {
		st = sendmail_send(outcome, program, message, fault);
		(void)dup2(own, STDERR_FILENO);
		len = pread(output, said, REASON_BYTES - 1, 0);
	}
	said[len > 0 ? len : 0] = '\0';
	for (char *p = said; *p != '\0'; p++)
		if (*p < ' ' || *p > '~')
			*p = ' ';
	if (output >= 0)
		(void)close(output);
	if (own >= 0)
		(void)close(own);
	return st;
}

static enum status send_now(const struct online *o, struct mail_message *message,
                            struct fault *fault)
{
	const bool has_server = o->answer[ANSWER_MAIL_SERVER][0] != '\0';
	enum mail_outcome outcome = MAIL_FAILED;
	char said[REASON_BYTES];
	enum status st;

	message->from = o->answer[ANSWER_FROM];
	message->subject = o->title[0] != '\0' ? o->title : "Kalpis";
	message->unix_s = clock_unix_s();
	st = run_sendmail(&outcome, said, has_server ? "./sendmail" : o->answer[ANSWER_SENDMAIL],
	                  message, fault);
	if (st != ST_OK || outcome == MAIL_SENT)
		return st;
	(void)fault_set(fault, ST_AGAIN, "the mail server did not accept a message to %s", message->to);
	fault_why(fault, "%s", said);
	fault_next(fault, "Check this address, and the mail server's name, user and password.");
	return ST_AGAIN;
}

enum status outbox_test(const struct online *o, const char *text, struct fault *fault)
{
	return send_now(o, &(struct mail_message){ .kind = MAIL_NOTICE, .text = text,
	                                           .to = o->answer[ANSWER_ORGANISER] }, fault);
}

/* Names sort by urgency: officials, then codes, then notices to all members. */
enum status outbox_notice(const char *key, const char *to, const char *text, struct fault *fault)
{
	enum status st;

	if (file_is_there(host_name("queued/%s", key)))
		return ST_OK;
	st = store_put(fault, host_name("outbox/a-%s", key), "%s\n%s", to, text);
	return st == ST_OK ? store_mark(fault, host_name("queued/%s", key)) : st;
}

enum status outbox_code(size_t member, const char *to, const struct print_card *card,
                        struct fault *fault)
{
	(void)unlink(host_name("outbox/code-%zu%s", member, LATER));
	return store_put(fault, host_name("outbox/code-%zu", member), "%s\n%s\n%s", to, card->code,
	                 card->print);
}

enum status outbox_to_members(const char *key, const char *text, struct fault *fault)
{
	struct members m;
	enum status st;

	if (file_is_there(host_name("queued/%s", key)))
		return ST_OK;
	st = members_load(&m, fault);
	for (size_t i = 0; st == ST_OK && i < m.count; i++)
		st = store_put(fault, host_name("outbox/member-%s-%zu", key, i + 1), "%s\n%s",
		               m.at[i].address, text);
	members_free(&m);
	return st == ST_OK ? store_mark(fault, host_name("queued/%s", key)) : st;
}

struct outbox_count outbox_count(void)
{
	struct outbox_count count = { 0 };
	struct file_names names;

	if (file_list(&names, "outbox", ONLINE_FILES_MAX) != ST_OK)
		return count;
	for (size_t i = 0; i < names.count; i++) {
		count.fresh += strchr(names.name[i], '.') == NULL;
		count.refused += strstr(names.name[i], LATER) != NULL;
	}
	file_names_free(&names);
	return count;
}

/* This file exists while mail to the address is refused, once that has been noted. */
static const char *refusal_mark(const char *to)
{
	uint8_t digest[HASH256_BYTES];
	char id[33];

	hash256(digest, to, strlen(to));
	hex_encode(id, digest, 16);
	return host_name("queued/refusal-%s", id);
}

/* All refused messages share one timer.  A newly refused one must not inherit the long wait that an
 * invalid address has built up. */
static void retry_soon(struct online *o)
{
	const uint64_t soon = clock_unix_min() + RETRY_FIRST_MIN;

	o->outbox.retry_wait = 0;
	if (o->outbox.retry_at > soon)
		o->outbox.retry_at = soon;
}

/* If the list is full, the recipient is noted after a later attempt. */
static enum status note_refusal(struct online *o, const char *to, struct fault *fault)
{
	char list[REFUSALS_BYTES], number[TALK_LINE] = "", reason[FAULT_TEXT_BYTES];
	struct members m;
	size_t len, i;
	enum status st;

	memcpy(reason, fault->why, sizeof(reason));
	if ((st = store_put(fault, "last-refusal", "%s", reason)) != ST_OK ||
	    file_is_there(refusal_mark(to)))
		return st;
	retry_soon(o);
	if (strcmp(to, o->answer[ANSWER_ORGANISER]) == 0)
		return store_mark(fault, refusal_mark(to));
	if (members_load(&m, NULL) == ST_OK && (i = members_find(&m, to)) < m.count &&
	    m.at[i].label[0] != '\0')
		(void)snprintf(number, sizeof(number), words_in(o->language, "Member %s, "), m.at[i].label);
	members_free(&m);
	(void)store_get(list, sizeof(list), "refusals");
	len = strlen(list);
	if ((size_t)snprintf(list + len, sizeof(list) - len, "%s%s\n    %s\n", number, to, reason) >=
	    sizeof(list) - len)
		return ST_OK;
	st = store_put(fault, "refusals", "%s", list);
	return st == ST_OK ? store_mark(fault, refusal_mark(to)) : st;
}

/* At most one such mail waits, so an outage of the mail server causes no flood. */
static enum status report_refusals(const struct online *o, struct fault *fault)
{
	char list[REFUSALS_BYTES];
	enum status st;

	if (!store_get(list, sizeof(list), "refusals") || outbox_count().fresh > 0 ||
	    file_is_there(host_name("outbox/a-refusals%s", LATER)))
		return ST_OK;
	st = store_put(fault, "outbox/a-refusals", "%s\n%s\n\n%s", o->answer[ANSWER_ORGANISER],
	               words_in(o->language, "The mail server refused messages to the addresses below. "
	                        "They will be tried again. If a member's address is wrong, run: kalpis "
	                        "online resend NUMBER NEW-ADDRESS. If a trustee's address is wrong, "
	                        "cancel the election and set it up again."), list);
	if (st == ST_OK)
		(void)unlink("refusals");
	return st;
}

/* ST_AGAIN: it was refused. */
static enum status send_file(struct online *o, const char *path, bool is_code, struct fault *fault)
{
	char text[2 * ONLINE_TEXT], *rest = text;
	struct print_card card = { .number = 0 };
	struct mail_message message = { .kind = is_code ? MAIL_CARD : MAIL_NOTICE,
	                                .m = o->chain.manifest, .card = &card,
	                                .closes = online_closes(o) };
	enum status st = ST_OK;

	(void)store_get(text, sizeof(text), path);
	message.to = strsep(&rest, "\n");
	if (is_code && rest != NULL)
		(void)snprintf(card.code, sizeof(card.code), "%s", strsep(&rest, "\n"));
	if (is_code && rest != NULL)
		(void)snprintf(card.print, sizeof(card.print), "%s", rest);
	if ((message.text = rest) != NULL)
		st = send_now(o, &message, fault);
	if (st == ST_OK)
		(void)unlink(refusal_mark(message.to));
	else if (st == ST_AGAIN && note_refusal(o, message.to, fault) != ST_OK)
		st = ST_IO;
	mem_wipe(&card, sizeof(card));
	mem_wipe(text, sizeof(text));
	return st;
}

static void postpone(const char *path)
{
	char later[NAME_BYTES + sizeof(LATER)];

	(void)snprintf(later, sizeof(later), "%s%s", path, LATER);
	(void)rename(path, later);
}

static void retry_later_ones(struct online *o, const struct file_names *names)
{
	char from[NAME_BYTES], to[NAME_BYTES];
	bool has_any = false;

	for (size_t i = 0; i < names->count; i++) {
		const char *suffix = strstr(names->name[i], LATER);

		has_any = has_any || suffix != NULL;
		if (suffix == NULL || clock_unix_min() < o->outbox.retry_at)
			continue;
		(void)snprintf(from, sizeof(from), "outbox/%s", names->name[i]);
		(void)snprintf(to, sizeof(to), "%.*s", (int)(strlen(from) - strlen(suffix)), from);
		(void)rename(from, to);
	}
	if (names->count == 0)
		o->outbox.retry_wait = 0;
	if (has_any && clock_unix_min() >= o->outbox.retry_at) {
		o->outbox.retry_wait = o->outbox.retry_wait == 0 ? RETRY_FIRST_MIN :
		                2 * o->outbox.retry_wait > RETRY_MAX_MIN ? RETRY_MAX_MIN : 2 * o->outbox.retry_wait;
		o->outbox.retry_at = clock_unix_min() + o->outbox.retry_wait;
	}
}

enum status step_send(struct online *o, struct fault *fault)
{
	const uint64_t begun = clock_mono_ms();
	const uint64_t per_minute = strtoull(o->answer[ANSWER_PER_MINUTE], NULL, 10);
	struct file_names names;
	char path[NAME_BYTES];
	enum status st = ST_OK;

	if (file_list(&names, "outbox", ONLINE_FILES_MAX) != ST_OK)
		return ST_OK;
	retry_later_ones(o, &names);
	if (o->outbox.next_mail_ms + SEND_MS < begun)
		o->outbox.next_mail_ms = begun - SEND_MS;
	for (size_t i = 0; st == ST_OK && i < names.count && o->outbox.next_mail_ms <= clock_mono_ms() &&
	     clock_mono_ms() < begun + SEND_MS; i++) {
		const bool is_code = strncmp(names.name[i], "code-", 5) == 0;
		const bool calls_to_vote = is_code || strncmp(names.name[i], "member-remind-", 14) == 0;

		(void)snprintf(path, sizeof(path), "outbox/%s", names.name[i]);
		if (strchr(path, '.') != NULL ||
		    (calls_to_vote && (online_phase(o) < ONLINE_OPEN ||
		                       (online_phase(o) == ONLINE_OPEN && !file_is_there("opened")))))
			continue;
		if (!calls_to_vote || online_phase(o) == ONLINE_OPEN)
			st = send_file(o, path, is_code, fault);
		crash_point("online-mailed");
		o->outbox.next_mail_ms += 60000 / (per_minute > 0 ? per_minute : 1);
		o->needs_backup = true;
		if (st == ST_OK)
			(void)unlink(path);
		if (st == ST_AGAIN) {
			postpone(path);
			st = ST_OK;
		}
	}
	file_names_free(&names);
	return st == ST_OK ? report_refusals(o, fault) : st;
}
