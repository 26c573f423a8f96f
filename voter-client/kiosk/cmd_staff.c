/*
 * cmd_staff.c: the commands `pin` and `events`, for those who maintain a kiosk.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/clock.h"
#include "common/office/office.h"
#include "common/print/roll_width.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/booth/events.h"
#include "voter-client/kiosk/device_key.h"
#include "voter-client/kiosk/kiosk_conf.h"
#include "voter-client/kiosk/printer/print_job.h"
#include "voter-client/kiosk/staff/pin.h"

#include <stdio.h>

/* --- the event log ---------------------------------------------------------------------------- */

/* The log holds no secret, so the kiosk's key is not decrypted. */
static enum status export_events(const struct conf *conf, struct fault *fault)
{
	const char *path = conf_path(conf, "kiosk", "events");
	uint8_t election_id[32];
	struct events_device d = { .election_id = election_id, .now_s = clock_unix_s(),
	                           .kiosk = (unsigned int)conf_number(conf, "kiosk", "number") };
	enum status st = office_fingerprint(election_id, conf_text(conf, "kiosk", "fingerprint"),
	                                    fault);

	if (st != ST_OK)
		return st;
	if (path[0] == '\0') {
		(void)fault_set(fault, ST_CONFIG, "%s does not specify an event log", kiosk_opt.config);
		fault_next(fault, "Add a line such as: events = events.log");
		return ST_CONFIG;
	}
	return events_export(stdout, path, &d, fault);
}

int run_events(void)
{
	struct fault fault = { 0 };
	struct conf conf;
	enum status st;

	conf_init(&conf, kiosk_keys);
	if ((st = conf_load(&conf, kiosk_opt.config, &fault)) == ST_OK)
		st = export_events(&conf, &fault);
	conf_free(&conf);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- the PIN ---------------------------------------------------------------------------------- */

static enum status print_card(const struct passphrase *code, struct fault *fault)
{
	static struct sheet sheet;   /* wiped below */
	const struct printer_config c = { .device = kiosk_opt.card, .width = ROLL_WIDTH_USUAL,
	                                  .speed = 115200 };
	enum status st;

	sheet_add(&sheet, "head", "Poll worker");
	sheet_add(&sheet, "text", "This card opens the staff screen of a kiosk. Do not lose it.");
	sheet_add(&sheet, "code", "%.*s", (int)code->len, code->text);
	sheet_add(&sheet, "number", "%.*s", (int)code->len, code->text);
	st = print_job_print(&c, &sheet, fault);
	mem_wipe(&sheet, sizeof(sheet));
	if (st != ST_IO)
		return st;
	(void)fault_set(fault, ST_IO, "the card could not be printed");
	fault_next(fault, "Check the printer's paper, and try again. The PIN has not changed.");
	return ST_IO;
}

enum status kiosk_ask_pin(struct passphrase *pin, struct fault *fault)
{
	const char *flaw;
	enum status st;

	st = kiosk_opt.passphrase_file == NULL ?
	     passphrase_ask(pin, fault_word(WORDS("New PIN of the poll workers: ")), 1) :
	     passphrase_file(pin, kiosk_opt.passphrase_file);
	if (st != ST_OK)
		return fault_set(fault, st, "there is no PIN: %s", fault_reason(st));
	flaw = pin_flaw(pin->text, pin->len);
	if (flaw == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "this PIN cannot be used: %s", fault_word(flaw));
	fault_next(fault, "Choose six random digits.");
	return ST_FORMAT;
}

static enum status make_pin(struct passphrase *pin, struct fault *fault)
{
	enum status st;

	if (kiosk_opt.card == NULL) {   /* no printer was named for a PIN card */
		st = kiosk_ask_pin(pin, fault);
	} else {
		passphrase_make(pin);
		st = print_card(pin, fault);
	}
	return st == ST_OK ? pin_write(kiosk_opt.out, pin->text, pin->len, fault) : st;
}

int run_pin(void)
{
	struct fault fault = { 0 };
	struct passphrase *pin = mem_secret_alloc(sizeof(*pin));
	enum status st;

	if (pin == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
		return cli_fault(&fault);
	}
	st = make_pin(pin, &fault);
	mem_secret_free(pin);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("pin=%s\n", kiosk_opt.out);
	cli_say("Next: add it to kiosk.ini: staff_pin = FILE");
	return cli_done(CLI_YES);
}

/* The command `keygen`, which creates the kiosk's keys and a public-key file for the officer. */

int run_keygen(void)
{
	char public_path[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };

	if (device_key_make(public_path, kiosk_opt.out, "kiosk", kiosk_opt.passphrase_file, &fault) !=
	    ST_OK)
		return cli_fault(&fault);
	cli_say("Next: give %s to the election officer, who registers this kiosk under a number "
	        "(tally-officer device).",
	        public_path);
	return cli_done(CLI_YES);
}
