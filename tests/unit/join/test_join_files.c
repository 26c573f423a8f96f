/*
 * test_join_files.c: what `kalpis join` accepts from the process with the sockets, and from other
 * trustees.
 */
#include "common/desk/motion.h"
#include "crypto/mem.h"
#include "tally-server/join/exchange/archive_part.h"
#include "tally-server/join/exchange/exchange.h"
#include "tally-server/join/setup.h"
#include "tally-server/join/snapshot.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static const char PEOPLE[] =
	"title\tTown council\nofficer\tAnna\t\nserver\tBen\t\ntrustee\tRuth\t\nregistrar\tPiet\t\n\n{}";

static struct town *t;
static struct member organiser;
static struct snapshot *s;
static struct fault fault;

static enum status restart(void)
{
	snapshot_free(s);
	s = snapshot_load(&organiser);
	fault = (struct fault){ .st = ST_OK };
	return snapshot_open(s, "service", true, &fault);
}

static int setup(void **state)
{
	const char *home = scratch_path("home");
	struct transport network;
	struct workspace d;

	t = acts_town(ACTS_TOWN, PHASE_CLOSED, 4, 4);
	assert_int_equal(member_create(&organiser, scratch_folder(), &fault), ST_OK);
	s = snapshot_load(&organiser);
	assert_int_equal(member_files_transport(&network, &s->held, PROGRAM_PERSON, "files", &fault),
	                 ST_OK);
	assert_int_equal(workspace_begin(&d, network, home, PEOPLE, sizeof(PEOPLE) - 1, &fault), ST_OK);
	memcpy(organiser.workflow_id, d.files.workflow_id, sizeof(organiser.workflow_id));
	d.me = *people_find(&d.people, PERSON_OFFICER, 1);
	assert_int_equal(workspace_add(&d, WORKFLOW_FILE_MANIFEST, t->m->bytes, t->m->len, &fault),
	                 ST_OK);
	assert_int_equal(workspace_save(&d, &fault), ST_OK);
	workspace_close(&d);
	return 0;
}

static int teardown(void **state)
{
	snapshot_free(s);
	acts_town_free(t);
	scratch_remove();
	return 0;
}

/* Writes the chain, less its last `without` blocks, to the member's folder. */
static void put(const char *name, size_t without)
{
	FILE *f = fopen(member_path(&organiser, "%s", name).text, "wb");

	assert_non_null(f);
	t->blocks -= without;
	town_archive(t, f, 3);
	t->blocks += without;
	assert_int_equal(fclose(f), 0);
}

static int open_file(const void *name)
{
	return open(member_path(&organiser, "%s", (const char *)name).text, O_RDONLY);
}

static int make_socket(const void *family)
{
	return socket(*(const int *)family, SOCK_STREAM | SOCK_CLOEXEC, 0);
}

static int make_pair(const void *type)
{
	return socketpair(AF_UNIX, *(const int *)type | SOCK_CLOEXEC, 0, (int[2]){ 0 });
}

/* Returns 0 if the call succeeds in a process that is confined like the exchange, or its errno. */
static int error_of(int (*call)(const void *argument), const void *argument)
{
	const pid_t pid = fork();
	int how = 0;

	assert_true(pid >= 0);
	if (pid == 0)
		_exit(exchange_confine(&organiser) != ST_OK ? ENOSYS : call(argument) >= 0 ? 0 : errno);
	assert_int_equal(waitpid(pid, &how, 0), pid);
	assert_true(WIFEXITED(how));
	return WEXITSTATUS(how);
}

static void the_exchange_can_open_only_its_transport_key(void **state)
{
	put(MEMBER_KEYS "/trustee-1.key", 0);
	put(MEMBER_NODE "/server-1.key", 0);
	assert_int_equal(error_of(open_file, MEMBER_TRANSPORT_KEY), 0);
	assert_int_equal(error_of(open_file, MEMBER_SIGNING_KEY), EACCES);
	assert_int_equal(error_of(open_file, MEMBER_KEYS "/trustee-1.key"), EACCES);
	assert_int_equal(error_of(open_file, MEMBER_NODE "/server-1.key"), EACCES);
}

static void the_exchange_can_make_no_unconnected_unix_socket(void **state)
{
	assert_int_equal(error_of(make_socket, &(int){ AF_INET }), 0);
	assert_int_equal(error_of(make_socket, &(int){ AF_UNIX }), EACCES);
	assert_int_equal(error_of(make_pair, &(int){ SOCK_SEQPACKET }), 0);
	assert_int_equal(error_of(make_pair, &(int){ SOCK_DGRAM }), EACCES);
	assert_int_equal(error_of(make_pair, &(int){ SOCK_RAW }), EACCES);
}

static void a_folder_in_place_of_an_archive_is_ignored(void **state)
{
	assert_int_equal(mkdir(member_path(&organiser, "in/archive-1").text, 0700), 0);
	put("in/archive-1/inside.kalpis", 0);
	assert_int_equal(restart(), ST_OK);
	assert_false(s->workspace.has_chain);
	put("in/archive-2", 0);
	assert_int_equal(restart(), ST_OK);
	assert_true(s->workspace.has_chain);
}

static void a_restart_keeps_the_evidence_of_a_fork(void **state)
{
	put("in/archive-1", 0);
	t->block[t->blocks - 2].header.state_hash[0] ^= 1;
	put("in/archive-2", 1);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(restart(), ST_FORK);
		assert_non_null(strstr(fault.why, member_path(&organiser, "contradiction").text));
		assert_true(file_is_there(member_path(&organiser, "contradiction/arrived-1.kalpis").text));
		assert_true(file_is_there(member_path(&organiser, "contradiction/arrived-2.kalpis").text));
	}
}

static void an_invalid_signed_archive_is_kept_and_stops_nothing(void **state)
{
	put(MEMBER_ARCHIVE, 1);
	t->block[t->blocks - 1].header.state_hash[0] ^= 1;
	put("in/archive-1", 0);
	for (int i = 0; i < 2; i++) {
		assert_int_equal(restart(), ST_OK);
		assert_int_equal(s->workspace.chain.height, t->block[t->blocks - 2].header.height);
		assert_true(file_is_there(member_path(&organiser, "evidence/arrived-1.kalpis").text));
	}
}

static void an_invalid_archive_does_not_hide_one_that_arrives_with_it(void **state)
{
	put(MEMBER_ARCHIVE, 2);
	put("in/archive-1", 1);
	t->block[t->blocks - 1].header.state_hash[0] ^= 1;
	put("in/archive-2", 0);
	assert_int_equal(restart(), ST_OK);
	assert_int_equal(s->workspace.chain.height, t->block[t->blocks - 2].header.height);
	assert_true(file_is_there(member_path(&organiser, "evidence/arrived-2.kalpis").text));
}

/* Like put, but the last block has another time, and the certificate is still the real block's.
 * That takes no key. */
static void put_forged(const char *name, size_t without)
{
	enum { CERTIFICATE_AND_END = 400 };   /* the rest of it is the same in both archives */
	const struct member_path path = member_path(&organiser, "%s", name);
	struct block_header *last = &t->block[t->blocks - 1 - without].header;
	struct file_bytes real, forged;

	put(name, without);
	assert_int_equal(file_read(path.text, &real.bytes, &real.len, BUNDLE_BYTES), ST_OK);
	last->time_min++;
	put(name, without);
	last->time_min--;
	assert_int_equal(file_read(path.text, &forged.bytes, &forged.len, real.len), ST_OK);
	memcpy(real.bytes, forged.bytes, real.len - CERTIFICATE_AND_END);
	assert_int_equal(member_update(path.text, real.bytes, real.len), ST_OK);
	free(real.bytes);
	free(forged.bytes);
}

static void a_forged_block_is_not_a_fork(void **state)
{
	put(MEMBER_ARCHIVE, 0);
	put_forged("in/archive-0", 1);
	assert_int_equal(restart(), ST_OK);
	t->block[t->blocks - 2].header.time_min++;
	put("in/archive-0", 1);
	assert_int_equal(restart(), ST_FORK);   /* the nodes have signed this one */
}

static void a_forged_block_accuses_no_server(void **state)
{
	put(MEMBER_ARCHIVE, 2);
	put_forged("in/archive-0", 1);
	assert_int_equal(restart(), ST_OK);
	assert_true(s->workspace.has_chain);
	assert_false(file_is_there(member_path(&organiser, MEMBER_EVIDENCE).text));
}

/* --- tails ----------------------------------------------------------------------------------- */

static struct file_bytes bytes_of(const char *name)
{
	struct file_bytes b;

	assert_int_equal(file_read(member_path(&organiser, "%s", name).text, &b.bytes, &b.len, 1 << 24),
	                 ST_OK);
	return b;
}

static void assert_same_files(const char *one, const char *other)
{
	const struct file_bytes a = bytes_of(one), b = bytes_of(other);

	assert_int_equal(a.len, b.len);
	assert_memory_equal(a.bytes, b.bytes, a.len);
	free(a.bytes);
	free(b.bytes);
}

/* Where the blocks end in the chain less its last `without` blocks. */
static uint64_t blocks_end(size_t without)
{
	uint64_t end = ARCHIVE_MAGIC_BYTES;

	for (size_t i = 0; i < t->blocks - without; i++)
		end += ARCHIVE_RECORD_HEAD_BYTES + BLOCK_HEADER_BYTES + t->block[i].header.body_len;
	return end;
}

/* Writes the bytes of the file "whole" from `offset` on, less the last `cut`, as a tail. */
static void put_tail(const char *name, uint64_t offset, size_t cut)
{
	const struct file_bytes whole = bytes_of("whole");
	FILE *f = fopen(member_path(&organiser, "%s", name).text, "wb");

	archive_tail_begin(f, offset);
	assert_int_equal(fwrite(whole.bytes + offset, whole.len - offset - cut, 1, f), 1);
	assert_int_equal(fclose(f), 0);
	free(whole.bytes);
}

static void flip(const char *name, uint64_t offset)
{
	const struct file_bytes b = bytes_of(name);

	b.bytes[offset] ^= 1;
	assert_int_equal(member_update(member_path(&organiser, "%s", name).text, b.bytes, b.len),
	                 ST_OK);
	free(b.bytes);
}

static void start_without(size_t blocks)
{
	put("whole", 0);
	put("before", blocks);
	put(MEMBER_ARCHIVE, blocks);
	assert_int_equal(restart(), ST_OK);
}

static void a_tail_gives_the_state_of_the_whole_archive(void **state)
{
	FILE *f;
	struct audit fresh;
	struct stat before, after;

	start_without(t->blocks - 2);
	assert_int_equal(stat(member_path(&organiser, MEMBER_ARCHIVE).text, &before), 0);
	for (size_t without = t->blocks - 2; without-- > 0;) {
		put("whole", without);
		put_tail("in/archive-1", blocks_end(without + 1), 0);
		assert_int_equal(restart(), ST_OK);
		assert_same_files(MEMBER_ARCHIVE, "whole");
		assert_int_equal(s->workspace.chain.height, t->blocks - 1 - without);
	}
	assert_int_equal(stat(member_path(&organiser, MEMBER_ARCHIVE).text, &after), 0);
	assert_int_equal(after.st_ino, before.st_ino);
	assert_int_equal(after.st_size, s->workspace.chain.size);
	f = fopen(member_path(&organiser, "whole").text, "rb");
	assert_int_equal(audit_run(&fresh, f,
	                           &(struct audit_options){ .fingerprint = t->m->election_id }),
	                 ST_OK);
	for (size_t i = AUDIT_CONSTITUTION; i < AUDIT_CHECKS; i++) {
		assert_int_equal(s->workspace.audit.lines[i].outcome, fresh.lines[i].outcome);
		assert_int_equal(s->workspace.audit.lines[i].count, fresh.lines[i].count);
	}
	assert_int_not_equal(s->workspace.chronicle.closed, 0);
	audit_free(&fresh);
	assert_int_equal(fclose(f), 0);
}

static void a_reader_keeps_the_archive_that_it_opened(void **state)
{
	struct stat info;
	uint64_t size;
	int fd;

	start_without(2);
	size = s->workspace.chain.size;
	fd = open_file(MEMBER_ARCHIVE);
	put_tail("in/archive-1", blocks_end(2), 0);
	assert_int_equal(restart(), ST_OK);
	assert_same_files(MEMBER_ARCHIVE, "whole");
	assert_int_equal(fstat(fd, &info), 0);
	assert_int_equal(info.st_nlink, 0);
	assert_int_equal(info.st_size, size);
	assert_int_equal(close(fd), 0);
}

static void the_known_blocks_of_a_tail_are_not_stored(void **state)
{
	start_without(1);
	put_tail("in/archive-1", blocks_end(3), 0);
	flip("in/archive-1", TAIL_HEAD_BYTES + blocks_end(2) - blocks_end(3) - 1); /* in a body */
	assert_int_equal(restart(), ST_OK);
	assert_same_files(MEMBER_ARCHIVE, "whole");
	put("whole", 1);
	put_tail("in/archive-1", blocks_end(3), 0);
	assert_int_equal(restart(), ST_OK);
	assert_false(s->arrivals.is_refused[1]); /* it is only late */
	assert_int_equal(s->workspace.chain.height, t->blocks - 1);
}

static void assert_refused(void)
{
	assert_int_equal(restart(), ST_OK);
	assert_true(s->arrivals.is_refused[1]);
	assert_int_equal(s->workspace.chain.height, t->blocks - 3);
	assert_same_files(MEMBER_ARCHIVE, "before");
}

static void a_false_tail_changes_nothing(void **state)
{
	const uint64_t end = blocks_end(2), len = blocks_end(0) - end;
	const uint64_t flipped[] = { 0, 7, 8, 12, 100, 8 + len - 1, 8 + len + 10, 8 + len + 400 };

	start_without(2);
	for (size_t i = 0; i < sizeof(flipped) / sizeof(*flipped); i++) {
		put_tail("in/archive-1", end, 0);
		flip("in/archive-1", flipped[i]);
		assert_refused();
	}
	put_tail("in/archive-1", end, 1);
	assert_refused();
	put_tail("in/archive-1", blocks_end(1), 0);
	assert_refused();
	assert_false(file_is_there(member_path(&organiser, MEMBER_EVIDENCE).text));
	put_tail("in/archive-1", end, 1);
	put_tail("in/archive-2", end, 0);
	assert_int_equal(restart(), ST_OK);
	assert_false(s->arrivals.is_refused[2]);
	assert_same_files(MEMBER_ARCHIVE, "whole");
}

static void two_signed_tails_are_a_fork(void **state)
{
	start_without(2);
	put_tail("in/archive-1", blocks_end(2), 0);
	t->block[t->blocks - 2].header.time_min++;
	put("whole", 1);
	put_tail("in/archive-2", blocks_end(2), 0);
	assert_int_equal(restart(), ST_FORK);
	assert_same_files("contradiction/arrived-2.kalpis", "whole");
}

static void an_invalid_signed_tail_is_kept(void **state)
{
	start_without(2);
	t->block[t->blocks - 1].header.state_hash[0] ^= 1;
	put("whole", 0);
	put_tail("in/archive-1", blocks_end(2), 0);
	assert_refused();
	assert_same_files("evidence/arrived-1.kalpis", "whole");
}

static void an_append_is_finished_after_a_crash(void **state)
{
	start_without(2);
	put_tail("work/service/redo", blocks_end(2), 0);
	assert_int_equal(truncate(member_path(&organiser, MEMBER_ARCHIVE).text,
	                          (off_t)blocks_end(2) + 9),
	                 0);
	snapshot_free(s);
	s = snapshot_load(&organiser);
	assert_int_equal(snapshot_open(s, "terminal", false, &fault), ST_OK);
	assert_same_files(MEMBER_ARCHIVE, "whole");
	assert_int_equal(s->workspace.chain.height, t->blocks - 1);
}

/* --- fetching -------------------------------------------------------------------------------- */

/* Returns where the transfer from this host would go on, and completes it. */
static uint64_t resume(unsigned int slot, struct part_wish wish)
{
	const struct file_bytes whole = bytes_of("whole");
	struct archive_part part;

	wish.own_end = blocks_end(3);
	wish.size = whole.len;
	assert_int_equal(archive_part_open(&part, &organiser, slot, &wish), ST_OK);
	assert_int_equal(fwrite(whole.bytes + part.offset, whole.len - part.offset, 1, part.file), 1);
	assert_int_equal(fclose(part.file), 0);
	free(whole.bytes);
	assert_int_equal(archive_part_deliver(&organiser, slot), ST_OK);
	put_tail("expected", blocks_end(3), 0);
	assert_same_files(slot == 1 ? "in/archive-1" : "in/archive-2", "expected");
	return part.offset;
}

static void an_interrupted_transfer_resumes(void **state)
{
	const uint64_t inside = blocks_end(1) - 3;
	struct stat whole;

	put("whole", 0);
	assert_int_equal(stat(member_path(&organiser, "whole").text, &whole), 0);
	assert_int_equal(resume(1, (struct part_wish){ 0 }), blocks_end(3));
	put_tail("in/part-1", blocks_end(3), 20);
	assert_int_equal(resume(1, (struct part_wish){ .is_same_offer = true }), whole.st_size - 20);
	put_tail("in/part-1", blocks_end(3), 20);
	assert_int_equal(resume(1, (struct part_wish){ 0 }), blocks_end(0));
	put_tail("in/part-1", blocks_end(3), (size_t)whole.st_size - inside);
	assert_int_equal(resume(2, (struct part_wish){ .borrow_end = inside }), inside);
	assert_int_equal(resume(2, (struct part_wish){ .borrow_end = inside - 1 }), blocks_end(3));
	assert_int_equal(resume(1, (struct part_wish){ 0 }), inside);
}

static void no_host_can_keep_the_turn(void **state)
{
	const uint64_t bytes = 1000 * (uint64_t)FETCH_BYTES_PER_MS, due_ms = FETCH_GRACE_MS + 1000;
	struct fetch_queue q = { .is_taken = false };

	assert_true(fetch_queue_ask(&q, 1, UINT32_MAX, 0));
	assert_false(fetch_queue_ask(&q, 2, UINT32_MAX, 0));
	assert_false(fetch_queue_ask(&q, 3, UINT32_MAX, 0));
	assert_false(fetch_queue_ask(&q, 4, bytes, 0));
	q.host[2].is_away = true;
	assert_false(fetch_queue_ask(&q, 3, UINT32_MAX, due_ms - 1));
	assert_false(fetch_queue_ask(&q, 4, bytes, due_ms));
	assert_true(fetch_queue_ask(&q, 3, UINT32_MAX, due_ms));
	fetch_queue_leave(&q, 3);
	assert_false(fetch_queue_ask(&q, 3, 1, due_ms)); /* it is last now */
	assert_true(fetch_queue_ask(&q, 4, bytes, due_ms));
}

static void changes_have_one_encoding(void **state)
{
	const struct object_index sent = { .generation = 7,
		                               .object = { [2] = { 3, 4 }, [OBJECT_ARCHIVE] = { 5, 6 } },
		                               .place = { .tip_offset = 8, .tip = { 9 } } };
	struct object_index got = { .generation = 0 };
	uint8_t bytes[CHANGES_BYTES_MAX];
	const size_t len = index_changes_write(bytes, &sent,
	                                       (bool[OBJECTS]){ [2] = true, [OBJECT_ARCHIVE] = true });

	assert_int_equal(index_changes_read(&got, bytes, len), ST_OK);
	assert_memory_equal(&got, &sent, sizeof(got));
	assert_int_equal(index_changes_read(&got, bytes, len - 1), ST_FORMAT);
	bytes[8 + 17] = 2;
	assert_int_equal(index_changes_read(&got, bytes, 8 + 2 * 17), ST_FORMAT);
	bytes[8] = OBJECTS;
	assert_int_equal(index_changes_read(&got, bytes, 8 + 17), ST_FORMAT);
}

static void a_large_archive_needs_more_than_f_trustees(void **state)
{
	const uint64_t large = UINT64_C(1) << 30, slack = BUNDLE_USUAL_BYTES;
	static struct exchange x = { .plan = { .faulty = 1, .archive.size = 1000 } };

	x.offered[SLOT_ORGANISER] = x.offered[SLOT_REGISTRAR] = x.offered[3] = UINT64_MAX;
	assert_int_equal(exchange_archive_limit(&x), 2000 + slack);
	x.offered[1] = large;
	assert_int_equal(exchange_archive_limit(&x), 2 * large + slack);
	x.offered[2] = UINT64_MAX;
	assert_int_equal(exchange_archive_limit(&x), 4 * large);
}

static void a_tail_at_the_start_leaves_the_fingerprint_checked(void **state)
{
	const uint8_t only_an_offset[8] = { [7] = 9 };

	put(MEMBER_ARCHIVE, 0);
	assert_int_equal(member_update(member_path(&organiser, "in/archive-1").text, only_an_offset,
	                               sizeof(only_an_offset)),
	                 ST_OK);
	assert_int_equal(restart(), ST_OK);
	assert_int_equal(s->workspace.audit.lines[AUDIT_FINGERPRINT].outcome, AUDIT_HELD);
}

/* The exchange process fetches an offer again only after a refusal. */
static void an_archive_without_room_for_its_copy_is_refused(void **state)
{
	struct rlimit before;
	enum status st;

	put("in/archive-1", 0);
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
	assert_true(signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 1024, before.rlim_max }), 0);
	st = restart();
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
	assert_int_equal(st, ST_OK);
	assert_false(s->workspace.has_chain);
	assert_true(s->arrivals.is_refused[1]);
}

static void a_spare_key_does_not_stay_in_memory(void **state)
{
	struct computer_keys k;
	uint8_t stored[sizeof(k.seed)];

	memset(&k, 7, sizeof(k));
	assert_int_equal(member_restore(&organiser, &k), ST_OK);
	assert_true(member_read(stored, sizeof(stored),
	                        member_path(&organiser, MEMBER_SIGNING_KEY).text));
	assert_int_equal(stored[0], 7);
	assert_true(mem_is_zero(k.seed, sizeof(k.seed)) &&
	            mem_is_zero(k.transport, sizeof(k.transport)));
}

/* The organiser's bundle verifies if its own roster leaves the registrar out. */
static bool is_taken_from(unsigned int slot, enum person_role role, enum tx_type type)
{
	static uint8_t list[256];
	const uint8_t tx[] = { (uint8_t)type, 0 };
	struct workflow_file file = {
		.kind = WORKFLOW_FILE_TX, .role = role, .number = 1, .bytes = tx, .len = 2
	};
	struct member reader = organiser;
	struct transport network;
	bool is_taken;
	size_t len;

	memcpy(file.workflow_id, organiser.workflow_id, sizeof(file.workflow_id));
	assert_int_equal(workflow_file_encode(&file, list + 4, sizeof(list) - 4, &len), ST_OK);
	list[3] = (uint8_t)len;
	reader.slot = 2;
	snapshot_free(s);
	s = snapshot_load(&reader);
	s->held.bundle[slot] = (struct bundle){ .files = list, .files_len = 4 + len };
	assert_int_equal(member_files_transport(&network, &s->held, PROGRAM_SERVER, "files", &fault),
	                 ST_OK);
	assert_int_equal(workspace_open_on(&s->workspace, network, scratch_path("home"),
	                                   organiser.workflow_id, &fault),
	                 ST_FORMAT); /* there is no list of people */
	is_taken = file_set_find(&s->workspace.files, WORKFLOW_FILE_TX, role, 1) != NULL;
	workspace_close(&s->workspace);
	return is_taken;
}

static void no_official_can_hold_up_the_count_with_a_ballot(void **state)
{
	assert_true(is_taken_from(1, PERSON_TRUSTEE, TX_SHARE));
	assert_false(is_taken_from(1, PERSON_TRUSTEE, TX_BALLOT));
	assert_false(is_taken_from(1, PERSON_TRUSTEE, TX_DEVICE));
	assert_true(is_taken_from(SLOT_ORGANISER, PERSON_OFFICER, TX_DEVICE));
	assert_false(is_taken_from(SLOT_ORGANISER, PERSON_OFFICER, TX_BALLOT));
}

static void the_organiser_cannot_send_a_separate_registrars_files(void **state)
{
	static uint8_t list[256];
	struct workflow_file memo = { .kind = WORKFLOW_FILE_MEMO,
		                     .role = PERSON_REGISTRAR,
		                     .number = 1,
		                     .bytes = (const uint8_t *)"\1",
		                     .len = 1 };
	struct member registrar = organiser;
	struct transport network;
	size_t len;

	memcpy(memo.workflow_id, organiser.workflow_id, sizeof(memo.workflow_id));
	assert_int_equal(workflow_file_encode(&memo, list + 4, sizeof(list) - 4, &len), ST_OK);
	list[3] = (uint8_t)len;
	registrar.slot = SLOT_REGISTRAR;
	snapshot_free(s);
	assert_int_equal(unlink(member_path(&organiser, MEMBER_OWN_FILES, PROGRAM_PERSON).text), 0);
	s = snapshot_load(&registrar);
	s->held.bundle[SLOT_ORGANISER] = (struct bundle){ .files = list, .files_len = 4 + len };
	assert_int_equal(member_files_transport(&network, &s->held, PROGRAM_PERSON, "files", &fault),
	                 ST_OK);
	for (int is_separate = 0; is_separate < 2; is_separate++) {
		memset(&s->held.roster.slot[SLOT_REGISTRAR], is_separate, sizeof(registrar.own));
		/* The list of people is not among these files. */
		assert_int_equal(workspace_open_on(&s->workspace, network, scratch_path("home"),
		                                   organiser.workflow_id, &fault),
		                 ST_FORMAT);
		assert_int_equal(file_set_find(&s->workspace.files, WORKFLOW_FILE_MEMO, PERSON_REGISTRAR,
		                               1) != NULL,
		                 !is_separate);
		workspace_close(&s->workspace);
	}
}

/* Adds a trustee's approval, in a file that claims to be from trustee `author`. */
static void approve(const struct proposal *p, unsigned int signer, unsigned int author)
{
	const struct approval a = acts_approve(t, p, signer);
	uint8_t bytes[1024];
	size_t len;

	assert_int_equal(approval_file_write(p, &a, bytes, sizeof(bytes), &len), ST_OK);
	assert_int_equal(file_set_add(&s->workspace.files, WORKFLOW_FILE_APPROVAL, PERSON_TRUSTEE,
	                              author, bytes, len),
	                 ST_OK);
}

static void each_trustee_counts_once_and_for_one_proposal(void **state)
{
	uint8_t body[256] = { 0 }, tx[1024];
	struct proposal plain = { .tx = body }, other;
	struct workspace *d;
	size_t len;

	put("in/archive-1", 0);
	assert_int_equal(restart(), ST_OK);
	d = &s->workspace;
	memcpy(plain.election_id, t->m->election_id, sizeof(plain.election_id));
	assert_int_equal(act_propose(t->e, TX_END, body, sizeof(body), &plain.tx_len), ST_OK);
	other = plain;
	other.tx_len += 2;
	approve(&plain, 1, 1);
	approve(&plain, 1, 2);
	approve(&other, 2, 2);
	assert_int_equal(turn_count(d, TX_END), 1);
	approve(&plain, 3, 3);
	assert_int_equal(turn_count(d, TX_END), 2);
	assert_int_equal(motion_combine(d, &plain, tx, sizeof(tx), &len), ST_OK);
	assert_int_equal(workspace_take_chain(d, d->chain.path, &fault), ST_OK);
	for (size_t i = 0; i < d->files.count; i++)
		if (d->files.items[i].is.kind == WORKFLOW_FILE_APPROVAL)
			assert_int_equal(d->files.items[i].is_gone, d->files.items[i].is.number == 2);
}

/* With a USB drive, the others would adopt trustee 1's `end`, which names a kiosk needlessly. */
static void over_a_network_only_the_end_that_is_due_counts(void **state)
{
	const struct person first = { .role = PERSON_TRUSTEE, .number = 1 };
	uint8_t body[256];
	struct proposal other = { .tx = body };
	struct writer w;
	struct workspace *d;

	town_block_one(t, acts_closing(t, NULL, 0));
	put("in/archive-1", 0);
	assert_int_equal(restart(), ST_OK);
	d = &s->workspace;
	memcpy(other.election_id, t->m->election_id, sizeof(other.election_id));
	writer_init(&w, body, sizeof(body));
	tx_begin(&w, TX_END);
	tx_step_body(&w, d->params->anchor);
	tx_end_kiosks(&w, (const uint16_t[]){ 0 }, 1);
	assert_int_equal(writer_end(&w, &other.tx_len), ST_OK);
	approve(&other, 1, 1);
	d->transport.is_network = false;
	assert_int_equal(workspace_take_chain(d, d->chain.path, &fault), ST_OK);
	assert_int_equal(turn_count(d, TX_END), 1);
	assert_false(turn_awaits_step(d, &first));
	d->transport.is_network = true;
	assert_int_equal(workspace_take_chain(d, d->chain.path, &fault), ST_OK);
	assert_int_equal(turn_count(d, TX_END), 0);
	assert_true(turn_awaits_step(d, &first));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define JOINED(test) cmocka_unit_test_setup_teardown(test, setup, teardown)
		JOINED(the_exchange_can_open_only_its_transport_key),
		JOINED(the_exchange_can_make_no_unconnected_unix_socket),
		JOINED(a_folder_in_place_of_an_archive_is_ignored),
		JOINED(a_restart_keeps_the_evidence_of_a_fork),
		JOINED(an_invalid_signed_archive_is_kept_and_stops_nothing),
		JOINED(an_invalid_archive_does_not_hide_one_that_arrives_with_it),
		JOINED(a_forged_block_is_not_a_fork),
		JOINED(a_forged_block_accuses_no_server),
		JOINED(a_tail_gives_the_state_of_the_whole_archive),
		JOINED(a_reader_keeps_the_archive_that_it_opened),
		JOINED(the_known_blocks_of_a_tail_are_not_stored),
		JOINED(a_false_tail_changes_nothing),
		JOINED(two_signed_tails_are_a_fork),
		JOINED(an_invalid_signed_tail_is_kept),
		JOINED(an_append_is_finished_after_a_crash),
		JOINED(an_interrupted_transfer_resumes),
		cmocka_unit_test(no_host_can_keep_the_turn),
		cmocka_unit_test(changes_have_one_encoding),
		JOINED(a_large_archive_needs_more_than_f_trustees),
		JOINED(a_tail_at_the_start_leaves_the_fingerprint_checked),
		JOINED(an_archive_without_room_for_its_copy_is_refused),
		JOINED(a_spare_key_does_not_stay_in_memory),
		JOINED(the_organiser_cannot_send_a_separate_registrars_files),
		JOINED(no_official_can_hold_up_the_count_with_a_ballot),
		JOINED(each_trustee_counts_once_and_for_one_proposal),
		JOINED(over_a_network_only_the_end_that_is_due_counts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
