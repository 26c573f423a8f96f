/*
 * conducting.c: gives the conductor its voters and kiosks, and requests the steps that the user has
 * allowed. A step that a killed node interrupts is repeated through another node.
 */
#include "tally-server/try/conducting.h"

#include "common/base/cli.h"
#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"

#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { PAUSE_US = 20000, RETRY_US = 250000, RETRIES = 40, COSIGN_MS = 1500 };

static struct conductor conductor;
static struct trial_control *control;
static unsigned int contact;

static enum status list_voters(void *ctx, struct fault *fault)
{
	const struct trial *t = ctx;
	unsigned int unit = 1;
	struct draft list;
	const enum status st = draft_open(&list, fault);

	if (st != ST_OK)
		return st;
	for (unsigned int i = 0; i < t->weight_decimals; i++)
		unit *= 10;
	for (unsigned int i = 0; i < t->voters; i++) {
		const struct trial_voter *v = &t->voter[i];

		(void)fprintf(list.f, "%s %u", conductor.chain.manifest->styles[v->style].id,
		              v->weight / unit);
		if (unit > 1)
			(void)fprintf(list.f, ".%0*u", (int)t->weight_decimals, v->weight % unit);
		(void)fprintf(list.f, " %u\n", i + 1);
	}
	return draft_save(&list, &t->work, LAYOUT_VOTERS, FILE_PRIVATE, fault);
}

static enum status admit_kiosks(void *ctx, struct fault *fault)
{
	const struct dir *work = &((const struct trial *)ctx)->work;
	enum status st = ST_OK;

	for (int i = 0; st == ST_OK && i < TRIAL_KIOSKS; i++) {
		const char *folder = FORMAT("kiosk-%d", i), *keys = FORMAT("%s/kiosk.pub", folder);

		st = dir_put(work, fault, FORMAT(TRIAL_KIOSK_SETTINGS, i),
		             "[kiosk]\nnumber = %d\nmanifest = " LAYOUT_MANIFEST "\nfingerprint = %s\n"
		             "key = %s/kiosk.key\npassphrase_file = " LAYOUT_PASSPHRASE "\ncard = none\n"
		             "spool = spool-%d\nreceipts = " TRIAL_RECEIPTS "\nslips = slips-%d\n"
		             "[voice]\ncard = none\n", i, conductor.fingerprint, folder, i, i, i);
		if (st == ST_OK && !dir_has(work, keys))
			st = program_run(work,
			                 ARGV("voter-client", "keygen", "--out", folder, "--passphrase-file",
			                      LAYOUT_PASSPHRASE),
			                 fault);
		if (st == ST_OK)
			st = officials_admit(&conductor, (uint16_t)i, keys,
			                     FORMAT("%s %d", talk_word("Rehearsal"), i + 1),
			                     FORMAT("%s.tx", folder), fault);
	}
	return st;
}

static enum status configure(struct conductor *c, struct trial *t, struct fault *fault)
{
	static const char *const NAMES[TRIAL_TRUSTEES] = { "Alice", "Bob", "Carol", "Dave" };
	static const struct conductor_hooks HOOKS = { .list_voters = list_voters,
	                                              .admit_devices = admit_kiosks };
	const char *rehearsal = talk_word("Rehearsal");
	struct passphrase key;
	enum status st;

	/* As at a meeting, somebody is waiting, so the trustees work in parallel. */
	*c = (struct conductor){
		.trustees = TRIAL_TRUSTEES, .threshold = TRIAL_THRESHOLD, .hooks = &HOOKS, .ctx = t,
		.node_host = NODES_LOOPBACK, .is_meeting = true, .leaves_nodes = true,
		.officer = "Olivia", .registrar = "Robin",
		.minutes_reason = rehearsal,
	};
	layout_meeting(&c->dir, &t->work, ".");
	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++) {
		(void)snprintf(c->trustee[i].name, TRUSTEE_NAME_BYTES, "%s", NAMES[i]);
		(void)snprintf(c->trustee[i].key, TRUSTEE_KEY_NAME, "trustee-%u.key", i + 1);
	}
	passphrase_make_key(&key);
	st = dir_write(&t->work, fault, LAYOUT_PASSPHRASE, key.text, key.len, FILE_PRIVATE);
	mem_wipe(&key, sizeof(key));
	return st;
}

static bool has_lost_contact(uint64_t waited_ms)
{
	(void)waited_ms;
	return control->contact != contact || !control->has_quorum;
}

static bool awaits_user(const struct conductor *c)
{
	struct due due;

	if (conductor_is_in(c, PHASE_OPEN))
		return !control->must_close;
	if (!conductor_is_in(c, PHASE_ENDED))
		return false;
	due_of(&due, c->chain.election);
	return due.act != DUE_RESULT && (due.by & control->may_decrypt) == 0;
}

static enum status request(struct conductor *c, enum tx_type type, struct fault *fault)
{
	const char *pending = proposal_pending(c);

	if (pending != NULL && strcmp(pending, tx_type_name(type)) == 0)
		return ST_OK;
	proposal_drop(c);
	return proposal_request(c, &(struct proposal_request){ .type = type }, fault);
}

static enum status end_voting(struct conductor *c, struct fault *fault)
{
	for (int i = 0; i < TRIAL_KIOSKS; i++) {
		enum status st;

		if (election_is_owing(c->chain.election, (unsigned int)i) &&
		    ((st = program_run(&c->dir.work,
		                       ARGV("voter-client", "close", "--config",
		                            FORMAT(TRIAL_KIOSK_SETTINGS, i)),
		                       fault)) != ST_OK ||
		     (st = conductor_refresh(c, fault)) != ST_OK))
			return st;
		if (election_is_owing(c->chain.election, (unsigned int)i))
			return ST_AGAIN;
	}
	return request(c, TX_END, fault);
}

static enum status step(struct conductor *c, struct fault *fault)
{
	enum status st = control->must_close ? conductor_read_chain(c, fault) : ST_OK;

	for (unsigned int i = 0; i < TRIAL_TRUSTEES; i++)
		c->trustee[i].is_paused = conductor_is_in(c, PHASE_ENDED) &&
		                          (control->may_decrypt >> i & 1) == 0;
	if (st == ST_OK && conductor_is_in(c, PHASE_OPEN))
		st = request(c, TX_CLOSE, fault);
	else if (st == ST_OK && conductor_is_in(c, PHASE_CLOSED))
		st = end_voting(c, fault);
	else if (conductor_is_in(c, PHASE_ENDED))
		proposal_drop(c);   /* left over if its submission was interrupted */
	return st == ST_OK ? conductor_step(c, fault) : st;
}

static enum status publish(struct conductor *c, const struct trial *t, struct fault *fault)
{
	const uint64_t until_ms = clock_mono_ms() + COSIGN_MS;
	enum status st;

	while (audit_cosigners(&c->chain, COSIGNED_RESULT) < TRIAL_TRUSTEES &&
	       clock_mono_ms() < until_ms && conductor_refresh(c, fault) == ST_OK)
		(void)usleep(5 * PAUSE_US);
	program_watch(NULL);
	st = program_run(&t->work,
	                 ARGV("voter-observer", "publish", "--replace", "--fingerprint", c->fingerprint,
	                      LAYOUT_ARCHIVE, t->out.path),
	                 fault);
	if (st == ST_OK && dir_has(&t->work, TRIAL_VOTES))
		st = dir_publish(&t->out, fault, TRIAL_VOTES, &t->work, TRIAL_VOTES);
	if (st == ST_OK &&
	    program_capture(&t->out, TRIAL_VERDICT, ARGV("voter-observer", "verify", "--details",
	                                                 "--fingerprint", c->fingerprint,
	                                                 LAYOUT_ARCHIVE)) != CLI_YES)
		st = fault_set(fault, ST_INTERNAL, "%s %s did not work", "kalpis", "verify");
	return st;
}

static enum status conduct(struct conductor *c, struct trial *t, struct fault *fault)
{
	enum status st = configure(c, t, fault);

	if (st != ST_OK)
		return st;
	program_watch(has_lost_contact);
	for (unsigned int failures = 0; !conductor_is_in(c, PHASE_FINAL);) {
		if (!control->has_quorum || awaits_user(c)) {
			(void)usleep(PAUSE_US);
			continue;
		}
		contact = control->contact;
		nodes_set_contact(contact);
		st = step(c, fault);
		failures = st == ST_OK || st == ST_AGAIN ? 0 : failures + 1;
		if (failures == RETRIES)
			return st;
		if (st != ST_OK || !c->has_advanced)
			(void)usleep(failures > 0 ? RETRY_US : PAUSE_US);
	}
	return publish(c, t, fault);
}

enum status conducting_start(struct trial *t, struct fault *fault)
{
	const pid_t parent = getpid();

	control = mmap(NULL, sizeof(*control), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
	               0);
	if (control == MAP_FAILED)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	t->control = control;
	control->has_quorum = true;
	(void)fault_set(&control->fault, ST_INTERNAL, "%s %s did not work", "kalpis", "try");
	(void)fflush(stdout);
	if ((t->conductor = fork()) != 0)
		return t->conductor > 0 ? ST_OK : fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent ||
	    freopen("/dev/null", "w", stdout) == NULL || freopen("/dev/null", "w", stderr) == NULL)
		_exit(CLI_OS);
	if (conduct(&conductor, t, fault) == ST_OK)
		_exit(CLI_YES);
	control->fault = *fault;
	_exit(CLI_NO);
}
