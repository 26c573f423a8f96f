/*
 * cmd_guided.c: the guided workflow for poll workers: it sets the kiosk up from the election's USB
 * drive or under `kalpis join`, and on election day starts and closes it.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/file.h"
#include "common/desk/checks.h"
#include "common/desk/data_home.h"
#include "common/desk/image.h"
#include "common/desk/keyring.h"
#include "common/desk/talk.h"
#include "common/member/role_program.h"
#include "common/office/legible.h"
#include "common/prompt/answer.h"
#include "common/prompt/frame.h"
#include "common/prompt/platform.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/transport/network/comparison.h"
#include "common/wire/pubfile.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/printer/print_job.h"
#include "voter-client/kiosk/printer_conf.h"
#include "voter-client/kiosk/staff/pin.h"

#include <stdio.h>

enum { DAY_S = 86400 };

static enum status path_of(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                           const char *end)
{
	int len = snprintf(out, LIMIT_PATH_BYTES, "%s/machine-%u.%s", d->home, d->me.number, end);

	return len < 0 || len >= LIMIT_PATH_BYTES ? ST_LIMIT : ST_OK;
}

static bool is_gateway(const struct workspace *d)
{
	return d->transport.is_network && people_is_gateway(&d->me);
}

/* A gateway restarts unattended, so its random passphrase is stored beside its key. */
static enum status make_gateway_key(struct keyring *s, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = path_of(path, s->workspace, "pass");

	(void)remove(s->path);   /* an interrupted run may have left one, which was never sent */
	passphrase_make_key(s->words);
	if (st == ST_OK)
		st = file_write(path, s->words->text, s->words->len, FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? keyring_second_key(s, fault) :
	       fault_set(fault, st, "%s cannot be written", path);
}

static enum status write_files(const struct workspace *d, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], text[1024], print[65];
	unsigned int n = d->me.number;
	int len;
	enum status st;

	hex_encode(print, d->manifest->election_id, 32);
	len = snprintf(text, sizeof(text),
	               "[kiosk]\nnumber = %u\nmanifest = machine-%u.json\nfingerprint = %s\n"
	               "key = machine-%u.key\nspool = machine-%u.spool\n"
	               "receipts = machine-%u.receipts\nslips = machine-%u.slips\n", n - 1, n, print, n,
	               n, n, n);
	if (is_gateway(d))
		len = snprintf(text, sizeof(text), "[gateway]\nnumber = %u\nmanifest = machine-%u.json\n"
		               "fingerprint = %s\nkey = machine-%u.key\n"
		               "passphrase_file = machine-%u.pass\n", n - 1, n, print, n, n);
	if ((st = path_of(path, d, "json")) == ST_OK &&
	    (st = file_write(path, d->manifest->bytes, d->manifest->len, FILE_REPLACE,
	                     FILE_PUBLIC)) == ST_OK && (st = path_of(path, d, "ini")) == ST_OK &&
	    !file_is_there(path))
		st = file_write(path, text, (size_t)len, FILE_NEW, FILE_PUBLIC);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the machine's files cannot be written in %s",
	                                       d->home);
}

/* Finds this machine's number: the one for which it has a key, or else the next unused number of
 * its location.  A machine that was replaced keeps its number. */
static enum status find_number(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	unsigned int first = d->me.number, n;
	struct params_device known;
	enum status st = ST_OK;

	for (n = first; n <= UINT8_MAX && st == ST_OK; n += PEOPLE_MACHINES) {
		d->me.number = (uint8_t)n;
		if ((st = keyring_take(s, fault)) == ST_OK && keyring_has_key(s))
			return ST_OK;
	}
	for (n = first; d->has_chain && election_device(d->audit.election, n - 1, &known) == ST_OK;)
		if ((n += PEOPLE_MACHINES) > UINT8_MAX)
			return fault_set(fault, ST_LIMIT, "too many replacement machines have been set up for "
			                 "this location");
	d->me.number = (uint8_t)n;
	return st == ST_OK ? keyring_take(s, fault) : st;
}

/* `kalpis join` starts a machine that is not admitted only if its public keys were not sent. */
static bool is_new(const struct keyring *s)
{
	const struct workspace *d = s->workspace;
	struct params_device known;

	return turn_takes_machines(d) &&
	       (!keyring_has_key(s) || turn_awaits(d, &d->me) ||
	        (d->transport.is_network &&
	         election_device(d->audit.election, d->me.number - 1U, &known) != ST_OK));
}

/* Reuses the printer of an earlier election, unless it is offline: a missing printer would put the
 * kiosk out of service. */
static void say_printer(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES], home[LIMIT_PATH_BYTES], device[LIMIT_PATH_BYTES];
	struct printer_config c;
	struct fault fault;

	if (path_of(path, d, "ini") == ST_OK &&
	    data_home_find(home, kiosk_opt.flow.home, &fault) == ST_OK &&
	    printer_conf_known(&c, device, path, home, false) &&
	    print_job_status(&c) != PRINTER_OFFLINE && printer_conf_write(path, &c, &fault) == ST_OK)
		talk_say(TALK_OK, "A printer for the voters' slips is already set up. To test it or choose "
		         "another, run the same command again.");
	else
		talk_say(TALK_PLAIN, "If you have a printer for the voters' slips, plug it in and run the "
		         "same command again.");
}

/* Without this, the organiser could run a look-alike election on the machine. */
static enum status compare_code(const struct workspace *d, struct fault *fault)
{
	enum status st;

	talk_say(TALK_PLAIN,
	         "First check that this is the trustees' election. Ask a trustee other "
	         "than the organiser to type code on their screen, and compare all 24 words:");
	st = comparison_ask(d->manifest->election_id, &role_program_files()->roster);
	if (st != ST_CONFLICT)
		return st;
	(void)fault_set(fault, st, "this machine has been given another election than the trustees");
	fault_next(fault, "Do not let anybody vote on it. Tell the trustees at once.");
	return st;
}

/* Creates or opens the machine's key, writes its configuration, and puts its public keys on the USB
 * drive. The key's passphrase of five words is kept in an envelope until election day. */
static enum status set_up(struct keyring *s, struct fault *fault)
{
	struct pubfile pub;
	char text[PUBFILE_TEXT_MAX];
	size_t len;
	enum status st;

	if (checks_kiosk(&s->workspace->transport, KIOSK_COMPARES_CODE) && !is_gateway(s->workspace) &&
	    (st = compare_code(s->workspace, fault)) != ST_OK)
		return st;
	if (is_gateway(s->workspace))
		st = make_gateway_key(s, fault);
	else if (keyring_has_key(s))
		st = keyring_open(s, "To go on, type the five secret words of this machine.", fault);
	else
		st = keyring_new_key(s, NULL, fault);
	if (st != ST_OK || (st = write_files(s->workspace, fault)) != ST_OK)
		return st;
	if ((st = pubfile_of(&pub, s->key)) != ST_OK ||
	    (st = pubfile_format(&pub, text, sizeof(text), &len)) != ST_OK)
		return fault_set(fault, st, "the public keys cannot be written");
	if ((st = workspace_add(s->workspace, WORKFLOW_FILE_MACHINE, text, len, fault)) == ST_OK &&
	    !is_gateway(s->workspace)) {
		talk_say(TALK_OK, "The key for this voting machine has been made.");
		talk_say(
			TALK_PLAIN,
			s->workspace->transport.is_network ?
				WORDS("Put the paper into an envelope. You need it whenever this machine has been "
		              "restarted.") :
				WORDS("Put the paper into an envelope. You need it on the morning of the "
		              "election."));
		if (s->workspace->transport.is_network) /* it shows the menu once the machine is approved */
			return ST_OK;
		say_printer(s->workspace);
		talk_say(TALK_PLAIN, "The staff screen shows poll workers whether this machine is ready. "
		         "It needs a PIN: to set one, run the same command again.");
		if (s->workspace->params->phase == PHASE_OPEN)
			talk_say(TALK_PLAIN, "The election officer must now approve this machine, and the USB "
			         "drive must be taken to a server. Then run the same command again.");
	}
	return st;
}

/* Stores the PIN, and names it in a drop-in file of the machine's configuration. */
static enum status save_pin(const struct workspace *d, const struct passphrase *pin,
                            struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], text[64];
	const int len = snprintf(text, sizeof(text), "[kiosk]\nstaff_pin = ../machine-%u.pin\n",
	                         d->me.number);
	enum status st = path_of(path, d, "pin");

	if (st == ST_OK && (st = pin_write(path, pin->text, pin->len, fault)) != ST_OK)
		return st;
	if (st == ST_OK && (st = path_of(path, d, "d")) == ST_OK && !file_is_folder(path))
		st = file_make_folder(path, FILE_PUBLIC);
	if (st == ST_OK && (st = path_of(path, d, "d/staff.ini")) == ST_OK)
		st = file_write(path, text, (size_t)len, FILE_REPLACE, FILE_PUBLIC);
	if (st != ST_OK)
		return fault_set(fault, st, "the machine's files cannot be written in %s", d->home);
	talk_say(TALK_OK, "The PIN is set. To open the staff screen, press F1 on the start screen.");
	return ST_OK;
}

static enum status set_pin(struct keyring *s, struct fault *fault)
{
	struct passphrase *pin = mem_secret_alloc(sizeof(*pin));
	enum status st;

	if (pin == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	st = keyring_open_kept(s, KEPT_FOR_KIOSK, NULL) ?
	         ST_OK :
	         keyring_open(s, "To go on, type the five secret words of this machine.", fault);
	if (st == ST_OK) {
		role_program_release();
		frame_take_terminal();
		talk_say(TALK_PLAIN, "Choose six random digits.");
		st = kiosk_ask_pin(pin, fault);
		frame_return_terminal();
		if (kiosk_opt.member != NULL)
			role_program_observe();
	}
	if (st == ST_OK)
		st = save_pin(s->workspace, pin, fault);
	mem_secret_free(pin);
	return st;
}

enum { START = 1, PRINTER = 2, PIN = 3 };   /* answers to the menu of ask_day */

/* The image has no other screen than the kernel's console. */
static void warn_of_letters(const struct manifest *m)
{
	struct legible_gap gap;

	if (!platform()->has_desktop && !legible_check(&gap, m, legible_on_console, NULL))
		talk_say(TALK_STOP,
		         "This screen has only Latin, Greek and Cyrillic letters, so voters cannot read "
		         "\"%s\". For this ballot, use a computer with Debian's desktop.",
		         gap.text);
}

/* On the image, only a poll worker can leave the voting screen, so a PIN comes first. */
static enum status lock_image(struct keyring *s, const char *config, struct fault *fault)
{
	char pin[LIMIT_PATH_BYTES];
	enum status st = path_of(pin, s->workspace, "d/staff.ini");

	if (st == ST_OK && !file_is_there(pin)) {
		talk_say(TALK_PLAIN, "Once it has started, this machine is locked. Poll workers need a PIN "
		                     "to unlock it.");
		st = set_pin(s, fault);
	}
	return st == ST_OK ? image_lock(config, fault) : st;
}

/* hall.md 1.4.  The printer of the meeting's earlier vote is taken over. */
static bool lacks_printer(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES], home[LIMIT_PATH_BYTES], device[LIMIT_PATH_BYTES];
	struct printer_config c;
	struct fault fault;

	if (!d->manifest->hall.has_paper_record ||
	    (path_of(path, d, "ini") == ST_OK &&
	     data_home_find(home, kiosk_opt.flow.home, &fault) == ST_OK &&
	     printer_conf_known(&c, device, path, home, d->manifest->previous.number != 0) &&
	     printer_suits_paper_record(&c) && printer_conf_write(path, &c, &fault) == ST_OK))
		return false;
	talk_say(TALK_STOP, "This election has a paper record, so this machine needs a receipt printer "
	                    "with a cutter, on a USB or serial cable. Plug it in, and test it before "
	                    "you start.");
	return true;
}

/* A machine that has served an earlier vote starts by itself, but only once in each. */
static bool follows_on(const struct keyring *s)
{
	const struct workspace *d = s->workspace;
	char spool[LIMIT_PATH_BYTES];

	if (!d->has_chain || d->manifest->previous.number == 0 || path_of(spool, d, "spool") != ST_OK ||
	    file_is_there(spool) || !kept_words_get(s->words, KEPT_FOR_NEXT_VOTE, NULL))
		return false;
	kept_words_put(s->words, KEPT_FOR_KIOSK, NULL);
	return true;
}

static enum status ask_day(const struct keyring *s, unsigned int *what)
{
	const struct workspace *d = s->workspace;
	const bool asks_for_words = !kept_words_are_for(KEPT_FOR_KIOSK, NULL);
	char ignored[TALK_LINE];
	enum status st;

	if (!d->has_chain || d->params->phase < PHASE_ENROL) {
		talk_say(TALK_OK, "There is nothing for you to do now.");
		return ST_OK;
	}
	if (follows_on(s) && !lacks_printer(d)) {
		*what = START;
		return ST_OK;
	}
	if (image_is_locked()) /* the menu below would let a voter set a new PIN */
		return ST_OK;
	talk_say(TALK_OK, "This voting machine is set up, but takes no votes until you start it. It "
	         "will close automatically when the polls close.");
	warn_of_letters(d->manifest);
	if (asks_for_words)
		talk_say(TALK_PLAIN, "The machine's secret words are in your envelope. Type them when you "
		                     "are asked for a passphrase.");
	if (asks_for_words && d->transport.is_network && turn_takes_machines(d))
		talk_say(TALK_PLAIN, "If they are lost, this machine needs a new invitation. For that, the "
		                     "organiser types: invite");
	(void)lacks_printer(d); /* it says so before the question, too */
	do
		st = answer_menu(what, ignored,
		                 "To start it, type [start]. To set up its printer, "
		                 "type [printer]. To set the PIN of the staff screen, type [pin]. "
		                 "To do this later, just press Enter");
	while (st == ST_OK && *what == START && lacks_printer(d));
	return st;
}

int run_stick(void)
{
	static const enum person_role roles[] = { PERSON_MACHINE, 0 };
	static char config[LIMIT_PATH_BYTES], place[TALK_LINE];
	unsigned int what = 0;
	struct fault fault = { 0 };
	struct keyring s;
	enum status st;
	int code;

	talk_begin();
	kiosk_opt.flow.can_be_without = true;
	st = keyring_begin(&s, &kiosk_opt.flow, &fault);

	if (st == ST_OK && (st = keyring_identify(&s, roles, &fault)) == ST_OK &&
	    (st = find_number(&s, &fault)) == ST_OK &&
	    (st = path_of(config, s.workspace, "ini")) == ST_OK)
		st = is_new(&s) ? set_up(&s, &fault) : ask_day(&s, &what);
	if (st == ST_OK && what == PIN)
		st = set_pin(&s, &fault);
	if (st == ST_OK && what == START && platform()->locks_kiosk)
		st = lock_image(&s, config, &fault);
	if (st == ST_OK && what == START)
		st = role_program_note_voting(&fault);
	if (st == ST_OK && bounded_printf(place, sizeof(place), "%s", s.workspace->me.name))
		kiosk_opt.place = place;
	code = keyring_end(&s, st, &fault);
	kiosk_opt.config = config;
	if (what == PRINTER && code == CLI_YES)
		code = run_printer();
	role_program_release();
	if (what != START || code != CLI_YES)
		return code;
	frame_take_terminal();
	kiosk_opt.day = true;
	kiosk_opt.speaks = true;
	kiosk_opt.wait_s = DAY_S;
	return run_serve();
}

int run_joined(void)
{
	struct fault fault = { 0 };

	talk_begin();
	if (role_program_load(&kiosk_opt.flow, kiosk_opt.member, PERSON_MACHINE, &fault) != ST_OK)
		return cli_fault(&fault);
	role_program_observe();
	return run_stick();
}

bool joined_send_report(const uint8_t *report, size_t len, unsigned int kiosk)
{
	struct fault fault = { 0 };
	struct workflow w = { .stays = false };
	const bool is_sent = role_program_load(&kiosk_opt.flow, kiosk_opt.member, PERSON_MACHINE,
	                                       &fault) == ST_OK &&
	                     workflow_begin(&w, &kiosk_opt.flow, &fault) == ST_OK &&
	                     file_set_add(&w.workspace.files, WORKFLOW_FILE_PROPOSAL, PERSON_MACHINE,
	                                  kiosk + 1, report, len) == ST_OK &&
	                     workspace_save(&w.workspace, &fault) == ST_OK;

	workspace_close(&w.workspace);
	return is_sent;
}
