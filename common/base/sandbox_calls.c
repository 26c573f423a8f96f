/*
 * sandbox_calls.c: what a process may ask of the kernel, by seccomp: see sandbox.h.
 *
 * The list is what glibc, libsodium and our own code need to read and write files and sockets that
 * are open, to open files, to have memory, to log and to end.  There is no call in it that makes a
 * socket, a process or code.
 */
#include "common/base/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#if defined(__x86_64__)
#define ARCH AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCH AUDIT_ARCH_AARCH64
#else
#error "name this machine's AUDIT_ARCH here"
#endif

/* There only in builds with AddressSanitizer. */
extern void __asan_init(void) __attribute__((weak));

static const uint16_t ALLOWED[] = {
	SYS_read, SYS_write, SYS_readv, SYS_writev, SYS_pread64, SYS_pwrite64, SYS_lseek,
	SYS_recvfrom, SYS_recvmsg, SYS_sendto, SYS_sendmsg, SYS_ppoll,
	SYS_openat, SYS_close, SYS_fstat, SYS_newfstatat, SYS_statx, SYS_fcntl, SYS_flock,
	SYS_fsync, SYS_fdatasync, SYS_ftruncate, SYS_renameat, SYS_renameat2, SYS_unlinkat,
	SYS_brk, SYS_munmap, SYS_mremap, SYS_madvise, SYS_mlock, SYS_munlock,
	SYS_getrandom, SYS_clock_gettime, SYS_clock_nanosleep, SYS_nanosleep, SYS_gettimeofday,
	SYS_futex, SYS_getpid, SYS_gettid, SYS_tgkill, SYS_rt_sigaction, SYS_rt_sigprocmask,
	SYS_rt_sigreturn, SYS_restart_syscall, SYS_exit, SYS_exit_group,
#ifdef SYS_open   /* older calls that this machine has beside the newer */
	SYS_open, SYS_stat, SYS_lstat, SYS_rename, SYS_unlink, SYS_poll, SYS_time,
#endif
};

/* Of these the third argument must not ask for memory that can be run. */
static const uint16_t UNLESS_EXEC[] = { SYS_mmap, SYS_mprotect };

enum {
	ALLOWED_LEN = sizeof(ALLOWED) / sizeof(ALLOWED[0]),
	UNLESS_LEN = sizeof(UNLESS_EXEC) / sizeof(UNLESS_EXEC[0]),
	FILTER_MAX = 192
};

_Static_assert(FILTER_MAX >= 4 + 2 * ALLOWED_LEN + 5 * UNLESS_LEN + 1, "what `make` puts");

struct filter {
	struct sock_filter code[FILTER_MAX];
	uint16_t len;
};

static void put(struct filter *f, uint16_t code, uint32_t k, uint8_t yes, uint8_t no)
{
	f->code[f->len++] = (struct sock_filter){ .code = code, .jt = yes, .jf = no, .k = k };
}

static void load(struct filter *f, size_t offset)
{
	put(f, BPF_LD | BPF_W | BPF_ABS, (uint32_t)offset, 0, 0);
}

static void make(struct filter *f)
{
	const uint16_t equal = BPF_JMP | BPF_JEQ | BPF_K, any = BPF_JMP | BPF_JSET | BPF_K;
	const uint16_t end = BPF_RET | BPF_K;

	load(f, offsetof(struct seccomp_data, arch));
	put(f, equal, ARCH, 1, 0);
	put(f, end, SECCOMP_RET_KILL_PROCESS, 0, 0);
	load(f, offsetof(struct seccomp_data, nr));
	for (size_t i = 0; i < ALLOWED_LEN; i++) {
		put(f, equal, ALLOWED[i], 0, 1);
		put(f, end, SECCOMP_RET_ALLOW, 0, 0);
	}
	for (size_t i = 0; i < UNLESS_LEN; i++) {
		put(f, equal, UNLESS_EXEC[i], 0, 4);
		load(f, offsetof(struct seccomp_data, args[2]));
		put(f, any, PROT_EXEC, 1, 0);
		put(f, end, SECCOMP_RET_ALLOW, 0, 0);
		put(f, end, SECCOMP_RET_KILL_PROCESS, 0, 0);
	}
	put(f, end, SECCOMP_RET_KILL_PROCESS, 0, 0);
}

static enum status install(struct filter *f)
{
	const struct sock_fprog program = { .len = f->len, .filter = f->code };

	if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
	    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0)
		return ST_DENIED;
	return ST_OK;
}

enum status sandbox_calls(void)
{
	struct filter f = { .len = 0 };

	if (__asan_init != NULL)
		return ST_OK;
	make(&f);
	return install(&f);
}

/* --- the server's children -------------------------------------------------------------------- */

enum { X32_CALLS = 0x40000000, SOCKET_TYPE_MASK = 0xf };

/* A rule applies to a call if the bits `mask` of one argument equal `value`. The first rule that
 * applies makes the call fail with `error`, or allows it if that is 0. */
static const struct rule {
	uint32_t call, error, argument, mask, value;
} REFUSED[] = {
	{ SYS_truncate, EACCES, 0, 0, 0 },
	{ SYS_openat, EACCES, 2, O_TRUNC | O_ACCMODE, O_TRUNC | O_RDONLY },
	{ SYS_openat, EACCES, 2, O_TRUNC | O_ACCMODE, O_TRUNC | O_ACCMODE },   /* needs no right */
#ifdef SYS_open
	{ SYS_open, EACCES, 1, O_TRUNC | O_ACCMODE, O_TRUNC | O_RDONLY },
	{ SYS_open, EACCES, 1, O_TRUNC | O_ACCMODE, O_TRUNC | O_ACCMODE },
#endif
	{ SYS_openat2, ENOSYS, 0, 0, 0 },   /* a filter cannot see the arguments of these two */
	{ SYS_io_uring_setup, ENOSYS, 0, 0, 0 },
	{ SYS_ioctl, EACCES, 1, UINT32_MAX, TIOCSTI },
	{ SYS_ioctl, EACCES, 1, UINT32_MAX, TIOCLINUX },
};
static const struct rule NO_TCP[] = {
	{ SYS_socket, 0, 0, UINT32_MAX, AF_UNIX },
	{ SYS_socket, EACCES, 1, SOCKET_TYPE_MASK, SOCK_STREAM },
};

/* A pair of datagram sockets could send to any address.  SOCK_RAW makes such a pair too. */
static const struct rule NO_UNIX[] = {
	{ SYS_socket, EACCES, 0, UINT32_MAX, AF_UNIX },
	{ SYS_socketpair, 0, 1, SOCKET_TYPE_MASK, SOCK_STREAM },
	{ SYS_socketpair, 0, 1, SOCKET_TYPE_MASK, SOCK_SEQPACKET },
	{ SYS_socketpair, EACCES, 0, 0, 0 },
};

/* Of later kernels than the headers.  These numbers are the same on every architecture. */
enum { CALL_FCHMODAT2 = 452, CALL_SETXATTRAT = 463, CALL_REMOVEXATTRAT = 466 };
enum { CALL_FILE_SETATTR = 469 };

/* fchmod and its like remain, because they need a file that the process could open. */
static const struct rule NO_METADATA[] = {
	{ SYS_fchmodat, EACCES, 0, 0, 0 },      { CALL_FCHMODAT2, EACCES, 0, 0, 0 },
	{ SYS_fchownat, EACCES, 0, 0, 0 },      { SYS_utimensat, EACCES, 0, 0, 0 },
	{ SYS_setxattr, EACCES, 0, 0, 0 },      { SYS_lsetxattr, EACCES, 0, 0, 0 },
	{ CALL_SETXATTRAT, EACCES, 0, 0, 0 },   { SYS_removexattr, EACCES, 0, 0, 0 },
	{ SYS_lremovexattr, EACCES, 0, 0, 0 },  { CALL_REMOVEXATTRAT, EACCES, 0, 0, 0 },
	{ CALL_FILE_SETATTR, EACCES, 0, 0, 0 },
#ifdef SYS_chmod
	{ SYS_chmod, EACCES, 0, 0, 0 },         { SYS_chown, EACCES, 0, 0, 0 },
	{ SYS_lchown, EACCES, 0, 0, 0 },        { SYS_utime, EACCES, 0, 0, 0 },
	{ SYS_utimes, EACCES, 0, 0, 0 },        { SYS_futimesat, EACCES, 0, 0, 0 },
#endif
};

_Static_assert(FILTER_MAX >= 6 + 6 * (sizeof(REFUSED) + sizeof(NO_METADATA)) / sizeof(struct rule),
               "six instructions for each rule, and six more");

static void add_rule(struct filter *f, const struct rule *r)
{
	load(f, offsetof(struct seccomp_data, nr));
	put(f, BPF_JMP | BPF_JEQ | BPF_K, r->call, 0, 4);
	load(f, offsetof(struct seccomp_data, args) + r->argument * sizeof(uint64_t));
	put(f, BPF_ALU | BPF_AND | BPF_K, r->mask, 0, 0);
	put(f, BPF_JMP | BPF_JEQ | BPF_K, r->value, 0, 1);
	put(f, BPF_RET | BPF_K, r->error != 0 ? SECCOMP_RET_ERRNO | r->error : SECCOMP_RET_ALLOW, 0, 0);
}

static enum status refuse(const struct rule *rules, size_t count)
{
	struct filter f = { .len = 0 };

	load(&f, offsetof(struct seccomp_data, arch));
	put(&f, BPF_JMP | BPF_JEQ | BPF_K, ARCH, 0, 2);
	load(&f, offsetof(struct seccomp_data, nr));
	put(&f, BPF_JMP | BPF_JGE | BPF_K, X32_CALLS, 0, 1);
	put(&f, BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS, 0, 0);
	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(REFUSED[0]); i++)
		add_rule(&f, &REFUSED[i]);
	for (size_t i = 0; i < count; i++)
		add_rule(&f, &rules[i]);
	put(&f, BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
	return install(&f);
}

enum status sandbox_child_calls(bool has_tcp)
{
	return refuse(NO_TCP, has_tcp ? 0 : sizeof(NO_TCP) / sizeof(NO_TCP[0]));
}

enum status sandbox_protect_account(void)
{
	const enum status st = refuse(NO_UNIX, sizeof(NO_UNIX) / sizeof(NO_UNIX[0]));

	return st == ST_OK ? refuse(NO_METADATA, sizeof(NO_METADATA) / sizeof(NO_METADATA[0])) : st;
}
