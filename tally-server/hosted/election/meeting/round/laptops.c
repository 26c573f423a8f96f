/*
 * laptops.c: each further laptop in the room is a kiosk of its own.  For every vote it gets a
 * folder, on a USB drive, with the manifest, a key and its settings.
 */
#include "tally-server/hosted/election/meeting/round/laptops.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/documents.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <unistd.h>

enum { WAIT_MS = 24000, POLL_MS = 10 };

enum status meeting_set_laptops(struct meeting *h, unsigned int count, const char *address,
                                struct fault *fault)
{
	struct in_addr ignored;

	if (count > MEETING_LAPTOPS || (count > 0 && inet_pton(AF_INET, address, &ignored) != 1))
		return ST_AGAIN;
	h->laptops = count;
	(void)snprintf(h->address, sizeof(h->address), "%.*s", NETWORK_ADDRESS - 1, address);
	return meeting_save(h, fault);
}

enum status meeting_configure_kiosk(const struct meeting *h, const struct dir *folder,
                                    unsigned int number, struct fault *fault)
{
	return dir_put(folder, fault, MEETING_KIOSK_SETTINGS,
	               "[kiosk]\nnumber = %u\nmanifest = " LAYOUT_MANIFEST "\nfingerprint = %s\n"
	               "key = machine/kiosk.key\npassphrase_file = " LAYOUT_PASSPHRASE "\n"
	               "spool = spool\nreceipts = receipts\nslips = slips\ncard = none\nmeeting = 1\n",
	               number, h->conductor->fingerprint);
}

enum status meeting_write_passphrase(const struct dir *folder, struct fault *fault)
{
	struct passphrase p;
	enum status st;

	passphrase_make_key(&p);
	st = dir_write(folder, fault, LAYOUT_PASSPHRASE, p.text, p.len, FILE_PRIVATE);
	mem_wipe(&p, sizeof(p));
	return st;
}

/* The passphrase is stored beside the key, so that the kiosk starts without a prompt. */
static enum status make_key(const struct meeting *h, const struct dir *folder, unsigned int number,
                            struct fault *fault)
{
	const char *tx = FORMAT("machine-%u.tx", number);
	enum status st = meeting_write_passphrase(folder, fault);

	if (st == ST_OK)
		st = program_run(&h->dir.work,
		                 ARGV("voter-client", "keygen", "--out",
		                      dir_path(folder, MEETING_KIOSK).text, "--passphrase-file",
		                      dir_path(folder, LAYOUT_PASSPHRASE).text),
		                 fault);
	if (st != ST_OK)
		return st;
	return officials_admit(h->conductor, (uint16_t)number,
	                       dir_path(folder, MEETING_KIOSK_PUBLIC_KEY).text,
	                       FORMAT("%s %u", talk_word("Laptop"), number + 1), tx, fault);
}

enum status meeting_admit_laptops(struct meeting *h, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 1; i <= h->laptops && st == ST_OK; i++) {
		struct dir folder;

		st = meeting_subfolder(h, folder.path,
		                       FORMAT("%s %u, %s %u", talk_word("Vote"), h->round,
		                              talk_word("machine"), i),
		                       fault);
		if (st == ST_OK && (st = meeting_configure_kiosk(h, &folder, i, fault)) == ST_OK &&
		    (st = dir_publish(&folder, fault, LAYOUT_MANIFEST, &h->dir.work, LAYOUT_MANIFEST)) ==
		    ST_OK && (st = make_key(h, &folder, i, fault)) == ST_OK)
			chair_view()->show_verbatim(folder.path);
	}
	if (st == ST_OK && h->laptops > 0) {
		chair_say(TALK_PLAIN, "Copy each of these folders to a further laptop with a USB drive, "
		                      "open a terminal in it, and type:");
		chair_view()->show_verbatim("voter-client serve --day --config machine.ini");
	}
	return st;
}

/* Returns the device number of a laptop or gateway whose close-of-poll report is missing, or 0. */
static unsigned int find_late(const struct meeting *h, struct fault *fault)
{
	unsigned int late = h->origin[0] != '\0' ? MEETING_GATEWAY : h->laptops;

	if (conductor_read_chain(h->conductor, fault) != ST_OK)
		return late;
	while (late > 0 && election_has_closed(h->conductor->chain.election, late))
		late = late == MEETING_GATEWAY ? h->laptops : late - 1;
	return late;
}

enum status meeting_await_laptops(const struct meeting *h, struct fault *fault)
{
	enum status st;

	do {
		const uint64_t begun_ms = clock_mono_ms();
		uint64_t waited_ms;
		unsigned int late;

		while ((late = find_late(h, fault)) > 0 &&
		       (waited_ms = clock_mono_ms() - begun_ms) < WAIT_MS) {
			if (chair_view()->wants_to_abandon(waited_ms))
				return talk_interrupted(fault);
			(void)usleep((useconds_t)(POLL_MS + waited_ms / 32) * 1000);
		}
		if (late == 0)
			return ST_OK;
		if (late == MEETING_GATEWAY)
			chair_say(TALK_WAIT, "The server for phones has not handed in its votes yet.");
		else
			chair_say(TALK_WAIT, "Laptop %u has not handed in its votes. Is it switched on and "
			          "connected?", late + 1);
	} while ((st = chair_confirm(ASK_WITHOUT_DEVICE, fault)) == ST_AGAIN);
	return st;
}
