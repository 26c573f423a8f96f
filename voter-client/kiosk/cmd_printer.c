/*
 * cmd_printer.c: the command `printer`, which finds a printer, tests it and saves it in the
 * configuration.  The user need not know device names.
 *
 * Invariant: a printer is saved only after it has printed a test slip.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/desk/data_home.h"
#include "common/prompt/answer.h"
#include "common/prompt/platform.h"
#include "common/words/words.h"
#include "voter-client/kiosk/printer/print_job.h"
#include "voter-client/kiosk/printer/discover.h"
#include "voter-client/kiosk/printer_conf.h"

#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { USUAL_WIDTH = 576, NARROW_WIDTH = 384, USUAL_SPEED = 115200, TRIES = 5 };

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
			talk_say(TALK_STOP, "A printer was found, but it does not respond: %s. Is it switched "
			         "on?", device);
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

static void write_slip(struct sheet *s)
{
	*s = (struct sheet){ .len = 0 };
	sheet_add(s, "language", "%s", words_locale());
	sheet_add(s, "title", "%s", talk_word("This is a test"));
	sheet_add(s, "text", "%s", talk_word("Voters get a slip like this one. The number below should "
	                                     "fill the width of the paper."));
	sheet_add(s, "number", "%s", "TEST-TEST-TEST-TEST");
	sheet_add(s, "code", "%s", "TEST-TEST-TEST-TEST");
	sheet_add(s, "line", "%s", "");
}

static void say_trouble(enum printer_paper paper)
{
	static const char *const trouble[PRINTER_PAPERS] = {
		[PRINTER_GOOD] = WORDS("The printer did not finish the slip."),
		[PRINTER_LOW] = WORDS("The printer did not finish the slip."),
		[PRINTER_EMPTY] = WORDS("The printer is out of paper. Please refill it."),
		[PRINTER_OPEN] = WORDS("The cover of the printer is open. Close it."),
		[PRINTER_JAM] = WORDS("Paper is stuck in the printer. Take it out."),
		[PRINTER_OFFLINE] = WORDS("The printer does not answer. Is it switched on?"),
		[PRINTER_STARTING] = WORDS("The printer does not answer. Is it switched on?"),
	};

	talk_say(TALK_STOP, "%s", talk_word(trouble[paper]));
}

/* Retries until the slip is printed, the user gives up, or TRIES attempts have failed. */
static enum status print_slip(const struct printer_config *c, struct fault *fault)
{
	static struct sheet slip;
	bool gives_up = false;
	enum status st = ST_IO;

	for (int i = 0; i < TRIES && st == ST_IO && !gives_up; i++) {
		enum printer_paper paper = print_job_status(c);

		if (printer_can_print(paper)) {
			write_slip(&slip);
			talk_say(TALK_WAIT, "A test slip is being printed.");
			(void)fflush(stdout);
			if ((st = print_job_print(c, &slip, fault)) != ST_IO)
				break;
			paper = print_job_status(c);
		}
		say_trouble(paper);
		if (!talk_is_terminal() ||
		    answer_word(&gives_up, "Then press Enter. To give up, type [stop]") != ST_OK)
			gives_up = true;
	}
	return st;
}

/* Prints a test slip, and switches to the width of a 58 mm roll if the user says that it is cut
 * off.  CUPS and IPP printers report their own page size. */
static enum status fit(struct printer_config *c, struct fault *fault)
{
	bool is_cut = false;
	enum status st = print_slip(c, fault);

	if (st != ST_OK || !talk_is_terminal() || begins(c->device, "cups:") ||
	    begins(c->device, "ipp"))
		return st;
	if ((st = answer_word(&is_cut, "Look at the slip. If the whole number was printed, just press "
	                      "Enter. If its right side is missing, type [cut]")) != ST_OK || !is_cut)
		return st;
	c->width = NARROW_WIDTH;
	return print_slip(c, fault);
}

/* --- the command ----------------------------------------------------------------------------- */

static enum status remember(const struct printer_confs *confs, const struct printer_config *c,
                            struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; i < confs->len && st == ST_OK; i++)
		st = printer_conf_write(confs->path[i], c, fault);
	if (st != ST_OK)
		return st;
	talk_say(TALK_OK, "This voting machine will now print slips.");
	for (size_t i = 0; i < confs->len && !talk_is_terminal(); i++)
		printf("config=%s\n", confs->path[i]);
	if (!talk_is_terminal())
		printf("printer=%s\n", c->device);
	if (kiosk_opt.member == NULL) /* `kalpis join` offers this only before the start */
		talk_say(TALK_NEXT, "If the voting machine is running, stop it and start it again.");
	return ST_OK;
}

static int set_up(bool must_be_direct)
{
	static struct printer_confs confs;
	char device[DISCOVER_DEVICE_BYTES] = "", home[LIMIT_PATH_BYTES], text[TALK_LINE];
	struct printer_config c = { .device = device, .width = USUAL_WIDTH, .speed = USUAL_SPEED };
	struct fault fault = { 0 };
	enum status st;

	talk_begin();
	if ((st = data_home_find(home, kiosk_opt.flow.home, &fault)) == ST_OK &&
	    (st = printer_confs_find(&confs, kiosk_opt.config, home, &fault)) == ST_OK) {
		if (kiosk_opt.card != NULL)   /* the printer named on the command line */
			(void)snprintf(device, sizeof(device), "%s", kiosk_opt.card);
		else
			st = choose(&c, device, must_be_direct, &fault);
	}
	if (st == ST_OK) {
		describe(text, device);
		talk_say(TALK_OK, "Found: %s", text);
		if ((st = fit(&c, &fault)) == ST_OK)
			st = remember(&confs, &c, &fault);
	}
	if (st == ST_OK)
		return cli_done(CLI_YES);
	if (fault.what[0] != '\0')
		talk_fault(&fault);
	else if (must_be_direct)
		talk_say(TALK_PLAIN, "Nothing was changed.");
	else
		talk_say(TALK_PLAIN, "Nothing was changed. Voters will have to write down their ballot "
		         "number.");
	return fault.what[0] != '\0' ? cli_exit_code(st) : CLI_UNAVAILABLE;
}

int run_printer(void)
{
	return set_up(false);
}

int run_direct_printer(void)
{
	return set_up(true);
}
