/*
 * role_program.c: connects a role's guided workflow to a member's folder (role_program.h).
 */
#include "common/member/role_program.h"

#include "common/base/clock.h"
#include "common/desk/kept_words.h"
#include "common/desk/talk.h"
#include "common/prompt/busy.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

enum { TICK_MS = 5000 };

static struct {
	struct member member;
	struct member_files files;
	struct transport transport;
	struct member_path home;
	int messages;
	bool has_started;
} self = { .messages = -1 };

enum status role_program_load(struct workflow_options *o, const char *folder, enum person_role role,
                              struct fault *fault)
{
	const bool is_server = role == PERSON_SERVER;
	const struct member *m = &self.member;
	enum status st;

	if (!self.has_started && !is_server && kept_words_borrow(ROLE_REQUEST_FD))
		(void)(role == PERSON_MACHINE ? close(ROLE_REQUEST_FD) :
		                                fcntl(ROLE_REQUEST_FD, F_SETFD, FD_CLOEXEC));
	self.has_started = true;
	if ((st = member_load(&self.member, folder)) != ST_OK)
		return fault_set(fault, st, "%s cannot be read", folder);
	member_files_free(&self.files);
	member_files_load(&self.files, m);
	self.home = member_path(m, is_server ? MEMBER_NODE : MEMBER_KEYS);
	o->home = self.home.text;
	o->network = &self.transport;
	o->which = m->workflow_id;
	o->role = role;
	o->number = slot_number(m->slot);
	if ((st = member_files_transport(&self.transport, &self.files,
	                                 is_server ? PROGRAM_SERVER : PROGRAM_PERSON,
	                                 is_server ? "server" : "files", fault)) != ST_OK ||
	    is_server)
		return st;
	return member_written(m, member_make_folder(member_path(m, MEMBER_DOCUMENTS).text), fault);
}

const struct member_files *role_program_files(void)
{
	return &self.files;
}

/* Both only help the screen, so their failures are ignored. */
static void keep_message(enum talk_sign sign, const char *text)
{
	(void)dprintf(self.messages, "%c%s\n", '0' + sign, text);
}

static void note_question(bool is_waiting)
{
	if (is_waiting) {
		busy_end();
		(void)!ftruncate(self.messages, 0);
	} else {
		kept_words_renew();
		busy_begin(busy_print);
	}
}

void role_program_observe(void)
{
	static const struct talk_observer OBSERVER = { keep_message, note_question };

	role_program_release();
	self.messages = open(member_path(&self.member, MEMBER_MESSAGES).text,
	                     O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	talk_set_observer(&OBSERVER);
	busy_begin(busy_print);
}

void role_program_release(void)
{
	busy_end();
	talk_set_observer(NULL);
	if (self.messages >= 0)
		(void)close(self.messages);
	self.messages = -1;
}

/* poll's timeout stands still while a laptop sleeps, but clock_mono_ms does not. */
enum role_request role_program_wait(uint64_t until_ms)
{
	struct pollfd caller = { .fd = ROLE_REQUEST_FD, .events = POLLIN };
	char letter = 0;

	role_program_release();
	(void)fflush(stdout);
	if (write(ROLE_REQUEST_FD, &letter, 1) != 1)
		return ROLE_REQUEST_NONE;
	while (clock_mono_ms() < until_ms && poll(&caller, 1, TICK_MS) <= 0)
		continue;
	if (clock_mono_ms() >= until_ms || read(ROLE_REQUEST_FD, &letter, 1) != 1)
		return ROLE_REQUEST_NONE;
	return letter == ROLE_REQUEST_STEP || letter == ROLE_REQUEST_MORE ||
	               letter == ROLE_REQUEST_REGISTER || letter == ROLE_REQUEST_UNATTENDED ?
	           (enum role_request)letter :
	           ROLE_REQUEST_NONE;
}

void role_program_note_choice(void)
{
	if (self.member.dir[0] != '\0' &&
	    member_update(member_path(&self.member, ROLE_CHOICE).text, "1", 1) != ST_OK)
		return; /* the next menu follows, and Enter leaves it */
}

enum status role_program_note_voting(struct fault *fault)
{
	return self.member.dir[0] == '\0' ? ST_OK : member_set_voting(&self.member, true, fault);
}
