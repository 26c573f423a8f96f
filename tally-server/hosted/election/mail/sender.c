/*
 * sender.c: sends mail from a child process, so that a slow mail server never blocks the caller.
 * Messages and their delivery results pass over a socket pair.
 */
#include "tally-server/hosted/election/mail/sender.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/network_client.h"
#include "tally-server/officer/mail/sendmail.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

enum { IDLE_MS = 20000, QUIT_MS = 200 };
/* An attempt has stalled only after STALLED_S on the wall clock and STALLED_MS on the monotonic
 * clock, so that a clock change does not end a healthy attempt. */
enum { STALLED_S = 300, STALLED_MS = 5000 };

static bool is_readable(int fd, uint64_t wait_ms)
{
	return poll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, (int)wait_ms) == 1;
}

/* --- the child -------------------------------------------------------------------------------- */

/* Interprets sendmail's exit code. Implementations disagree about most codes, so no code counts as
 * a permanent error. */
static enum smtp_verdict judge_exit(int code)
{
	if (code == 0)
		return SMTP_ACCEPTED;
	return code == EX_NOPERM || code == EX_CONFIG ? SMTP_UNAVAILABLE : SMTP_DEFERRED;
}

static void run_sendmail(struct smtp_result *out, const char *program,
                         const struct mail_envelope *e)
{
	struct fault fault;
	ssize_t len;
	int code;

	*out = (struct smtp_result){ .verdict = SMTP_UNAVAILABLE };
	if (ftruncate(STDERR_FILENO, 0) != 0 || lseek(STDERR_FILENO, 0, SEEK_SET) != 0)
		return;
	if (sendmail_run(&code, program, e, &fault) != ST_OK) {
		memcpy(out->reason, fault.what, sizeof(out->reason));
		return;
	}
	out->verdict = judge_exit(code);
	out->may_have_arrived = code == SENDMAIL_NO_EXIT;
	len = pread(STDERR_FILENO, out->reason, sizeof(out->reason) - 1, 0);
	for (ssize_t i = 0; i < len; i++)
		if ((unsigned char)out->reason[i] < ' ')
			out->reason[i] = ' ';
	if (len <= 0)
		(void)snprintf(out->reason, sizeof(out->reason), "%s: exit code %d", program, code);
	text_mask(out->reason);
}

static void serve(const struct sender_settings *settings)
{
	struct mail_envelope *e = alloc_zero(1, sizeof(*e));
	struct smtp *smtp = NULL;
	struct smtp_result result;

	while (e != NULL) {
		if (smtp != NULL && !is_readable(NETWORK_CLIENT_FD, IDLE_MS)) {
			smtp_free(smtp);
			smtp = NULL;
		}
		if (recv(NETWORK_CLIENT_FD, e, sizeof(*e), 0) <= 0)
			break;
		if (settings->account.server[0] == '\0')
			run_sendmail(&result, settings->sendmail, e);
		else if (smtp != NULL || (smtp = smtp_new(&settings->account)) != NULL)
			smtp_send(smtp, &result, e);
		else
			break;
		mem_wipe(e->bytes, e->len);
		if (send(NETWORK_CLIENT_FD, &result, sizeof(result), MSG_NOSIGNAL) < 0)
			break;
	}
	smtp_free(smtp);
	mail_envelope_free(e);
}

/* --- the parent ------------------------------------------------------------------------------- */

static enum status cannot_start(struct fault *fault)
{
	return fault_set(fault, ST_IO, "mail cannot be sent: %s", strerror(errno));
}

static enum status start(struct sender *s, const struct sender_settings *settings,
                         struct fault *fault)
{
	const pid_t parent = getpid();
	int end[2];
	pid_t pid;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, end) != 0)
		return cannot_start(fault);
	if ((pid = fork()) == 0) {
		/* What sendmail prints names the recipient, so it must not reach the journal. */
		if (network_client_isolate(end[1], parent) && chdir(settings->dir->path) == 0 &&
		    dup2(memfd_create("sendmail", MFD_CLOEXEC), STDERR_FILENO) >= 0 &&
		    dup2(STDERR_FILENO, STDOUT_FILENO) >= 0 &&
		    (settings->account.server[0] == '\0' ||
		     network_client_confine(ARGV(settings->account.lock_folder), NULL)))
			serve(settings);
		_exit(0);
	}
	if (pid < 0) {
		(void)cannot_start(fault);
		(void)close(end[0]);
	} else {
		*s = (struct sender){ .pid = pid, .socket = end[0] };
	}
	(void)close(end[1]);
	return pid < 0 ? ST_IO : ST_OK;
}

static void hash_settings(uint8_t out[static HASH256_BYTES], const struct sender_settings *settings)
{
	const struct oauth_client *oauth = &settings->account.oauth;
	struct hash h;

	hash256_purpose(&h, "mail-settings");
	hash_field_text(&h, settings->account.server);
	hash_field_text(&h, settings->account.user);
	hash_field_text(&h, settings->account.password);
	hash_field_text(&h, settings->account.origin);
	hash_field_text(&h, FORMAT("%u", settings->account.connections));
	hash_field_text(&h, settings->sendmail);
	if (settings->account.return_path != NULL)
		hash_field_text(&h, settings->account.return_path);
	if (oauth_is_used(oauth)) {
		hash_field_text(&h, oauth->tenant);
		hash_field_text(&h, oauth->id);
		hash_field_text(&h, oauth->secret);
		hash_field_text(&h, oauth->scope);
	}
	hash256_final(&h, out);
}

enum status sender_give(struct sender *s, const struct sender_settings *settings,
                        const struct mail_envelope *e, struct fault *fault)
{
	uint8_t hash[HASH256_BYTES];
	enum status st;

	hash_settings(hash, settings);
	/* The socket of an idle child is readable only if the child has ended. */
	if (s->pid > 0 &&
	    (!mem_is_equal(hash, s->settings_hash, sizeof(hash)) || is_readable(s->socket, 0)))
		sender_stop(s);
	if (s->pid == 0 && (st = start(s, settings, fault)) != ST_OK)
		return st;
	memcpy(s->settings_hash, hash, sizeof(hash));
	if (send(s->socket, e, offsetof(struct mail_envelope, bytes) + e->len,
	         MSG_NOSIGNAL | MSG_DONTWAIT) < 0) {
		st = cannot_start(fault);
		sender_stop(s);
		return st;
	}
	s->is_busy = true;
	s->given_s = clock_unix_s();
	s->given_ms = clock_mono_ms();
	return ST_OK;
}

bool sender_take(struct sender *s, struct smtp_result *out, uint64_t wait_ms)
{
	if (is_readable(s->socket, wait_ms)) {
		if (recv(s->socket, out, sizeof(*out), 0) == sizeof(*out)) {
			s->is_busy = false;
			return true;
		}
	} else if (clock_unix_s() < s->given_s + STALLED_S ||
	           clock_mono_ms() < s->given_ms + STALLED_MS) {
		return false;
	}
	sender_stop(s);
	*out = (struct smtp_result){ .verdict = SMTP_DEFERRED, .may_have_arrived = true };
	(void)snprintf(out->reason, sizeof(out->reason), "%s",
	               fault_word("The mail server did not answer."));
	return true;
}

/* An idle child gets a moment to send QUIT.  Its process group includes a running sendmail. */
void sender_stop(struct sender *s)
{
	if (s->pid == 0)
		return;
	if (!s->is_busy && shutdown(s->socket, SHUT_WR) == 0)
		(void)is_readable(s->socket, QUIT_MS);
	if (s->is_busy)
		(void)kill(-s->pid, SIGKILL);
	(void)kill(s->pid, SIGKILL);
	(void)waitpid(s->pid, NULL, 0);
	(void)close(s->socket);
	*s = (struct sender){ .pid = 0 };
}
