/*
 * rehearse.c: an online election on this computer, with made-up trustees and voters.
 *
 * The user is the first trustee and the first member.  The others act through tally-trustee and a
 * kiosk.  With --yes they also play the user's part.
 */
#include "tally-server/host/online/rehearse.h"

#include "common/text/hex.h"
#include "common/words/words.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OTHER_VOTERS = 24, MAILS_MAX = 4096, MAIL_BYTES = 16 << 10 };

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

/* The body of the message, if it is for this recipient; otherwise NULL. */
static char *read_mail(char text[static MAIL_BYTES], const char *name, const char *to)
{
	char *body = store_get(text, MAIL_BYTES, host_name("../mail/%s", name)) &&
	             strstr(text, host_name("\nTo: %s\n", to)) != NULL ? strstr(text, "\n\n") : NULL;

	if (body != NULL)
		decode_quoted_printable(body += 2);
	return body;
}

static void put_mail(FILE *f, char *body)
{
	(void)fputs("<section><p>", f);
	for (char *line; (line = strsep(&body, "\n")) != NULL; (void)fputc('\n', f)) {
		if (strncmp(line, "http://", 7) != 0) {
			put_html_text(f, line);
			continue;
		}
		(void)fputs("<a target=\"_blank\" href=\"", f);
		put_html_text(f, line);
		(void)fputs("\">", f);
		put_html_text(f, line);
		(void)fputs("</a>", f);
	}
	(void)fputs("</section>\n", f);
}

static enum status write_mailbox(const struct online *o, const struct file_names *mails,
                                 struct fault *fault)
{
	char text[MAIL_BYTES], *body;
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	put_html_head(d.f, o->language, talk_word("Your mailbox"));
	(void)fprintf(d.f, "<meta http-equiv=\"refresh\" content=\"5\">\n<p>%s\n", talk_word(
	              "In this rehearsal you are a trustee and a voter. New mail appears at the top. "
	              "Keep the trustee's page open in its own tab."));
	for (size_t i = mails->count; i > 0; i--)
		if ((body = read_mail(text, mails->name[i - 1], YOU)) != NULL)
			put_mail(d.f, body);
	return draft_close(&d, "../status/mail.html", FILE_PUBLIC, fault);
}

/* --- trustees --------------------------------------------------------------------------------- */

static enum status make_card(const struct online *o, unsigned int i, const char *key,
                             struct fault *fault)
{
	char name[TALK_LINE], email[MAIL_ADDRESS_BYTES], address[32];
	enum status st = ST_OK;

	(void)answer_trustee(o, i, name, email);
	(void)store_get(address, sizeof(address), host_name("address-%u", i));
	if (!file_is_there(key))
		st = host_run(fault, NULL, "tally-trustee", "keygen", "--key", key, "--passphrase-file",
		              "pass", NULL);
	return st != ST_OK ? st :
	       host_run(fault, NULL, "tally-trustee", "card", "--key", key, "--passphrase-file", "pass",
	                "--node", host_name("server-%u/node.pub", i), "--name", name, "--address",
	                address, "--out", "answer", NULL);
}

/* The second trustee leaves the count to the user. */
static enum status play_trustee(const struct online *o, unsigned int i, struct fault *fault)
{
	const enum task task = online_task(o, i);
	char id[65], path[128], key[32];
	enum status st = ST_OK;

	if (task == TASK_WAIT || task == TASK_DONE || !invitation_id(id, i) ||
	    (!host_opt.yes && (i == 0 || (i == 1 && task == TASK_DECRYPT))))
		return ST_OK;
	(void)snprintf(key, sizeof(key), "played-%u.key", i + 1);
	(void)snprintf(path, sizeof(path), "../inbox/%s.%s", id,
	               task == TASK_CARD ? "card" : "00000001");
	if (file_is_there(path))
		return ST_OK;
	if (task == TASK_CARD)
		st = make_card(o, i, key, fault);
	else if (host_show("/dev/null", "tally-trustee", task == TASK_SIGN ? "sign-genesis" :
	                   task == TASK_CEREMONY ? "ceremony" :
	                   task == TASK_APPROVE ? "approve" : "decrypt", "--yes", "--key", key,
	                   "--passphrase-file", "pass", "--out", "answer",
	                   task == TASK_SIGN ? "--manifest=manifest.json" : "--archive=election.kalpis",
	                   task == TASK_APPROVE ? "proposal" : NULL, NULL) != 0)
		return ST_OK;   /* too early, as before the nodes have cosigned the end */
	if (st == ST_OK)
		(void)rename("answer", path);
	return st;
}

/* --- voters ----------------------------------------------------------------------------------- */

static enum status admit_kiosk(const struct online *o, struct fault *fault)
{
	enum status st;

	if ((st = host_run(fault, NULL, "voter-client", "keygen", "--out", "kiosk", "--passphrase-file",
	                   "pass", NULL)) != ST_OK ||
	    (st = host_run(fault, NULL, "tally-officer", "device", "--key", "officer.key",
	                   "--passphrase-file", "pass", "--archive", "election.kalpis", "--fingerprint",
	                   o->fingerprint, "--kiosk", "0", "--keys", "kiosk/kiosk.pub", "--label",
	                   talk_word("Rehearsal"), "--out", "kiosk.tx", NULL)) != ST_OK ||
	    (st = host_submit(fault, "kiosk.tx")) != ST_OK)
		return st;
	return store_put(fault, "kiosk.ini", "[kiosk]\nnumber = 0\nmanifest = manifest.json\n"
	                 "fingerprint = %s\nkey = kiosk/kiosk.key\npassphrase_file = pass\n"
	                 "spool = spool\nreceipts = receipts\nslips = slips\ncard = none\n",
	                 o->fingerprint);
}

/* The next made-up member votes, if the code has arrived. */
static enum status play_voter(const struct file_names *mails, struct fault *fault)
{
	const unsigned int number = (unsigned int)store_number("played") + 1;
	char text[MAIL_BYTES], to[64];
	enum status st;

	(void)snprintf(to, sizeof(to), "member%u@example.org", number);
	for (size_t i = 0; i < mails->count; i++) {
		const char *body = read_mail(text, mails->name[i], to);
		const char *code = body == NULL ? NULL : strstr(body, "/#");

		if (code == NULL)
			continue;
		code += 2;
		if ((st = store_put(fault, "keys", "%.*s\n%u\nnext\nlock\ncast\n",
		                    (int)strcspn(code, "."), code, number % 4 % 3 + 1)) != ST_OK)
			return st;
		if (host_show("keys", "voter-client", "serve", "--config", "kiosk.ini", "--once", "--plain",
		              NULL) != 0)
			return fault_set(fault, ST_IO, "a made-up member could not vote");
		return store_put(fault, "played", "%u", number);
	}
	return ST_OK;
}

/* --- the course of the rehearsal -------------------------------------------------------------- */

static bool has_pressed_enter(void)
{
	char line[TALK_LINE];
	struct pollfd input = { .fd = STDIN_FILENO, .events = POLLIN };

	return host_opt.yes || (poll(&input, 1, 0) == 1 && read(STDIN_FILENO, line, sizeof(line)) >= 0);
}

static void announce(const struct online *o, enum online_phase phase)
{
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
}

static enum status play_phase(struct online *o, enum online_phase phase,
                              const struct file_names *mails, struct fault *fault)
{
	if (phase >= ONLINE_FINAL)
		return file_is_there("over") && has_pressed_enter() ? ST_AGAIN : ST_OK;
	if (phase == ONLINE_ENROLMENT && !file_is_there("kiosk.ini"))
		return admit_kiosk(o, fault);
	if (phase == ONLINE_OPEN && store_number("played") < OTHER_VOTERS)
		return play_voter(mails, fault);
	if (phase == ONLINE_OPEN && !file_is_there("close-now") && has_pressed_enter())
		return store_mark(fault, "close-now");
	if (phase == ONLINE_CLOSED && election_is_owing(o->chain.election, 0))
		return host_run(fault, NULL, "voter-client", "close", "--config", "kiosk.ini", NULL);
	return ST_OK;
}

static enum status play(struct online *o, struct fault *fault)
{
	const enum online_phase phase = online_phase(o);
	const char *said = host_name("announced-%d", (int)phase);
	struct file_names mails;
	enum status st = ST_OK;

	if (!file_is_there(said) && (st = store_mark(fault, said)) == ST_OK)
		announce(o, phase);
	if (st != ST_OK || (st = file_list(&mails, "../mail", MAILS_MAX)) != ST_OK)
		return st;
	if ((st = write_mailbox(o, &mails, fault)) == ST_OK)
		st = play_phase(o, phase, &mails, fault);
	file_names_free(&mails);
	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES; i++)
		st = play_trustee(o, i, fault);
	return st;
}

static enum status invent_members(struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	(void)fprintf(d.f, "%s\t%s\t1\t\n", YOU, "all");
	for (unsigned int i = 1; i <= OTHER_VOTERS; i++)
		(void)fprintf(d.f, "member%u@example.org\t%s\t1\t%u\n", i, "all", i);
	st = draft_close(&d, "members", FILE_PRIVATE, fault);
	return st == ST_OK ? store_put(fault, "listed", "%u", OTHER_VOTERS + 1) : st;
}

static enum status invent(struct online *o, unsigned int port, struct fault *fault)
{
	const char *const values[ANSWERS] = {
		[ANSWER_PORT] = host_name("%u", port),
		[ANSWER_ADDRESS] = host_name("http://127.0.0.1:%u", port),
		[ANSWER_FROM] = "election@example.org", [ANSWER_SENDMAIL] = "./sendmail",
		[ANSWER_PER_MINUTE] = "6000", [ANSWER_ORGANISER] = "organiser@example.org",
		[ANSWER_MINIMUM] = "10", [ANSWER_TRUSTEE_1] = "Ruth Okafor <you@example.org>",
		[ANSWER_TRUSTEE_2] = "Jun Sato <jun@example.org>",
		[ANSWER_TRUSTEE_3] = "Lea Winter <lea@example.org>",
	};
	enum status st = invent_members(fault);

	for (enum answer a = 0; st == ST_OK && a < ANSWERS; a++)
		if (values[a] != NULL)
			st = store_put(fault, host_name("answers/%s", QUESTIONS[a].key), "%s", values[a]);
	answers_load(o);
	if (st != ST_OK || (st = store_put(fault, "sendmail", "%s", SENDMAIL)) != ST_OK)
		return st;
	if (chmod("sendmail", 0700) != 0 || file_make_folder("../mail", FILE_PRIVATE) != ST_OK)
		return fault_set(fault, ST_IO, "the disk is full");
	st = setup_ballot(o, talk_word("Rehearsal"), talk_word("Who shall chair the club?"),
	                  "Nora Bell|Ivan Costa|Amy Stone", 1, fault);
	return st == ST_OK ? setup_start(o, fault) : st;
}

enum status rehearse(struct online *o, struct fault *fault)
{
	unsigned int port[HOST_NODES];
	enum status st;

	if (file_is_there("started") || answer_is_saved(ANSWER_ADDRESS))
		return fault_set(fault, ST_EXISTS, "this folder already has an election");
	host_choose_ports(port);
	/* The last port of a block is never a node's, whichever blocks the nodes get. */
	if ((st = invent(o, port[1] - 1, fault)) == ST_OK)
		st = service_run(o, play, fault);
	return st == ST_AGAIN ? ST_OK : st;
}
