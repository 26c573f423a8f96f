/*
 * cmd_serve.c: serve: the kiosk itself.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/log.h"
#include "common/desk/image.h"
#include "common/desk/talk.h"
#include "common/office/legible.h"
#include "voter-client/kiosk/booth/booth.h"
#include "voter-client/kiosk/cleaner.h"
#include "voter-client/kiosk/full/face_full.h"
#include "voter-client/kiosk/full/letters.h"
#include "voter-client/kiosk/full/tty.h"
#include "voter-client/kiosk/kiosk_conf.h"
#include "voter-client/kiosk/run.h"
#include "voter-client/kiosk/staff/staff.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PRACTICE_BYTES = 64 };

volatile sig_atomic_t kiosk_stop;

static void on_signal(int number)
{
	(void)number;
	kiosk_stop = 1;
}

/* Nothing that a keyboard can send leads out to a shell. */
void kiosk_signals(void)
{
	static const int stopping[] = { SIGTERM, SIGINT, SIGHUP };
	static const int ignored[] = { SIGQUIT, SIGTSTP, SIGTTIN, SIGTTOU, SIGPIPE };
	struct sigaction sa = { .sa_handler = on_signal };

	for (size_t i = 0; i < sizeof(stopping) / sizeof(stopping[0]); i++)
		(void)sigaction(stopping[i], &sa, NULL);
	sa.sa_handler = SIG_IGN;
	for (size_t i = 0; i < sizeof(ignored) / sizeof(ignored[0]); i++)
		(void)sigaction(ignored[i], &sa, NULL);
}

/* The exit code is that of a screen that is not there. */
static enum status blame_term(struct fault *fault)
{
	const char *type = getenv("TERM");

	if (type == NULL || type[0] == '\0')
		(void)fault_set(fault, ST_NOT_FOUND, "the variable TERM is not set");
	else
		(void)fault_set(fault, ST_NOT_FOUND, "the terminal TERM=%s cannot show the voting screen",
		                type);
	fault_why(fault, "TERM tells the program what type of terminal it is drawing on.");
	fault_next(fault, "On the machine's console, set TERM=linux. Or start the program with "
	           "--plain.");
	return ST_NOT_FOUND;
}

static enum status open_facts(int *facts, struct fault *fault)
{
	*facts = -1;
	if (kiosk_opt.facts == NULL)
		return ST_OK;
	*facts = open(kiosk_opt.facts, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	if (*facts >= 0)
		return ST_OK;
	return fault_set(fault, file_status(errno), "%s cannot be written", kiosk_opt.facts);
}

static int practice_facts = -1;

static void tell_practice(void *ctx, const char *key, const char *value)
{
	(void)ctx;
	(void)dprintf(practice_facts, "%s=%s\n", key, value);
}

enum status kiosk_open_face(struct face *face, struct fault *fault)
{
	int facts;
	enum status st = open_facts(&facts, fault);

	if (st != ST_OK)
		return st;
	st = kiosk_opt.plain ? plain_open(face, STDIN_FILENO, STDOUT_FILENO, facts) :
	                       face_full_open(face);
	if (st == ST_OK && kiosk_opt.practice != NULL && !kiosk_opt.plain) {
		practice_facts = facts;
		face->tell = tell_practice;
	}
	if (st == ST_OK)
		return st;
	if (st == ST_CONFIG)
		return blame_term(fault);
	if (st != ST_NOT_FOUND)
		return fault_set(fault, st, "the screen cannot be used: %s", fault_reason(st));
	(void)fault_set(fault, st, "there is no terminal to show the screen on");
	fault_next(fault, "Start it on a terminal of at least 40 columns and 12 rows, or with "
	           "--plain.");
	return st;
}

/* A log line in the middle of a full screen would be seen by the voter. */
static void keep_logs_off_the_screen(void)
{
	int fd;

	if (kiosk_opt.plain || isatty(STDERR_FILENO) != 1)
		return;
	if ((fd = image_open_log()) < 0)
		fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
	if (fd >= 0)
		log_to(fd);
}

/* A machine without sound serves those who see; voter-client voice says what is missing. */
static struct voice *give_voice(const struct kiosk *k, struct face *face)
{
	struct voice *v = NULL;

	if (kiosk_opt.plain || k->voice.card == NULL || voice_start(&v, &k->voice, NULL) != ST_OK)
		return NULL;
	voice_join(v, face);
	return v;
}

/* Lines are heard at the listener's own pace: the last one stays until they are done, and nobody is
 * called to a voter who is still listening.  Of a script nobody asks whose ballot it is. */
static void slow_down(struct session_config *c)
{
	bool is_person = isatty(STDIN_FILENO) == 1 || kiosk_opt.facts != NULL;

	c->end_ms = UINT32_MAX;
	c->call_ms = is_person ? c->idle_ms : UINT32_MAX;
}

/* The link to the election's website is on the slip anyway. */
static bool has_introduction(const struct manifest *m)
{
	const char *text = m->details.description.in[0];
	char link[WEBSITE_BYTES];

	return m->posts_len > m->contests_len ||
	       (text != NULL && (website_find(link, text)[0] == '\0' || strchr(text, '\n') != NULL));
}

/* In a hall there is a queue, so people get no screen that has nothing to read or decide.  A card's
 * fingerprint follows from its code, and comparing it would show nothing that finding the code on
 * the roll has not. */
static void shorten(struct session_config *c)
{
	const struct manifest *m = c->manifest;

	c->shows_ballot = !c->has_no_print && (m->styles_len > 1 || has_introduction(m));
	c->has_no_print = true;
	c->starts_with_code = c->has_start && m->languages_len == 1 && !c->may_leave;
	c->has_start = c->has_start && !c->starts_with_code;
}

static enum status begin_practice(char code[static PRACTICE_BYTES], const struct kiosk *k,
                                  struct fault *fault)
{
	size_t len;
	const enum status st = file_read_into(kiosk_opt.practice, code, &len, PRACTICE_BYTES - 1);

	if (!k->manifest->rehearsal)
		return fault_set(fault, ST_USAGE, "--practice is allowed only in a rehearsal");
	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", kiosk_opt.practice, fault_reason(st));
	tty_set_practice();
	return ST_OK;
}

/* A running kiosk's optional parts: printer, event log and staff screen. Each is opened if
 * kiosk.ini configures it, except that line mode has no staff screen. Invariant: peripherals_close
 * releases whatever peripherals_open acquired, also after a failure. */

struct peripherals {
	struct printer printer; /* ctx NULL: none */
	struct events *events;  /* NULL: none */
	struct pin *pin;        /* NULL: there is no staff screen */
	struct staff *staff;
	struct legible_gap gap; /* characters that the screen cannot display */
};

static enum status open_staff(struct peripherals *a, const struct kiosk *k, struct booth_config *c,
                              struct fault *fault)
{
	struct staff_config config = { .events = a->events,
		                           .key = k->key,
		                           .folder = k->spool,
		                           .receipts = k->receipts,
		                           .face = c->face,
		                           .size = tty_size,
		                           .offers_exit = image_is_locked() };
	enum status st = pin_open(&a->pin, k->staff_pin, clock_mono_ms(), fault);

	if (st != ST_OK)
		return st;
	if (!letters_check(&a->gap, k->manifest))
		config.lacks = a->gap.letter;
	config.pin = a->pin;
	if ((st = staff_new(&a->staff, &config)) != ST_OK)
		return fault_set(fault, st, "cannot reserve protected memory for secrets");
	c->session.staff = staff_callbacks(a->staff);
	return ST_OK;
}

/* Opens the parts and enters them in c.  c->face must already be open. */
static enum status peripherals_open(struct peripherals *a, const struct kiosk *k,
                                    struct booth_config *c, struct fault *fault)
{
	enum status st;

	*a = (struct peripherals){ .events = NULL };
	c->page = k->page;
	if (k->events[0] != '\0') {
		if ((st = events_open(&a->events, k->events, clock_unix_min, fault)) != ST_OK)
			return st;
		c->events = a->events;
		events_add(a->events, EVENT_STARTED, ROLE_MACHINE, true, NULL);
	}
	if (k->manifest->hall.has_paper_record && !printer_suits_paper_record(&k->printer))
		c->session.lacks_printer = true; /* hall.md 1.4 */
	if (k->printer.device[0] != '\0') {
		if ((st = printer_start(&a->printer, &k->printer, fault)) != ST_OK)
			return st;
		c->printer = &a->printer;
	}
	/* Line mode has no staff screen, since its user has a shell anyway. */
	return k->staff_pin[0] == '\0' || c->face->keys == NULL ? ST_OK : open_staff(a, k, c, fault);
}

static void peripherals_close(struct peripherals *a)
{
	staff_free(a->staff);
	pin_close(a->pin);
	events_add(a->events, EVENT_STOPPED, ROLE_MACHINE, true, NULL);
	events_close(a->events);
	if (a->printer.ctx != NULL)
		a->printer.free(a->printer.ctx);
	*a = (struct peripherals){ .events = NULL };
}

static enum status serve(const struct kiosk *k, const struct port *port, enum run_end *end,
                         struct fault *fault)
{
	struct face face;
	struct booth_config c = { .session = k->session, .key = k->key, .spool = k->spool,
	                          .receipts = k->receipts, .slips = k->slips, .port = port,
	                          .face = &face, .memory = { .folder = k->memory, .least =
	                          kiosk_opt.once ? KIOSK_MEMORY_ONCE : KIOSK_MEMORY_LEAST } };
	struct run_options o = { .once = kiosk_opt.once, .day = kiosk_opt.day, .stop = &kiosk_stop,
	                          .patience_ms = kiosk_opt.patience_s * 1000, .next = kiosk_opt.next };
	struct peripherals aids = { .events = NULL };
	struct booth *b = NULL;
	struct voice *voice;
	char code[PRACTICE_BYTES] = "";
	enum status st = kiosk_opt.practice != NULL ? begin_practice(code, k, fault) : ST_OK;

	if (st != ST_OK || (st = kiosk_open_face(&face, fault)) != ST_OK)
		return st;
	o.code = kiosk_opt.practice != NULL ? code : NULL;
	keep_logs_off_the_screen();
	voice = give_voice(k, &face);
	c.has_hall_page = kiosk_opt.member != NULL;
	c.place = kiosk_opt.place;
	c.session.can = face.can;
	c.session.has_start = !kiosk_opt.plain;
	c.session.may_leave = kiosk_opt.once && kiosk_opt.patience_s > 0;
	if (k->manifest->hall.is_set && !face.has_script)
		shorten(&c.session);
	if (kiosk_opt.plain)   /* slips are files for whoever types */
		slow_down(&c.session);
	else
		c.session.lacks_printer = k->session.prints_nothing &&
		                          k->manifest->revote == REVOTE_LAST;
	if ((st = peripherals_open(&aids, k, &c, fault)) == ST_OK &&
	    (st = booth_new(&b, &c, fault)) == ST_OK) {
		o.staff = aids.staff;
		if (o.staff != NULL)
			staff_serve(o.staff, b);
		*end = run_kiosk(b, &face, port, &o);
		booth_free(b);
	}
	peripherals_close(&aids);
	face.end(face.ctx);
	voice_free(voice);
	return st;
}

/* The voting screen is gone, and closing waits for the nodes. */
static int close_day(const struct kiosk *k, const struct port *port, struct fault *fault)
{
	if (kiosk_opt.speaks || !kiosk_opt.plain) {
		talk_say(TALK_WAIT, "The polls have closed. This machine is sending its closing report. "
		                    "Leave it switched on and connected.");
		(void)fflush(stdout);
	}
	return close_with(k, port, fault);
}

static int serve_voters(void)
{
	struct fault fault = { 0 };
	struct port port = { .close = NULL };
	enum run_end end = RUN_STOPPED;
	struct kiosk k;
	enum status st;
	int closed = CLI_UNAVAILABLE;

	kiosk_signals();
	if ((st = kiosk_load(&k, kiosk_opt.config, &fault)) == ST_OK &&
	    (st = port_kiosk(&port, k.manifest, k.key->curve_secret, &fault)) == ST_OK) {
		st = serve(&k, &port, &end, &fault);
		if (st == ST_OK && end == RUN_CLOSED && kiosk_opt.day)
			closed = close_day(&k, &port, &fault);
		port.close(port.ctx);
	}
	kiosk_unload(&k);
	if (st != ST_OK)
		return cli_fault(&fault);
	switch (end) {
	case RUN_STOPPED:
		break;
	case RUN_SERVED:
		return CLI_TEMPORARY;
	case RUN_CLOSED:
		return closed;
	case RUN_UNLOCKED:
		return image_unlock(&fault) == ST_OK ? CLI_YES : cli_fault(&fault);
	case RUN_LEFT:
		return CLI_DATA;
	}
	return CLI_YES;
}

int run_serve(void)
{
	int exit_code = CLI_OS;

	/* Before anything is secret: who cleans the screen if we cannot. */
	if (!kiosk_opt.plain && !cleaner_is_child(&exit_code))
		return exit_code;
	return serve_voters();
}
