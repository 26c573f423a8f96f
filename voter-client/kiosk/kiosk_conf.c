/*
 * kiosk_conf.c: the table of its keys, and the files that they name, opened and compared.
 */
#include "voter-client/kiosk/kiosk_conf.h"

#include "common/audit/cache.h"
#include "common/ballot/slip_code.h"
#include "common/desk/kept_words.h"
#include "common/office/office.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRIES = 3 };                /* early in the morning */

static const char TERMINAL[] = "/dev/tty", NOWHERE[] = "/dev/null";

const struct conf_key kiosk_keys[] = {
	{ "kiosk", "number", CONF_NUMBER, NULL, 0, LIMIT_KIOSKS - 1,
	  "the kiosk's number, as the officer registered it" },
	{ "kiosk", "manifest", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES, "the election: manifest.json" },
	{ "kiosk", "fingerprint", CONF_TEXT, NULL, 64, 120, "of the election, from the poster" },
	{ "kiosk", "key", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES, "the sealed key file: kiosk.key" },
	{ "kiosk", "passphrase_file", CONF_PATH, TERMINAL, 1, LIMIT_PATH_BYTES,
	  "a file whose one line opens the key; asked for on the terminal when left out" },
	{ "kiosk", "spool", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES,
	  "a folder for what must not be forgotten" },
	{ "kiosk", "receipts", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES,
	  "a folder for receipts and opened tests" },
	{ "kiosk", "slips", CONF_PATH, NULL, 1, LIMIT_PATH_BYTES, "a folder for slips" },
	{ "kiosk", "card", CONF_TEXT, "fingerprint", 4, 11,
	  "what stands on voting cards besides the code, to compare: fingerprint, or none" },
	{ "kiosk", "meeting", CONF_NUMBER, "0", 0, 1,
	  "1 at a meeting: the screens then speak of the chair instead of poll workers" },
	{ "kiosk", "language", CONF_TEXT, "", 0, LIMIT_LANGUAGE_BYTES,
	  "in which each voter begins; the election's first when left out" },
	{ "kiosk", "idle_s", CONF_NUMBER, "180", 120, 300,
	  "seconds without a key until \"Are you still voting?\"" },
	{ "kiosk", "warn_s", CONF_NUMBER, "45", 20, 45,
	  "seconds from there until everything is cleared" },
	{ "kiosk", "printer", CONF_TEXT, "", 0, LIMIT_PATH_BYTES,
	  "the printer of slips, as voter-printer(1) names it; none when left out" },
	{ "kiosk", "printer_width", CONF_NUMBER, "512", 320, 832,
	  "dots that a receipt printer sets side by side" },
	{ "kiosk", "printer_speed", CONF_NUMBER, "115200", 9600, 115200, "of a serial line" },
	{ "kiosk", "tested_cutter", CONF_TEXT, "", 0, LIMIT_PATH_BYTES,
	  "the same as printer, once somebody has seen it cut two pieces apart" },
	{ "kiosk", "page", CONF_TEXT, "", 0, SLIP_PAGE_MAX,
	  "the address of the election's public page, for the QR codes on slips" },
	{ "kiosk", "events", CONF_PATH, "", 0, LIMIT_PATH_BYTES,
	  "a file for the event log; none when left out" },
	{ "kiosk", "staff_pin", CONF_PATH, "", 0, LIMIT_PATH_BYTES,
	  "what `voter-client pin` made: opens the staff screen; there is none when left out" },
	{ "voice", "card", CONF_TEXT, "default", 1, 120,
	  "where sound goes, as ALSA names it; none: this kiosk does not speak" },
	{ "voice", "recordings", CONF_PATH, "recordings", 1, LIMIT_PATH_BYTES,
	  "a folder with recordings of names and sentences, which are played where there is one" },
	{ "voice", "speed", CONF_NUMBER, "4", 1, SETTING_SPEEDS,
	  "how fast each voter's voice begins, from 1" },
	{ "voice", "volume", CONF_NUMBER, "4", 1, SETTING_VOLUMES,
	  "how loud each voter's voice begins, from 1" },
	{ "voice", "written", CONF_PATH, NOWHERE, 1, LIMIT_PATH_BYTES,
	  "only in a rehearsal: a file to which everything that is said is written" },
	{ NULL, NULL, CONF_TEXT, NULL, 0, 0, NULL }
};

static enum status load_manifest(struct kiosk *k, struct fault *fault)
{
	const char *path = conf_path(&k->conf, "kiosk", "manifest");
	struct refusal why = { "", "", 0 };
	uint8_t wanted[32];
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if ((st = office_fingerprint(wanted, conf_text(&k->conf, "kiosk", "fingerprint"),
	                             fault)) != ST_OK ||
	    (st = office_read(&bytes, &len, path, LIMIT_MANIFEST_BYTES, fault)) != ST_OK)
		return st;
	if ((st = manifest_load(&k->manifest, &why, bytes, len)) != ST_OK) {
		(void)fault_set(fault, st, "%s is not a manifest: %s %s", path, why.path, why.reason);
		fault_next(fault, "Copy manifest.json from the election officer again.");
	} else if (memcmp(wanted, k->manifest->election_id, sizeof(wanted)) != 0) {
		st = fault_set(fault, ST_ELECTION, "%s is not the election with that fingerprint", path);
		fault_why(fault, "Voters would vote in an election that is not the one on the poster.");
		fault_next(fault, "Compare the fingerprint with the poster, and copy the right "
		           "manifest.json.");
	}
	free(bytes);
	return st;
}

static enum status choose_card(struct kiosk *k, struct fault *fault)
{
	const char *card = conf_text(&k->conf, "kiosk", "card");

	k->session.has_no_print = strcmp(card, "none") == 0;
	if (k->session.has_no_print || strcmp(card, "fingerprint") == 0)
		return ST_OK;
	(void)fault_set(fault, ST_CONFIG, "%s: \"%s\" must be fingerprint or none",
	                conf_origin(&k->conf, "kiosk", "card"), card);
	fault_next(fault, "If the cards have a fingerprint, remove this line.");
	return ST_CONFIG;
}

static enum status choose_language(struct kiosk *k, struct fault *fault)
{
	const char *language = conf_text(&k->conf, "kiosk", "language");
	uint16_t i = language[0] == '\0' ? 0 : manifest_find_language(k->manifest, language);

	if (i == MANIFEST_NONE) {
		(void)fault_set(fault, ST_CONFIG, "%s: the election has no language \"%s\"",
		                conf_origin(&k->conf, "kiosk", "language"), language);
		fault_next(fault, "Choose a language from the manifest, such as %s.",
		           k->manifest->languages[0]);
		return ST_CONFIG;
	}
	k->session.first.language = i;
	return ST_OK;
}

/* What a voter hears tells their choices, so no election may keep it. */
static enum status choose_voice(struct kiosk *k, struct fault *fault)
{
	const char *card = conf_text(&k->conf, "voice", "card");
	const char *written = conf_path(&k->conf, "voice", "written");
	bool is_kept = strcmp(written, NOWHERE) != 0 || strstr(card, "file") != NULL ||
	               strstr(card, "tee") != NULL;

	if (is_kept && !k->manifest->rehearsal) {
		(void)fault_set(fault, ST_CONFIG, "%s: the spoken ballot would be written to a file",
		                conf_origin(&k->conf, "voice", strcmp(written, NOWHERE) != 0 ? "written" :
		                                                                               "card"));
		fault_why(fault, "That file would reveal the voters' choices.");
		fault_next(fault, "Remove the line.  It is allowed only in a rehearsal.");
		return ST_CONFIG;
	}
	k->voice = (struct voice_config){
		.manifest = k->manifest, .card = strcmp(card, "none") == 0 ? NULL : card,
		.recordings = conf_path(&k->conf, "voice", "recordings"),
		.written = strcmp(written, NOWHERE) == 0 ? NULL : written,
	};
	k->session.first.speed = (uint8_t)(conf_number(&k->conf, "voice", "speed") - 1);
	k->session.first.volume = (uint8_t)(conf_number(&k->conf, "voice", "volume") - 1);
	return ST_OK;
}

struct printer_config kiosk_printer(const struct conf *conf)
{
	const char *device = conf_text(conf, "kiosk", "printer");

	return (struct printer_config){
		.device = device,
		.width = (unsigned int)conf_number(conf, "kiosk", "printer_width"),
		.speed = (unsigned int)conf_number(conf, "kiosk", "printer_speed"),
		.cuts_fully = device[0] != '\0' &&
		              strcmp(device, conf_text(conf, "kiosk", "tested_cutter")) == 0,
	};
}

enum status kiosk_read(struct kiosk *k, const char *path, struct fault *fault)
{
	enum status st;

	memset(k, 0, sizeof(*k));
	conf_init(&k->conf, kiosk_keys);
	if ((st = conf_load(&k->conf, path, fault)) != ST_OK ||
	    (st = load_manifest(k, fault)) != ST_OK)
		return st;
	k->session = (struct session_config){
		.manifest = k->manifest,
		.kiosk = (uint16_t)conf_number(&k->conf, "kiosk", "number"),
		.idle_ms = (uint32_t)conf_number(&k->conf, "kiosk", "idle_s") * 1000,
		.warn_ms = (uint32_t)conf_number(&k->conf, "kiosk", "warn_s") * 1000,
		.patience_ms = SESSION_PATIENCE_MS, .end_ms = SESSION_END_MS,
		.first = { .size = SIZE_MIDDLE, .speed = SETTING_SPEEDS / 2,
		           .volume = SETTING_VOLUMES / 2 },
	};
	k->spool = conf_path(&k->conf, "kiosk", "spool");
	k->receipts = conf_path(&k->conf, "kiosk", "receipts");
	k->slips = conf_path(&k->conf, "kiosk", "slips");
	k->page = conf_text(&k->conf, "kiosk", "page");
	if (k->page[0] == '\0')
		k->page = website_find(k->website, k->manifest->details.description.in[0]);
	k->events = conf_path(&k->conf, "kiosk", "events");
	k->staff_pin = conf_path(&k->conf, "kiosk", "staff_pin");
	k->printer = kiosk_printer(&k->conf);
	if ((st = choose_card(k, fault)) != ST_OK)
		return st;
	k->session.is_meeting = conf_number(&k->conf, "kiosk", "meeting") == 1;
	k->session.prints_nothing = k->printer.device[0] == '\0';
	k->session.page = k->page;
	if ((st = choose_voice(k, fault)) != ST_OK)
		return st;
	return choose_language(k, fault);
}

/* In a hall, the window keeps the words for the next vote.  This program, which goes on to read
 * what voters type, gives them up. */
static void pass_on_words(const struct kiosk *k, const struct passphrase *words)
{
	kept_words_forget();
	if (words != NULL && k->manifest->hall.is_set)
		kept_words_put(words, KEPT_FOR_NEXT_VOTE, NULL);
	kept_words_return();
}

/* The words that were typed when the key was made serve for one start. */
static bool open_with_kept_words(struct kiosk *k)
{
	struct passphrase *words = mem_secret_alloc(sizeof(*words));
	struct keyfile *key = mem_secret_alloc(sizeof(*key));
	const bool is_open = words != NULL && key != NULL &&
	                     kept_words_get(words, KEPT_FOR_KIOSK, NULL) &&
	                     keyfile_load(key, conf_path(&k->conf, "kiosk", "key"), KEYFILE_KIOSK,
	                                  words) == ST_OK;

	if (is_open)
		pass_on_words(k, words);
	mem_secret_free(words);
	if (is_open)
		k->key = key;
	else
		mem_secret_free(key);
	return is_open;
}

enum status kiosk_load(struct kiosk *k, const char *path, struct fault *fault)
{
	enum status st = kiosk_read(k, path, fault);
	struct passphrase *words = NULL;
	const char *passphrase;
	bool is_typed;

	if (st != ST_OK)
		return st;
	if (cache_folder(k->memory) != ST_OK)
		k->memory[0] = '\0';
	if (open_with_kept_words(k))
		return ST_OK;
	passphrase = conf_path(&k->conf, "kiosk", "passphrase_file");
	is_typed = strcmp(passphrase, TERMINAL) == 0;
	for (unsigned int i = 1; i <= TRIES; i++) {
		st = office_key_with(&k->key, &words, conf_path(&k->conf, "kiosk", "key"), KEYFILE_KIOSK,
		                     is_typed ? NULL : passphrase, fault);
		if (st != ST_SEAL || !is_typed)
			break;
		if (i < TRIES)
			(void)fprintf(stderr, "%s\n",
			              words_in(words_locale(), "That passphrase is wrong. Check "
			                                       "the paper, and type it once more."));
	}
	pass_on_words(k, words);
	office_forget(words);
	return st;
}

void kiosk_unload(struct kiosk *k)
{
	office_forget(k->key);
	manifest_free(k->manifest);
	conf_free(&k->conf);
	memset(k, 0, sizeof(*k));
}
