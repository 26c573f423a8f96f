/*
 * embargo.c: keeps the count out of the public chain until the result is announced.
 */
#include "tally-server/hosted/election/conductor/embargo.h"

#include "tally-server/hosted/election/state/facts.h"

enum status embargo_set(const struct election_dir *dir, uint64_t until, struct fault *fault)
{
	if (until != 0)
		return dir_put(&dir->work, fault, STATE_EMBARGO, "%llu", (unsigned long long)until);
	(void)dir_remove(&dir->work, STATE_EMBARGO);
	return ST_OK;
}

/* A file that cannot be read at the moment must not end the embargo. */
uint64_t embargo_until(const struct election_dir *dir)
{
	const uint64_t until = dir_number(&dir->work, STATE_EMBARGO);

	return until == 0 && facts_is(&dir->work, FACT_EMBARGO) ? UINT32_MAX : until;
}

/* Trustees see the end of voting only after this succeeds, so STATE_ENDED has no mix step or
 * decryption share. It is kept in the working folder, because backups omit the public one. */
enum status embargo_publish_chain(const struct election_dir *dir, const struct election *e,
                                  struct fault *fault)
{
	const enum election_phase phase = election_phase(e);
	const struct dir *work = &dir->work;
	enum status st = ST_OK;

	if (embargo_until(dir) == 0 || (phase != PHASE_ENDED && phase != PHASE_FINAL)) {
		(void)dir_remove(&dir->public, STATE_TRUSTEE_CHAIN);
		return dir_publish(&dir->public, fault, LAYOUT_PUBLIC_CHAIN, work, LAYOUT_ARCHIVE);
	}
	if (phase == PHASE_ENDED && !facts_is(work, FACT_ENDED))
		st = dir_publish(work, fault, STATE_ENDED, work, LAYOUT_ARCHIVE);
	if (st == ST_OK && facts_is(work, FACT_ENDED))
		st = dir_publish(&dir->public, fault, LAYOUT_PUBLIC_CHAIN, work, STATE_ENDED);
	return st != ST_OK ? st :
	       dir_publish(&dir->public, fault, STATE_TRUSTEE_CHAIN, work, LAYOUT_ARCHIVE);
}

enum status embargo_lift(const struct election_dir *dir, struct fault *fault)
{
	enum status st = ST_OK;

	if (dir_has(&dir->work, LAYOUT_ARCHIVE))
		st = dir_publish(&dir->public, fault, LAYOUT_PUBLIC_CHAIN, &dir->work, LAYOUT_ARCHIVE);
	if (st != ST_OK)
		return st;
	(void)dir_remove(&dir->work, STATE_RESULT_CURRENT);
	(void)dir_remove(&dir->work, STATE_ENDED);
	return embargo_set(dir, 0, fault);
}

struct dir embargo_folder(const struct election_dir *dir)
{
	return dir_child(&dir->work, STATE_HELD_RESULT);
}

bool embargo_holds_result(const struct election_dir *dir)
{
	return !facts_is(&dir->work, FACT_OVER) &&
	       (facts_is(&dir->work, FACT_HELD_RESULT) ||
	        (embargo_until(dir) != 0 && dir_has(&dir->home, API_RESULT)));
}

enum status embargo_check_announced(const struct election_dir *dir, struct fault *fault)
{
	if (!embargo_holds_result(dir))
		return ST_OK;
	(void)fault_set(fault, ST_PHASE, "the result has not been announced yet");
	fault_next(fault, "Announce the result first.");
	return ST_PHASE;
}
