/*
 * simulation.c: draws valid votes, in which earlier options are more popular.
 */
#include "tally-server/try/simulation.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "crypto/rng.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

/* Slow enough to follow, and to kill a node meanwhile. */
enum { PACE_MS = 1500, ALL_VOTERS_MS = 30000, FAST_VOTERS = 16 };

/* Draws an option whose value is still below `limit`. There must be one. */
static uint16_t draw_option(const uint32_t *value, uint16_t options, uint32_t limit)
{
	const uint32_t first = rng_below(options), second = rng_below(options);
	uint32_t option = first < second ? first : second;

	while (value[option] >= limit)
		option = (option + 1) % options;
	return (uint16_t)option;
}

/* Gives each option its points, its place in the ranking, or 1 if it is chosen. */
static void draw_vote(uint32_t value[static LIMIT_OPTIONS], const struct manifest_contest *c)
{
	const uint16_t options = manifest_named(c);
	const bool has_points = manifest_has_points(c) || c->may_be_equal;
	const uint32_t each = c->may_be_equal ? options : has_points ? c->each_max : 1;
	const uint32_t max = c->may_be_equal ? options - 1U : c->max;
	const uint32_t most = max < options * each ? max : options * each;
	const uint32_t least = c->min == 0 || c->may_be_equal ? 1 : c->min < most ? c->min : most;
	const uint32_t marks = least + rng_below(most - least + 1);

	for (uint32_t i = 1; i <= marks; i++)
		value[draw_option(value, options, each)] += manifest_is_ranked(c) && !has_points ? i : 1;
}

/* For a script, the kiosk numbers the options in the manifest's order. */
static void type_contest(const struct trial *t, FILE *log, const struct trial_voter *v,
                         const struct manifest_contest *c)
{
	const uint16_t shown = manifest_named(c);
	uint32_t value[LIMIT_OPTIONS] = { 0 };

	draw_vote(value, c);
	for (uint32_t level = 1; level <= shown || level <= c->each_max; level++)
		for (uint16_t i = 0; i < shown; i++) {
			if (value[i] != level)
				continue;
			(void)dprintf(t->simulation.input, "%d%s ", i + 1,
			              manifest_has_points(c) || c->may_be_equal ? FORMAT("=%u", level) : "");
			(void)fprintf(log, "%td\t%s\t%s\t%u\n", v - t->voter + 1, c->id,
			              c->options[i].id, level);
		}
	(void)dprintf(t->simulation.input, "\nnext\n");
}

static bool type_ballot(struct trial *t, const struct election *e, struct trial_voter *v)
{
	const struct manifest_style *style = &election_manifest(e)->styles[v->style];
	FILE *log = fopen(dir_path(&t->work, TRIAL_VOTES).text, "ae");

	if (log == NULL)
		return false;
	if (ftell(log) == 0)
		(void)fputs("voter\tcontest\toption\tvalue\n", log);
	(void)dprintf(t->simulation.input, "%s\nyes\n", v->code);
	for (uint16_t i = 0; i < style->contests_len; i++)
		type_contest(t, log, v, &election_manifest(e)->contests[style->contests[i].contest]);
	v->is_used = true;
	t->simulation.waiting = v;
	return fclose(log) == 0 && dprintf(t->simulation.input, "lock\ncast\ndone\n") > 0;
}

static bool start_kiosk(struct trial *t)
{
	int ends[2];
	enum status st;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return false;
	st = subprocess_start(&t->simulation.kiosk, &(struct subprocess){
		.argv = ARGV("voter-client", "serve", "--plain", "--config",
		             FORMAT(TRIAL_KIOSK_SETTINGS, KIOSK_SIMULATED)),
		.is_sibling = true, .folder = t->work.path, .input = SUBPROCESS_FD(ends[0]),
		.output.file = "simulation.log", .error = SUBPROCESS_FD(STDOUT_FILENO),
		.orphan_signal = SIGKILL,
	});
	(void)close(ends[0]);
	t->simulation.input = ends[1];
	return st == ST_OK;
}

/* Goes from the end of the list, because the user is offered its first unused code. */
static struct trial_voter *next_voter(const struct trial *t)
{
	for (unsigned int i = t->voters; i > (t->user_votes == 0 ? 1U : 0U); i--)
		if (!t->voter[i - 1].is_used && &t->voter[i - 1] != t->offered)
			return &t->voter[i - 1];
	return NULL;
}

enum status simulation_step(struct trial *t, const struct election *e, struct fault *fault)
{
	const unsigned int pace_ms = ALL_VOTERS_MS / t->voters;
	const unsigned int at_once = t->simulation.is_fast ? FAST_VOTERS : 1;
	struct ballot_record ballot;
	struct trial_voter *v;

	if (t->simulation.kiosk > 0 && waitpid(t->simulation.kiosk, NULL, WNOHANG) != 0) {
		t->simulation.kiosk = 0;
		return fault_set(fault, ST_IO, "a made-up member could not vote");
	}
	if (t->simulation.waiting != NULL &&
	    election_find_voter(e, t->simulation.waiting->place, &ballot) != ST_OK)
		return ST_OK;
	t->simulation.waiting = NULL;
	if ((v = next_voter(t)) == NULL)
		t->simulation.is_on = false;
	if (!t->simulation.is_on || (!t->simulation.is_fast && clock_mono_ms() < t->simulation.next_ms))
		return ST_OK;
	t->simulation.next_ms = clock_mono_ms() + (pace_ms < PACE_MS ? pace_ms : PACE_MS);
	for (unsigned int i = 0; i < at_once && v != NULL; i++, v = next_voter(t))
		if ((t->simulation.kiosk == 0 && !start_kiosk(t)) || !type_ballot(t, e, v))
			return fault_set(fault, ST_IO, "a made-up member could not vote");
	return ST_OK;
}

void simulation_stop(struct trial *t)
{
	if (t->simulation.kiosk <= 0)
		return;
	(void)close(t->simulation.input);
	(void)kill(t->simulation.kiosk, SIGTERM);
	(void)subprocess_wait(t->simulation.kiosk);
	t->simulation.kiosk = 0;
}
