/*
 * workflow.c: finds the USB drive, the chain and the user, and writes changes back at the end.  The
 * "white" drive is the one that officials pass around; a "red" drive holds a spare key.
 */
#include "common/desk/workflow.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/data_home.h"
#include "common/desk/motion.h"
#include "common/desk/situation_words.h"
#include "common/prompt/answer.h"
#include "common/text/text.h"
#include "common/transport/usb/pick_election.h"
#include "common/transport/usb/route.h"
#include "common/transport/usb/usb_drive.h"
#include "common/transport/usb/usb_mount.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { STATUS_ARCHIVE_BYTES = 1 << 24 };

static const char *const SPARE_FOLDERS[] = { "kalpis-spare", NULL };

static void greet(const struct workspace *d);

static const struct person *next_holder(const struct workspace *d)
{
	struct situation now;

	situation_of(&now, d, NULL, clock_unix_min());
	return now.next_holder;
}

/*
 * Handles a drive that holds no election.  If this laptop has an unfinished election, offers to
 * make this drive the replacement for that election's lost drive.  Returns ST_NOT_FOUND if there is
 * no such election, or if the officer wants to start a new one.
 */
static enum status replace(struct workflow *m, struct fault *fault)
{
	static const enum person_role OFFICER[] = { PERSON_OFFICER, 0 };
	uint8_t which[WORKFLOW_ID_BYTES];
	bool is_lost = false, is_new = false;
	struct fault none = { 0 };
	char label[PICK_ELECTION_TITLE];
	enum status st = pick_election_unfinished(which, m->home);

	if (st != ST_OK || workspace_open(&m->workspace, "", m->home, which, &none) != ST_OK)
		return ST_NOT_FOUND;
	pick_election_label(label, &m->workspace);
	talk_say(TALK_WAIT, "This is not the white USB drive for %s.", label);
	st = answer_word(&is_lost, "Plug in the white USB drive and run the same command again. If it "
	                 "is lost, type [lost]");
	if (st == ST_OK && !is_lost && workflow_known(&m->workspace, OFFICER) != NULL)
		st = answer_word(&is_new, "To start a new election on this USB drive, type [new]. "
		                 "Otherwise press Enter");
	if (st != ST_OK || !is_lost)
		return st == ST_OK && is_new ? ST_NOT_FOUND :
		       fault_set(fault, ST_DENIED, "this is not the white USB drive");
	if ((st = workspace_move(&m->workspace, m->root, fault)) == ST_OK &&
	    (st = workspace_save(&m->workspace, fault)) == ST_OK)
		talk_say(TALK_OK, "This USB drive now replaces the lost one. All election files on this "
		         "laptop have been copied to it.");
	return st;
}

/* Returns the device number of the drive at root, or 0 if there is none. */
static uint64_t medium_of(const char *root)
{
	struct stat info;

	return root[0] != '\0' && stat(root, &info) == 0 ? (uint64_t)info.st_dev : 0;
}

static bool has_copy(const struct workflow *m)
{
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];

	return workspace_list(workflows, "", m->home) > 0;
}

/* Prints the status of each unfinished election from the laptop's copy, for a user without the
 * drive.  Elections with large archives are skipped, because verifying them would delay the
 * prompt. */
static void say_status(const struct workflow *m)
{
	static const enum person_role ANY[] = { PERSON_OFFICER, PERSON_REGISTRAR, PERSON_TRUSTEE,
		                                    PERSON_SERVER,  PERSON_MACHINE,   0 };
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	size_t count = workspace_list(workflows, "", m->home);

	for (size_t i = 0; i < count; i++) {
		const struct person *me, *next = NULL;
		struct fault none = { 0 };
		struct workspace d;
		bool is_small = workspace_peek(&d, "", m->home, workflows[i], &none) == ST_OK &&
		                (d.files.chains_len == 0 || d.files.chains[0].size < STATUS_ARCHIVE_BYTES);

		workspace_close(&d);
		if (is_small && workspace_open(&d, "", m->home, workflows[i], &none) == ST_OK &&
		    (!d.has_chain || d.due.act < DUE_NOTHING) && (me = workflow_known(&d, ANY)) != NULL) {
			d.me = *me;
			next = next_holder(&d);
			greet(&d);
		}
		if (next != NULL && next->role == d.me.role && next->number == d.me.number)
			talk_say(TALK_LIST, "It is your turn.");
		else if (next != NULL)
			talk_say(TALK_LIST, "The white USB drive was last sent to %s%s%s. You will get it back "
			         "when it is your turn.", next->name, next->phone[0] != '\0' ? ", " : "",
			         next->phone);
		workspace_close(&d);
	}
}

static void say_other_ways(void)
{
	talk_say(TALK_PLAIN, "This command works with an election's USB drive. If you have none, press "
	         "Ctrl-C and type one of these:");
	talk_say(TALK_LIST, "%-22s %s", "kalpis new",
	         talk_word("hold an election on the trustees' own computers"));
	talk_say(TALK_LIST, "%-22s %s", "kalpis join",
	         talk_word("take part with an invitation, or continue"));
	talk_say(TALK_LIST, "%-22s %s", "kalpis try", talk_word("try an election on this computer"));
	talk_say(TALK_LIST, "%-22s %s", "kalpis vote", talk_word("vote in an online election"));
	talk_say(TALK_LIST, "%-22s %s", "kalpis trustee online",
	         talk_word("use a trustee's invitation link"));
	talk_say(TALK_LIST, "%-22s %s", "kalpis --help", talk_word("list all commands"));
	talk_gap();
}

/* Sets m->root to the drive, waiting for it if necessary.  Leaves it "" if there is no drive and
 * the laptop's copy may be used instead. */
static enum status find_root(struct workflow *m, const struct workflow_options *o,
                             struct fault *fault)
{
	bool is_in = o->stick == NULL ? usb_mount_look(m->root, "kalpis", SPARE_FOLDERS) == ST_OK :
	                                file_is_folder(o->stick);
	enum status st;

	if (o->stick != NULL && is_in && strlen(o->stick) < sizeof(m->root))
		memcpy(m->root, o->stick, strlen(o->stick) + 1);
	if (is_in || (o->can_be_without && has_copy(m)))
		return ST_OK;
	say_status(m);
	if (o->stick != NULL)
		return fault_set(fault, ST_NOT_FOUND, "there is no folder %s", o->stick);
	if (!has_copy(m))
		say_other_ways();
	st = usb_mount_wait(m->root, "kalpis", SPARE_FOLDERS, "Please plug in the white USB drive.");
	return st == ST_OK ? ST_OK : fault_set(fault, st, "no USB drive was found");
}

static enum status refuse_spare_drive(const struct workflow *m, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];

	if (m->root[0] == '\0' || file_join(path, sizeof(path), m->root, SPARE_FOLDERS[0]) != ST_OK ||
	    !file_is_folder(path))
		return ST_OK;
	(void)fault_set(fault, ST_DENIED, "this is a red USB drive, which holds a spare key: never "
	                "give it to anybody");
	fault_next(fault, "Unplug it, plug in the white USB drive, and run the same command again.");
	return ST_DENIED;
}

static enum status begin_without(struct workflow *m, const struct workflow_options *o,
                                 struct fault *fault)
{
	enum status st = o->only_people ? ST_NOT_FOUND : replace(m, fault);

	if (st != ST_NOT_FOUND)
		return st;
	workspace_close(&m->workspace);
	(void)fault_set(fault, st, m->root[0] == '\0' ? "no USB drive was found" :
	                FAULT_TEXT("there is no election on this USB drive yet"));
	fault_next(fault, "Give it to somebody who has had the white USB drive before. Their laptop "
	           "can copy the election onto it.");
	return st;
}

enum status workflow_begin(struct workflow *m, const struct workflow_options *o,
                           struct fault *fault)
{
	uint8_t which[WORKFLOW_ID_BYTES];
	enum status st = ST_OK;

	m->workspace = (struct workspace){ .has_chain = false };
	m->options = o;
	m->root[0] = '\0';
	m->is_reloaded = m->is_older = false;
	m->stays = false;
	m->next = NULL;
	if (o->network != NULL) {
		(void)snprintf(m->home, sizeof(m->home), "%s", o->home);
		return mem_is_zero(o->which, WORKFLOW_ID_BYTES) ?
		           ST_NOT_FOUND :
		           workspace_open_on(&m->workspace, *o->network, m->home, o->which, fault);
	}
	if (!talk_is_terminal()) {
		(void)fault_set(fault, ST_USAGE, "this command needs a terminal");
		fault_why(fault, "It asks questions, but its input or output is redirected.");
		fault_next(fault, "Run it in a terminal window. In scripts, use the other commands.");
		return ST_USAGE;
	}
	if ((st = data_home_find(m->home, o->home, fault)) != ST_OK)
		return st;
	if ((st = find_root(m, o, fault)) != ST_OK)
		return st;
	m->medium = medium_of(m->root);
	m->is_found = o->stick == NULL;
	if ((st = refuse_spare_drive(m, fault)) != ST_OK)
		return st;
	st = m->root[0] == '\0' ? pick_election_at_home(which, m->home) : pick_election_on(which,
	    m->root, m->home);
	if (st == ST_NOT_FOUND)
		return begin_without(m, o, fault);
	if (st != ST_OK)
		return fault_set(fault, st, "no election was chosen");
	if (o->only_people)
		return workspace_peek(&m->workspace, m->root, m->home, which, fault);
	st = workspace_open(&m->workspace, m->root, m->home, which, fault);
	m->is_older = st == ST_OK && usb_is_older(&m->workspace.files,
	                                          m->workspace.has_chain ? &m->workspace.chain : NULL);
	return st;
}

struct transport workflow_transport(const struct workflow *m)
{
	return m->options->network != NULL ? *m->options->network : transport_usb(m->root);
}

/* --- identifying the user -------------------------------------------------------------------- */

static bool has_role(const enum person_role *roles, enum person_role role)
{
	while (*roles != 0 && *roles != role)
		roles++;
	return *roles != 0;
}

static bool has_key(const struct workspace *d, const struct person *p)
{
	char path[LIMIT_PATH_BYTES];
	unsigned int last = p->role == PERSON_MACHINE ? UINT8_MAX : p->number;

	for (unsigned int n = p->number; n <= last; n += PEOPLE_MACHINES)
		if (workspace_key_path(d, p->role, n, path) == ST_OK && file_is_there(path))
			return true;
	return false;
}

/* If several people have a key on this laptop, prefers the one whose turn it is. */
const struct person *workflow_known(const struct workspace *d, const enum person_role *roles)
{
	const struct person *found = NULL;

	for (size_t i = 0; i < d->people.count; i++) {
		const struct person *p = &d->people.list[i];

		if (has_role(roles, p->role) && has_key(d, p) && (found == NULL || !turn_awaits(d, found)))
			found = p;
	}
	return found;
}

/* Asks the user for their number in the list and then for confirmation, because a typing error
 * would create a key in somebody else's name. */
static enum status pick_one(struct workspace *d, const struct person *const *of, unsigned int count)
{
	unsigned int chosen;
	bool is_wrong = true;
	enum status st = ST_OK;

	while (st == ST_OK && is_wrong) {
		st = talk_choose(&chosen, count, "Type your number. If you are not on the list, press "
		                 "Enter");
		if (st == ST_OK && chosen == 0)
			return ST_DENIED;
		if (st == ST_OK)
			st = answer_word(&is_wrong, "You have chosen %s. To go on, press Enter. If this is "
			                 "wrong, type [no]", of[chosen - 1]->name);
	}
	if (st == ST_OK)
		d->me = *of[chosen - 1];
	return st;
}

void workflow_introduce(char out[static WORKFLOW_PERSON], const struct person *p)
{
	(void)snprintf(out, WORKFLOW_PERSON, "%s %u %s", people_role_name(p->role), p->number, p->name);
}

static void take_introduction(struct workspace *d, const enum person_role *roles, const char *given)
{
	char text[WORKFLOW_PERSON];

	for (size_t i = 0; given != NULL && i < d->people.count; i++) {
		workflow_introduce(text, &d->people.list[i]);
		if (has_role(roles, d->people.list[i].role) && strcmp(given, text) == 0)
			d->me = d->people.list[i];
	}
}

static enum status pick(struct workspace *d, const enum person_role *roles)
{
	const struct person *of[PEOPLE_MAX];
	unsigned int count = 0;

	talk_gap();
	if (has_role(roles, PERSON_MACHINE))
		talk_say(TALK_PLAIN, "This voting machine has not been set up yet. Where is it?");
	else if (has_role(roles, PERSON_SERVER))
		talk_say(TALK_PLAIN, "This server has not been set up yet. Whose is it?");
	else
		talk_say(TALK_PLAIN, "This laptop has not been used for this election yet. Who are you?");
	for (size_t i = 0; i < d->people.count; i++) {
		const struct person *p = &d->people.list[i];

		if (!has_role(roles, p->role))
			continue;
		of[count++] = p;
		talk_say(TALK_LIST, "%u  %s%s", count, p->name,
		         p->role == PERSON_OFFICER   ? talk_word(", election officer") :
		         p->role == PERSON_REGISTRAR ? talk_word(", registrar") :
		                                       "");
	}
	if (!d->has_chain && !has_role(roles, PERSON_MACHINE))
		talk_say(TALK_PLAIN, "If your name is misspelled, choose it anyway and tell the election "
		         "officer. Names can be corrected until all trustees have signed.");
	return pick_one(d, of, count);
}

void workflow_name(char out[static WORKFLOW_NAME], const struct person *p)
{
	size_t len = text_fit(p->name, strcspn(p->name, ","), WORKFLOW_NAME - 1);

	(void)snprintf(out, WORKFLOW_NAME, "%.*s", (int)len, p->name);
}

bool workflow_is_abandoned(const struct workspace *d)
{
	return d->has_chain && d->due.act == DUE_FAILED;
}

void workflow_stage(char out[static WORKFLOW_STAGE], const struct workspace *d)
{
	unsigned int step = turn_step(d);

	if (step <= TURN_STEPS)
		(void)snprintf(out, WORKFLOW_STAGE, talk_word("Step %u of %u: %s."), step,
		               (unsigned int)TURN_STEPS, talk_word(turn_step_name(step)));
	else
		(void)snprintf(out, WORKFLOW_STAGE, "%s",
		               d->params->phase == PHASE_CANCELLED ?
		               talk_word("The election was cancelled.") :
		               d->params->phase == PHASE_FAILED ? talk_word("The key ceremony failed.") :
		               talk_word("The election is over."));
}

/* Prints a greeting such as "Town council 2027. Step 2 of 9: signing. Hello, Ruth Okafor." */
static void greet(const struct workspace *d)
{
	char name[WORKFLOW_NAME], where[WORKFLOW_STAGE], hello[WORKFLOW_NAME + 32] = "";
	char label[PICK_ELECTION_TITLE];

	workflow_stage(where, d);
	pick_election_label(label, d);
	if (d->me.role != 0) {
		workflow_name(name, &d->me);
		(void)snprintf(hello, sizeof(hello),
		               d->me.role == PERSON_MACHINE ? talk_word(" Voting machine: %s.") :
		                                              talk_word(" Hello, %s."),
		               name);
	}
	talk_say(TALK_PLAIN, "%s%s. %s%s", d->people.is.is_rehearsal ? talk_word("REHEARSAL. ") : "",
	         label, where, hello);
}

/* If this laptop has a key for another unfinished election, warns that this may be the wrong
 * drive. */
static enum status check_other(const struct workflow *m, const enum person_role *roles,
                               struct fault *fault)
{
	char label[PICK_ELECTION_TITLE], other[PICK_ELECTION_TITLE];
	bool is_both;
	enum status st;

	pick_election_other(other, &m->workspace, m->home, roles);
	if (other[0] == '\0')
		return ST_OK;
	pick_election_label(label, &m->workspace);
	talk_say(TALK_STOP, "This USB drive is for another election: %s. Nothing on it was changed.",
	         label);
	talk_say(TALK_PLAIN, "Unplug it, plug in the one for %s, and run the same command again.",
	         other);
	st = answer_word(&is_both, "If you are taking part in %s as well, type [both]. To stop, just "
	                 "press Enter", label);
	return st == ST_OK && is_both ? ST_OK :
	       fault_set(fault, ST_DENIED, "this USB drive belongs to another election");
}

enum status workflow_identify(struct workflow *m, const enum person_role *roles,
                              struct fault *fault)
{
	const struct person *me = workflow_known(&m->workspace, roles);
	const struct person *officer = people_find(&m->workspace.people, PERSON_OFFICER, 1);
	enum status st = ST_OK;

	if (m->options->network != NULL) {
		me = people_find(&m->workspace.people, m->options->role, m->options->number);
		if (me == NULL || !has_role(roles, me->role))
			return fault_set(fault, ST_ROLE, "you are no longer on the organiser's list of people");
		m->workspace.me = *me;
		return ST_OK;
	}
	if (me != NULL)
		m->workspace.me = *me;
	else if ((st = check_other(m, roles, fault)) == ST_OK)
		take_introduction(&m->workspace, roles, m->is_reloaded ? NULL : m->options->person);
	if (st != ST_OK)
		return st;
	greet(&m->workspace);
	if (m->workspace.me.role != 0 || pick(&m->workspace, roles) == ST_OK) {
		route_arrive(&m->workspace);
		return ST_OK;
	}
	(void)fault_set(fault, ST_DENIED, "you did not choose a name from the list");
	fault_why(fault, "Nothing was signed or changed.");
	fault_next(fault, "If your name is missing, call %s%s%s. Otherwise run the same command "
	           "again.",
	           officer->name, officer->phone[0] != '\0' ? ", " : "", officer->phone);
	return ST_DENIED;
}

/* --- ending a workflow ----------------------------------------------------------------------- */

/* Writes a README for anybody who finds the drive.  No program reads it. */
static void write_readme(const struct workspace *d, const struct person *next)
{
	const struct person *officer = people_find(&d->people, PERSON_OFFICER, 1);
	char path[LIMIT_PATH_BYTES], *text = NULL;
	size_t len = 0;
	FILE *f = open_memstream(&text, &len);
	enum status st;

	if (f == NULL)
		return;
	(void)fprintf(f, talk_word("This USB drive belongs to the election \"%s\"."), d->people.title);
	(void)fputs("\r\n", f);
	(void)fprintf(f, talk_word("Nothing on it is secret. If you have found it, please give it to "
	                           "%s%s%s."), officer->name, officer->phone[0] != '\0' ? ", " : "",
	              officer->phone);
	(void)fputs("\r\n", f);
	(void)fprintf(f, talk_word("It was last with %s."), d->me.name);
	if (next != NULL)
		(void)fprintf(f, talk_word(" It is on its way to %s."), next->name);
	(void)fputs("\r\n", f);
	(void)fputs(talk_word("Please do not open or rename files that end in \".kalpis\"."), f);
	(void)fputs("\r\n", f);
	st = fclose(f) != 0 ? ST_NO_MEMORY :
	                      file_join(path, sizeof(path), d->files.folder, "0-READ-ME.txt");
	if (st == ST_OK)
		st = file_write(path, text, len, FILE_REPLACE, FILE_PUBLIC);
	(void)st;   /* the election does not depend on this file */
	free(text);
}

/* Should the drive be passed on after this status?  Errors that affect only this person, such as
 * wrong secret words or a lost key, must not block the others. */
static bool passes_drive_on(enum status st)
{
	/* ST_SEAL: wrong secret words.  ST_ONCE: this key may have decrypted another tally. */
	return st == ST_OK || st == ST_SEAL || st == ST_ONCE || st == ST_NOT_FOUND;
}

void workflow_awaited(const struct workspace *d)
{
	struct notices lines = { .count = 0 };
	struct situation now;

	situation_of(&now, d, NULL, clock_unix_min());
	situation_say_awaited(&lines, &now, d);
	notices_flush(&lines);
}

/* Does this person have a second role, such as trustee and server operator?  Then the instruction
 * must say which one is meant. */
static bool has_two_roles(const struct workspace *d, const struct person *p)
{
	for (size_t i = 0; i < d->people.count; i++)
		if (d->people.list[i].role != p->role && strcmp(d->people.list[i].name, p->name) == 0)
			return true;
	return false;
}

static void say_substitute(const struct workspace *d, const struct person *next)
{
	unsigned int trustees = 0;

	if (!d->has_chain || !d->params->has_key || d->people.trustees == 1)
		return;
	for (unsigned int i = 1; i <= d->people.trustees; i++)
		trustees += turn_awaits_step(d, people_find(&d->people, PERSON_TRUSTEE, i));
	if (next->role == PERSON_SERVER)
		talk_say(TALK_PLAIN, "If %s is absent, any other server can do the next step.", next->name);
	else if (next->role == PERSON_TRUSTEE && turn_trustees_needed(d) > 0 &&
	         trustees > turn_trustees_needed(d))
		talk_say(TALK_PLAIN, "If %s is absent, another trustee can do the next step.", next->name);
}

static void say_where_to(const struct workspace *d, const struct person *next)
{
	say_substitute(d, next);
	if (next->role == PERSON_SERVER && has_two_roles(d, next))
		talk_say(TALK_NEXT, "Unplug the white USB drive. Give it to %s, who should run the command "
		         "\"kalpis\" on the server.", next->name);
	else if (next->role == PERSON_MACHINE)
		talk_say(TALK_NEXT, "Unplug the white USB drive. Take it to the voting machine: %s.",
		         next->name);
	else
		talk_say(TALK_NEXT, "Unplug the white USB drive. Give it to %s.", next->name);
}

static void say_polling_day(const struct workspace *d, const struct person *next)
{
	say_substitute(d, next);
	if (d->me.role != PERSON_MACHINE && people_find(&d->people, PERSON_MACHINE, 1) != NULL)
		talk_say(TALK_NEXT, "To start a voting machine, run the command \"kalpis\" on it. It needs "
		         "no USB drive.");
	talk_say(TALK_NEXT, "Keep the white USB drive. When the polls are to close, give it to %s.",
	         next->name);
}

/* Tells the user what to do with the drive.  A user who did not agree to sign keeps the drive,
 * unless the other trustees can continue without them. */
static void say_next(struct workflow *m, bool agreed)
{
	const struct workspace *d = &m->workspace;
	const struct person *officer = people_find(&d->people, PERSON_OFFICER, 1);
	const struct person *next = m->next != NULL ? m->next : next_holder(d);
	const char *comma = officer->phone[0] != '\0' ? ", " : "";
	struct proposal motion;

	if (!agreed && turn_goes_on_without_me(d) && next != NULL) {
		talk_say(TALK_PLAIN, "The other trustees can continue without you. Please still call "
		         "%s%s%s and explain why you did not agree.", officer->name, comma, officer->phone);
		agreed = true;
	}
	write_readme(d, agreed ? next : NULL);
	route_write(d, agreed ? next : NULL);
	if (d->files.folder[0] == '\0') {
		m->stays = m->options->stay;
		if (m->stays)
			talk_say(TALK_PLAIN, "Leave this window open. When you get the white USB drive, just "
			         "plug it in.");
		return;
	}
	if (!agreed && (d->me.role == PERSON_OFFICER || d->me.role == PERSON_REGISTRAR))
		talk_say(TALK_NEXT, "Keep the white USB drive. When you are ready, run the same command "
		         "again.");
	else if (!agreed)
		talk_say(TALK_NEXT, "Keep the white USB drive. Call %s%s%s and explain what happened.",
		         officer->name, comma,
		         officer->phone);
	else if (workflow_is_abandoned(d) && d->me.role != PERSON_OFFICER)
		say_where_to(d, officer);
	else if (next == NULL)
		talk_say(TALK_NEXT, "Keep the white USB drive with the records of this election.");
	else if (next->role == d->me.role && next->number == d->me.number)
		talk_say(TALK_NEXT, "Keep the white USB drive. The next step is yours too.");
	else if (d->has_chain && d->due.act == DUE_CLOSE && d->me.role != PERSON_TRUSTEE &&
	         next->role == PERSON_TRUSTEE && !motion_for(&motion, d, next))
		say_polling_day(d, next);
	else {
		m->stays = m->options->stay;
		if (m->stays)
			talk_say(TALK_PLAIN, "Leave this window open. When you get the white USB drive back, "
			         "just plug it in.");
		say_where_to(d, next);
	}
}

/* If the drive was unplugged, saves to the laptop first, and to the drive once it is back. */
enum status workflow_save(struct workflow *m, struct fault *fault)
{
	enum status st = ST_OK;

	while (m->root[0] != '\0' && medium_of(m->root) != m->medium) {
		if ((st = workspace_move(&m->workspace, "", fault)) != ST_OK ||
		    (st = workspace_save(&m->workspace, fault)) != ST_OK)
			return st;
		if (!m->is_found) {
			(void)fault_set(fault, ST_NOT_FOUND, "the USB drive was unplugged too early");
			fault_why(fault, "Nothing is lost: this laptop has a copy of everything.");
			fault_next(fault, "Plug it in again, and run the same command again.");
			return ST_NOT_FOUND;
		}
		talk_say(TALK_STOP, "The USB drive was unplugged too early. Nothing is lost.");
		if (usb_mount_wait(m->root, "kalpis", SPARE_FOLDERS, "Please plug it in again.") != ST_OK ||
		    workspace_move(&m->workspace, m->root, fault) != ST_OK)
			return fault_set(fault, ST_NOT_FOUND, "the USB drive is not plugged in");
		m->medium = medium_of(m->root);
	}
	return workspace_save(&m->workspace, fault);
}

int workflow_end(struct workflow *m, enum status st, struct fault *fault)
{
	int code = st == ST_OK || st == ST_AGAIN ? CLI_YES : cli_exit_code(st);

	if (st == ST_USAGE)
		return cli_misuse(fault);
	if (st == ST_DENIED && fault->what[0] == '\0')   /* Ctrl-C or Ctrl-D at a prompt */
		(void)talk_interrupted(fault);
	/* The screen of `kalpis join` returns, and says how to continue. */
	if (m->workspace.transport.is_network && m->workspace.people.title != NULL &&
	    talk_is_interruption(fault))
		fault_next(fault, "Nothing is lost.");
	if (code != CLI_YES)
		talk_fault(fault);
	if (m->workspace.me.role != 0 && m->workspace.people.title != NULL) {
		struct fault wrong = { 0 };

		if (workflow_save(m, &wrong) != ST_OK) {
			if (code == CLI_YES || strcmp(wrong.what, fault->what) != 0)   /* do not repeat an
			                                                                * error */
				talk_fault(&wrong);
			code = cli_exit_code(wrong.st);
		} else if (!m->workspace.transport.is_network) {
			if (m->is_older)
				talk_say(TALK_WAIT, "This USB drive was out of date and has now been updated. If "
				         "there is a second white USB drive, put that one away and use only this "
				         "one.");
			say_next(m, passes_drive_on(st));
		}
	}
	workspace_close(&m->workspace);
	return cli_done(code);
}

enum status workflow_reload(struct workflow *m, const struct workflow_options *o, uint64_t until_ms,
                            struct fault *fault)
{
	enum status st = usb_mount_return(o->stick, "kalpis", SPARE_FOLDERS, until_ms);

	if (st == ST_TIMEOUT)
		return st;
	talk_gap();
	st = workflow_begin(m, o, fault);
	m->is_reloaded = true;
	return st;
}
