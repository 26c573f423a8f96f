/*
 * settings.c: loads the gateway's configuration file, gateway.ini, and the manifest and key that it
 * names.
 */
#include "voter-client/gateway/settings.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/office/gateway_conf.h"
#include "common/office/office.h"

#include <stdlib.h>
#include <string.h>

static enum status load_manifest(struct gateway_settings *s, struct fault *fault)
{
	const char *path = conf_path(&s->conf, "gateway", "manifest");
	struct refusal why = { "", "", 0 };
	uint8_t wanted[32], *bytes = NULL;
	size_t len;
	enum status st;

	if ((st = office_fingerprint(wanted, conf_text(&s->conf, "gateway", "fingerprint"),
	                             fault)) != ST_OK ||
	    (st = office_read(&bytes, &len, path, LIMIT_MANIFEST_BYTES, fault)) != ST_OK)
		return st;
	if ((st = manifest_load(&s->manifest, &why, bytes, len)) != ST_OK) {
		(void)fault_set(fault, st, "%s is not a valid manifest: %s %s", path, why.path, why.reason);
		fault_next(fault, "Copy manifest.json from the election officer again.");
	} else if (memcmp(wanted, s->manifest->election_id, sizeof(wanted)) != 0) {
		st = fault_set(fault, ST_ELECTION, "%s is not the election with that fingerprint", path);
		fault_why(fault, "Voters would vote in an election that is not the one on the poster.");
		fault_next(fault, "Compare the fingerprint with the poster, and copy the right "
		           "manifest.json.");
	} else if (!manifest_is_remote(s->manifest)) {
		st = fault_set(fault, ST_CONFIG, "the election in %s does not allow remote voting", path);
		fault_why(fault, "The trustees must sign for remote voting, and this manifest has no "
		          "\"remote\".");
		fault_next(fault, "Use kiosks, or ask the election officer to define a new election that "
		           "names this gateway.");
	}
	free(bytes);
	return st;
}

static enum status make_folder(struct gateway_settings *s, struct fault *fault)
{
	const char *data = conf_path(&s->conf, "gateway", "data");
	enum status st = file_make_folder(data, FILE_PRIVATE);

	if (st == ST_OK || st == ST_EXISTS)
		st = gateway_folder(s->folder, sizeof(s->folder), &s->conf, s->manifest->election_id);
	if (st == ST_OK)
		st = file_make_folder(s->folder, FILE_PRIVATE);
	if (st == ST_OK || st == ST_EXISTS)
		return ST_OK;
	(void)fault_set(fault, st, "the folder %s cannot be made: %s", data, fault_reason(st));
	fault_next(fault, "Check the folder's owner and the disk.");
	return st;
}

static enum status load(struct gateway_settings *s, const char *path, struct fault *fault)
{
	enum status st;

	conf_init(&s->conf, GATEWAY_KEYS);
	if ((st = conf_load(&s->conf, path, fault)) != ST_OK)
		return st;
	s->number = (uint16_t)conf_number(&s->conf, "gateway", "number");
	s->may_discard = conf_number(&s->conf, "gateway", "discard_waiting") != 0;
	s->is_cancelled = conf_number(&s->conf, "gateway", "cancelled") != 0;
	s->address = conf_text(&s->conf, "http", "bind");
	s->port = (uint16_t)conf_number(&s->conf, "http", "port");
	s->socket = conf_path(&s->conf, "http", "socket");
	s->status_folder = conf_path(&s->conf, "http", "status");
	s->result_folder = conf_path(&s->conf, "http", "result");
	s->metrics = conf_path(&s->conf, "log", "metrics");
	s->public_folder = conf_path(&s->conf, "trustees", "public");
	s->inbox = conf_path(&s->conf, "trustees", "inbox");
	if (s->public_folder[0] != '\0' && !file_is_there(conf_path(&s->conf, "gateway", "manifest")))
		return ST_OK;
	if ((st = load_manifest(s, fault)) != ST_OK ||
	    (st = office_key(&s->key, conf_path(&s->conf, "gateway", "key"), KEYFILE_KIOSK,
	                     conf_path(&s->conf, "gateway", "passphrase_file"), fault)) != ST_OK)
		return st;
	return make_folder(s, fault);
}

enum status gateway_settings_load(struct gateway_settings **out, const char *path,
                                  struct fault *fault)
{
	enum status st;

	if ((*out = alloc_zero(1, sizeof(**out))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory");
	if ((st = load(*out, path, fault)) != ST_OK) {
		gateway_settings_free(*out);
		*out = NULL;
	}
	return st;
}

void gateway_settings_free(struct gateway_settings *s)
{
	if (s == NULL)
		return;
	office_forget(s->key);
	manifest_free(s->manifest);
	conf_free(&s->conf);
	free(s);
}
