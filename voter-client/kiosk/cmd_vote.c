/*
 * cmd_vote.c: `kalpis vote`, the kiosk's screens for an online election, on a member's own computer
 * or at a voting station (docs/spec/remote.md §7).
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "common/office/office.h"
#include "common/office/poster.h"
#include "common/text/hex.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/cleaner.h"
#include "voter-client/kiosk/full/tty.h"
#include "voter-client/kiosk/remote/remote_booth.h"
#include "voter-client/kiosk/voice/voice.h"

#include <poll.h>
#include <string.h>
#include <termios.h>

enum { BEAT_MS = 25 };

/* It lives in locked memory. */
struct voting {
	struct url link;
	char in_link[2 * HASH256_BYTES + 1];   /* the fingerprint, in hexadecimal */
	struct polls polls;
	struct remote_booth booth;
};

/* --- finding the election --------------------------------------------------------------------- */

static enum status refuse_meeting(struct fault *fault)
{
	(void)fault_set(fault, ST_USAGE, "this link is for a meeting");
	fault_why(fault, "This command works only for elections.");
	fault_next(fault, "Open the link in a browser.");
	return ST_USAGE;
}

/* Takes the code and the fingerprint from v->link, unless an earlier link had them. */
static enum status read_fragment(struct voting *v, struct fault *fault)
{
	const char *fragment = v->link.fragment;
	uint8_t fingerprint[HASH256_BYTES];
	enum status st;

	if (strcasestr(fragment, ".meeting") != NULL)
		return refuse_meeting(fault);
	/* A station must not offer one member's code to the next. */
	if (!kiosk_opt.is_station && v->booth.code[0] == '\0' &&
	    strncmp(fragment, "shared", strlen("shared")) != 0)
		(void)snprintf(v->booth.code, sizeof(v->booth.code), "%.*s", (int)strcspn(fragment, "."),
		               fragment);
	st = url_fingerprint(fingerprint, &v->link, fault);
	mem_wipe(v->link.fragment, sizeof(v->link.fragment));
	if (st == ST_OK && v->in_link[0] == '\0')
		hex_encode(v->in_link, fingerprint, sizeof(fingerprint));
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* Even a line that is not a link may hold the code, so it is erased. */
static enum status ask_link(struct voting *v, const char *question, struct fault *fault)
{
	const enum status st = url_ask(&v->link, fault_word(question), fault);

	if (st != ST_DENIED)
		talk_clear();
	return st;
}

static enum status load_from_link(struct voting *v, struct fault *fault)
{
	const char *typed = kiosk_opt.fingerprint;
	enum session_trust *trust = &v->booth.remote.trust;
	enum status st = read_fragment(v, fault);

	if (st != ST_OK)
		return st;
	if (typed != NULL)
		*trust = poster_is_words(typed) ? TRUST_WORDS : TRUST_TYPED;
	else
		*trust = v->in_link[0] != '\0' ? TRUST_LINK : TRUST_SERVER;
	st = polls_load(&v->polls, v->link.origin, typed, fault);
	if (st != ST_NO_MEMORY && *trust == TRUST_SERVER && polls_is_meeting(&v->polls))
		return refuse_meeting(fault);
	return st != ST_OK || v->in_link[0] == '\0' ? st : polls_match(&v->polls, v->in_link, fault);
}

/* The partners' addresses are in the manifest, so only the voter can name one before it is here. */
static enum status load(struct voting *v, struct fault *fault)
{
	enum status st = ST_OK;

	if (kiosk_opt.link == NULL)
		st = ask_link(v, WORDS("Paste your voting link, or type the election's address."), fault);
	if (st != ST_OK)
		return st;
	while ((st = load_from_link(v, fault)) == ST_TIMEOUT && talk_is_terminal()) {
		talk_say(TALK_WAIT, "%s", fault_word("The voting server does not answer"));
		if (ask_link(v, WORDS("If your invitation has another address, type it. Otherwise press "
		                      "Enter."), NULL) != ST_OK)
			break;
		polls_close(&v->polls);
	}
	return st;
}

/* A station waits for voting to open, but a member is told to come back. */
static enum status check_status(struct polls *p, struct fault *fault)
{
	char opens[WORDS_DATE], time[CLOCK_TEXT_BYTES];

	while (!polls_step(p))
		(void)https_wait(p->pool.https, BEAT_MS);
	if (kiosk_opt.is_station || p->service == SERVICE_READY || p->service == SERVICE_CLOSED)
		return ST_OK;
	(void)fault_set(fault, ST_TIMEOUT, "you cannot vote now");
	if (p->service == SERVICE_CANCELLED) {
		fault_why(fault, "This election was cancelled. No votes can be cast, and none will be "
		          "counted.");
	} else if (p->service != SERVICE_NOT_OPEN) {
		fault_why(fault, "The server is not taking votes at the moment.");
	} else if (p->m->day.opens > p->now) {
		clock_format_here(time, p->m->day.opens);
		fault_why(fault, "Voting opens on %s at %s.",
		          words_local_date(opens, words_locale(), p->m->day.opens), time + 11);
	} else {
		fault_why(fault, "The election has not begun.");
	}
	fault_next(fault, "%s %s", fault_word("Need help?"), p->m->remote.help.in[0]);
	return ST_TIMEOUT;
}

/* --- the screens ------------------------------------------------------------------------------ */

/* The full screen ignores Ctrl-C, which only a station should. */
static void allow_interrupt(void)
{
	struct termios modes;

	if (kiosk_opt.is_station || tcgetattr(TTY_FD, &modes) != 0)
		return;
	modes.c_lflag |= ISIG;
	(void)tcsetattr(TTY_FD, TCSANOW, &modes);   /* otherwise Esc still works */
}

static void run(struct remote_booth *b)
{
	const struct face *face = b->face;
	enum status st = ST_AGAIN;

	while (!b->is_done && kiosk_stop == 0 && st != ST_NOT_FOUND) {
		struct pollfd input = { .fd = face->fd, .events = POLLIN };
		struct session_event event;

		remote_booth_tick(b);
		st = session_is_waiting(&b->session) ? ST_AGAIN :
		     face->next(face->ctx, &b->session, &event);
		if (st == ST_OK)
			remote_booth_event(b, &event);
		else
			(void)poll(&input, session_is_waiting(&b->session) ? 0 : 1, BEAT_MS);
	}
}

static enum status serve(struct voting *v, struct fault *fault)
{
	const uint16_t language = manifest_find_language(v->polls.m, words_user_language());
	const struct session_settings first = {
		.language = language == MANIFEST_NONE ? 0 : language, .size = SIZE_MIDDLE,
		.speed = SETTING_SPEEDS / 2, .volume = SETTING_VOLUMES / 2, .speaks = kiosk_opt.has_audio,
	};
	const struct voice_config sound = { .manifest = v->polls.m, .card = "default" };
	struct voice *voice = NULL;
	struct face face;
	enum status st = ST_OK;

	/* Headphones turn a station's voice on. At home they may be plugged in for other reasons. */
	if (kiosk_opt.has_audio || (kiosk_opt.is_station && !kiosk_opt.plain))
		st = voice_start(&voice, &sound, fault);
	if (st != ST_OK)
		fault_next(fault, "Leave out --audio, or use --plain with your own screen reader.");
	kiosk_opt.facts = "/dev/null";   /* line mode then omits the lines for kiosks' old scripts */
	if ((st == ST_OK || !kiosk_opt.has_audio) && (st = kiosk_open_face(&face, fault)) == ST_OK) {
		if (voice != NULL)
			voice_join(voice, &face);
		kiosk_signals();
		allow_interrupt();
		v->polls.pool.stop = &kiosk_stop;
		v->booth.polls = &v->polls;
		v->booth.face = &face;
		v->booth.remote.is_station = kiosk_opt.is_station;
		remote_booth_start(&v->booth, &first);
		run(&v->booth);
		face.end(face.ctx);
		v->booth.face = NULL;
	}
	voice_free(voice);
	return st;
}

/* The screens have been erased, so this repeats what the voter has to keep. */
static int sum_up(const struct voting *v)
{
	const struct member *member = &v->booth.member;
	const struct query_pool *pool = &v->polls.pool;
	char number[BALLOT_TRACKER_TEXT], fingerprint[2 * HASH256_BYTES + 1];
	struct fault fault = { 0 };

	if (mem_is_zero(member->tracker, sizeof(member->tracker))) {
		cli_say("No ballot was sent.");
		return CLI_NO;
	}
	ballot_tracker_format(number, member->tracker);
	hex_encode(fingerprint, v->polls.m->election_id, HASH256_BYTES);
	if (member->receipt_len == 0) {
		talk_say(TALK_PLAIN, "Ballot %s is not confirmed. Run this command again to see whether it "
		         "arrived.", number);
		return CLI_UNSURE;
	}
	printf("%s.\n", member->state == MEMBER_VOTED ? fault_word("You have voted") :
	       fault_word("An earlier ballot with this code counts"));
	cli_say("To find the ballot in the public record, once that has been updated:");
	printf("  kalpis find %s %s \\\n    -f %s\n", number, pool->origin[pool->preferred],
	       fingerprint);
	if (kiosk_opt.out != NULL &&
	    office_write(kiosk_opt.out, member->receipt, member->receipt_len, &fault) != ST_OK) {
		fault_next(&fault, "To save the receipt, run this command again with another file name.");
		return cli_fault(&fault);
	}
	return member->state == MEMBER_USED && member->ballot != NULL ? CLI_NO : CLI_YES;
}

/* Moves `link` into locked memory, which a child would not have inherited as locked. */
static int vote(struct url *link)
{
	struct fault fault = { 0 };
	struct voting *v;
	int code;

	if ((v = mem_secret_alloc(sizeof(*v))) == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
		return cli_fault(&fault);
	}
	v->link = *link;
	mem_wipe(link, sizeof(*link));
	if (load(v, &fault) != ST_OK || check_status(&v->polls, &fault) != ST_OK ||
	    serve(v, &fault) != ST_OK)
		code = cli_fault(&fault);
	else
		code = cli_done(kiosk_opt.is_station ? CLI_YES : sum_up(v));
	member_forget(&v->booth.member);
	polls_close(&v->polls);
	mem_secret_free(v);
	return code;
}

int run_vote(void)
{
	struct fault fault = { 0 };
	struct url link = { .origin = "" };
	int code = CLI_OS;

	if (kiosk_opt.is_station && kiosk_opt.out != NULL) {
		(void)fault_set(&fault, ST_USAGE, "a voting station saves no receipts");
		return cli_misuse(&fault);
	}
	talk_begin();
	/* This comes before the fork, because the parent is in the process list too. */
	if (kiosk_opt.link != NULL && url_take_argument(&link, kiosk_opt.link, &fault) != ST_OK)
		code = cli_fault(&fault);
	else if (kiosk_opt.plain || cleaner_is_child(&code))
		code = vote(&link);
	mem_wipe(&link, sizeof(link));
	if (code != CLI_YES)
		url_discard_input();
	return code;
}
