/*
 * wanted.c: the file has the interval in seconds, and then the name of each wanted file on a line.
 * A name is the server's number, from 1, and a kind of WANTED_SOURCES, such as 2.peer. The line
 * HURRY stands for is_hurried.
 */
#include "tally-server/hosted/election/partners/wanted.h"

#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <stdlib.h>
#include <string.h>

#define HURRY "hurry\n"

enum { INTERVAL_MAX_S = 60 };

const struct wanted_source WANTED_SOURCES[WANTED_KINDS] = {
	[WANTED_PEER] = { "peer", "/peer", 1 << 20 },
	[WANTED_MANIFEST] = { "manifest", "/manifest", LIMIT_MANIFEST_BYTES },
	[WANTED_ARCHIVE] = { "archive", "/result/" LAYOUT_ARCHIVE, 1 << 30 },
	[WANTED_ANSWER] = { "answer", NULL, 64 },
	[WANTED_BRAND] = { "brand", "/brand", BRAND_WIRE_BYTES },
	[WANTED_PHOTOGRAPHS] = { "photographs", "/photographs", ELECTION_PHOTOGRAPHS_BYTES },
};

struct layout_name wanted_name(unsigned int server, enum wanted_kind kind)
{
	struct layout_name name;

	(void)snprintf(name.text, sizeof(name.text), "%u.%s", server + 1, WANTED_SOURCES[kind].name);
	return name;
}

void wanted_read(struct wanted *out, const struct dir *public)
{
	char text[DIR_TEXT];
	unsigned long interval;

	(void)dir_get(public, text, sizeof(text), WANTED_FILE);
	interval = strtoul(text, NULL, 10);
	out->interval_s = interval < 1 || interval > INTERVAL_MAX_S ? 1 : (unsigned int)interval;
	out->is_hurried = strstr(text, HURRY) != NULL;
	for (unsigned int i = 0; i < OFFER_SERVERS_MAX; i++)
		for (enum wanted_kind kind = 0; kind < WANTED_KINDS; kind++)
			out->is_wanted[i][kind] = strstr(text, wanted_name(i, kind).text) != NULL;
}

enum status wanted_write(const struct wanted *w, const struct dir *public, struct fault *fault)
{
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%u\n%s", w->interval_s, w->is_hurried ? HURRY : "");
	for (unsigned int i = 0; i < OFFER_SERVERS_MAX; i++)
		for (enum wanted_kind kind = 0; kind < WANTED_KINDS; kind++)
			if (w->is_wanted[i][kind])
				(void)fprintf(d.f, "%s\n", wanted_name(i, kind).text);
	return draft_save(&d, public, WANTED_FILE, FILE_PUBLIC, fault);
}
