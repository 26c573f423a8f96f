/*
 * archive_url.c: downloads an election's public archive.
 *
 * Invariant: a fingerprint that came only from the server is reported as such. Only public routes
 * are used, so a held result stays hidden.
 */
#include "tally-server/start/archive_url.h"

#include "common/audit/succession/succession.h"
#include "common/base/fault.h"
#include "common/base/file.h"
#include "common/base/limits.h"
#include "common/desk/data_home.h"
#include "common/http/fetch.h"
#include "common/http/url.h"
#include "common/office/poster.h"
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/start/saved_archive.h"

#include <string.h>
#include <unistd.h>

enum { WORDS_MAX = 64, PLACES_MAX = 16 };

/* Where a command line names an archive by an address. */
struct place {
	int index;
	const char *address;
	bool needs_option;     /* the word must become --archive=FILE */
};

struct command_line {
	const char *command;   /* of voter-observer, or "monitor" */
	int first;             /* the index of its first argument */
	struct place places[PLACES_MAX];
	size_t count;
	bool has_fingerprint;
};

/* --- the command line ------------------------------------------------------------------------- */

static bool starts_with(const char *word, const char *start)
{
	return strncmp(word, start, strlen(start)) == 0;
}

/* `names` has a space on both sides of each name. */
static bool is_one_of(const char *word, const char *names)
{
	char padded[32];

	(void)snprintf(padded, sizeof(padded), " %.20s ", word);
	return strstr(names, padded) != NULL;
}

/* Whether the next word is this option's value, which may be an address but is no archive. */
static bool takes_other_address(const char *option)
{
	return is_one_of(option, " -f -u -T ") ||
	       (strlen(option) > 2 && (starts_with("--fingerprint", option) ||
	        starts_with("--link", option) || starts_with("--trustee-page", option)));
}

/* The QR code of a slip is an address too, so with --archive the operands are left alone. */
static void find_places(struct command_line *c, char *const *argv, bool has_option)
{
	bool has_archive = false;

	for (int i = c->first; argv[i] != NULL; i++) {
		const char *word = argv[i];
		const bool is_option = has_option && (starts_with(word, "-a") || starts_with(word, "--a"));

		c->has_fingerprint |= starts_with(word, "-f") || starts_with(word, "--fi");
		if (is_option && strchr(word, '=') != NULL)
			word = strchr(word, '=') + 1;
		else if (is_option && (word[1] == '-' || word[2] == '\0') && argv[i + 1] != NULL)
			word = argv[++i];
		else if (takes_other_address(argv[i - 1]))
			continue;
		if (is_option)
			c->count = 0;
		if ((is_option || !has_archive) && url_has_scheme(word) && !file_is_there(word) &&
		    c->count < PLACES_MAX) {
			c->count = has_option ? 1 : c->count + 1;
			c->places[c->count - 1] =
				(struct place){ i, word, has_option && (!is_option || word != argv[i]) };
		}
		has_archive |= is_option;
	}
}

/* Returns false if the command reads no archive. */
static bool read_command_line(struct command_line *c, char *const *argv)
{
	bool has_option;

	*c = (struct command_line){ .command = argv[1], .first = 2 };
	if (argv[2] == NULL)
		return false;
	if (strcmp(argv[1], "observer") == 0)
		c->command = argv[c->first++];
	else if (strcmp(argv[1], "monitor") == 0 && strcmp(argv[2], "watch") == 0)
		c->first++;
	has_option = is_one_of(c->command, " evidence find monitor receipt tested ");
	if (!has_option &&
	    !is_one_of(c->command, " attach card chain compare export hand-count history "
	                           "publish results serve sheet unused verify "))
		return false;
	find_places(c, argv, has_option);
	return true;
}

/* --- the other votes of a meeting in a hall (hall.md 5.7) ------------------------------------- */

enum { NAME_BYTES = 8 }; /* of the first fingerprint */

struct meeting {
	char folder[LIMIT_PATH_BYTES];
	char fresh[LIMIT_PATH_BYTES]; /* for a download, until it is stored */
	const struct url *url;
};

/* ST_NOT_FOUND: the server has no such archive. */
static enum status download_vote(const struct meeting *m, unsigned int number, struct fault *fault)
{
	const char *slash = strrchr(m->url->path, '/');
	char name[SUCCESSION_NAME_BYTES];
	struct url u = *m->url;
	enum status st;

	if (slash == NULL ||
	    !bounded_printf(u.path, sizeof(u.path), "%.*s/%s", (int)(slash - m->url->path),
	                    m->url->path, succession_name(name, number)))
		return ST_NOT_FOUND;
	st = fetch_archive(m->fresh, &u, true, fault);
	return st == ST_DENIED ? ST_NOT_FOUND : st; /* as storage services say it */
}

/* A saved copy that has more than the download stays in its place, and is the one to be checked. */
static enum status store_vote(char out[static LIMIT_PATH_BYTES], const struct meeting *m,
                              unsigned int number, struct fault *fault)
{
	char name[SUCCESSION_NAME_BYTES], stored[LIMIT_PATH_BYTES];
	enum status st = file_is_folder(m->folder) ? ST_OK : file_make_folder(m->folder, FILE_PUBLIC);

	if (st != ST_OK ||
	    (st = file_join(out, LIMIT_PATH_BYTES, m->folder, succession_name(name, number))) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", m->folder);
	memcpy(stored, out, sizeof(stored));
	if ((st = saved_archive_store(stored, m->fresh, fault)) != ST_OK || strcmp(stored, out) == 0 ||
	    !saved_archive_conflicts(out, stored))
		return st;
	(void)fault_set(fault, ST_FORK, "vote %u differs from the copy that you saved earlier", number);
	fault_why(fault, "One of them is damaged or forged, or the servers signed two histories.");
	fault_next(fault, "Keep the folder %s, and show it to a trustee.", m->folder);
	return ST_FORK;
}

static enum status fetch_all(char file[static LIMIT_PATH_BYTES], const struct meeting *m,
                             unsigned int own, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	bool has_others = false;
	enum status st = ST_OK;

	for (unsigned int n = 1; n <= MANIFEST_VOTES_MAX; n++) {
		if (n == own || ((st = download_vote(m, n, fault)) == ST_NOT_FOUND && n < own))
			continue;
		if (st != ST_OK || (st = store_vote(path, m, n, fault)) != ST_OK)
			break;
		has_others = true;
	}
	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	/* Votes that were saved earlier still count if the server now leaves them out. */
	if (!has_others && !file_is_folder(m->folder))
		return ST_OK;
	if (link(file, m->fresh) != 0)
		return fault_set(fault, ST_IO, "%s cannot be written", m->fresh);
	(void)fprintf(stderr, "%s\n  %s\n", fault_word("The archives of all votes are saved in:"),
	              m->folder);
	return store_vote(file, m, own, fault);
}

/*
 * `file` is an archive that was downloaded from *u. If other votes' archives are beside it there,
 * all are saved in one folder, and `file` becomes the path in that folder. ST_FORK: one conflicts
 * with a copy that was saved earlier.
 */
static enum status fetch_votes(char file[static LIMIT_PATH_BYTES], const struct url *u,
                               struct fault *fault)
{
	struct manifest *own = succession_peek(file);
	const char *slash = strrchr(file, '/');
	struct meeting m = { .url = u };
	char first[2 * NAME_BYTES + 1];
	enum status st = ST_OK;

	if (own != NULL && own->hall.is_set && slash != NULL) {
		hex_encode(first, manifest_poster_id(own), NAME_BYTES);
		if (bounded_printf(m.folder, sizeof(m.folder), "%.*s/meeting-%s", (int)(slash - file), file,
		                   first) &&
		    bounded_printf(m.fresh, sizeof(m.fresh), "%s.%ld.new", m.folder, (long)getpid()))
			st = fetch_all(file, &m, manifest_vote_number(own), fault);
		else
			st = fault_set(fault, ST_LIMIT, "the file name is too long");
		(void)unlink(m.fresh);
	}
	manifest_free(own);
	return st;
}

/* --- downloading ------------------------------------------------------------------------------ */

struct search {
	const char *file;
	struct url *found;     /* gets the address that worked */
	enum status st;        /* of the last attempt */
	struct fault *fault;   /* of the last attempt that failed for another reason than 404 */
};

/* Storage services answer 403 for a file that does not exist, so the search goes on after that. */
static void attempt(struct search *s, struct url *u, bool is_guess)
{
	struct fault fault = { 0 };

	if (s->st != ST_NOT_FOUND && s->st != ST_DENIED)
		return;
	s->st = fetch_archive(s->file, u, is_guess, &fault);
	if (s->st == ST_OK)
		*s->found = *u;
	else if (s->st != ST_NOT_FOUND)
		*s->fault = fault;
}

/* Tries the places where an election's own site, or a copy of its result page, has the archive. */
static void search_beside(struct search *s, const struct url *page)
{
	static const char *const PATHS[] = { "/result/election.kalpis", "/chain", "/election.kalpis" };
	const char *path = page->path, *name = strrchr(path, '/');
	struct url guess = *page;

	if (strlen(path) <= 1 || starts_with(path, "/status") || strcmp(path, "/result") == 0 ||
	    starts_with(path, "/result/")) {
		for (size_t i = 0; i < sizeof(PATHS) / sizeof(PATHS[0]); i++) {
			guess = *page;
			(void)snprintf(guess.path, sizeof(guess.path), "%s", PATHS[i]);
			attempt(s, &guess, true);
		}
	} else {
		const bool is_folder = name[1] != '\0' && strstr(name, ".htm") == NULL;
		const size_t len = is_folder ? strlen(path) : (size_t)(name - path);

		(void)snprintf(guess.path + len, sizeof(guess.path) - len, "/election.kalpis");
		attempt(s, &guess, true);
	}
}

/* The address may be that of an archive, of a result page or of the election, or lead to one. */
static enum status download(struct url *found, const char *file, const struct url *u,
                            struct fault *fault)
{
	const char *name = u->path[0] == '\0' ? "" : strrchr(u->path, '/');
	const bool is_archive = strstr(name, ".kalpis") != NULL || strcmp(name, "/chain") == 0;
	struct search s = { .file = file, .found = found, .st = ST_NOT_FOUND, .fault = fault };
	struct url target = *u;

	(void)fault_set(fault, ST_NOT_FOUND, "no election could be loaded from %s", u->origin);
	fault_why(fault, "The election may not have started yet, or may have been deleted.");
	fault_next(fault, "Give the address of its voting page or of its result page.");
	if (!is_archive || strcmp(u->path, "/result/election.kalpis") == 0)
		search_beside(&s, u);
	attempt(&s, &target, !is_archive);
	if (!is_archive && (strcmp(target.origin, u->origin) != 0 || strcmp(target.path, u->path) != 0))
		search_beside(&s, &target);
	return s.st == ST_OK ? ST_OK : fault->st;
}

/* `index` keeps several archives from one host apart. */
static enum status save(char file[static LIMIT_PATH_BYTES], const struct url *u, size_t index,
                        bool wants_all_votes, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], name[URL_ORIGIN_BYTES + 32], fresh[LIMIT_PATH_BYTES + 32];
	struct url found;
	enum status st = data_home_child(folder, "downloads", fault);

	if (st != ST_OK)
		return st;
	(void)snprintf(name, sizeof(name), index == 0 ? "%s.kalpis" : "%s-%zu.kalpis",
	               url_host(u->origin), index + 1);
	if ((st = file_join(file, LIMIT_PATH_BYTES, folder, name)) != ST_OK)
		return fault_set(fault, st, "the file name is too long");
	(void)fprintf(stderr, "%s\n  %s\n", fault_word("Downloading the public record to:"), file);
	(void)snprintf(fresh, sizeof(fresh), "%s.%ld.new", file, (long)getpid());
	if ((st = download(&found, fresh, u, fault)) == ST_OK &&
	    (st = saved_archive_store(file, fresh, fault)) != ST_OK)
		(void)unlink(fresh);
	return st == ST_OK && wants_all_votes ? fetch_votes(file, &found, fault) : st;
}

/* --- the new command line --------------------------------------------------------------------- */

/* A ballot number that is typed with spaces, but without quotes, arrives as four words. */
static void join_ballot_number(char **argv)
{
	static char number[4 * 4 + 1];

	for (size_t i = 0; i < 4; i++) {
		const char *word = argv[2 + i];

		if (word == NULL || strlen(word) != 4 || strpbrk(word, "-./") != NULL)
			return;
		memcpy(number + 4 * i, word, 4);
	}
	argv[2] = number;
	for (argv += 3; (argv[0] = argv[3]) != NULL;)
		argv++;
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
	    word[strspn(word, "abcdefghijklmnopqrstuvwxyz0123456789.-:")] != '\0' ||
	    strstr(word, ".kalpis") != NULL || file_is_there(word))
		return;
	words_use_locale();
	(void)fprintf(stderr, "%s\n",
	              strchr(word, ':') != NULL ?
	                  fault_word("If you mean the public page in a hall, begin with http://") :
	                  fault_word("If you mean a website, begin with https://"));
}

/* Returns the option -f for a user who gave none, or NULL. `find` does not work without one. */
static char *fingerprint_option(bool *is_unsure, const char *command, const struct url *u,
                                const char *file)
{
	static char option[2 + 65] = "-f";
	uint8_t fingerprint[32] = { 0 };
	const bool is_in_link = url_fingerprint(fingerprint, u, NULL) == ST_OK;

	*is_unsure = !is_in_link && strcmp(command, "find") == 0 && poster_read_id(file, fingerprint);
	hex_encode(option + 2, fingerprint, sizeof(fingerprint));
	(void)fprintf(stderr, "%s\n%s\n\n", is_in_link ?
	              fault_word("The fingerprint comes from the link, which that server may have "
	                         "written.") :
	              fault_word("The fingerprint comes only from that server."),
	              fault_word("To be sure that this is your election, give the announced one with "
	                         "-f."));
	return is_in_link || *is_unsure ? option : NULL;
}

/* Only a hall's public page has plain HTTP on another computer. */
static bool is_in_a_hall(const struct url *u)
{
	return starts_with(u->origin, "http://") && !starts_with(u->origin, "http://127.") &&
	       strstr(u->origin, "localhost") == NULL;
}

enum status archive_url_resolve(char ***argv, bool *is_unsure, struct fault *fault)
{
	static char *words[WORDS_MAX + 2], options[PLACES_MAX][LIMIT_PATH_BYTES + 2];
	char *fingerprint = NULL;
	struct command_line c;
	struct url u;
	enum status st;

	if (strcmp((*argv)[1], "find") == 0)
		join_ballot_number(*argv);
	if (!read_command_line(&c, *argv))
		return ST_OK;
	if (c.count == 0) {
		mark_archive_file(*argv);
		suggest_scheme((*argv)[c.first]);
		return ST_OK;
	}
	words_use_locale();
	if ((st = crypto_init()) != ST_OK)
		return fault_set(fault, st, "%s", fault_reason(st));
	for (size_t i = 0; i < c.count; i++) {
		(void)snprintf(options[i], sizeof(options[i]), "-a");
		if ((st = url_take_argument(&u, c.places[i].address, fault)) != ST_OK ||
		    (st = save(options[i] + 2, &u, i, c.count == 1 && is_one_of(c.command, " find verify "),
		               fault)) != ST_OK)
			return st;
		(*argv)[c.places[i].index] = options[i] + (c.places[i].needs_option ? 0 : 2);
	}
	if (strcmp(c.command, "monitor") == 0)
		(void)fprintf(stderr, "%s\n", fault_word("If the nodes' own ports are not public, use: "
		                                         "kalpis watch ADDRESS"));
	if (strcmp(c.command, "verify") == 0 && is_in_a_hall(&u))
		(void)fprintf(stderr, "%s\n\n", fault_word("One computer's copy can lack the newest "
		              "blocks, such as a decision after the count. To ask all the nodes, use: "
		              "kalpis watch ADDRESS"));
	if (!c.has_fingerprint && !is_one_of(c.command, " attach card "))
		fingerprint = fingerprint_option(is_unsure, c.command, &u, options[0] + 2);
	for (int i = 0, count = 0; (*argv)[i] != NULL; i++) {
		if (count >= WORDS_MAX)
			return fault_set(fault, ST_USAGE, "%s", fault_reason(ST_USAGE));
		if (i == c.first && fingerprint != NULL)
			words[count++] = fingerprint;
		words[count++] = (*argv)[i];
	}
	*argv = words;
	return ST_OK;
}
