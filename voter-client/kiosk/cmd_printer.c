/*
 * cmd_printer.c: the command `printer`, which finds a printer, tests it and saves it in the
 * configuration.  The user need not know device names.
 *
 * Invariant: a printer is saved only after it has printed a test slip, and its cutter counts as
 * tested only if a person has said that two pieces came out apart.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/desk/data_home.h"
#include "common/print/roll_width.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "crypto/rng.h"
#include "voter-client/kiosk/kiosk_conf.h"
#include "voter-client/kiosk/printer/print_job.h"
#include "voter-client/kiosk/printer/discover.h"
#include "voter-client/kiosk/printer_conf.h"

#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { USUAL_SPEED = 115200, TRIES = 5, DIGITS = 4 };

static bool begins(const char *text, const char *with)
{
	return strncmp(text, with, strlen(with)) == 0;
}

/* --- describing what was found ---------------------------------------------------------------- */

static void describe(char out[static TALK_LINE], const char *device)
{
	if (begins(device, "cups:"))
		(void)snprintf(out, TALK_LINE, talk_word("printer set up on this computer: %s"),
		               device + strlen("cups:"));
	else if (begins(device, "tcp:") || begins(device, "ipp"))
		(void)snprintf(out, TALK_LINE, talk_word("printer on the network: %s"), device);
	else if (strstr(device, "/usb/") != NULL)
		(void)snprintf(out, TALK_LINE, talk_word("receipt printer on a USB port: %s"), device);
	else
		(void)snprintf(out, TALK_LINE, talk_word("receipt printer on a serial port: %s"), device);
}

/* Tells the user how to join the group that may use the device. */
static void say_denied(const char *device)
{
	struct stat file;
	const struct group *group = stat(device, &file) == 0 ? getgrgid(file.st_gid) : NULL;
	const struct passwd *user = getpwuid(getuid());

	talk_say(TALK_STOP, "You do not have permission to use the printer port %s.", device);
	if (group != NULL && user != NULL)
		talk_say(TALK_PLAIN, "Type: sudo adduser %s %s", user->pw_name, group->gr_name);
	talk_say(TALK_PLAIN, "Then log out, log in again, and run the same command.");
}

static void say_silent(const char *device)
{
	talk_say(TALK_STOP,
	         "The printer at %s does not answer. Check its power, paper and cover. If those are "
	         "fine, this model cannot report its status, and you need another.",
	         device);
}

static void say_none(const struct discover *s, bool must_be_direct)
{
	if (s->len == 0)
		talk_say(TALK_STOP, "This machine has no printer.");
	for (size_t i = 0; i < s->len; i++) {
		const char *device = s->found[i].device;

		if (s->found[i].how == DISCOVER_DENIED)
			say_denied(device);
		else if (s->found[i].how == DISCOVER_BUSY)
			talk_say(TALK_STOP, "The printer at %s is in use. Stop the voting machine, and run the "
			         "same command again.", device);
		else
			say_silent(device);
	}
	talk_say(TALK_PLAIN, "For a receipt printer: plug it in, switch it on, load paper, and run the "
	         "same command again.");
	if (platform()->has_desktop && !must_be_direct)
		talk_say(TALK_PLAIN, "For an office printer: first add it in this computer's settings, "
		                     "under Printers.");
}

/* --- choosing -------------------------------------------------------------------------------- */

/* Asks for the address of a network printer, and tries raw TCP (most receipt printers), then
 * IPP. */
static enum status ask_network(const struct printer_config *c,
                               char device[static DISCOVER_DEVICE_BYTES])
{
	char line[TALK_LINE];
	enum status st = talk_ask(line, "If the printer has a network cable, type its address, such as "
	                          "192.168.1.20. To print the address, hold the feed button while you "
	                          "switch the printer on. Otherwise just press Enter");

	if (st != ST_OK || line[0] == '\0')
		return ST_NOT_FOUND;
	for (int i = 0; i < 2 && strpbrk(line, " /\t\"") == NULL; i++) {
		const char *port = strchr(line, ':') == NULL ? ":9100" : "";
		int n = i == 0 ? snprintf(device, DISCOVER_DEVICE_BYTES, "tcp:%s%s", line, port) :
		                 snprintf(device, DISCOVER_DEVICE_BYTES, "ipp://%s/ipp/print", line);

		if (n > 0 && n < DISCOVER_DEVICE_BYTES && print_job_status(c) != PRINTER_OFFLINE)
			return ST_OK;
	}
	talk_say(TALK_STOP, "No printer answers at this address: %s", line);
	return ST_NOT_FOUND;
}

static void keep_direct(struct discover *s)
{
	const size_t found = s->len;

	s->len = s->answer = 0;
	for (size_t i = 0; i < found; i++) {
		if (!printer_is_direct(s->found[i].device))
			continue;
		s->answer += s->found[i].how == DISCOVER_ANSWERS;
		s->found[s->len++] = s->found[i];
	}
}

static enum status choose(struct printer_config *c, char device[static DISCOVER_DEVICE_BYTES],
                          bool must_be_direct, struct fault *fault)
{
	char text[TALK_LINE];
	unsigned int number = 0;
	struct discover s;
	enum status st;

	talk_say(TALK_WAIT, "Looking for a printer. This takes a few seconds.");
	(void)fflush(stdout);
	if ((st = discover_printers(&s, kiosk_opt.devices)) != ST_OK)
		return fault_set(fault, st, "voter-printer is not in the folder of voter-client");
	if (must_be_direct)
		keep_direct(&s);
	if (s.answer == 0) {   /* no printer responds */
		say_none(&s, must_be_direct);
		return talk_is_terminal() && !must_be_direct ? ask_network(c, device) : ST_NOT_FOUND;
	}
	for (unsigned int i = 0; i < s.answer && s.answer > 1; i++) {
		describe(text, s.found[i].device);
		talk_say(TALK_LIST, "%u  %s", i + 1, text);
	}
	if (s.answer > 1 && talk_is_terminal() &&
	    (st = talk_choose(&number, (unsigned int)s.answer, "Which printer should print the voters' "
	                      "slips? Type its number, or press Enter for the first")) != ST_OK)
		return st;
	number -= number > 0;
	memcpy(device, s.found[number].device, DISCOVER_DEVICE_BYTES);
	c->speed = s.found[number].speed == 0 ? USUAL_SPEED : s.found[number].speed;
	return ST_OK;
}

/* --- the test slip ---------------------------------------------------------------------------- */

static const struct sheet *test_sheet(const char *text, const char *number)
{
	static struct sheet s;

	s = (struct sheet){ .len = 0 };
	sheet_add(&s, "language", "%s", words_locale());
	sheet_add(&s, "title", "%s", talk_word("This is a test"));
	sheet_add(&s, "text", "%s", text);
	if (number != NULL) {
		sheet_add(&s, "number", "%s", number);
		sheet_add(&s, "code", "%s", "TEST-TEST-TEST-TEST");
	}
	sheet_add(&s, "line", "%s", "");
	return &s;
}

static void say_trouble(enum printer_paper paper, const char *device)
{
	static const char *const trouble[PRINTER_PAPERS] = {
		[PRINTER_GOOD] = WORDS("The printer did not finish the slip."),
		[PRINTER_LOW] = WORDS("The printer did not finish the slip."),
		[PRINTER_EMPTY] = WORDS("The printer is out of paper. Please refill it."),
		[PRINTER_OPEN] = WORDS("The cover of the printer is open. Close it."),
		[PRINTER_JAM] = WORDS("Paper is stuck in the printer. Take it out."),
	};

	if (trouble[paper] == NULL)
		say_silent(device);
	else
		talk_say(TALK_STOP, "%s", talk_word(trouble[paper]));
}

/* Retries until the sheet is printed, the user gives up, or TRIES attempts have failed. */
static enum status print_test(const struct printer_config *c, const struct sheet *sheet,
                              struct fault *fault)
{
	bool gives_up = false;
	enum status st = ST_IO;

	for (int i = 0; i < TRIES && st == ST_IO && !gives_up; i++) {
		enum printer_paper paper = print_job_status(c);

		if (printer_can_print(paper)) {
			if ((st = print_job_print(c, sheet, fault)) != ST_IO)
				break;
			paper = print_job_status(c);
		}
		say_trouble(paper, c->device);
		if (!talk_is_terminal() ||
		    answer_word(&gives_up, "Then press Enter. To give up, type [stop]") != ST_OK)
			gives_up = true;
	}
	return st;
}

/* ST_RANGE: the digits are cut off.  ST_AGAIN: the user gives up. */
static enum status ask_digits(const char *digits)
{
	char line[TALK_LINE];
	enum status st;

	while ((st = talk_ask(line,
	                      "Type the four digits at the end of the slip's large line. If any of "
	                      "them is missing, type %s",
	                      talk_word("cut"))) == ST_OK &&
	       strcmp(line, digits) != 0) {
		if (fold_is_same(line, "cut") || fold_is_same(line, talk_word("cut")))
			return ST_RANGE;
		if (line[0] == '\0')
			return ST_AGAIN;
		talk_say(TALK_WAIT, "Those are not the four digits on the last slip.");
	}
	return st;
}

/* Narrows the print until the user can read the end of a line.  CUPS and IPP printers report their
 * own page size. */
static enum status test_width(struct printer_config *c, struct fault *fault)
{
	const bool asks = talk_is_terminal() && !begins(c->device, "cups:") &&
	                  !begins(c->device, "ipp");
	char number[sizeof("TEST-TEST-TEST-1234")];
	enum status st;

	do {
		(void)snprintf(number, sizeof(number), "TEST-TEST-TEST-%04u", rng_below(10000) % 10000);
		talk_say(TALK_WAIT, "A test slip is being printed.");
		(void)fflush(stdout);
		st = print_test(c, test_sheet(talk_word("Voters get a slip like this one."), number),
		                fault);
		if (st == ST_OK && asks)
			st = ask_digits(number + strlen(number) - DIGITS);
	} while (st == ST_RANGE && (c->width = roll_width_narrower(c->width)) != 0);
	if (st == ST_RANGE)
		talk_say(TALK_STOP, "This printer's paper is too narrow. It must be 58 mm wide or more.");
	return st;
}

/* Prints two pieces as a kiosk prints a ballot paper and a slip.  Clears c->cuts_fully unless the
 * user says that they are apart. */
static enum status test_cutter(struct printer_config *c, struct fault *fault)
{
	enum { APART = 1 };
	char rest[TALK_LINE];
	unsigned int answer = 0;
	enum status st = ST_OK;

	c->cuts_fully = talk_is_terminal() && printer_is_direct(c->device);
	if (!c->cuts_fully)
		return ST_OK;
	talk_say(TALK_WAIT, "Two pieces are being printed, to test the cutter. Do not touch them yet.");
	(void)fflush(stdout);
	if ((st = print_test(c, test_sheet(talk_word("First piece"), NULL), fault)) == ST_OK &&
	    (st = print_test(c, test_sheet(talk_word("Second piece"), NULL), fault)) == ST_OK)
		st = answer_menu(&answer, rest,
		                 "Lift the first piece, without tearing it. If it comes away alone, type "
		                 "[apart]. If it hangs on the second, even at one point, type [joined]");
	c->cuts_fully = answer == APART;
	return st;
}

static bool has_paper_record(const struct printer_confs *confs)
{
	bool has_one = false;

	for (size_t i = 0; i < confs->len; i++) {
		struct fault ignored = { 0 }; /* the kiosk reports it when it starts */
		struct kiosk k;

		has_one |= kiosk_read(&k, confs->path[i], &ignored) == ST_OK &&
		           k.manifest->hall.has_paper_record;
		kiosk_unload(&k);
	}
	return has_one;
}

/* --- the command ----------------------------------------------------------------------------- */

static enum status remember(const struct printer_confs *confs, const struct printer_config *c,
                            struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; i < confs->len && st == ST_OK; i++)
		st = printer_conf_write(confs->path[i], c, fault);
	return st;
}

static int say_saved(const struct printer_confs *confs, const struct printer_config *c)
{
	talk_say(TALK_OK, "This voting machine will now print slips.");
	for (size_t i = 0; i < confs->len && !talk_is_terminal(); i++)
		printf("config=%s\n", confs->path[i]);
	if (!talk_is_terminal())
		printf("printer=%s\n", c->device);
	if (kiosk_opt.member == NULL) /* `kalpis join` offers this only before the start */
		talk_say(TALK_NEXT, "If the voting machine is running, stop it and start it again.");
	return cli_done(CLI_YES);
}

static int refuse_paper_record(const struct printer_config *c)
{
	if (!printer_is_direct(c->device))
		talk_say(TALK_STOP, "A paper record needs a receipt printer on a USB or serial cable. "
		                    "Office and network printers could reveal votes.");
	else if (!talk_is_terminal())
		talk_say(TALK_STOP, "A paper record needs a test of the printer's cutter, which somebody "
		                    "must watch. Run this command at a terminal.");
	else
		talk_say(TALK_STOP, "This printer cannot be used for a paper record, because a voter's "
		                    "choices would hang on her slip. You need one that is set to make a "
		                    "full cut.");
	return cli_done(CLI_UNAVAILABLE);
}

int run_printer(void)
{
	static struct printer_confs confs;
	char device[DISCOVER_DEVICE_BYTES] = "", home[LIMIT_PATH_BYTES], text[TALK_LINE];
	struct printer_config c = { .device = device, .width = ROLL_WIDTH_USUAL, .speed = USUAL_SPEED };
	struct fault fault = { 0 };
	bool needs_cutter = false;
	enum status st;

	talk_begin();
	if ((st = data_home_find(home, kiosk_opt.flow.home, &fault)) == ST_OK &&
	    (st = printer_confs_find(&confs, kiosk_opt.config, home, &fault)) == ST_OK) {
		needs_cutter = has_paper_record(&confs);
		if (kiosk_opt.card != NULL)   /* the printer named on the command line */
			(void)snprintf(device, sizeof(device), "%s", kiosk_opt.card);
		else
			st = choose(&c, device, needs_cutter, &fault);
	}
	if (st == ST_OK) {
		describe(text, device);
		talk_say(TALK_OK, "Found: %s", text);
		st = test_width(&c, &fault);
	}
	if (st == ST_OK && needs_cutter)
		st = test_cutter(&c, &fault);
	/* A printer that fails that test is saved too, so that an earlier one's test stops counting. */
	if (st == ST_OK && (st = remember(&confs, &c, &fault)) == ST_OK)
		return needs_cutter && !c.cuts_fully ? refuse_paper_record(&c) : say_saved(&confs, &c);
	if (fault.what[0] != '\0')
		talk_fault(&fault);
	else if (needs_cutter)
		talk_say(TALK_PLAIN, "Nothing was changed.");
	else
		talk_say(TALK_PLAIN, "Nothing was changed. Voters will have to write down their ballot "
		         "number.");
	return fault.what[0] != '\0' ? cli_exit_code(st) : CLI_UNAVAILABLE;
}
