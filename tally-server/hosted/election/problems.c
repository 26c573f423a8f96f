/*
 * problems.c: the kinds of problem and their wording, and the file that lists the current ones.
 *
 * The file has a line for each problem: its name, start, cause and remedy, separated by tabs.
 */
#include "tally-server/hosted/election/problems.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"

#include <stdlib.h>
#include <string.h>

enum { TRANSIENT_MIN = 2, FILE_BYTES = PROBLEM_KINDS * (2 * FAULT_TEXT_BYTES + 64) };
enum {
	FAILURE = PROBLEM_IS_FAILURE, WIDE = PROBLEM_IS_SERVER_WIDE, TRANSIENT = PROBLEM_IS_TRANSIENT,
	MAILED = PROBLEM_MAILS_ORGANISER, OUTAGE = FAILURE | MAILED | PROBLEM_STOPS_VOTING
};

static const struct {
	const char *name, *actor;
	unsigned int traits;
	const char *what, *operator_advice, *organiser_advice;
} KINDS[PROBLEM_KINDS] = {
	[PROBLEM_KEYS_LOST] = { "keys-lost", "organiser", MAILED,
		WORDS("This election can never be counted, because too many servers have lost their "
		      "data or their part of the key."),
		NULL,
		WORDS("Cancel the election, which tells the members, and start a copy of it.") },
	[PROBLEM_CLOCK] = { "clock", "operator", OUTAGE | WIDE,
		WORDS("The server's clock has jumped ahead. Voting is paused, so that it does not close"
		      " early."),
		WORDS("Correct the clock. If it is right, run: systemctl restart kalpis-server "
		      "kalpis-web"),
		NULL },
	[PROBLEM_DATABASE] = { "database", "operator", FAILURE | WIDE | TRANSIENT | MAILED,
		WORDS("The server cannot read its database or its settings, so the console does not "
		      "work."),
		WORDS("Check server.ini and the disk, or restore a backup."),
		NULL },
	[PROBLEM_STOPPED] = { "stopped", "operator", OUTAGE,
		WORDS("The program that runs this election keeps stopping."),
		WORDS("Read the election's log."),
		NULL },
	[PROBLEM_CHAIN] = { "chain-halted", "operator", OUTAGE | TRANSIENT,
		WORDS("Nobody can vote and nothing can be counted, because the server cannot record "
		      "ballots."),
		WORDS("Too few nodes are connected. Check that no other program uses their ports. With "
		      "partners, run: sudo kalpis server partner check"),
		NULL },
	[PROBLEM_ADDRESS] = { "unreachable", "operator", OUTAGE | TRANSIENT,
		WORDS("The voting page cannot be opened at its public address. No voting links are sent"
		      " until it can."),
		WORDS("Check the DNS and the certificate, and read the web server's log. If the page opens "
		      "elsewhere, set check_address = 0 in server.ini."),
		NULL },
	[PROBLEM_DOMAIN] = { "domain", "operator", FAILURE | MAILED,
		WORDS("The server's address has changed, but this election works only at the earlier one. "
		      "No voting links are sent."),
		NULL,
		NULL },
	[PROBLEM_HUNG] = { "hung", "operator", FAILURE | TRANSIENT | MAILED,
		WORDS("The program that runs this election does not respond, so nothing is mailed or "
		      "counted."),
		WORDS("Run: sudo systemctl restart kalpis-server"),
		NULL },
	[PROBLEM_CLOCK_BEHIND] = { "clock-behind", "operator", FAILURE | WIDE | MAILED,
		WORDS("The server's clock has gone back, so voting may not open or close on time."),
		WORDS("Correct the clock. If it is right, run: systemctl restart kalpis-server "
		      "kalpis-web"),
		NULL },
	[PROBLEM_MAIL_SERVER] = { "mail-server", "operator", FAILURE | WIDE | TRANSIENT,
		WORDS("The server cannot use its mail account, so nobody gets a login link or a warning."),
		WORDS("Check the mail account. To change it, run: sudo kalpis server setup"),
		WORDS("If this lasts, tell the server's operator.") },
	[PROBLEM_MAIL] = { "mail-paused", "operator", FAILURE,
		WORDS("Emails cannot be sent at the moment."),
		WORDS("Check the mail account. To change it, run: sudo kalpis server setup"),
		WORDS("They are tried again. If this lasts, tell the server's operator.") },
	[PROBLEM_LAPSED] = { "lapsed", "organiser", TRANSIENT | MAILED,
		WORDS("The closing time passed before voting could open."),
		NULL,
		WORDS("Cancel this election, and start a copy of it with later dates.") },
	[PROBLEM_STEP] = { "service", "operator", FAILURE | TRANSIENT | MAILED,
		WORDS("Part of the server's work on this election keeps failing."),
		WORDS("Read the election's log."),
		NULL },
	[PROBLEM_CODES_HELD] = { "codes-held", "operator", FAILURE | TRANSIENT | MAILED,
		WORDS("No voting links have been sent yet. They wait for a backup, for an hour at most."),
		WORDS("Run: sudo kalpis server backup"),
		NULL },
	[PROBLEM_DISK] = { "disk", "operator", FAILURE | WIDE | MAILED,
		WORDS("The server's disk is almost full."),
		WORDS("Free at least 1 GB, but delete none of the elections' files."),
		NULL },
	[PROBLEM_BACKUP] = { "backup", "operator", FAILURE | WIDE | TRANSIENT,
		WORDS("The server's backups are failing."),
		WORDS("Run: sudo kalpis server backup"),
		NULL },
	[PROBLEM_NO_BACKUP] = { "no-backup", "operator", FAILURE | WIDE,
		WORDS("The server has no backup on another computer, so no new election can start."),
		WORDS("Run: sudo kalpis server setup"),
		NULL },
	[PROBLEM_BOUNCES] = { "bounces", "operator", FAILURE | WIDE | TRANSIENT,
		WORDS("The server cannot check for emails that came back undelivered."),
		WORDS("Check the mailbox. To change it, run: sudo kalpis server setup --bounces"),
		NULL },
	[PROBLEM_CERTIFICATE] = { "certificate", "operator", WIDE | TRANSIENT,
		WORDS("A certificate of this server expires soon. After that, nobody can vote."),
		WORDS("Renew it, and reload the web server. If Caddy should have renewed it, read its "
		      "log."),
		NULL },
	[PROBLEM_NAMES] = { "names", "operator", WIDE,
		WORDS("This server has few or no host names left. Each new election needs one."),
		WORDS("Add names to the DNS and to the certificate. Then give the longer list to: sudo "
		      "kalpis server setup --names LIST"),
		NULL },
	[PROBLEM_MAIL_DOMAIN] = { "mail-domain", "operator", MAILED,
		WORDS("Emails to some members are paused, because their mail provider refuses them."),
		WORDS("Check the sender's SPF, DKIM and DMARC records."),
		WORDS("They are tried again. If this lasts, tell the server's operator.") },
	[PROBLEM_MAIL_LIMIT] = { "mail-limit", "operator", 0,
		WORDS("Emails are waiting, because this server has reached its limit."),
		WORDS("If your mail provider allows more, raise the limit in server.ini."),
		WORDS("They are sent as soon as the limit allows. If that is too late, ask the server's"
		      " operator to raise it.") },
	[PROBLEM_PARTNER] = { "partner", "partner", 0,
		WORDS("One of the election's servers needs attention."),
		NULL,
		WORDS("Please get in touch with that server's operator.") },
	[PROBLEM_QUESTION] = { "operator", "operator", 0,
		WORDS("The server's operator must approve the next step."),
		WORDS("Run: sudo kalpis server approve"),
		WORDS("If this lasts, tell the server's operator.") },
	[PROBLEM_TIME_LOST] = { "time-lost", "organiser", MAILED,
		NULL,
		NULL,
		WORDS("While voting is open, you can extend it to make up for that.") },
};

const char *problem_name(enum problem_kind kind)
{
	return KINDS[kind].name;
}

bool problem_has(enum problem_kind kind, enum problem_trait trait)
{
	return (KINDS[kind].traits & trait) != 0;
}

const char *problem_actor(enum problem_kind kind)
{
	return KINDS[kind].actor;
}

struct fault problem_explain(const struct problems *list, enum problem_kind kind,
                             bool is_for_operator, const char *language)
{
	const struct problem *p = &list->of[kind];
	const char *advice = is_for_operator ? KINDS[kind].operator_advice :
	                                       KINDS[kind].organiser_advice;
	struct fault out = { .st = ST_AGAIN };

	if (kind == PROBLEM_TIME_LOST) {
		const unsigned int minutes = (unsigned int)strtoul(p->cause, NULL, 10);

		(void)snprintf(out.what, sizeof(out.what), words_count(language,
		               "Voting at this server was interrupted for about %u minute.",
		               "Voting at this server was interrupted for about %u minutes.", minutes),
		               minutes);
	} else {
		(void)fault_set(&out, ST_AGAIN, "%s", words_in(language, KINDS[kind].what));
		fault_why(&out, "%s", is_for_operator ? p->cause : "");
	}
	if (is_for_operator && p->remedy[0] != '\0')
		advice = p->remedy;
	if (kind == PROBLEM_CHAIN && list->of[PROBLEM_KEYS_LOST].since != 0)
		advice = WORDS("The votes cannot be counted, so this election must be repeated.");
	if (!is_for_operator && advice == NULL)
		advice = WORDS("Only the server's operator can repair this. If it lasts, get in touch.");
	if (advice != NULL)
		fault_next(&out, "%s", words_in(language, advice));
	container_adapt(out.next, sizeof(out.next));
	return out;
}

/* --- lists ------------------------------------------------------------------------------------ */

void problems_add(struct problems *list, enum problem_kind kind, const struct fault *cause)
{
	struct problem *p = &list->of[kind];

	if (p->since != 0)
		return;
	*p = (struct problem){ .since = clock_unix_min() };
	if (cause != NULL) {
		memcpy(p->cause, cause->what, sizeof(p->cause));
		memcpy(p->remedy, cause->next, sizeof(p->remedy));
	}
}

void problems_update(struct problems *list, const struct problems *found, uint64_t now)
{
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++) {
		const uint64_t since = list->of[k].since;

		list->of[k] = found->of[k];
		if (found->of[k].since != 0)
			list->of[k].since = since != 0 && since < now ? since : now;
	}
}

static bool is_older(uint64_t since, uint64_t other)
{
	return since != 0 && (other == 0 || since < other);
}

void problems_merge(struct problems *list, const struct problems *more)
{
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (is_older(more->of[k].since, list->of[k].since))
			list->of[k] = more->of[k];
}

uint64_t problems_since(const struct problems *list, enum problem_trait trait)
{
	uint64_t oldest = 0;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (problem_has(k, trait) && is_older(list->of[k].since, oldest))
			oldest = list->of[k].since;
	return oldest;
}

struct problems problems_lasting(const struct problems *list, uint64_t now)
{
	struct problems out = *list;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (problem_has(k, PROBLEM_IS_TRANSIENT) && now < out.of[k].since + TRANSIENT_MIN)
			out.of[k].since = 0;
	return out;
}

/* --- the file --------------------------------------------------------------------------------- */

/* The file is padded to a fixed size, so that overwriting it needs no free space. */
void problems_save(const struct problems *list, const struct dir *folder)
{
	char text[FILE_BYTES];
	size_t len = 0;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (list->of[k].since != 0)
			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s\t%llu\t%s\t%s\n",
			                        KINDS[k].name, (unsigned long long)list->of[k].since,
			                        list->of[k].cause, list->of[k].remedy);
	memset(text + len, ' ', sizeof(text) - len);
	(void)!dir_overwrite(folder, PROBLEMS_FILE, text, sizeof(text));   /* or in the next round */
}

static void take_field(char out[static FAULT_TEXT_BYTES], char **line)
{
	(void)snprintf(out, FAULT_TEXT_BYTES, "%s", *line == NULL ? "" : strsep(line, "\t"));
	text_mask(out);
}

void problems_load(struct problems *list, const struct dir *folder)
{
	char text[FILE_BYTES + 2], *rest = text;

	(void)dir_get(folder, text, sizeof(text), PROBLEMS_FILE);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *name = strsep(&line, "\t");
		struct problem p = { .since = line == NULL ? 0 : strtoull(strsep(&line, "\t"), NULL, 10) };

		take_field(p.cause, &line);
		take_field(p.remedy, &line);
		for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
			if (strcmp(name, KINDS[k].name) == 0 && is_older(p.since, list->of[k].since))
				list->of[k] = p;
	}
}
