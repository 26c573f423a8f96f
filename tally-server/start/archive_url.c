/*
 * archive_url.c: downloads an election's public archive.
 *
 * Invariant: a fingerprint that came only from the server is reported as such. Only public routes
 * are used, so a held result stays hidden.
 */
#include "tally-server/start/archive_url.h"

#include "common/base/file.h"
#include "common/office/poster.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/start/fetch.h"

#include <string.h>

enum { WORDS_MAX = 64 };

/* Where a command line names its archive. */
struct place {
	int index;             /* 0: by no address */
	const char *address;
	bool needs_option;     /* the word must become --archive=FILE */
	bool has_fingerprint;
};

static bool starts_with(const char *word, const char *start)
{
	return strncmp(word, start, strlen(start)) == 0;
}

/* The QR code of a slip is an address too, so with --archive the operand of `find` is left
 * alone. */
static struct place find_place(char *const *argv)
{
	const bool is_find = strcmp(argv[1], "find") == 0;
	struct place p = { .index = 0 };
	bool has_archive = false;

	for (int i = 2; argv[i] != NULL; i++) {
		const char *word = argv[i];
		const bool is_option = is_find && (starts_with(word, "-a") || starts_with(word, "--a"));

		p.has_fingerprint |= starts_with(word, "-f") || starts_with(word, "--fi");
		if (is_option && strchr(word, '=') != NULL)
			word = strchr(word, '=') + 1;
		else if (is_option && (word[1] == '-' || word[2] == '\0') && argv[i + 1] != NULL)
			word = argv[++i];
		else if (strcmp(argv[i - 1], "-f") == 0 || strcmp(argv[i - 1], "--fingerprint") == 0)
			continue;
		if (is_option)
			p.index = 0;
		if ((is_option || !has_archive) && url_has_scheme(word) && !file_is_there(word)) {
			p.index = i;
			p.address = word;
			p.needs_option = is_find && (!is_option || word != argv[i]);
		}
		has_archive |= is_option;
	}
	return p;
}

/* The address may be that of an archive, of a result page, or of the election itself. */
static enum status download(const char *file, const struct url *u, struct fault *fault)
{
	static const char *const PATHS[] = { "/result/election.kalpis", "/chain", "/election.kalpis" };
	const char *name = strrchr(u->path, '/');
	const bool is_own_page = strlen(u->path) <= 1 || starts_with(u->path, "/status") ||
	                         strcmp(u->path, "/result") == 0 || starts_with(u->path, "/result/");
	char path[URL_BYTES + 32];
	enum status st = ST_NOT_FOUND;

	if (is_own_page) {
		for (size_t i = 0; st == ST_NOT_FOUND && i < sizeof(PATHS) / sizeof(PATHS[0]); i++)
			st = fetch_file(file, u->origin, PATHS[i], NULL, FETCH_CHAIN_BYTES, fault);
	} else if (strstr(name, ".kalpis") != NULL || strcmp(name, "/chain") == 0) {
		st = fetch_file(file, u->origin, u->path, NULL, FETCH_CHAIN_BYTES, fault);
	} else {
		const bool is_folder = name[1] != '\0' && strstr(name, ".htm") == NULL;

		(void)snprintf(path, sizeof(path), "%.*s/election.kalpis",
		               is_folder ? (int)strlen(u->path) : (int)(name - u->path), u->path);
		st = fetch_file(file, u->origin, path, NULL, FETCH_CHAIN_BYTES, fault);
	}
	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "no election could be loaded from %s", u->origin);
		fault_why(fault, "The election may not have started yet, or may have been deleted.");
		fault_next(fault, "Give the address of its voting page or of its result page.");
	}
	return st;
}

static enum status save(char file[static LIMIT_PATH_BYTES], const struct url *u,
                        struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], name[URL_ORIGIN_BYTES + 8];
	enum status st = fetch_make_folder(folder, "downloads", fault);

	if (st != ST_OK)
		return st;
	(void)snprintf(name, sizeof(name), "%s.kalpis", url_host(u->origin));
	if ((st = file_join(file, LIMIT_PATH_BYTES, folder, name)) != ST_OK)
		return fault_set(fault, st, "the file name is too long");
	(void)fprintf(stderr, "%s\n  %s\n", fault_word("Downloading the public record to:"), file);
	return download(file, u, fault);
}

/* `find NUMBER FILE` names its archive in the same place as `find NUMBER URL`. */
static void mark_archive_file(char **argv)
{
	static char option[LIMIT_PATH_BYTES + 2];

	if (strcmp(argv[1], "find") != 0 || argv[2] == NULL || argv[2][0] == '-' || argv[3] == NULL ||
	    argv[3][0] == '-' || !file_is_there(argv[3]))
		return;
	(void)snprintf(option, sizeof(option), "-a%s", argv[3]);
	argv[3] = option;
}

/* A mistyped file name must not cause a request, so a bare host name only gets advice. */
static void suggest_scheme(const char *word)
{
	if (word == NULL || word[0] == '-' || strchr(word, '.') == strrchr(word, '.') ||
	    word[strspn(word, "abcdefghijklmnopqrstuvwxyz0123456789.-")] != '\0' ||
	    strstr(word, ".kalpis") != NULL || file_is_there(word))
		return;
	words_use_locale();
	(void)fprintf(stderr, "%s\n", fault_word("If you mean a website, begin with https://"));
}

enum status archive_url_resolve(char ***argv, bool *is_unsure, struct fault *fault)
{
	static char *words[WORDS_MAX + 2], option[LIMIT_PATH_BYTES + 2] = "-a", digits[2 + 65] = "-f";
	const struct place p = find_place(*argv);
	uint8_t fingerprint[32] = { 0 };
	struct url u;
	int count = 0;
	enum status st;

	if (p.index == 0) {
		mark_archive_file(*argv);
		suggest_scheme((*argv)[2]);
		return ST_OK;
	}
	words_use_locale();
	if ((st = crypto_init()) != ST_OK)
		return fault_set(fault, st, "%s", fault_reason(st));
	if ((st = url_take_argument(&u, p.address, fault)) != ST_OK ||
	    (st = save(option + 2, &u, fault)) != ST_OK)
		return st;
	words[count++] = (*argv)[0];
	words[count++] = (*argv)[1];
	if (!p.has_fingerprint && url_fingerprint(fingerprint, &u, NULL) == ST_OK) {
		words[count++] = digits;
		(void)fprintf(stderr, "%s\n", fault_word("The fingerprint comes from the link, which that "
		                                         "server may have written."));
	} else if (!p.has_fingerprint) {
		/* `find` does not work without one. */
		*is_unsure = strcmp(words[1], "find") == 0 && poster_read_id(option + 2, fingerprint);
		if (*is_unsure)
			words[count++] = digits;
		(void)fprintf(stderr, "%s\n", fault_word("The fingerprint comes only from that server."));
	}
	hex_encode(digits + 2, fingerprint, sizeof(fingerprint));
	if (!p.has_fingerprint)
		(void)fprintf(stderr, "%s\n\n", fault_word("To be sure that this is your election, give "
		                                           "the announced one with -f."));
	for (int i = 2; (*argv)[i] != NULL; i++) {
		if (count == WORDS_MAX)
			return fault_set(fault, ST_USAGE, "%s", fault_reason(ST_USAGE));
		words[count++] = i != p.index ? (*argv)[i] : p.needs_option ? option : option + 2;
	}
	*argv = words;
	return ST_OK;
}
