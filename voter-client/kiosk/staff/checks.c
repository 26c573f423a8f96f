/*
 * checks.c: the checks of the kiosk's readiness report: paper, clock, network, registration,
 * locking a ballot, disk, screen, keypad and sound.
 */
#include "voter-client/kiosk/staff/checks.h"

#include "common/base/drive_speed.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

enum {
	DISK_RED_MB = 50,
	DISK_NOTE_MB = 500,
	CLOCK_RED_MIN = 2,
	LOCK_RED_MS = 10000,
	LOCK_NOTE_MS = 3000,
	COLUMNS_MIN = 40, ROWS_MIN = 12
};

struct report {
	struct checks *out;
	const struct checks_config *c;
};

__attribute__((format(printf, 4, 5)))
static void say(struct report *r, enum check_id id, enum ready_colour colour, const char *format,
                ...)
{
	struct check *check = &r->out->check[id];
	va_list args;

	check->colour = colour;
	va_start(args, format);
	(void)vsnprintf(check->text, sizeof(check->text), words_in(r->c->language, format), args);
	va_end(args);
}

const char *checks_name(const char *language, enum check_id id)
{
	static const char *const names[CHECK_COUNT] = {
		[CHECK_PAPER] = WORDS("Paper"), [CHECK_CLOCK] = WORDS("Clock"),
		[CHECK_LINE] = WORDS("Network"), [CHECK_REGISTRATION] = WORDS("Registration"),
		[CHECK_LOCK] = WORDS("Lock a ballot"), [CHECK_DISK] = WORDS("Disk"),
		[CHECK_SCREEN] = WORDS("Screen"), [CHECK_KEYS] = WORDS("Keys"),
		[CHECK_SOUND] = WORDS("Sound"),
	};

	return words_in(language, names[id]);
}

/* --- the checks ------------------------------------------------------------------------------- */

static void check_paper(struct report *r)
{
	static const struct { enum ready_colour colour; const char *text; } papers[] = {
		[PRINTER_GOOD] = { READY_GOOD, WORDS("good") },
		[PRINTER_LOW] = { READY_NOTE, WORDS("nearly empty") },
		[PRINTER_EMPTY] = { READY_RED, WORDS("empty") },
		[PRINTER_OPEN] = { READY_RED, WORDS("the cover is open") },
		[PRINTER_JAM] = { READY_RED, WORDS("jammed") },
		[PRINTER_OFFLINE] = { READY_RED, WORDS("the printer does not answer") },
		[PRINTER_STARTING] = { READY_NOTE, WORDS("the printer is starting") },
		[PRINTER_PAPERS] = { READY_NOTE, WORDS("no printer: slips are saved as files") },
	};
	enum printer_paper paper = r->out->health.paper;

	if (paper == PRINTER_PAPERS && r->out->health.needs_ballot_papers)
		say(r, CHECK_PAPER, READY_RED, WORDS("no receipt printer on a cable"));
	else if (paper == PRINTER_LOW && r->out->health.needs_ballot_papers)
		say(r, CHECK_PAPER, READY_RED, "%s", words_in(r->c->language, papers[paper].text));
	else if (paper == PRINTER_PAPERS && r->out->health.needs_slips)
		say(r, CHECK_PAPER, READY_RED, WORDS("no printer: without a slip nobody can vote again"));
	else
		say(r, CHECK_PAPER, papers[paper].colour, "%s",
		    words_in(r->c->language, papers[paper].text));
}

static void check_chain(struct report *r)
{
	const struct booth_health *h = &r->out->health;
	unsigned int quorum = h->nodes - (h->nodes - 1) / 3;

	if (!h->has_chain)
		say(r, CHECK_CLOCK, READY_NOTE, WORDS("unknown until the network is up"));
	else if (h->behind_min >= CLOCK_RED_MIN)
		say(r, CHECK_CLOCK, READY_RED, WORDS("%u minutes behind"), h->behind_min);
	else if (h->ahead_min > 0)
		say(r, CHECK_CLOCK, READY_RED, WORDS("%u minutes ahead"), h->ahead_min);
	else
		say(r, CHECK_CLOCK, READY_GOOD, WORDS("good"));
	say(r, CHECK_LINE,
	    h->heard < quorum   ? READY_RED :
	    h->heard < h->nodes ? READY_NOTE :
	                          READY_GOOD,
	    WORDS("%u of %u servers"), h->heard, h->nodes);
	if (!h->has_chain)
		say(r, CHECK_REGISTRATION, READY_RED, WORDS("unknown until the network is up"));
	else if (!h->is_registered)
		say(r, CHECK_REGISTRATION, READY_RED, WORDS("this machine is not registered"));
	else
		say(r, CHECK_REGISTRATION, READY_GOOD, WORDS("good"));
}

static void try_lock(struct report *r)
{
	uint32_t ms, tenths;
	enum status st = booth_try_lock(r->c->booth, &ms);

	tenths = (ms + 99) / 100;
	if (st == ST_PHASE)
		say(r, CHECK_LOCK, READY_NOTE, WORDS("not possible yet"));
	else if (st != ST_OK)
		say(r, CHECK_LOCK, READY_RED, WORDS("failed"));
	else
		say(r, CHECK_LOCK,
		    ms >= LOCK_RED_MS  ? READY_RED :
		    ms >= LOCK_NOTE_MS ? READY_NOTE :
		                         READY_GOOD,
		    WORDS("%u.%u seconds"), tenths / 10, tenths % 10);
}

static void check_disk(struct report *r)
{
	struct statvfs disk;
	uint64_t free_mb;

	if (statvfs(r->c->folder, &disk) != 0) {
		say(r, CHECK_DISK, READY_RED, WORDS("failed"));
		return;
	}
	free_mb = (uint64_t)disk.f_bavail * disk.f_frsize >> 20;
	if (free_mb >= DISK_NOTE_MB && r->out->sync_ms >= DRIVE_SLOW_MS)
		say(r, CHECK_DISK, READY_NOTE, WORDS("slow: votes take longer"));
	else if (free_mb >= DISK_NOTE_MB)
		say(r, CHECK_DISK, READY_GOOD, WORDS("good"));
	else
		say(r, CHECK_DISK, free_mb < DISK_RED_MB ? READY_RED : READY_NOTE,
		    WORDS("only %u MB are free"), (unsigned int)free_mb);
}

static void check_screen(struct report *r)
{
	uint16_t columns = r->c->columns, rows = r->c->rows;

	if (columns < COLUMNS_MIN || rows < ROWS_MIN)
		say(r, CHECK_SCREEN, READY_RED, WORDS("too small: %u x %u"), columns, rows);
	else if (r->c->lacks != NULL)
		say(r, CHECK_SCREEN, READY_RED,
		    WORDS("a name contains %s, which no font can "
		          "show"),
		    r->c->lacks);
	else
		say(r, CHECK_SCREEN, READY_GOOD, WORDS("good"));
}

static void check_keys(struct report *r)
{
	unsigned int tried = (unsigned int)__builtin_popcount(*r->c->face->keys);

	if (tried == FACE_KEYS)
		say(r, CHECK_KEYS, READY_GOOD, WORDS("all %u tried"), FACE_KEYS);
	else
		say(r, CHECK_KEYS, READY_NOTE, WORDS("%u of %u tried: press each once"), tried, FACE_KEYS);
}

static void check_sound(struct report *r)
{
	const struct face_sound *lacks = &r->c->face->sound;

	if (!r->c->face->can.voice)
		say(r, CHECK_SOUND, READY_NOTE, WORDS("this machine has no voice"));
	else if (lacks->mute != NULL)
		say(r, CHECK_SOUND, READY_NOTE, WORDS("no voice speaks %s"), words_name(lacks->mute));
	else if (lacks->unrecorded > 0)
		say(r, CHECK_SOUND, READY_NOTE, WORDS("%u names were not recorded"),
		    (unsigned int)lacks->unrecorded);
	else
		say(r, CHECK_SOUND, READY_GOOD, WORDS("good"));
}

void checks_make(struct checks *out, const struct checks_config *c)
{
	struct report r = { .out = out, .c = c };

	memset(out, 0, sizeof(*out));
	try_lock(&r);
	if (drive_sync_ms(&out->sync_ms, c->folder) != ST_OK)
		out->sync_ms = 0;
	checks_renew(out, c);
}

void checks_renew(struct checks *out, const struct checks_config *c)
{
	struct report r = { .out = out, .c = c };

	booth_health(c->booth, &out->health);
	out->good = 0;
	check_paper(&r);
	check_chain(&r);
	check_disk(&r);
	check_screen(&r);
	check_keys(&r);
	check_sound(&r);
	out->red = 0;
	for (size_t i = 0; i < CHECK_COUNT; i++) {
		out->good += out->check[i].colour == READY_GOOD;
		out->red += out->check[i].colour == READY_RED;
	}
}
