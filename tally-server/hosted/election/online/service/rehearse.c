/*
 * rehearse.c: an online election on this computer, with made-up trustees and voters.
 *
 * The user is the first trustee and the first member.  The others act through tally-trustee and a
 * kiosk.  With --yes they also play the user's part.
 */
#include "tally-server/hosted/election/online/service/rehearse.h"

#include "common/office/office.h"
#include "common/text/hex.h"
#include "tally-server/hosted/election/base/html.h"
#include "tally-server/hosted/election/online/service/service.h"
#include "tally-server/hosted/election/online/setup/setup.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#define MAIL_FILE MAIL_FOLDER "/%zu-%s.eml"   /* one mail, by number and topic */
#define MAIL_FOLDER    "mail"        /* in the home folder: the mail that would have been sent */
#define MAIL_PAGE      "mail.html"   /* in the status folder: shows that mail */
#define SENDMAIL_FILE  "sendmail"    /* a script that saves mail in MAIL_FOLDER */
#define KIOSK_SETTINGS "kiosk.ini"   /* the kiosk at which the made-up members vote */
#define KIOSK_INPUT    "keys"        /* what the next of them types */
#define VOTES_CAST     "played"      /* how many of them have voted */

enum { OTHER_VOTERS = 24, MAILS_MAX = 4096, MAIL_BYTES = 128 << 10, FIRST_MAIL = 100000 };

static const char YOU[] = "you@example.org";
static const char SENDMAIL[] = "#!/bin/sh\n"
	"cat >mail.new && mv mail.new \"../mail/$((100000 + $(ls ../mail | wc -l))).eml\"\n";

/* --- the mailbox ------------------------------------------------------------------------------ */

static void decode_quoted_printable(char *text)
{
	char *out = text;

	while (*text != '\0')
		if (text[0] == '=' && text[1] == '\n')
			text += 2;
		else if (text[0] == '=' && text[1] != '\0' && text[2] != '\0' &&
		         hex_decode_typed(out, 1, text + 1, 2) == ST_OK)
			out++, text += 3;
		else
			*out++ = *text++;
	*out = '\0';
}

/* Splits the message into its header, in text, and its decoded body.  NULL if it is for somebody
 * else. */
static char *read_mail(char text[static MAIL_BYTES], const struct online *o, const char *name,
                       const char *to)
{
	static const char BOUNDARY[] = "--=_";
	char line[MAIL_ADDRESS_BYTES + 8], *body, *end;

	(void)snprintf(line, sizeof(line), "\nTo: %s\n", to);
	if (!dir_get(&o->dir.home, text, MAIL_BYTES, FORMAT(MAIL_FOLDER "/%s", name)) ||
	    strstr(text, line) == NULL || (body = strstr(text, "\n\n")) == NULL)
		return NULL;
	body[1] = '\0';
	if (strncmp(body + 2, BOUNDARY, strlen(BOUNDARY)) == 0) {   /* the first part is the text */
		if ((body = strstr(body + 2, "\n\n")) == NULL || (end = strstr(body, BOUNDARY)) == NULL)
			return NULL;
		*end = '\0';
	}
	decode_quoted_printable(body + 2);
	return body + 2;
}

/* The subject may be folded, and consist of encoded words (RFC 2047). */
static void put_subject(FILE *f, char *header)
{
	static const char FIELD[] = "\nSubject: ", ENCODED[] = "=?utf-8?q?";
	char *rest = strstr(header, FIELD), *word;

	if (rest == NULL)
		return;
	rest += strlen(FIELD);
	for (char *end = rest; (end = strchr(end, '\n')) != NULL; end++)
		*end = end[1] == ' ' ? ' ' : '\0';
	(void)fputs("<h2>", f);
	while ((word = strsep(&rest, " ")) != NULL) {
		const bool is_encoded = strncasecmp(word, ENCODED, strlen(ENCODED)) == 0;

		if (is_encoded) {
			word += strlen(ENCODED);
			word[strcspn(word, "?")] = '\0';
			for (char *space = word; (space = strchr(space, '_')) != NULL;)
				*space = ' ';
			decode_quoted_printable(word);
		}
		html_put_text(f, word);
		if (!is_encoded && word[0] != '\0')
			(void)fputc(' ', f);
	}
	(void)fputs("</h2>", f);
}

static void put_mail(FILE *f, char *header, char *body)
{
	(void)fputs("<section>", f);
	put_subject(f, header);
	(void)fputs("<p>", f);
	for (char *line; (line = strsep(&body, "\n")) != NULL; (void)fputc('\n', f)) {
		if (strncmp(line, "http://", 7) != 0) {
			html_put_text(f, line);
			continue;
		}
		(void)fputs("<a target=\"_blank\" href=\"", f);
		html_put_text(f, line);
		(void)fputs("\">", f);
		html_put_text(f, line);
		(void)fputs("</a>", f);
	}
	(void)fputs("</section>\n", f);
}

/* The page does not reload by itself, because that would undo a selection that is being copied. */
static enum status write_mailbox(const struct online *o, const struct file_names *mails,
                                 struct fault *fault)
{
	char text[MAIL_BYTES], *body;
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	html_put_head(d.f, o->language, talk_word("Your mailbox"));
	(void)fprintf(d.f, "<p>%s\n<p><a class=\"go\" href=\"mail.html\">%s</a>\n", talk_word(
	              "In this rehearsal you are a trustee and a voter. New mail appears at the top. "
	              "Keep the trustee's page open in its own tab."), talk_word("Check for new mail"));
	for (size_t i = mails->count; i > 0; i--)
		if ((body = read_mail(text, o, mails->name[i - 1], YOU)) != NULL)
			put_mail(d.f, text, body);
	return draft_save(&d, &o->dir.status, MAIL_PAGE, FILE_PUBLIC, fault);
}

/* Puts a mail into the user's mailbox with the fingerprint lines that the other trustees would send
 * for comparison (trustee-page.md 3.1). topic is "election" or "totals". */
static enum status send_lines(const struct online *o, size_t mail_count, const char *topic,
                              const uint8_t digest[static 32], struct fault *fault)
{
	char digits[OFFICE_FINGERPRINT_TEXT], name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	const char *sent = FORMAT("lines-%s", topic);
	const bool is_totals = strcmp(topic, "totals") == 0;
	struct draft d;
	enum status st;

	if (dir_has(&o->dir.work, sent))
		return ST_OK;
	if ((st = draft_open(&d, fault)) != ST_OK)
		return st;
	office_fingerprint_format(digits, digest);
	(void)fprintf(d.f, "From: trustees@example.org\nTo: %s\nSubject: %s\n\n%s\n\n", YOU,
	              is_totals ? talk_word("From the other trustees: our lines for the count") :
	                          talk_word("From the other trustees: our lines for the election"),
	              is_totals ? talk_word("Paste these lines on your trustee's page, together with "
	                                    "your own line.") :
	                          talk_word("Paste these lines on your trustee's page when it asks for "
	                                    "them."));
	for (unsigned int i = 1; i < online_trustees(o) && answer_trustee(o, i, name, address); i++)
		(void)fprintf(d.f, "%s: kalpis-%s-%u %s\n", name, topic, i + 1, digits);
	st = draft_save(&d, &o->dir.home,
	                FORMAT(MAIL_FILE, FIRST_MAIL + mail_count, topic), FILE_PRIVATE,
	                fault);
	return st == ST_OK ? dir_mark(&o->dir.work, fault, sent) : st;
}

static enum status send_due_lines(const struct online *o, size_t mail_count, struct fault *fault)
{
	const struct election_params *params;
	uint8_t fingerprint[32];
	enum status st;

	if (hex_decode_typed(fingerprint, sizeof(fingerprint), o->conductor.fingerprint,
	                     strlen(o->conductor.fingerprint)) != ST_OK)
		return ST_OK;   /* there is no manifest yet */
	if (online_phase(o) != ONLINE_COUNTING)
		return send_lines(o, mail_count, "election", fingerprint, fault);
	params = election_params(o->conductor.chain.election);
	st = send_lines(o, mail_count, "totals", params->opened, fault);   /* hash of the tally */
	params_unref(params);
	return st;
}

/* --- trustees --------------------------------------------------------------------------------- */

/* Gives the simulated trustees their key files. The user is the first trustee. The second trustee
 * does not decrypt, so that the count needs the user. */
static void simulate_trustees(struct online *o)
{
	struct conductor_trustee *trustee = o->conductor.trustee;

	for (unsigned int i = o->plays_everybody ? 0 : 1; i < online_trustees(o); i++)
		(void)snprintf(trustee[i].key, sizeof(trustee[i].key), "played-%u.key", i + 1);
	trustee[1].is_paused = !o->plays_everybody && online_phase(o) >= ONLINE_CLOSED &&
	                       proposal_pending(&o->conductor) == NULL;
}

/* --- voters ----------------------------------------------------------------------------------- */

static enum status admit_kiosk(struct online *o, struct fault *fault)
{
	enum status st;

	if (dir_has(&o->dir.work, KIOSK_SETTINGS))
		return ST_OK;
	if ((st = program_run(&o->dir.work, NULL, ARGV("voter-client", "keygen", "--out", "kiosk",
	                      "--passphrase-file", LAYOUT_PASSPHRASE), fault)) != ST_OK ||
	    (st = officials_admit(&o->conductor, 0, "kiosk/kiosk.pub", talk_word("Rehearsal"),
	                          "kiosk.tx", fault)) != ST_OK)
		return st;
	return dir_put(&o->dir.work, fault, KIOSK_SETTINGS,
	               "[kiosk]\nnumber = 0\nmanifest = " LAYOUT_MANIFEST "\nfingerprint = %s\n"
	               "key = kiosk/kiosk.key\npassphrase_file = pass\nspool = spool\n"
	               "receipts = receipts\nslips = slips\ncard = none\n",
	               o->conductor.fingerprint);
}

/* The next made-up member votes, if the code has arrived. */
static enum status play_voter(const struct online *o, const struct file_names *mails,
                              struct fault *fault)
{
	const unsigned int number = (unsigned int)dir_number(&o->dir.work, VOTES_CAST) + 1;
	char text[MAIL_BYTES];
	enum status st;

	for (size_t i = 0; i < mails->count; i++) {
		const char *body = read_mail(text, o, mails->name[i],
		                             FORMAT("member%u@example.org", number));
		const char *code = body == NULL ? NULL : strstr(body, "/#");

		if (code == NULL)
			continue;
		code += 2;
		if ((st = dir_put(&o->dir.work, fault, KIOSK_INPUT, "%.*s\n%u\nnext\nlock\ncast\n",
		                  (int)strcspn(code, "."), code, number % 4 % 3 + 1)) != ST_OK)
			return st;
		if (program_show(&o->dir.work, KIOSK_INPUT,
		                 ARGV("voter-client", "serve", "--config", KIOSK_SETTINGS, "--once",
		                      "--plain")) != 0)
			return fault_set(fault, ST_IO, "a made-up member could not vote");
		return dir_put(&o->dir.work, fault, VOTES_CAST, "%u", number);
	}
	return ST_OK;
}

/* --- the course of the rehearsal -------------------------------------------------------------- */

static bool has_pressed_enter(const struct online *o)
{
	char line[TALK_LINE];
	struct pollfd input = { .fd = STDIN_FILENO, .events = POLLIN };

	return o->plays_everybody ||
	       (poll(&input, 1, 0) == 1 && read(STDIN_FILENO, line, sizeof(line)) >= 0);
}

/* Tells the user what to do, once in each phase. Pending input is discarded, so that an earlier
 * Enter cannot close the polls or end the rehearsal. */
static enum status announce(const struct online *o, enum online_phase phase, struct fault *fault)
{
	const char *said = FORMAT("announced-%d", (int)phase);

	if (dir_has(&o->dir.work, said))
		return ST_OK;
	(void)tcflush(STDIN_FILENO, TCIFLUSH);
	if (phase == ONLINE_KEYS)
		talk_say(TALK_NEXT, "You are a trustee and a voter. Open your mailbox and follow the "
		         "invitation: %s/status/mail.html", o->answer[ANSWER_ADDRESS]);
	else if (phase == ONLINE_OPEN)
		talk_say(TALK_NEXT, "Vote with the link in your mailbox. Then press Enter here to close "
		         "the polls.");
	else if (phase == ONLINE_COUNTING)
		talk_say(TALK_NEXT, "Count the votes on your trustee's page.");
	else if (phase == ONLINE_FINAL)
		talk_say(TALK_OK, "The result is at %s/result/. Press Enter to end the rehearsal.",
		         o->answer[ANSWER_ADDRESS]);
	(void)fflush(stdout);
	return dir_mark(&o->dir.work, fault, said);
}

static enum status play_phase(struct online *o, enum online_phase phase,
                              const struct file_names *mails, struct fault *fault)
{
	if (phase >= ONLINE_FINAL)
		return facts_is(&o->dir.work, FACT_OVER) && has_pressed_enter(o) ? ST_AGAIN : ST_OK;
	if (phase == ONLINE_OPEN && dir_number(&o->dir.work, VOTES_CAST) < OTHER_VOTERS)
		return play_voter(o, mails, fault);
	if (phase == ONLINE_OPEN && !facts_is(&o->dir.work, FACT_CLOSE_NOW) && has_pressed_enter(o))
		return dir_mark(&o->dir.work, fault, STATE_CLOSE_NOW);
	/* Close the kiosk if its close-of-poll report or ballots are not on the chain yet. */
	if (phase == ONLINE_CLOSED && election_is_owing(o->conductor.chain.election, 0))
		return program_run(&o->dir.work, NULL, ARGV("voter-client", "close", "--config",
		                                            KIOSK_SETTINGS), fault);
	return ST_OK;
}

static enum status play(struct online *o, struct fault *fault)
{
	const enum online_phase phase = online_phase(o);
	struct file_names mails;
	enum status st;

	if ((st = dir_list(&o->dir.home, MAIL_FOLDER, &mails, MAILS_MAX)) != ST_OK)
		return st;
	if ((st = write_mailbox(o, &mails, fault)) == ST_OK &&
	    (st = announce(o, phase, fault)) == ST_OK &&
	    (st = send_due_lines(o, mails.count, fault)) == ST_OK)
		st = play_phase(o, phase, &mails, fault);
	file_names_free(&mails);
	simulate_trustees(o);
	return st;
}

static enum status invent_members(const struct online *o, struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%s\t%s\t1\t\n", YOU, "all");
	for (unsigned int i = 1; i <= OTHER_VOTERS; i++)
		(void)fprintf(d.f, "member%u@example.org\t%s\t1\t%u\n", i, "all", i);
	st = draft_save(&d, &o->dir.work, STATE_MEMBERS, FILE_PRIVATE, fault);
	return st == ST_OK ? dir_put(&o->dir.work, fault, STATE_LISTED, "%u", OTHER_VOTERS + 1) : st;
}

static enum status invent(struct online *o, unsigned int port, struct fault *fault)
{
	const char *const values[ANSWERS] = {
		[ANSWER_PORT] = FORMAT("%u", port),
		[ANSWER_ADDRESS] = FORMAT("http://127.0.0.1:%u", port),
		[ANSWER_FROM] = "election@example.org", [ANSWER_SENDMAIL] = "./sendmail",
		[ANSWER_PER_MINUTE] = "6000", [ANSWER_ORGANISER] = "organiser@example.org",
		[ANSWER_MINIMUM] = "10", [ANSWER_TRUSTEE_1] = "Ruth Okafor <you@example.org>",
		[ANSWER_TRUSTEE_2] = "Jun Sato <jun@example.org>",
		[ANSWER_TRUSTEE_3] = "Lea Winter <lea@example.org>",
	};
	enum status st = invent_members(o, fault);

	for (enum answer a = 0; st == ST_OK && a < ANSWERS; a++)
		if (values[a] != NULL)
			st = dir_put(&o->dir.work, fault, FORMAT(STATE_ANSWERS "/%s", QUESTIONS[a].key), "%s",
			             values[a]);
	answers_load(o);
	if (st != ST_OK || (st = dir_put(&o->dir.work, fault, SENDMAIL_FILE, "%s", SENDMAIL)) != ST_OK)
		return st;
	if (chmod(dir_path(&o->dir.work, SENDMAIL_FILE).text, 0700) != 0)
		return dir_refuse(&o->dir.work, fault, file_status(errno), SENDMAIL_FILE);
	if ((st = dir_make(&o->dir.home, fault, MAIL_FOLDER, FILE_PRIVATE)) != ST_OK)
		return st;
	st = setup_ballot(o, talk_word("Rehearsal"), talk_word("Who shall chair the club?"),
	                  "Nora Bell|Ivan Costa|Amy Stone", 1, fault);
	return st == ST_OK ? setup_start(o, fault) : st;
}

enum status rehearse(struct online *o, struct fault *fault)
{
	enum status st;

	if (facts_is(&o->dir.work, FACT_STARTED) || o->is_saved[ANSWER_ADDRESS])
		return fault_set(fault, ST_EXISTS, "this folder already has an election");
	o->admit_kiosk = admit_kiosk;
	/* Each node gets a range of NODE_PORTS ports and never uses the last one, so the gateway can
	 * listen on that port whichever ranges the nodes get. */
	if ((st = invent(o, nodes_choose_ports(1, 0) + NODE_PORTS - 1, fault)) == ST_OK)
		st = service_run(o, play, fault);
	return st == ST_AGAIN ? ST_OK : st;
}
