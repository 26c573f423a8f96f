/*
 * gateway_conf.c: the keys of gateway.ini, and the layout of its data folder (gateway_conf.h).
 */
#include "common/office/gateway_conf.h"

#include "common/base/file.h"
#include "common/text/hex.h"

enum { FOLDER_ID_BYTES = 8 };

const struct conf_key GATEWAY_KEYS[] = {
	{ "gateway", "number", CONF_NUMBER, NULL, 0, LIMIT_KIOSKS - 1,
	  "the number under which the election officer admitted this gateway" },
	{ "gateway", "manifest", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES, "the election: manifest.json" },
	{ "gateway", "fingerprint", CONF_TEXT, NULL, 64, 120, "of the election, from the poster" },
	{ "gateway", "key", CONF_PATH, "gateway.key", 1, LIMIT_PATH_BYTES, "the encrypted key file" },
	{ "gateway", "passphrase_file", CONF_PATH, "passphrase", 1, LIMIT_PATH_BYTES,
	  "a file with the key's passphrase" },
	{ "gateway", "data", CONF_PATH, "data", 1, LIMIT_PATH_BYTES,
	  "a folder for waiting ballots and closing reports" },
	{ "gateway", "discard_waiting", CONF_NUMBER, "0", 0, 1,
	  "1: move on to the next election even if ballots of this one are waiting" },
	{ "gateway", "cancelled", CONF_NUMBER, "0", 0, 1,
	  "1: refuse ballots, and tell voters that the election is cancelled" },
	{ "http", "bind", CONF_TEXT, "127.0.0.1", 1, 64, "the IP address to listen on" },
	{ "http", "port", CONF_NUMBER, "8440", 0, 65535, "the port to listen on; 0: any free one" },
	{ "http", "socket", CONF_PATH, "", 0, LIMIT_PATH_BYTES,
	  "a Unix socket to listen on, in place of the address and the port" },
	{ "http", "status", CONF_PATH, "", 0, LIMIT_PATH_BYTES, "a folder to serve at /status/" },
	{ "http", "result", CONF_PATH, "", 0, LIMIT_PATH_BYTES, "a folder to serve at /result/" },
	{ "trustees", "public", CONF_PATH, "", 0, LIMIT_PATH_BYTES,
	  "the folder in which `kalpis online` publishes files for trustees" },
	{ "trustees", "inbox", CONF_PATH, "inbox", 1, LIMIT_PATH_BYTES,
	  "a folder for the trustees' uploads" },
	{ "log", "metrics", CONF_PATH, "", 0, LIMIT_PATH_BYTES,
	  "a file for Prometheus metrics, written every 15 seconds" },
	{ NULL, NULL, CONF_TEXT, NULL, 0, 0, NULL }
};

enum status gateway_folder(char *out, size_t cap, const struct conf *c,
                           const uint8_t election_id[32])
{
	char name[2 * FOLDER_ID_BYTES + 1];

	hex_encode(name, election_id, FOLDER_ID_BYTES);
	return file_join(out, cap, conf_path(c, "gateway", "data"), name);
}
