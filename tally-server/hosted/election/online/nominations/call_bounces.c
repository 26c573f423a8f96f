/*
 * call_bounces.c: matches a draft's bounces to its members by address, and keeps their marks.
 */
#include "tally-server/hosted/election/online/nominations/call_bounces.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/online/mail/mail_id.h"

#include <stdlib.h>

#define MARK_FILE BOUNCE_RECORDS "/call-%s"
#define RETRY_KEY NOMINATIONS_TO_MEMBER "call-again%u-%s"

struct job {
	const struct online *o;
	const struct nominations *n;
	json_t *people;   /* arrays of PERSON by the digest of their address; NULL until needed */
};

bool call_bounces_get(struct call_bounce *out, const struct nominations *n, const char *person)
{
	char text[2 * BOUNCE_TEXT], *at = text;

	(void)dir_get(&n->dir->work, text, sizeof(text), FORMAT(MARK_FILE, person));
	out->retry_at = strtoull(at, &at, 10);
	return bounce_parse(&out->bounce, at + (*at == '\n'));
}

void call_bounces_clear(const struct nominations *n, const char *person)
{
	(void)dir_remove(&n->dir->work, FORMAT(MARK_FILE, person));
}

static unsigned int retries_of(const struct nominations *n, const char *person)
{
	unsigned int count = 0;

	while (count < BOUNCE_RETRIES_MAX &&
	       queue_key_time(n->dir, FORMAT(RETRY_KEY, count, person)) != 0)
		count++;
	return count;
}

const char *call_bounces_retry_key(char out[static FORMAT_BYTES], const struct nominations *n,
                                   const char *person)
{
	return format_into(out, RETRY_KEY, retries_of(n, person), person);
}

static json_t *index_people(const struct nominations *n, const struct bounce_key *key)
{
	json_t *index = json_object(), *value;
	const char *person;

	json_object_foreach(n->people, person, value) {
		const char *address = nominations_member(n, person)->address;
		const char *digest = FORMAT("%u", bounce_digest(key, address));

		if (json_object_get(index, digest) == NULL)
			json_put(index, digest, json_array());
		json_append(json_object_get(index, digest), json_string(person));
	}
	return index;
}

static const char *daily_key(char out[static FORMAT_BYTES], const char *prefix)
{
	return format_into(out, "%scall-%llu", prefix, (unsigned long long)clock_unix_min() / DAY_MIN);
}

static enum status mark(const struct job *job, const char *person, const struct bounce *b,
                        struct fault *fault)
{
	const unsigned int retries = retries_of(job->n, person);
	unsigned long long retry_at = 0;
	char text[BOUNCE_TEXT];
	enum status st;

	if (b->deserves_retry && retries < BOUNCE_RETRIES_MAX)
		retry_at = bounce_retry_time(retries, nominations_deadline(job->n) / 60);
	st = dir_put(&job->n->dir->work, fault, FORMAT(MARK_FILE, person), "%llu\n%s", retry_at,
	             bounce_format(text, b));
	return st != ST_OK ? st : outbox_tell_organiser(
		job->o, daily_key(FORMAT_BUFFER, "bounces-"),
		words_in(job->o->language, "The call for nominations did not reach every member. Under "
		         "Nominations, you can see whose email came back."), fault);
}

static enum status take_report(void *context, const struct bounce *b, const struct bounce_id *id,
                               struct fault *fault)
{
	struct job *job = context;
	const json_t *people;
	enum status st = ST_OK;

	if (id->topic != BOUNCE_OF_INVITATION || !nominations_are_open(job->n))
		return ST_OK;
	if (job->n->members.count == 0)   /* the list is being replaced */
		return ST_AGAIN;
	if (job->people == NULL)
		job->people = index_people(job->n, &job->o->hosted->bounce_key);
	people = json_object_get(job->people, FORMAT("%u", id->recipient));
	for (size_t i = 0; st == ST_OK && i < json_array_size(people); i++)
		st = mark(job, json_string_value(json_array_get(people, i)), b, fault);
	return st;
}

/* The monitor watches only elections that have started. */
static enum status report_pause(const struct online *o, struct fault *fault)
{
	struct problems list = { 0 };
	const enum problem_kind kind = bounce_inbox_add_problem(&list, &o->dir.work);
	const char *prefix = kind == PROBLEM_MAIL ? "problem-" : "problem-domain-";
	char text[4 * FAULT_TEXT_BYTES];
	struct fault cause;

	if (kind == PROBLEM_KINDS)
		return ST_OK;
	cause = problem_explain(&list, kind, true, words_locale());
	(void)snprintf(text, sizeof(text), "%s\n\n%s\n\n%s", cause.what, cause.why, cause.next);
	return outbox_tell_operator(o, daily_key(FORMAT_BUFFER, prefix), text, fault);
}

enum status call_bounces_read(const struct online *o, const struct nominations *n,
                              struct fault *fault)
{
	struct job job = { o, n, NULL };
	enum status st;

	if (!mail_id_has_key(o))
		return ST_OK;
	st = bounce_inbox_read(&(struct bounce_inbox){
		&o->dir.work, &o->hosted->bounce_key, o->hosted->account_version,
		nominations_deadline(n) / 60, take_report, &job }, fault);
	json_decref(job.people);
	return st == ST_OK ? report_pause(o, fault) : st;
}
