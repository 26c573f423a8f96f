/*
 * continuity.c: keeps the version of each record in shared memory, and hands it from one process to
 * the next through a file on a tmpfs.
 */
#include "tally-server/hosted/supervisor/copies/continuity.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/backup/chains.h"

#include <linux/magic.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#define HANDOVER_FOLDER "/run/kalpis-handover"

enum { HANDOVER_S = 120, STALL_MS = 60000 };
enum { ROUNDING_S = 2 };  /* of clock_boot_time_s */
enum { SLOTS = 1 << 16 }; /* two records that share a slot would only get needless gaps */

static struct {
	_Atomic uint64_t period, watched_ms;
	_Atomic int64_t boot_s;
	struct slot {
		uint64_t period, version;
	} slot[SLOTS];
} * shared;

/* The kernel sets both numbers, so not even an exact copy of the file has the same version. */
static uint64_t version_of_file(const struct dir *d, const char *name)
{
	struct stat file;

	if (lstat(dir_path(d, name).text, &file) != 0)
		return 0;
	return file.st_ino + (uint64_t)file.st_ctim.tv_sec * 1000000000 +
	       (uint64_t)file.st_ctim.tv_nsec;
}

static uint64_t version_of_nodes(const struct dir *d)
{
	uint64_t sum = 0;

	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++)
		sum += version_of_file(d, FORMAT(NODE_DATA "/rolled-back",
		                                 layout_name(NODE_FOLDER, i).text));
	return sum;
}

/* A snapshot that is younger than the record does not change it, but the nodes notice. */
static uint64_t version_of(const struct dir *work)
{
	const struct dir home = dir_child(work, "..");
	uint64_t sum = version_of_file(work, PRESENCE_FILE);

	if (sum == 0)
		return 0;
	for (unsigned int i = 1; dir_has(&home, FORMAT(MEETING_ROUND, i)); i++) {
		const struct dir round = dir_child(&home, FORMAT(MEETING_ROUND, i));

		sum += version_of_nodes(&round);
	}
	return sum + version_of_nodes(work);
}

/* --- within one run of the supervisor --------------------------------------------------------- */

enum status continuity_open(struct fault *fault)
{
	shared = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (shared == MAP_FAILED)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	continuity_forget();
	return ST_OK;
}

void continuity_forget(void)
{
	shared->period++;
}

uint64_t continuity_watch(void)
{
	const int64_t boot_s = clock_boot_time_s();
	const uint64_t now_ms = clock_mono_ms();

	if (boot_s > shared->boot_s + ROUNDING_S || now_ms > shared->watched_ms + STALL_MS)
		continuity_forget();
	shared->boot_s = boot_s;
	shared->watched_ms = now_ms;
	return shared->period;
}

void continuity_remember(uint64_t id, const struct dir *work, uint64_t period)
{
	shared->slot[id % SLOTS] = (struct slot){ period, version_of(work) };
}

/* --- from one process to the next ------------------------------------------------------------- */

static bool open_handover(struct dir *out)
{
	const char *path = getenv("KALPIS_HANDOVER");
	struct statfs system;

	return dir_open(out, path != NULL ? path : HANDOVER_FOLDER, NULL) == ST_OK &&
	       statfs(out->path, &system) == 0 && system.f_type == TMPFS_MAGIC;
}

void continuity_hand_over(uint64_t id, const struct dir *work)
{
	struct dir folder;

	if (open_handover(&folder))
		(void)!dir_put(&folder, NULL, FORMAT("%llu", (unsigned long long)id), "%llu %llu %lld",
		               (unsigned long long)version_of(work), (unsigned long long)clock_unix_s(),
		               (long long)clock_boot_time_s());
}

/* Returns the version that was handed over, or 0. It can be taken only once, because the record
 * could later be rolled back to it. */
static uint64_t take_handover(uint64_t id)
{
	const char *name = FORMAT("%llu", (unsigned long long)id);
	char text[FORMAT_BYTES], *at = text;
	struct dir folder;

	if (!open_handover(&folder) || !dir_get(&folder, text, sizeof(text), name) ||
	    !dir_remove(&folder, name))
		return 0;
	const uint64_t version = strtoull(at, &at, 10);
	const int64_t age_s = (int64_t)clock_unix_s() - strtoll(at, &at, 10);
	const int64_t step_s = clock_boot_time_s() - strtoll(at, &at, 10);

	return age_s >= 0 && age_s < HANDOVER_S && llabs(step_s) <= ROUNDING_S ? version : 0;
}

bool continuity_holds(uint64_t id, const struct dir *work, uint64_t period)
{
	const struct slot *slot = &shared->slot[id % SLOTS];
	const uint64_t version = version_of(work);

	return version != 0 &&
	       ((slot->period == period && slot->version == version) || take_handover(id) == version);
}
