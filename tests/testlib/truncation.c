/*
 * truncation.c: aborts a unit test or a program in build/cheap/ when snprintf truncates a text,
 * unless it was called through common/text/bounded.h. The message names the calling function.
 *
 * With TRUNCATIONS=FILE the program goes on, and the message is added to that file; read it with
 * `strings`. A program that is confined from its start cannot open the file, and uses stderr.
 * The compiler removes some calls with constant arguments, but -Wformat-truncation covers those.
 */
#include <elf.h>
#include <fcntl.h>
#include <link.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

__typeof__(snprintf) __real_snprintf, __wrap_snprintf;
__typeof__(vsnprintf) __wrap_vsnprintf;
int __wrap___snprintf_chk(char *out, size_t size, int flag, size_t room, const char *format, ...);
int __wrap___vsnprintf_chk(char *, size_t, int, size_t, const char *, va_list),
    __real___vsnprintf_chk(char *, size_t, int, size_t, const char *, va_list);

/* Prefixes of the callers that may truncate. Apart from the first two, they handle it in files of
 * tests/lint/before.txt, which stay as they are. */
static const char *const INTENDED[] = {
	"bounded_printf", "bounded_vprintf", "fault.c:", "fault_", "file.c:", "file_",
};

static const char *program;   /* mapped at the start, because a sandbox may forbid opening it */
static struct log {
	_Atomic size_t count;
	char line[4096][256];
} *shared_log;
static bool is_logging;

__attribute__((constructor)) static void map_files(void)
{
	const char *path = getenv("TRUNCATIONS");
	int fd = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);

	program = mmap(NULL, (size_t)lseek(fd, 0, SEEK_END), PROT_READ, MAP_PRIVATE, fd, 0);
	(void)close(fd);
	is_logging = path != NULL;
	if (is_logging && (fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0666)) >= 0) {
		if (ftruncate(fd, sizeof(*shared_log)) == 0)
			shared_log = mmap(NULL, sizeof(*shared_log), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
		(void)close(fd);
	}
}

/* Looks an address up in the symbol table. A static function is named FILE:FUNCTION. */
static void name_function(char *out, size_t size, uintptr_t address)
{
	extern const char __ehdr_start[];   /* where the program was loaded */
	const ElfW(Ehdr) *head = (const void *)program;

	if (program == MAP_FAILED || program == NULL)
		return;

	const ElfW(Shdr) *sections = (const void *)(program + head->e_shoff);

	address -= head->e_type == ET_DYN ? (uintptr_t)__ehdr_start : 0;
	for (const ElfW(Shdr) *s = sections; s < sections + head->e_shnum; s++) {
		const ElfW(Sym) *symbols = (const void *)(program + s->sh_offset);
		const char *file = "";

		for (size_t i = 0; s->sh_type == SHT_SYMTAB && i < s->sh_size / sizeof(*symbols); i++) {
			const char *name = program + sections[s->sh_link].sh_offset + symbols[i].st_name;
			const bool is_static = ELF64_ST_BIND(symbols[i].st_info) == STB_LOCAL;

			if (ELF64_ST_TYPE(symbols[i].st_info) == STT_FILE)
				file = name;
			else if (address - symbols[i].st_value < symbols[i].st_size)
				(void)__real_snprintf(out, size, "%s%s%s", is_static ? file : "",
				                      is_static ? ":" : "", name);
		}
	}
}

/* A call with size 0 only measures. */
static int check(int len, size_t size, const char *format, const void *return_address)
{
	char line[sizeof(shared_log->line[0])], function[80];

	if (len < 0 || size == 0 || (size_t)len < size)
		return len;
	(void)__real_snprintf(function, sizeof(function), "%p", return_address);
	name_function(function, sizeof(function), (uintptr_t)return_address - 1);
	for (size_t i = 0; i < sizeof(INTENDED) / sizeof(INTENDED[0]); i++)
		if (strncmp(function, INTENDED[i], strlen(INTENDED[i])) == 0)
			return len;
	(void)__real_snprintf(line, sizeof(line), "truncation in %s: \"%.99s\" needs %d bytes, has %zu",
	                      function, format, len + 1, size);
	if (shared_log != NULL && shared_log != MAP_FAILED)
		memcpy(shared_log->line[shared_log->count++ % 4096], line, strlen(line) + 1);
	else
		(void)dprintf(STDERR_FILENO, "%s (see common/text/bounded.h)\n", line);
	if (!is_logging)
		abort();
	return len;
}

#define FORMAT_AND_CHECK(flag, room) \
	check(__real___vsnprintf_chk(out, size, flag, room, format, args), size, format, \
	      __builtin_return_address(0))

int __wrap_vsnprintf(char *out, size_t size, const char *format, va_list args)
{
	return FORMAT_AND_CHECK(0, size);
}

int __wrap___vsnprintf_chk(char *out, size_t size, int flag, size_t room, const char *format,
                           va_list args)
{
	return FORMAT_AND_CHECK(flag, room);
}

int __wrap_snprintf(char *out, size_t size, const char *format, ...)
{
	va_list args;
	int len;

	va_start(args, format);
	len = FORMAT_AND_CHECK(0, size);
	va_end(args);
	return len;
}

int __wrap___snprintf_chk(char *out, size_t size, int flag, size_t room, const char *format, ...)
{
	va_list args;
	int len;

	va_start(args, format);
	len = FORMAT_AND_CHECK(flag, room);
	va_end(args);
	return len;
}
