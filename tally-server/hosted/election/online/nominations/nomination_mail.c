/*
 * nomination_mail.c: decides who gets which mail about nominations, and when.
 */
#include "tally-server/hosted/election/online/nominations/nomination_mail.h"

#include "crypto/mem.h"
#include "tally-server/hosted/election/online/mail/mail_id.h"
#include "tally-server/hosted/election/online/nominations/call_bounces.h"
#include "tally-server/hosted/election/online/nominations/nomination_texts.h"

#include <string.h>

/* Other members cause at most so many mails to one member, and each of them one. Further requests
 * appear only on the member's page. */
enum { REQUEST_MAILS_MAX = 5 };

static enum status put(const struct nomination_mail *m, const char *key, const char *to,
                       struct fault *fault)
{
	char text[QUEUE_TEXT_BYTES];
	enum status st;

	if (queue_key_time(m->n->dir, key) != 0)
		return ST_OK;
	st = !nomination_texts_write(text, m) ? api_no_memory(fault) :
	     m->person[0] == '\0' ? outbox_tell_organiser(m->o, key, text, fault) :
	                            queue_notice(m->n->dir, key, to, text, fault);
	mem_wipe(text, sizeof(text));
	if (st == ST_OK && strcmp(m->kind, "call") == 0)
		call_bounces_clear(m->n, m->person);
	return st;
}

static const char *key_of(char out[static FORMAT_BYTES], const char *kind, const char *occasion,
                          const char *person)
{
	return format_into(out, "%s%s-%s-%s", person[0] != '\0' ? NOMINATIONS_TO_MEMBER :
	                   NOMINATIONS_TO_ORGANISER, kind, occasion, person);
}

static enum status put_once(struct nomination_mail m, const char *kind, const char *occasion,
                            const char *to, struct fault *fault)
{
	m.kind = kind;
	return put(&m, key_of(FORMAT_BUFFER, kind, occasion, m.person), to, fault);
}

static const char *round_of(char out[static FORMAT_BYTES], const struct nominations *n)
{
	return format_into(out, "%llu", (unsigned long long)json_uint(n->record, "round"));
}

static enum status tell_of_restore(struct nomination_mail m, const char *to, struct fault *fault)
{
	char restore[48];

	return dir_get(&m.n->dir->work, restore, sizeof(restore), STATE_NOMINATION_RESTORED) ?
	       put_once(m, "restored", restore, to, fault) : ST_OK;
}

/* --- individuals ------------------------------------------------------------------------------ */

struct pass {
	const struct online *o;
	const struct nominations *n;
	uint64_t now_s, next_s;
};

static bool is_due(struct pass *p, uint64_t due_s)
{
	if (due_s > p->now_s && due_s < p->next_s)
		p->next_s = due_s;
	return due_s <= p->now_s;
}

static enum status put_notices(struct pass *p, const json_t *owner, struct fault *fault)
{
	struct nomination_mail m = { p->o, p->n, NULL, json_text(owner, "person"),
	                             json_text(owner, "member"), owner };
	const char *to = json_text(owner, "address");
	enum status st = tell_of_restore(m, to, fault);
	const json_t *notice;

	json_object_foreach(json_object_get(owner, "notices"), m.kind, notice)
		if (st == ST_OK && is_due(p, json_uint(notice, "due")))
			st = put(&m, nominations_notice_key(FORMAT_BUFFER, owner, m.kind), to, fault);
	return st;
}

static bool was_sent(const struct nominations *n, const char *kind, const char *occasion,
                     const char *person)
{
	return queue_key_time(n->dir, key_of(FORMAT_BUFFER, kind, occasion, person)) != 0;
}

static enum status ask(const struct pass *p, const json_t *request, const char *person,
                       struct fault *fault)
{
	const struct member *to = nominations_member(p->n, person);
	const struct nomination_mail m = { p->o, p->n, NULL, person, members_name(to), request };
	const char *from = json_text(request, "from");
	unsigned int sent = 0;
	enum status st;

	while (sent < REQUEST_MAILS_MAX && was_sent(p->n, "asked", FORMAT("%u", sent), person))
		sent++;
	if (sent == REQUEST_MAILS_MAX || was_sent(p->n, "proposed", from, person) ||
	    was_sent(p->n, "support", from, person))
		return ST_OK;
	st = put_once(m, json_uint(request, "entry") == 0 ? "proposed" : "support", from, to->address,
	              fault);
	return st != ST_OK ? st : queue_key_mark(p->n->dir, key_of(FORMAT_BUFFER, "asked",
	                                                           FORMAT("%u", sent), person), fault);
}

static enum status put_request(struct pass *p, size_t index, struct fault *fault)
{
	const json_t *request = json_array_get(p->n->requests, index), *value;
	const char *done = FORMAT(NOMINATIONS_TO_MEMBER "request-%zu", index), *person;
	enum status st = ST_OK;

	if (!is_due(p, json_uint(request, "due")) || queue_key_time(p->n->dir, done) != 0)
		return ST_OK;
	json_object_foreach(p->n->people, person, value)
		if (st == ST_OK && nominations_is_asked(p->n, request, person))
			st = ask(p, request, person, fault);
	return st == ST_OK ? queue_key_mark(p->n->dir, done, fault) : st;
}

static bool may_mail(const struct nominations *n, const char *address)
{
	const json_t *entry;
	size_t i;

	json_array_foreach(n->entries, i, entry)
		if (strcmp(json_text(entry, "address"), address) == 0 && nominations_keeps_link(n, entry))
			return true;
	return nominations_is_listed(n, address);
}

/* The key is freed, so that the mail is queued again if the address returns to the list. */
static void drop_if_unlisted(const struct queue_entry *e, void *context)
{
	const struct nominations *n = ((const struct pass *)context)->n;
	struct queue_message message;

	if (mail_id_is_about_nominations(e) && queue_read(&message, n->dir, e) &&
	    !may_mail(n, message.to)) {
		const char *key = strstr(e->name, NOMINATIONS_TO_MEMBER);

		(void)dir_remove(&n->dir->work, FORMAT(STATE_QUEUED "/%s", key));
		queue_remove(n->dir, e);
	}
	mem_wipe(&message, sizeof(message));
}

static enum status tell_candidates(struct pass *p, struct fault *fault)
{
	enum status st = p->n->members.count == 0 ? ST_OK :
	                 queue_scan(p->n->dir, drop_if_unlisted, p, fault);

	for (size_t i = 0; st == ST_OK && i < json_array_size(p->n->entries); i++)
		if (nominations_keeps_link(p->n, json_array_get(p->n->entries, i)))
			st = put_notices(p, json_array_get(p->n->entries, i), fault);
	return st;
}

static enum status repeat_call(struct pass *p, const char *person, struct fault *fault)
{
	const struct member *to = nominations_member(p->n, person);
	const struct nomination_mail m = { p->o, p->n, "call", person, members_name(to), NULL };
	struct bounce_pauses pauses;
	struct call_bounce mark;

	if (!call_bounces_get(&mark, p->n, person) || mark.retry_at == 0)
		return ST_OK;
	bounce_pauses_read(&pauses, &p->n->dir->work);
	if (bounce_pauses_hold(&pauses, to->address) || !is_due(p, 60 * mark.retry_at))
		return ST_OK;
	return put(&m, call_bounces_retry_key(FORMAT_BUFFER, p->n, person), to->address, fault);
}

enum status nomination_mail_notices(const struct online *o, const struct nominations *n,
                                    uint64_t *next_s, struct fault *fault)
{
	const uint64_t closes = json_uint(n->call, "closes");
	const bool takes_requests = nominations_are_open(n) && n->members.count > 0;
	struct pass p = { o, n, clock_unix_s(), *next_s };
	enum status st = tell_candidates(&p, fault);
	const json_t *resent, *index;
	const char *person;

	json_object_foreach(json_object_get(n->record, "resent"), person, resent)
		if (st == ST_OK && nominations_member(n, person) != NULL)
			st = put_notices(&p, resent, fault);
	json_object_foreach(n->people, person, index)
		if (st == ST_OK && takes_requests)
			st = repeat_call(&p, person, fault);
	for (size_t i = 0; st == ST_OK && takes_requests && i < json_array_size(n->requests); i++)
		st = put_request(&p, i, fault);
	if (st == ST_OK && closes != 0 && closes == nominations_deadline(n) && is_due(&p, closes))
		st = put_once((struct nomination_mail){ .o = o, .n = n, .person = "" }, "closed",
		              round_of(FORMAT_BUFFER, n), "", fault);
	if (st == ST_OK)
		st = put_notices(&p, n->record, fault);
	*next_s = p.next_s;
	return st;
}

/* --- everybody -------------------------------------------------------------------------------- */

/* A list that was uploaded by mistake must not be mailed, so new members wait for an order. */
static bool is_invited(const struct nominations *n, const char *person)
{
	return strcmp(n->list, json_text(n->record, "list")) == 0 ||
	       was_sent(n, "call", round_of(FORMAT_BUFFER, n), person);
}

size_t nomination_mail_uninvited(const struct nominations *n)
{
	const json_t *index;
	const char *person;
	size_t count = 0;

	json_object_foreach(n->people, person, index)
		count += !is_invited(n, person);
	return count;
}

static enum status tell_member(const struct online *o, const struct nominations *n,
                               const char *person, struct fault *fault)
{
	const struct member *to = nominations_member(n, person);
	const struct nomination_mail m = { o, n, NULL, person, members_name(to), NULL };
	enum status st = ST_OK;

	if (!is_invited(n, person))
		return ST_OK;
	if (nominations_are_open(n) || json_uint(n->record, "ended") != 0)
		st = put_once(m, nominations_are_open(n) ? "call" : "ended", round_of(FORMAT_BUFFER, n),
		              to->address, fault);
	return st == ST_OK ? tell_of_restore(m, to->address, fault) : st;
}

enum status nomination_mail_everybody(const struct online *o, const struct nominations *n,
                                      void **cursor, size_t count, struct fault *fault)
{
	enum status st = ST_OK;

	for (; st == ST_OK && *cursor != NULL && count > 0; count--) {
		st = tell_member(o, n, json_object_iter_key(*cursor), fault);
		*cursor = json_object_iter_next(n->people, *cursor);
	}
	return st;
}

static void drop_if_outdated(const struct queue_entry *e, void *dir)
{
	if (e->stage == QUEUE_REFUSED || strstr(e->name, NOMINATIONS_TO_MEMBER "call-") != NULL)
		queue_remove(dir, e);
}

enum status nomination_mail_finish(const struct online *o, const struct nominations *n,
                                   struct fault *fault)
{
	struct election_dir dir = *n->dir;
	void *cursor = json_object_iter(n->people);
	enum status st = queue_scan(&dir, drop_if_outdated, &dir, fault);

	dir_empty(&dir.work, BOUNCE_RECORDS);   /* the call's pause could outlast a short election */
	if (st == ST_OK)
		st = tell_candidates(&(struct pass){ o, n, UINT64_MAX, 0 }, fault);
	return st == ST_OK ? nomination_mail_everybody(o, n, &cursor, SIZE_MAX, fault) : st;
}
