/*
 * programs.c: stand-ins for the conductor, the programs and the count of a meeting (meeting_sim.h).
 */
#include "tests/unit/server/meeting_sim/meeting_sim.h"

#include "common/audit/audit.h"
#include "common/audit/result.h"
#include "common/base/cli.h"
#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/define/roll.h"
#include "common/rules/tally.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/hosted/election/meeting/round/card_change.h"
#include "tally-server/hosted/election/meeting/round/laptops.h"
#include "tally-server/officer/papers/papers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { CONTESTS = 64, SLOTS = 32 };

static const char *const PHASES[SIM_PHASES] = {
	"ceremony: commit", "enrolment", "open", "closed", "ended", "final", "cancelled"
};
static bool nodes_run;          /* the nodes were started in this run */

/* --- the chain ------------------------------------------------------------------------------- */

bool sim_chain_read(struct sim_chain *out, const char *folder)
{
	char path[LIMIT_PATH_BYTES], text[80] = "", *at = text;
	unsigned long n[5];
	size_t len;

	if (file_join(path, sizeof(path), folder, "chain") != ST_OK ||
	    file_read_into(path, text, &len, sizeof(text) - 1) != ST_OK)
		return false;
	for (size_t i = 0; i < 5; i++)
		n[i] = strtoul(at, &at, 10);
	*out = (struct sim_chain){ .phase = (enum sim_phase)n[0], .ballots = (unsigned int)n[1],
	                            .shares = (unsigned int)n[2], .cards = (unsigned int)n[3],
	                            .is_kiosk_closed = n[4] != 0 };
	return true;
}

static void put(const struct dir *dir, const char *name, const char *text)
{
	FILE *f = fopen(dir_path(dir, name).text, "we");

	if (f == NULL || fputs(text, f) < 0 || fclose(f) != 0)
		sim_wrong("a file cannot be written", name);
}

static void save_chain(const struct dir *work, const struct sim_chain *c)
{
	char text[80];

	(void)snprintf(text, sizeof(text), "%u %u %u %u %u\n", c->phase, c->ballots, c->shares,
	               c->cards, c->is_kiosk_closed);
	put(work, "chain.new", text);
	if (rename(dir_path(work, "chain.new").text, dir_path(work, "chain").text) != 0)
		sim_wrong("the chain cannot be kept", "");
}

static struct sim_chain chain(const struct dir *work)
{
	struct sim_chain c = { .phase = SIM_KEYS };

	(void)sim_chain_read(&c, work->path);
	return c;
}

/* The window may be closed just before or just after a transaction becomes final. */
static void submit(const struct dir *work, const struct sim_chain *next, const char *tx)
{
	sim_crash_point("submit");
	if (!nodes_run)
		sim_wrong("no server runs", tx);
	save_chain(work, next);
	sim_crash_point(tx);
}

/* --- the conductor ---------------------------------------------------------------------------- */

/* The stand-in for a key file holds its passphrase. */
static void use_key(const struct conductor *c, unsigned int trustee)
{
	const struct conductor_trustee *t = &c->trustee[trustee];
	char kept[LIMIT_PASSPHRASE_BYTES + 1], mine[LIMIT_PASSPHRASE_BYTES + 1];

	(void)snprintf(mine, sizeof(mine), "%.*s", (int)t->passphrase->len, t->passphrase->text);
	if (!dir_get(&c->dir.work, kept, sizeof(kept), t->key))
		put(&c->dir.work, t->key, mine);
	else if (strcmp(kept, mine) != 0)
		sim_wrong("a key does not open", t->key);
}

static unsigned int count_lines(const struct dir *dir, const char *name)
{
	uint8_t *text;
	size_t len;
	unsigned int count = 0;

	if (dir_read(dir, name, &text, &len, 1 << 20) != ST_OK)
		return 0;
	for (size_t i = 0; i < len; i++)
		count += text[i] == '\n';
	free(text);
	return count;
}

/* Like the registrar, it leaves cards with their codes beside the roll. */
static unsigned int enrol(const struct dir *work)
{
	const unsigned int codes = count_lines(work, LAYOUT_CODES);
	uint8_t *text = NULL;
	size_t len;

	if (codes == 0 || codes != count_lines(work, LAYOUT_VOTERS))
		sim_wrong("there are more codes than cards, or fewer", "");
	if (mkdir(dir_path(work, LAYOUT_ROLL).text, 0700) != 0 ||
	    mkdir(dir_path(work, LAYOUT_ROLL "/cards").text, 0700) != 0 ||
	    dir_read(work, LAYOUT_CODES, &text, &len, 1 << 20) != ST_OK) {
		sim_wrong("cards cannot be made in", work->path);
		return 0;
	}
	put(work, LAYOUT_ROLL "/cards/0001.card", (const char *)text);
	put(work, LAYOUT_ROLL "/issued.txt", "whose card is which\n");
	free(text);
	sim_crash_point("enrol");
	return codes;
}

static enum status open_polls(struct conductor *c, struct fault *fault)
{
	const struct dir *work = &c->dir.work;
	struct sim_chain now = { .phase = SIM_ENROL };
	enum status st;

	for (unsigned int i = 0; i < c->trustees; i++) {
		sim_crash_point("keygen");
		use_key(c, i);
	}
	put(work, LAYOUT_MANIFEST, "manifest");
	put(work, LAYOUT_GENESIS, "genesis");
	if (c->is_placeholder)
		return ST_OK;
	nodes_run = true;
	submit(work, &now, "ceremony");
	if ((st = c->hooks->list_voters(c->ctx, fault)) != ST_OK)
		return st;
	now.cards = enrol(work);
	submit(work, &now, "roll.tx");
	if ((st = c->hooks->admit_devices(c->ctx, fault)) != ST_OK)
		return st;
	now.phase = SIM_OPEN;
	submit(work, &now, "open.tx");
	return ST_OK;
}

/* The trustees who act: the first of those who are not paused, as many as the threshold. */
static unsigned int find_willing(const struct conductor *c)
{
	unsigned int willing = 0, count = 0;

	for (unsigned int i = 0; i < c->trustees && count < c->threshold; i++)
		if (!c->trustee[i].is_paused) {
			use_key(c, i);
			willing |= 1U << i;
			count++;
		}
	if (count < c->threshold)
		sim_wrong("too few trustees have agreed", "");
	return willing;
}

static void carry_out_proposal(const struct conductor *c, const char *step)
{
	struct sim_chain now = chain(&c->dir.work);
	const enum sim_phase before = now.phase;
	char tx[64];

	(void)find_willing(c);
	if (strcmp(step, "close") == 0 && before == SIM_OPEN)
		now.phase = SIM_CLOSED;
	else if (strcmp(step, "end") == 0 && before == SIM_CLOSED && now.is_kiosk_closed)
		now.phase = SIM_ENDED;
	else if (strcmp(step, "cancel") == 0 && before < SIM_FINAL)
		now.phase = SIM_CANCELLED;
	else if (strcmp(step, "decision") != 0 || before != SIM_FINAL)
		sim_wrong("it is not the time for this step", step);
	(void)snprintf(tx, sizeof(tx), "%s.tx", step);
	submit(&c->dir.work, &now, tx);
	(void)dir_remove(&c->dir.work, LAYOUT_PROPOSAL);
}

static void decrypt(const struct conductor *c)
{
	const unsigned int willing = find_willing(c);
	struct sim_chain now = chain(&c->dir.work);
	char tx[32];

	for (unsigned int i = 0; i < c->trustees && now.phase == SIM_ENDED; i++) {
		if ((willing & ~now.shares & 1U << i) == 0)
			continue;
		sim_crash_point("decrypt");
		now.phase = now.shares != 0 ? SIM_FINAL : SIM_ENDED;
		now.shares |= 1U << i;
		(void)snprintf(tx, sizeof(tx), "share.%u", i);
		submit(&c->dir.work, &now, tx);
	}
}

enum status __wrap_conductor_refresh(struct conductor *c, struct fault *fault);
enum status __wrap_conductor_refresh(struct conductor *c, struct fault *fault)
{
	(void)fault;
	if (!nodes_run)
		sim_wrong("no server runs", "export");
	if (chain(&c->dir.work).phase == SIM_FINAL)
		sim_crash_point("export");
	put(&c->dir.work, LAYOUT_ARCHIVE, "archive");
	return ST_OK;
}

enum status __wrap_conductor_step(struct conductor *c, struct fault *fault);
enum status __wrap_conductor_step(struct conductor *c, struct fault *fault)
{
	char step[32];

	c->has_advanced = true;
	if (!dir_has(&c->dir.work, LAYOUT_GENESIS))
		return open_polls(c, fault);
	if (dir_get(&c->dir.work, step, sizeof(step), LAYOUT_PROPOSAL))
		carry_out_proposal(c, step);
	else if (chain(&c->dir.work).phase == SIM_ENDED)
		decrypt(c);
	else if (chain(&c->dir.work).phase != SIM_FINAL)
		sim_wrong("nothing is due", PHASES[chain(&c->dir.work).phase]);
	return __wrap_conductor_refresh(c, fault);
}

bool __wrap_conductor_is_in(const struct conductor *c, enum election_phase phase);
bool __wrap_conductor_is_in(const struct conductor *c, enum election_phase phase)
{
	const enum sim_phase now = chain(&c->dir.work).phase;

	return (phase == PHASE_OPEN && now == SIM_OPEN) || (phase == PHASE_FINAL && now == SIM_FINAL);
}

enum status __wrap_conductor_start_nodes(struct conductor *c, struct fault *fault);
enum status __wrap_conductor_start_nodes(struct conductor *c, struct fault *fault)
{
	(void)fault;
	if (!dir_has(&c->dir.work, LAYOUT_GENESIS))
		sim_wrong("a server has no genesis block", c->dir.work.path);
	nodes_run = true;
	return ST_OK;
}

void __wrap_conductor_stop(struct conductor *c);
void __wrap_conductor_stop(struct conductor *c)
{
	(void)c;
	nodes_run = false;
}

enum status __wrap_proposal_request(struct conductor *c, const struct proposal_request *r,
                                    struct fault *fault);
enum status __wrap_proposal_request(struct conductor *c, const struct proposal_request *r,
                                    struct fault *fault)
{
	(void)fault;
	put(&c->dir.work, LAYOUT_PROPOSAL, tx_type_name(r->type));
	sim_crash_point("propose");
	return ST_OK;
}

enum status __wrap_officials_admit(const struct conductor *c, uint16_t number, const char *keys,
                                   const char *label, const char *tx, struct fault *fault);
enum status __wrap_officials_admit(const struct conductor *c, uint16_t number, const char *keys,
                                   const char *label, const char *tx, struct fault *fault)
{
	const struct sim_chain now = chain(&c->dir.work);

	(void)number, (void)keys, (void)label, (void)fault;
	submit(&c->dir.work, &now, tx);
	return ST_OK;
}

void __wrap_nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE]);
void __wrap_nodes_status(const struct dir *work, const char *key, char out[static NODES_VALUE])
{
	const struct sim_chain now = chain(work);

	out[0] = '\0';
	if (!nodes_run)
		return;
	if (strcmp(key, "phase") == 0)
		(void)snprintf(out, NODES_VALUE, "%s", PHASES[now.phase]);
	else
		(void)snprintf(out, NODES_VALUE, "%u", now.ballots);
}

/* --- programs --------------------------------------------------------------------------------- */

/* Like the real programs, it never replaces a file. */
static bool write_out(const struct dir *dir, const char *const argv[])
{
	for (size_t i = 1; argv[i] != NULL; i++) {
		if (strcmp(argv[i - 1], "--out") != 0)
			continue;
		if (dir_has(dir, argv[i])) {
			sim_wrong("there is a file of that name", argv[i]);
			return false;
		}
		put(dir, argv[i], argv[0]);
	}
	return true;
}

enum status __wrap_program_run(const struct dir *dir, const char *const argv[],
                               struct fault *fault);
enum status __wrap_program_run(const struct dir *dir, const char *const argv[], struct fault *fault)
{
	struct sim_chain now = chain(dir);
	bool is_done;

	sim_crash_point(argv[1]);
	if (strcmp(argv[1], "close") == 0) {
		now.is_kiosk_closed = true;
		save_chain(dir, &now);
		is_done = now.phase == SIM_CLOSED;
	} else {
		is_done = write_out(dir, argv);
	}
	sim_crash_point(argv[1]);
	return is_done ? ST_OK : fault_set(fault, ST_IO, "%s did not work", argv[0]);
}

/* Somebody votes or walks away, or the observer writes its files. */
int __wrap_program_show(const struct dir *dir, const char *input, const char *const argv[]);
int __wrap_program_show(const struct dir *dir, const char *input, const char *const argv[])
{
	struct sim_chain now = chain(dir);
	size_t archive = 1;

	(void)input;
	sim_crash_point(argv[1]);
	if (strcmp(argv[1], "publish") == 0) {
		while (strcmp(argv[archive], LAYOUT_ARCHIVE) != 0)
			archive++;
		return mkdir(dir_path(dir, argv[archive + 1]).text, 0755) == 0 ? 0 : 73;
	}
	if (strcmp(argv[1], "serve") != 0)
		return write_out(dir, argv) ? 0 : 73;
	if (!nodes_run || now.phase != SIM_OPEN)
		sim_wrong("somebody would vote, and the polls are not open", PHASES[now.phase]);
	if (now.ballots < now.cards &&
	    (sim.script != NULL ? now.ballots < sim.voters : prng_below(&sim.r, 4) != 0)) {
		now.ballots++;
		save_chain(dir, &now);
		sim_crash_point("vote");
		return CLI_TEMPORARY;
	}
	return 0;
}

int __wrap_program_show_while(const struct dir *dir, const char *const argv[],
                              void (*tick)(void *ctx), void *ctx);
int __wrap_program_show_while(const struct dir *dir, const char *const argv[],
                              void (*tick)(void *ctx), void *ctx)
{
	tick(ctx);
	return __wrap_program_show(dir, NULL, argv);
}

static bool is_blocked_code(const struct meeting *h, const char *code)
{
	uint8_t *text = NULL;
	size_t len;
	const bool is_found =
		dir_read(&h->folder, MEETING_BLOCKED_CODES, &text, &len, 1 << 20) == ST_OK &&
		memmem(text, len, code, CREDENTIAL_CODE_TEXT - 1) != NULL;

	free(text);
	return is_found;
}

/* One card in three has voted. An absent member's blocked code is on no card, so it never has. */
enum status __wrap_meeting_swap_card(const struct meeting *h, const char *old, const char *code,
                                     struct fault *fault);
enum status __wrap_meeting_swap_card(const struct meeting *h, const char *old, const char *code,
                                     struct fault *fault)
{
	const enum sim_phase phase = chain(&h->dir.work).phase;

	(void)fault;
	if (!nodes_run || phase != SIM_OPEN || strncmp(old, code, 4) == 0)
		sim_wrong("a card cannot be replaced now", PHASES[phase]);
	sim_crash_point("swap");
	return prng_below(&sim.r, 3) == 0 && !is_blocked_code(h, old) ? ST_DUPLICATE : ST_OK;
}

/* The ballots so far are those of the first valid cards. */
enum status __wrap_meeting_find_missing(bool is_missing[static MEETING_MEMBERS],
                                        const struct meeting *h, struct fault *fault);
enum status __wrap_meeting_find_missing(bool is_missing[static MEETING_MEMBERS],
                                        const struct meeting *h, struct fault *fault)
{
	const unsigned int ballots = chain(&h->dir.work).ballots;
	unsigned int valid = 0;

	(void)fault;
	for (unsigned int i = 0; i < h->members; i++) {
		const struct meeting_member *m = &h->member[i];

		is_missing[i] = !m->is_excluded && (m->has_left || !m->is_blocked) && ++valid > ballots;
	}
	return ST_OK;
}

/* The other laptops are always reachable. */
enum status __wrap_meeting_await_laptops(const struct meeting *h, struct fault *fault);
enum status __wrap_meeting_await_laptops(const struct meeting *h, struct fault *fault)
{
	(void)h, (void)fault;
	sim_crash_point("laptops");
	return ST_OK;
}

enum status __wrap_programs_check(struct fault *fault);
enum status __wrap_programs_check(struct fault *fault)
{
	(void)fault;
	return ST_OK;
}

/* --- the count ------------------------------------------------------------------------------- */

static struct manifest manifest = { .languages = { "en" } };
static struct manifest_option options[LIMIT_OPTIONS];
static struct manifest_contest definitions[CONTESTS];
static struct result_contest contests[CONTESTS];
static struct result result = { .manifest = &manifest, .contests = contests };

/* Whoever voted has ranked one name. */
static void count_rounds(struct result_contest *c)
{
	static const uint8_t seed[32];
	struct count_pile pile[RANKING_OPTIONS_MAX];
	const struct count_input in = { c->contest->options_len, c->is_passed_over,
	                                &c->contest->outcome, pile, c->contest->options_len,
	                                .lot = { { 0 }, seed, sizeof(seed), c->index } };

	for (uint16_t i = 0; i < in.options; i++)
		pile[i] = (struct count_pile){ .ranking = { .len = 1, .option = { (uint8_t)i } },
		                               .papers = (uint32_t)c->option_counts[1 + i] };
	definitions[c->index].rule = count_find("stv");
	if (count_run(&c->count, c->contest->rule, &in) != ST_OK)
		abort();
	result_table_make(c);
	for (uint16_t i = 0; i < in.options; i++)
		if (c->count.elected_in[i] > 0)
			c->option[i].status = RESULT_ELECTED;
}

/* The text that follows key in this contest, or NULL. */
static const char *value_of(const char *text, const char *key)
{
	const char *at = strstr(text, key), *next = strstr(text + 1, "\"type\"");

	return at == NULL || (next != NULL && at > next) ? NULL : at + strlen(key);
}

/* The index in words of a key's value, in the contest of a definition that begins at text. */
static unsigned int word_of(const char *text, const char *key, const char *const *words)
{
	const char *at = value_of(text, key);

	for (unsigned int i = 0; at != NULL && words[i] != NULL; i++)
		if (strncmp(at, words[i], strlen(words[i])) == 0)
			return i;
	return 0;
}

/* The number that follows key in this contest, or 0. */
static uint32_t number_of(const char *text, const char *key)
{
	const char *at = value_of(text, key);

	return at == NULL ? 0 : (uint32_t)strtoul(at, NULL, 10);
}

/* Reads a majority such as {"at_least": [3, 5]}, if the contest has one. */
static void read_custom_majority(struct outcome_rule *rule, const char *text)
{
	const char *at = value_of(text, "\"needed\": {");

	if (at == NULL)
		return;
	at = strchr(at, '"');
	rule->needed = NEEDED_OTHER;
	rule->needed_share = (struct quorum_share){ (uint32_t)strtoul(strchr(at, '[') + 1, NULL, 10),
	                                            (uint32_t)strtoul(strchr(at, ',') + 1, NULL, 10),
	                                            strstr(at, "\"more_than\"") == at };
}

/* Makes up a contest's ballots, each for one name or blank, identically in every run. */
static void fill(const char *text, uint16_t names, const struct sim_chain *now)
{
	const uint16_t index = result.contests_len++;
	struct result_contest *c = &contests[index];
	struct manifest_contest *def = &definitions[index];
	struct outcome_count count = { .votes = c->option_counts + 1, .ballots = now->ballots,
	                               .roll = now->cards };

	*def = (struct manifest_contest){ .type = CONTEST_CHOOSE,
		                              .blank = true,
		                              .options = options,
		                              .options_len = names,
		                              .ciphertexts_len = names + 1 };
	def->outcome.seats = (uint32_t)strtoul(strstr(text, "\"seats\": ") + 9, NULL, 10);
	def->outcome.quorum = number_of(text, "\"quorum\": ");
	def->outcome.min_votes = number_of(text, "\"min_votes\": ");
	def->outcome.needed = word_of(text, "\"needed\": \"", RULE_NEEDED);
	read_custom_majority(&def->outcome, text);
	def->outcome.base = word_of(text, "\"needed_of\": \"", RULE_NEEDED_OF);
	count_free(&c->count);
	*c = (struct result_contest){ .result = &result,
		                          .contest = def,
		                          .index = index,
		                          .ways = 1,
		                          .has_outcome = true,
		                          .waits_for = MANIFEST_NONE };
	memset(c->moved_from, 0xff, sizeof(c->moved_from));   /* MANIFEST_NONE */
	c->view[0] = (struct view){
		.contest = def, .counts = c->option_counts, .ballots = now->ballots, .power = now->ballots
	};
	for (uint16_t i = 0; i < names; i++)
		options[i] = (struct manifest_option){ .id = "", .name.in = { "Ada" } };
	for (unsigned int i = 0; i < now->ballots; i++)
		c->option_counts[(i * 7 + index) % (names + 1u)]++;
	count.valid = now->ballots - c->option_counts[0];
	if (strncmp(text, "\"type\": \"ranked\"", 16) == 0)
		count_rounds(c);
	else
		outcome_compute(&c->outcome, &def->outcome, &count, 1, now->ballots, NULL, names);
}

enum status __wrap_office_archive(struct audit *a, const char *path, const uint8_t *fingerprint,
                                  struct fault *fault);
enum status __wrap_office_archive(struct audit *a, const char *path, const uint8_t *fingerprint,
                                  struct fault *fault)
{
	struct sim_chain now;
	struct dir work = { "." };
	uint8_t *text = NULL;
	size_t len;

	(void)fingerprint, (void)fault;
	if (strrchr(path, '/') != NULL)
		(void)snprintf(work.path, sizeof(work.path), "%.*s", (int)(strrchr(path, '/') - path),
		               path);
	now = chain(&work);
	*a = (struct audit){ .verdict = AUDIT_GOOD };
	if (now.phase != SIM_FINAL || !file_is_there(path) ||
	    dir_read(&work, LAYOUT_DEFINITION, &text, &len, 1 << 20) != ST_OK || text == NULL) {
		sim_wrong("there is no result to show", PHASES[now.phase]);
		return ST_INCOMPLETE;
	}
	result.contests_len = 0;
	for (const char *at = strstr((char *)text, "\"type\""); at != NULL;) {
		const char *next = strstr(at + 1, "\"type\"");
		unsigned int names = 0;

		for (const char *o = strstr(at, "\"name\""); o != NULL && (next == NULL || o < next);
		     o = strstr(o + 1, "\"name\""))
			names++;
		fill(at, (uint16_t)names, &now);
		at = next;
	}
	free(text);
	return ST_OK;
}

void __wrap_audit_free(struct audit *a);
void __wrap_audit_free(struct audit *a)
{
	(void)a;
}

enum status __wrap_result_new(struct result **out, const struct election *e, bool is_provisional);
enum status __wrap_result_new(struct result **out, const struct election *e, bool is_provisional)
{
	(void)e, (void)is_provisional;
	*out = &result;
	return ST_OK;
}

void __wrap_result_free(struct result *r);
void __wrap_result_free(struct result *r)
{
	(void)r;
}

/* Stubbed out, because rendering text would dominate the test's time. */
enum status __wrap_print_cards(uint8_t **out, size_t *len, const struct manifest *m,
                               const struct print_card *cards, size_t count, enum pdf_size size,
                               struct fault *fault);
enum status __wrap_print_cards(uint8_t **out, size_t *len, const struct manifest *m,
                               const struct print_card *cards, size_t count, enum pdf_size size,
                               struct fault *fault)
{
	(void)m, (void)size, (void)fault;
	*len = count * sizeof(cards->code);
	if ((*out = malloc(*len)) == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < count; i++)
		memcpy(*out + i * sizeof(cards->code), cards[i].code, sizeof(cards->code));
	return ST_OK;
}

static enum status empty_pdf(uint8_t **out, size_t *len)
{
	*len = 0;
	*out = malloc(1);
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

enum status __wrap_pdf_make(uint8_t **out, size_t *len, const struct pdf_about *about,
                            void (*draw)(struct pdf *p, void *ctx), void *ctx, struct fault *fault);
enum status __wrap_pdf_make(uint8_t **out, size_t *len, const struct pdf_about *about,
                            void (*draw)(struct pdf *p, void *ctx), void *ctx, struct fault *fault)
{
	(void)about, (void)draw, (void)ctx, (void)fault;
	return empty_pdf(out, len);
}

enum status __wrap_print_sign_in(uint8_t **out, size_t *len, struct print_meeting *e,
                                 enum pdf_size size, struct fault *fault);
enum status __wrap_print_sign_in(uint8_t **out, size_t *len, struct print_meeting *e,
                                 enum pdf_size size, struct fault *fault)
{
	(void)e, (void)size, (void)fault;
	return empty_pdf(out, len);
}

enum status __wrap_print_take_home(uint8_t **out, size_t *len, struct print_meeting *e,
                                   enum pdf_size size, struct fault *fault);
enum status __wrap_print_take_home(uint8_t **out, size_t *len, struct print_meeting *e,
                                   enum pdf_size size, struct fault *fault)
{
	(void)e, (void)size, (void)fault;
	return empty_pdf(out, len);
}
