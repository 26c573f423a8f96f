/*
 * nomination_texts.c: writes each kind of mail from the present state of the nominations.
 */
#include "tally-server/hosted/election/online/nominations/nomination_texts.h"

#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <stdarg.h>
#include <string.h>

enum { QUOTED_BYTES = 20000, LINE_COST = 80 };   /* each line grows by its markup in HTML */

/* Writes a paragraph. The format is marked with WORDS, and is translated here. */
__attribute__((format(printf, 3, 4)))
static void say(FILE *f, const struct nomination_mail *m, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	(void)vfprintf(f, words_in(m->o->language, format), args);
	va_end(args);
	(void)fputs("\n\n", f);
}

/* A text that is too long for a mail ends with "…". The recipient's page has all of it. */
static void quote(FILE *f, const char *text)
{
	size_t used = 0;

	for (size_t len; *text != '\0' && used < QUOTED_BYTES; text += len + (text[len] == '\n')) {
		len = text_fit(text, strcspn(text, "\n"), QUOTED_BYTES - used);
		(void)fprintf(f, "> %.*s\n", (int)len, text);
		used += len + LINE_COST;
	}
	if (used > 0)
		(void)fputs(*text != '\0' ? "> …\n\n" : "\n", f);
}

static void say_deadline(FILE *f, const struct nomination_mail *m)
{
	char when[WORDS_MOMENT];

	online_time_in_words(when, m->o, nominations_deadline(m->n) / 60);
	if (nominations_are_open(m->n))
		say(f, m, WORDS("The deadline is %s."), when);
}

static void write_call(FILE *f, const struct nomination_mail *m)
{
	const json_t *post;
	size_t i;

	if (json_uint(m->n->record, "round") > 1)
		say(f, m, WORDS("The call for nominations has changed."));
	say(f, m, WORDS("You can stand for election, or propose another member, for:"));
	json_array_foreach(json_object_get(m->n->call, "posts"), i, post)
		(void)fprintf(f, "• %.*s\n", (int)text_fit(json_text(post, "title"),
		              strlen(json_text(post, "title")), FORMAT_BYTES), json_text(post, "title"));
	(void)fputc('\n', f);
	quote(f, json_text(m->n->call, "message"));
}

static void write_ended(FILE *f, const struct nomination_mail *m)
{
	say(f, m, WORDS("The organiser has closed nominations before the announced deadline. If you "
	    "still wanted to take part, reply to this email."));
}

static void write_restored(FILE *f, const struct nomination_mail *m)
{
	char when[WORDS_MOMENT];

	online_time_in_words(when, m->o, dir_number(&m->n->dir->work, STATE_NOMINATION_RESTORED));
	say(f, m, WORDS("The nominations were restored from a backup of %s. Later changes may be "
	    "missing."), when);
	if (m->person[0] != '\0')
		say(f, m, WORDS("If you stood, withdrew, or proposed or supported somebody since then, "
		    "please check. If you can no longer correct it, reply to this email."));
	else
		say(f, m, WORDS("Members are asked to check. Repeat any missing decisions, and extend the "
		    "deadline if members need more time."));
}

static void write_request(FILE *f, const struct nomination_mail *m)
{
	const char *from = members_name(nominations_member(m->n, json_text(m->about, "from")));
	const char *post = json_text(nominations_post(m->n, json_uint(m->about, "post")), "title");

	if (json_uint(m->about, "entry") == 0)
		say(f, m, WORDS("%s has proposed you as a candidate for \"%s\". You only stand if you "
		    "agree."), from, post);
	else
		say(f, m, WORDS("%s wants to stand for \"%s\", and asks you to support the nomination. "
		    "That is not a vote."), from, post);
}

static void write_saved(FILE *f, const struct nomination_mail *m)
{
	const char *post = json_text(m->about, "title");

	if (nominations_is(m->about, "withdrawn")) {
		say(f, m, WORDS("You have withdrawn your nomination for \"%s\"."), post);
	} else {
		say(f, m, WORDS("Your nomination for \"%s\" was saved."), post);
		quote(f, json_text(m->about, "statement"));
	}
	say(f, m, WORDS("If that was not you, reply to this email."));
}

static void quote_ballot(FILE *f, const struct nomination_mail *m)
{
	const json_t *option = json_object_get(m->about, "ballot");

	say(f, m, WORDS("The ballot will say:"));
	quote(f, json_text(option, "name"));
	quote(f, json_text(option, "statement"));
	quote(f, json_text(option, "link"));
	if (strcmp(json_text(option, "picture"), json_text(m->about, "picture")) != 0)
		say(f, m, WORDS("The photograph is not as you sent it."));
}

static void write_decided(FILE *f, const struct nomination_mail *m)
{
	const char *post = json_text(m->about, "title"), *reason = json_text(m->about, "reason");

	if (nominations_is(m->about, "refused"))
		say(f, m, WORDS("The organiser has refused your nomination for \"%s\":"), post);
	else if (!nominations_is(m->about, "accepted"))
		say(f, m, WORDS("Your nomination for \"%s\" has changed since the organiser's decision."),
		    post);
	else if (reason[0] != '\0')
		say(f, m, WORDS("You remain a candidate for \"%s\", but the organiser has refused your "
		    "latest changes:"), post);
	else
		say(f, m, WORDS("The organiser has accepted your nomination for \"%s\"."), post);
	quote(f, reason);
	if (json_object_get(m->about, "ballot") != NULL)
		quote_ballot(f, m);
}

static void write_changed(FILE *f, const struct nomination_mail *m)
{
	const char *post = json_text(m->about, "title");

	if (json_object_get(m->about, "ballot") == NULL) {
		say(f, m, WORDS("You are no longer on the ballot for \"%s\"."), post);
	} else {
		say(f, m, WORDS("The organiser has changed your entry for \"%s\"."), post);
		quote_ballot(f, m);
	}
	say(f, m, WORDS("If you disagree, reply to this email."));
}

static void write_statement(FILE *f, const struct nomination_mail *m)
{
	say(f, m, WORDS("You are a candidate for \"%s\". You can write a statement and add a "
	    "photograph, which voters will see on the ballot."), json_text(m->about, "title"));
}

static void write_summary(FILE *f, const struct nomination_mail *m)
{
	unsigned int waiting = 0;
	const json_t *entry;
	size_t i, withdrawn = 0;

	if (strcmp(m->kind, "closed") == 0)
		say(f, m, WORDS("Nominations have closed."));
	json_array_foreach(m->n->entries, i, entry) {
		waiting += nominations_is(entry, "waiting");
		withdrawn += nominations_is(entry, "withdrawn");
	}
	if (waiting == 0)
		(void)fputs(words_in(m->o->language, "No nomination is waiting for your decision."), f);
	else
		(void)fprintf(f, words_count(m->o->language, "%u nomination is waiting for your decision.",
		                             "%u nominations are waiting for your decision.", waiting),
		              waiting);
	if (withdrawn > 0) {
		(void)fputc('\n', f);
		(void)fprintf(f, words_count(m->o->language, "%zu candidate has withdrawn.",
		                             "%zu candidates have withdrawn.", withdrawn), withdrawn);
	}
}

/* The console's page of this election ends with "#/elections/N". */
static void write_link(FILE *f, const struct nomination_mail *m)
{
	const char *page = m->o->hosted->console, *slash = strrchr(page, '/');
	char token[NOMINATION_TOKEN_TEXT];

	nomination_link_sign(token, &m->n->secret, m->person);
	(void)fprintf(f, "%.*s#nominate=%s-%s\n\n", (int)strcspn(page, "#"), page,
	              slash == NULL ? "" : slash + 1, token);
	mem_wipe(token, sizeof(token));
	(void)fprintf(f, words_in(m->o->language, "This link is only for %s. Do not pass it on: "
	              "whoever has it can nominate in your name. It cannot be used to vote."), m->name);
}

bool nomination_texts_write(char out[static QUEUE_TEXT_BYTES], const struct nomination_mail *m)
{
	static const struct {
		const char *kind;
		void (*write)(FILE *f, const struct nomination_mail *m);
	} KINDS[] = {
		{ "call", write_call }, { "ended", write_ended }, { "restored", write_restored },
		{ "proposed", write_request }, { "support", write_request }, { "saved", write_saved },
		{ "decided", write_decided }, { "changed", write_changed },
		{ "statement", write_statement }, { "news", write_summary }, { "closed", write_summary },
		{ NULL, NULL }
	};
	size_t i = 0;
	FILE *f;

	while (KINDS[i].kind != NULL && strcmp(KINDS[i].kind, m->kind) != 0)
		i++;
	memset(out, 0, QUEUE_TEXT_BYTES);
	if (KINDS[i].kind == NULL || (f = fmemopen(out, QUEUE_TEXT_BYTES - 1, "w")) == NULL)
		return false;
	(void)setvbuf(f, NULL, _IONBF, 0);   /* so that no copy of the link remains */
	KINDS[i].write(f, m);
	if (m->person[0] != '\0') {
		say_deadline(f, m);
		write_link(f, m);
	}
	return fclose(f) == 0;
}
