/*
 * online.c: opens an online election, and derives what follows from its settings.
 */
#include "tally-server/hosted/election/online/online.h"

#include "common/base/alloc.h"
#include "common/office/office.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

enum status online_use_hosted(struct online *o, const char *folder, bool needs_password,
                              struct fault *fault)
{
	struct dir settings;
	enum status st = dir_open(&settings, folder, fault);

	if (st != ST_OK)
		return st;
	if ((o->hosted = alloc_zero(1, sizeof(*o->hosted))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return hosted_read(o->hosted, &settings, needs_password, fault);
}

enum status online_open(struct online **out, const char *home, const char *hosted_folder,
                        struct fault *fault)
{
	struct online *o = *out = alloc_zero(1, sizeof(*o));
	enum status st;

	if (o == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = online_use_hosted(o, hosted_folder, false, fault)) == ST_OK &&
	    (st = home_attach(&o->dir, home, fault)) == ST_OK)
		answers_load(o);
	return st;
}

void online_free(struct online *o)
{
	if (o == NULL)
		return;
	if (o->hosted != NULL)
		hosted_free(o->hosted);
	free(o->hosted);
	form_free(o->form);
	wipe_and_free(o, sizeof(*o));
}

bool online_is_rehearsal(const struct online *o)
{
	return strncmp(o->answer[ANSWER_ADDRESS], "http://", 7) == 0;
}

bool online_has_people(const struct online *o)
{
	return strcmp(o->answer[ANSWER_KEY_HOLDERS], "server") != 0 && !online_has_partners(o);
}

bool online_has_partners(const struct online *o)
{
	return strcmp(o->answer[ANSWER_KEY_HOLDERS], "partners") == 0;
}

void online_server_host(char out[static OFFER_ORIGIN], const struct online *o, unsigned int server)
{
	const char *dot = strchr(o->answer[ANSWER_ADDRESS], '.'), *host = o->answer[ANSWER_PARTNERS];

	if (o->offer.count > 0)
		host = server < o->offer.count ? o->offer.servers[server].host : "";
	else if (server == 0)
		host = dot == NULL ? "" : dot + 1;
	for (unsigned int i = 1; o->offer.count == 0 && i < server; i++) {
		host += strcspn(host, " ");
		host += strspn(host, " ");
	}
	(void)snprintf(out, OFFER_ORIGIN, "%.*s", (int)strcspn(host, " "), host);
}

static unsigned int count_servers(const struct online *o)
{
	char host[OFFER_ORIGIN];
	unsigned int count = 2;

	for (; count < OFFER_SERVERS_MAX; count++) {
		online_server_host(host, o, count);
		if (host[0] == '\0')
			break;
	}
	return count;
}

unsigned int online_trustees(const struct online *o)
{
	unsigned int count = ONLINE_TRUSTEES_MIN;

	if (online_has_partners(o))
		return count_servers(o);
	while (online_has_people(o) && count < ONLINE_TRUSTEES_MAX &&
	       o->answer[ANSWER_TRUSTEE_1 + count][0] != '\0')
		count++;
	return count;
}

unsigned int online_threshold(const struct online *o)
{
	const unsigned int count = online_trustees(o);

	return online_has_partners(o) && count == 3 ? count : count / 2 + 1;
}

void online_format_time(char out[static CLOCK_TEXT_BYTES], const struct online *o, uint64_t minutes)
{
	zone_enter(o->answer[ANSWER_ZONE]);
	clock_format_here(out, minutes);
	zone_leave();
}

void online_time_in_words(char out[static WORDS_MOMENT], const struct online *o, uint64_t minutes)
{
	zone_enter(o->answer[ANSWER_ZONE]);
	(void)words_moment_here(out, o->language, (uint32_t)minutes);
	zone_leave();
}

bool online_closes_far_ahead(const struct online *o, struct fault *warning)
{
	enum { USUAL_DAYS_MAX = 92 };
	const uint64_t closes = answer_time(o, ANSWER_CLOSES);

	(void)fault_set(warning, ST_FORMAT, "voting would close more than three months from now, in "
	                "the year %.4s", o->answer[ANSWER_CLOSES]);
	fault_next(warning, "Check the date. After the start, voting cannot be shortened.");
	return closes > clock_unix_min() + (uint64_t)USUAL_DAYS_MAX * DAY_MIN;
}

const char *online_advice(const struct online *o, const char *terminal, const char *console)
{
	return words_in(o->language, o->hosted == NULL ? terminal : console);
}

enum status online_verify(struct audit *out, const struct online *o, struct fault *fault)
{
	uint8_t fingerprint[32];
	const enum status st = layout_fingerprint(fingerprint, &o->dir.work, fault);

	*out = (struct audit){ .election = NULL };
	return st != ST_OK ? st :
	       office_archive(out, dir_path(&o->dir.work, LAYOUT_ARCHIVE).text, fingerprint, fault);
}

void online_quote(char out[static ONLINE_TEXT], const char *message)
{
	size_t len = 0;

	out[0] = '\0';
	while (message[0] != '\0' && len < ONLINE_TEXT) {
		const size_t line = strcspn(message, "\n");

		len += (size_t)snprintf(out + len, ONLINE_TEXT - len, "> %.*s\n", (int)line, message);
		message += line + (message[line] == '\n');
	}
}

void online_stop_nodes(struct online *o)
{
	conductor_stop(&o->conductor);
	o->turnout_height = 0;
}

static uint64_t read_mask(const struct online *o, const char *name)
{
	char mask[24];

	return dir_get(&o->dir.work, mask, sizeof(mask), name) ? strtoull(mask, NULL, 16) : 0;
}

uint64_t online_things(const struct online *o)
{
	return read_mask(o, STATE_THINGS);
}

uint64_t online_doubted(const struct online *o)
{
	return read_mask(o, STATE_RUN_OFF_DOUBTS);
}
