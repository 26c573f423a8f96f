/*
 * here_laptops.c: people vote on further laptops in the same room: see here.h.
 *
 * Each is a voting machine of its own.  For every vote it gets a folder, on a stick: the ballot, a
 * key, and the settings that name this laptop in the room's network.
 */
#include "tally-server/host/meeting/here.h"

#include "common/base/file.h"
#include "common/office/office.h"
#include "tally-server/host/officials.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LOOKS = 60, LOOK_MS = 400 };

enum status here_set_laptops(struct here *h, unsigned int count, const char *address,
                             struct fault *fault)
{
	struct in_addr ignored;

	if (count > HERE_LAPTOPS || (count > 0 && inet_pton(AF_INET, address, &ignored) != 1))
		return ST_AGAIN;
	h->laptops = count;
	(void)snprintf(h->address, sizeof(h->address), "%.*s", NETWORK_ADDRESS - 1, address);
	return here_save(h, fault);
}

static enum status write_settings(const char *folder, unsigned int number, const char *print,
                                  struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], text[512];
	int len = snprintf(text, sizeof(text),
	                   "[kiosk]\nnumber = %u\nmanifest = manifest.json\nfingerprint = %s\n"
	                   "key = machine/kiosk.key\npassphrase_file = pass\nspool = spool\n"
	                   "receipts = receipts\nslips = slips\ncard = none\n",
	                   number, print);
	uint8_t *manifest = NULL;
	size_t size;
	enum status st = file_join(path, sizeof(path), folder, "machine.ini");

	if (st == ST_OK)
		st = file_write(path, text, (size_t)len, FILE_NEW, FILE_PRIVATE);
	if (st == ST_OK)
		st = file_read("manifest.json", &manifest, &size, LIMIT_MANIFEST_BYTES);
	if (st == ST_OK && (st = file_join(path, sizeof(path), folder, "manifest.json")) == ST_OK)
		st = file_write(path, manifest, size, FILE_NEW, FILE_PUBLIC);
	free(manifest);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the folder %s cannot be written", folder);
}

/* A key that its own file opens, so that it starts alone. */
static enum status make_key(const struct here *h, const char *folder, unsigned int number,
                            struct fault *fault)
{
	char pass[LIMIT_PATH_BYTES], machine[LIMIT_PATH_BYTES], pub[LIMIT_PATH_BYTES];
	const char *tx = host_name("machine-%u.tx", number);
	struct passphrase p;
	enum status st;

	passphrase_make_key(&p);
	if ((st = file_join(pass, sizeof(pass), folder, "pass")) != ST_OK ||
	    (st = file_join(machine, sizeof(machine), folder, "machine")) != ST_OK ||
	    (st = file_join(pub, sizeof(pub), machine, "kiosk.pub")) != ST_OK ||
	    (st = file_write(pass, p.text, p.len, FILE_NEW, FILE_PRIVATE)) != ST_OK)
		return fault_set(fault, st, "the folder %s cannot be written", folder);
	if ((st = host_run(fault, NULL, "voter-client", "keygen", "--out", machine,
	                   "--passphrase-file", pass, NULL)) != ST_OK)
		return st;
	return officials_admit(h->conductor, (uint16_t)number, pub,
	                       host_name("%s %u", talk_word("Laptop"), number + 1), tx, fault);
}

enum status here_make_laptops(struct here *h, const char *print, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 1; i <= h->laptops && st == ST_OK; i++) {
		char folder[LIMIT_PATH_BYTES];

		st = here_folder(h, folder, host_name("%s %u, %s %u", talk_word("Vote"), h->round,
		                                      talk_word("machine"), i), fault);
		if (st == ST_OK && (st = write_settings(folder, i, print, fault)) == ST_OK &&
		    (st = make_key(h, folder, i, fault)) == ST_OK)
			chair_view()->show_verbatim(folder);
	}
	if (st == ST_OK && h->laptops > 0) {
		chair_say(TALK_PLAIN, "Copy each of these folders to a further laptop with a USB drive, "
		                      "open a terminal in it, and type:");
		chair_view()->show_verbatim("voter-client serve --day --config machine.ini");
	}
	return st;
}

/* The number of a laptop or the gateway that has not handed in its votes; 0: all have. */
static unsigned int find_late(const struct here *h, const uint8_t print[static 32],
                              struct fault *fault)
{
	unsigned int late = h->origin[0] != '\0' ? HERE_GATEWAY : h->laptops;
	struct audit a;

	if (host_export(fault) != ST_OK)
		return late;
	if (office_archive(&a, "election.kalpis", print, fault) == ST_OK)
		while (late > 0 && election_has_closed(a.election, late))
			late = late == HERE_GATEWAY ? h->laptops : late - 1;
	audit_free(&a);
	return late;
}

enum status here_await_laptops(const struct here *h, struct fault *fault)
{
	uint8_t print[32];
	enum status st = host_fingerprint(print, fault);

	if (st != ST_OK)
		return st;
	do {
		unsigned int late = 1;

		for (unsigned int i = 0; i < LOOKS && late > 0; i++) {
			if (i > 0)
				(void)usleep(LOOK_MS * 1000);
			late = find_late(h, print, fault);
		}
		if (late == 0)
			return ST_OK;
		if (late == HERE_GATEWAY)
			chair_say(TALK_WAIT, "The server for phones has not handed in its votes yet.");
		else
			chair_say(TALK_WAIT, "Laptop %u has not handed in its votes. Is it switched on and "
			          "connected?", late + 1);
	} while ((st = chair_confirm(ASK_WITHOUT_DEVICE, fault)) == ST_AGAIN);
	return st;
}
