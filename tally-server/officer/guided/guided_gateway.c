/*
 * guided_gateway.c: the officer admits the gateways that the manifest names.
 *
 * A gateway runs on a server that the USB drive never visits.  Its operator sends gateway.pub, and
 * gets the gateway's number in return.
 */
#include "tally-server/officer/guided/guided.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FIRST_GATEWAY = 1000 };   /* above the numbers that voting machines get */

/* Find the device with this number on the chain, or in a transaction that is still on the drive. */
static bool find_device(struct params_device *out, const struct workspace *d, unsigned int number)
{
	struct tx_device waiting;
	struct tx tx;

	if (election_device(d->audit.election, number, out) == ST_OK)
		return true;
	for (size_t i = 0; number >= FIRST_GATEWAY && i < d->files.count; i++) {
		const struct held_file *s = &d->files.items[i];

		if (s->is_gone || s->is.kind != WORKFLOW_FILE_TX ||
		    tx_decode(&tx, s->is.bytes, s->is.len) != ST_OK || tx.type != TX_DEVICE ||
		    tx_device_decode(&waiting, &tx) != ST_OK || waiting.kiosk != number)
			continue;
		*out = (struct params_device){ .known = true, .is_gateway = true };
		memcpy(out->sign_key, waiting.sign_key, sizeof(out->sign_key));
		return true;
	}
	return false;
}

/* Counts the gateways that are admitted or whose admission is still on the drive, including those
 * admitted under other numbers by `tally-officer device`. */
static unsigned int count_gateways(const struct workspace *d)
{
	struct params_device device;
	unsigned int count = 0;

	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++)
		count += find_device(&device, d, i) && device.is_gateway;
	return count;
}

static bool is_in_use(const struct workspace *d, const struct pubfile *keys)
{
	struct params_device device;

	for (unsigned int i = 0; i < LIMIT_KIOSKS; i++)
		if (find_device(&device, d, i) &&
		    memcmp(device.sign_key, keys->signing, sizeof(device.sign_key)) == 0)
			return true;
	return false;
}

static bool read_keys(struct pubfile *out, const char *path)
{
	struct fault ignored = { 0 };
	uint8_t *text = NULL;
	size_t len;
	bool is_read = office_read(&text, &len, path, PUBFILE_TEXT_MAX, &ignored) == ST_OK &&
	               pubfile_parse(out, (const char *)text, len) == ST_OK && out->is_kiosk;

	free(text);
	return is_read;
}

/* Asks for a gateway's public-key file until a usable one is given. Returns ST_AGAIN if the user
 * just presses Enter. */
static enum status ask_keys(struct pubfile *out, const struct workspace *d, struct fault *fault)
{
	char path[TALK_LINE];
	enum status st;

	for (;;) {
		if ((st = talk_ask(path, "Drag that file into this window. To do this later, just press "
		                   "Enter")) != ST_OK)
			return fault_set(fault, st, "the website was not approved");
		if (path[0] == '\0')
			return ST_AGAIN;
		answer_file(path, NULL);
		if (!read_keys(out, path))
			talk_say(TALK_PLAIN, "That is not the file \"gateway.pub\", or it cannot be read.");
		else if (is_in_use(d, out))
			talk_say(TALK_PLAIN, "That file was already used. Each website needs its own.");
		else
			return ST_OK;
	}
}

static enum status admit(struct keyring *s, uint16_t index, struct fault *fault)
{
	struct workspace *d = s->workspace;
	struct device device = { .number = (uint16_t)(FIRST_GATEWAY + index),
	                         .label = d->manifest->remote.gateways[index] };
	char fingerprint[OFFICE_FINGERPRINT_TEXT];
	uint8_t tx[DEVICE_BYTES];
	size_t len;
	enum status st;

	talk_gap();
	talk_say(TALK_PLAIN, "The voting website %s is not approved yet. The person who runs it must "
	         "send you the file \"gateway.pub\". Confirm by telephone that it came from them.",
	         device.label);
	if ((st = ask_keys(&device.keys, d, fault)) != ST_OK)
		return st;
	talk_say(TALK_PLAIN, "You are about to approve %s for voting.", device.label);
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK ||
	    (st = device_make(d->params, s->key, &device, tx, &len, fault)) != ST_OK ||
	    (st = workspace_add(d, WORKFLOW_FILE_TX, tx, len, fault)) != ST_OK ||
	    (st = file_set_print(&d->files, "manifest.json", d->manifest->bytes, d->manifest->len,
	                         fault)) != ST_OK)
		return st;
	office_fingerprint_format(fingerprint, d->manifest->election_id);
	talk_say(TALK_OK, "The website is approved. Send the person who runs it the file "
	         "\"manifest.json\" from the folder \"1-to-print\", and these two lines:");
	printf("\nnumber = %u\nfingerprint = %s\n\n", device.number, fingerprint);
	return workflow_save(&s->flow, fault);
}

enum status guided_admit_gateways(struct keyring *s, bool *has_admitted, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct params_device known;
	enum status st = ST_OK;

	*has_admitted = false;
	if (!turn_takes_machines(d))
		return ST_OK;
	for (uint16_t i = 0; i < d->manifest->remote.gateways_len; i++) {
		if (count_gateways(d) >= d->manifest->remote.gateways_len ||
		    find_device(&known, d, FIRST_GATEWAY + (unsigned int)i))
			continue;
		if ((st = admit(s, i, fault)) != ST_OK && st != ST_AGAIN)
			return st;
		*has_admitted = *has_admitted || st == ST_OK;
	}
	return ST_OK;
}
