/*
 * cmd_publish.c: `voter-observer publish`, which writes an election's result page and a copy of its
 * archive into a folder.
 *
 * The copy is what gets verified, so the page and the published archive cannot differ.
 *
 * Invariant: no file appears under its final name before the copy has been verified, and a file
 * that is not an archive leaves nothing behind. --replace also removes the earlier page's obsolete
 * files.
 */
#include "voter-client/observer/belenios/belenios.h"
#include "voter-client/observer/earlier.h"
#include "voter-client/observer/observer.h"   /* tongue: the user's language */
#include "voter-client/observer/site/site.h"
#include "voter-client/observer/table.h"

#include "common/base/clock.h"
#include "common/base/derived.h"
#include "common/base/file.h"
#include "common/base/part.h"
#include "common/base/progress.h"
#include "common/print/print.h"
#include "common/text/hex.h"
#include "common/words/words.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
	PAGE_BYTES = 1 << 28,   /* size limit when reading the earlier page */
	EMBED_BYTES = 10000000  /* a larger archive would make the page too large for a mail */
};

/* One set of pages and tables. A hall's host needs two from the same verification. */
struct edition {
	const char *folder, *link;
	bool omits_documents, is_derived;
};

struct publication {
	struct edition to; /* the one that is being written */
	uint64_t began_ms;
	char page[LIMIT_PATH_BYTES], archive[LIMIT_PATH_BYTES];
	struct part copy;
	struct site_copy copied;
	struct site_day day;
	struct earlier earlier;
	struct audit a;
	struct result *result;
	struct stated stated;
	struct brand brand;
};

static void on_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	struct publication *p = ctx;

	(void)height;
	site_add_tx(&p->day, a, tx);
}

static enum status list_blocks(void *ctx, const struct audit *a, FILE *file)
{
	struct publication *p = ctx;

	return p->day.is_full ? ST_OK : listing_read(&p->day.listing, a, file);
}

static enum status refuse(struct fault *fault, enum status st, const char *path)
{
	observer_speak();   /* back to the user's language for the error */
	(void)fault_set(fault, st, "%s cannot be written: %s", path, fault_reason(st));
	fault_next(fault, st == ST_EXISTS ? "Choose another folder, or use --replace." :
	           "Check that the folder exists and that the disk is not full.");
	return st;
}

static enum status prepare(struct publication *p, struct fault *fault)
{
	enum status st;

	p->stated = (struct stated){ .count[STATED_UNREACHED] = (uint32_t)opt.unreached,
	                             .is_meeting = opt.is_meeting };
	if (opt.stated != NULL && (st = stated_parse(&p->stated, opt.stated, fault)) != ST_OK)
		return st;
	if (opt.colour != NULL && !brand_set_colour(&p->brand, opt.colour))
		return fault_set(fault, ST_USAGE, "write the colour like #1a6b4f");
	/* Report a mistyped fingerprint before a large archive is copied. */
	if (opt.fingerprint != NULL && (st = poster_check_form(opt.fingerprint, fault)) != ST_OK)
		return st;
	st = file_make_folder(opt.out, FILE_PUBLIC);
	if (st != ST_OK && (st != ST_EXISTS || !file_is_folder(opt.out)))
		return refuse(fault, st, opt.out);
	if ((st = file_join(p->page, sizeof(p->page), opt.out, "index.html")) != ST_OK ||
	    (st = file_join(p->archive, sizeof(p->archive), opt.out, "election.kalpis")) != ST_OK)
		return refuse(fault, st, opt.out);
	if (!opt.replace && file_is_there(p->page))
		return refuse(fault, ST_EXISTS, p->page);
	if (!opt.replace && file_is_there(p->archive))
		return refuse(fault, ST_EXISTS, p->archive);
	return ST_OK;
}

/* Hash the last 64 KiB of the copied archive, to tell it from other copies. Copies of one election
 * differ in the records that follow the blocks, at the end of the file. */
static enum status mark(struct publication *p)
{
	static uint8_t tail[1 << 16];
	long len = p->copied.len < sizeof(tail) ? (long)p->copied.len : (long)sizeof(tail);
	FILE *f = fopen(p->copy.temp, "rb");
	uint8_t digest[HASH256_BYTES];
	bool is_read = f != NULL && fseek(f, -len, SEEK_END) == 0 &&
	               fread(tail, 1, (size_t)len, f) == (size_t)len;

	if (f != NULL)
		(void)fclose(f);
	hash256(digest, tail, (size_t)len);
	hex_encode(p->copied.mark, digest, sizeof(digest));
	return is_read ? ST_OK : ST_IO;
}

static enum status copy(struct publication *p, struct fault *fault)
{
	static char piece[1 << 16];
	struct progress line;
	struct stat file;
	enum status st;
	FILE *from;
	size_t len;

	if ((st = office_open(&from, opt.archive, FETCH, fault)) != ST_OK)
		return st;
	st = part_open(&p->copy, p->archive);
	progress_begin(&line, fault_word("Writing the archive"),
	               fstat(fileno(from), &file) == 0 ? (size_t)file.st_size : 0);
	while (st == ST_OK && (len = fread(piece, 1, sizeof(piece), from)) > 0) {
		p->copied.len += len;
		st = fwrite(piece, 1, len, p->copy.file) == len ? ST_OK : ST_IO;
		progress_share(&line, p->copied.len);
	}
	progress_end(&line);
	if (ferror(from) != 0) {
		(void)fclose(from);
		return fault_set(fault, ST_IO, "%s could not be read", opt.archive);
	}
	(void)fclose(from);
	if (st == ST_OK)
		st = part_sync(&p->copy);
	if (st == ST_OK)
		st = mark(p);
	return st == ST_OK ? ST_OK : refuse(fault, st, p->archive);
}

static enum status check(struct publication *p, struct fault *fault)
{
	/* hears_again: also report cached blocks. */
	const struct observe_hook hook = {
		.each = on_tx, .reread = list_blocks, .ctx = p, .hears_again = true
	};
	const char *given = opt.archive;
	enum status st;

	if (p->earlier.count > 0) {
		st = observe_file(&p->a, p->copy.temp, p->earlier.votes.expected, &hook, fault);
		observer_speak();
		if (st == ST_OK)
			st = succession_accept(&p->earlier.votes, &p->a, fault);
		fault_speak(NULL);
	} else {
		opt.archive = p->copy.temp;
		st = observe_each(&p->a, &hook, fault);
		opt.archive = given;
	}
	if (st != ST_OK)
		return st;
	if (p->a.cause != CAUSE_NO_ARCHIVE)
		return observe_result(&p->result, &p->a, fault);
	observer_speak();
	return audit_explain(fault, &p->a, given);
}

/* Adds what the archive alone does not show: the publisher's statement, and later run-offs. */
static enum status declare_result(struct publication *p, struct fault *fault)
{
	struct earlier *e = &p->earlier;

	if (p->result != NULL)
		p->result->stated = p->stated;
	if (site_has_tables(&p->a) && earlier_declare(e, &p->a, p->result, fault) != ST_OK)
		return fault->st;
	for (unsigned int i = e->count + 1; i < e->all; i++) {
		p->copied.last_vote = i + 1;
		p->copied.later_decisions += 1 + site_decisions_in(e->audit[i]->election);
	}
	return ST_OK;
}

static enum status embed(struct publication *p, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st;

	if (!opt.embeds || p->copied.len > EMBED_BYTES)
		return ST_OK;
	if (p->earlier.all > 1 && p->copied.len + p->earlier.total_len <= EMBED_BYTES &&
	    (p->copied.earlier_base64 = earlier_base64(&p->earlier)) == NULL)
		return refuse(fault, ST_NO_MEMORY, p->page);
	if ((st = file_read(p->copy.temp, &bytes, &len, EMBED_BYTES)) != ST_OK)
		return refuse(fault, st, p->page);
	if ((p->copied.base64 = malloc(BASE64_CHARS(len))) != NULL)
		base64_encode(p->copied.base64, bytes, len);
	free(bytes);
	return p->copied.base64 != NULL ? ST_OK : refuse(fault, ST_NO_MEMORY, p->page);
}

/* A page that embeds its archive links to no pictures, so they are not made. */
static bool has_pictures(const struct publication *p)
{
	return !p->to.omits_documents && p->copied.base64 == NULL;
}

/* --- removing an earlier page's files --------------------------------------------------------- */

static bool is_written(const struct publication *p, const char *tag)
{
	for (uint16_t i = 1; p->a.manifest != NULL && i < p->a.manifest->languages_len; i++)
		if (strcmp(p->a.manifest->languages[i], tag) == 0)
			return true;
	return tag[0] == '\0';              /* the first language's file names have no tag */
}

static enum status clear_file(const struct publication *p, const char *stem, const char *tag,
                              const char *end, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES], name[SITE_NAME];
	enum status st;

	(void)snprintf(name, sizeof(name), "%s%s%s.%s", stem, tag[0] == '\0' ? "" : ".", tag, end);
	if ((st = file_join(path, sizeof(path), p->to.folder, name)) != ST_OK)
		return refuse(fault, st, name);
	return unlink(path) == 0 || errno == ENOENT ? ST_OK : refuse(fault, file_status(errno), name);
}

/* Remove one language's files that this run will not overwrite. */
static enum status clear_language(const struct publication *p, const char *tag, struct fault *fault)
{
	static const char *const FILES[][2] = {
		{ "index", "html" }, { "wall", "html" }, { "results", "csv" },
		{ "results", "xlsx" }, { "result", "pdf" }, { "results", "json" },
	};
	bool is_kept = is_written(p, tag);
	char stem[SITE_NAME / 2];
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(FILES) / sizeof(FILES[0]); i++)
		if (!is_kept || (i > 0 && !site_has_tables(&p->a)) ||
		    (p->to.omits_documents && strcmp(FILES[i][1], "pdf") == 0))
			st = clear_file(p, FILES[i][0], tag, FILES[i][1], fault);
	for (uint16_t c = 0; st == ST_OK && c < LIMIT_CONTESTS; c++)
		if (!is_kept || !has_pictures(p) || !site_has_tables(&p->a) ||
		    c >= p->a.manifest->contests_len)
			st = clear_file(p, site_picture(stem, c), tag, "png", fault);
	return st;
}

/* Remove the earlier page's files that this run will not overwrite, so that no old result is served
 * beside the new archive. The links in the old index.html tell which languages it had. */
static enum status clear(const struct publication *p, struct fault *fault)
{
	static const char LINK[] = "href=\"index.", END[] = ".html\"";
	enum status st = clear_language(p, "", fault);
	char tag[LIMIT_LANGUAGE_BYTES + 1];
	char path[LIMIT_PATH_BYTES];
	uint8_t *page = NULL;
	size_t len;

	if (st != ST_OK || file_join(path, sizeof(path), p->to.folder, "index.html") != ST_OK ||
	    file_read(path, &page, &len, PAGE_BYTES) != ST_OK)
		return st;
	for (const char *at = (char *)page; st == ST_OK && (at = strstr(at, LINK)) != NULL;) {
		at += sizeof(LINK) - 1;
		len = strspn(at, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-");
		if (len == 0 || len >= sizeof(tag) || strncmp(at + len, END, sizeof(END) - 1) != 0)
			continue;
		(void)snprintf(tag, sizeof(tag), "%.*s", (int)len, at);
		st = clear_language(p, tag, fault);
	}
	free(page);
	return st;
}

/* --- the files beside the page ---------------------------------------------------------------- */

static enum status write_output(const struct publication *p, const char *name, uint8_t *bytes,
                                size_t len, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), p->to.folder, name);

	if (st == ST_OK)
		st = p->to.is_derived ?
		         derived_write(path, bytes, len, FILE_PUBLIC) :
		         file_write(path, bytes, len, opt.replace ? FILE_REPLACE : FILE_NEW, FILE_PUBLIC);
	free(bytes);
	return st == ST_OK ? ST_OK : refuse(fault, st, name);
}

static enum status put_earlier(struct publication *p, struct fault *fault)
{
	struct earlier *e = &p->earlier;
	char name[SUCCESSION_NAME_BYTES];
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < e->all; i++) {
		if (i == e->count)
			continue;
		st = write_output(p, succession_name(name, i + 1), e->archive[i], e->len[i], fault);
		e->archive[i] = NULL;
	}
	return st;
}

static enum status put_named(struct publication *p, uint16_t language, const char *stem,
                             const char *end, uint8_t *bytes, size_t len, struct fault *fault)
{
	char name[SITE_NAME];

	return write_output(p, site_name(name, p->a.manifest, language, stem, end), bytes, len, fault);
}

/* The results of the earlier votes, which this one's follows. */
static struct site_earlier evening(const struct publication *p)
{
	return (struct site_earlier){ (const struct result *const *)p->earlier.result,
		                          p->earlier.count };
}

/* Write one language's downloads: CSV, workbook and PDF. */
static enum status put_tables(struct publication *p, uint16_t language, struct fault *fault)
{
	const struct print_options options = { .size = opt.is_letter ? PDF_LETTER : PDF_A4,
		                                   .language = language,
		                                   .link = p->to.link,
		                                   .is_meeting = opt.is_meeting,
		                                   .brand = &p->brand,
		                                   .votes = evening(p).result,
		                                   .votes_len = p->earlier.all,
		                                   .result = p->result };
	uint8_t *bytes;
	size_t len;
	enum status st;

	if ((st = table_csv(&bytes, &len, p->result, language)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	if ((st = put_named(p, language, "results", "csv", bytes, len, fault)) != ST_OK)
		return st;
	if ((st = table_xlsx(&bytes, &len, p->result, language)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	if ((st = put_named(p, language, "results", "xlsx", bytes, len, fault)) != ST_OK ||
	    p->to.omits_documents ||
	    (st = print_sheet(&bytes, &len, &p->a, &p->day.chronicle, &options, fault)) != ST_OK)
		return st;
	return put_named(p, language, "result", "pdf", bytes, len, fault);
}

static enum status put_pictures(struct publication *p, uint16_t language, struct fault *fault)
{
	const struct manifest *m = p->a.manifest;
	char stem[SITE_NAME / 2];
	enum status st = ST_OK;
	uint8_t *bytes;
	size_t len;

	assert(m != NULL);   /* there are no pictures without a manifest */
	for (uint16_t c = 0; st == ST_OK && c < m->contests_len; c++)
		if ((st = print_picture(&bytes, &len, &p->result->contests[c], language, fault)) == ST_OK)
			st = put_named(p, language, site_picture(stem, c), "png", bytes, len, fault);
	return st;
}

static enum status put_wall(struct publication *p, uint16_t language, struct fault *fault)
{
	const struct site_publisher publisher = { .link = p->to.link,
		                                      .brand = &p->brand,
		                                      .earlier = evening(p) };
	char *page = NULL;
	size_t len = 0;

	if (site_wall_result(&page, &len, p->result, &publisher, language) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return put_named(p, language, "wall", "html", (uint8_t *)page, len, fault);
}

static enum status put_language(struct publication *p, uint16_t language, struct fault *fault)
{
	const struct site_publisher publisher = {
		p->to.link, opt.trustee_page, opt.has_one_operator, opt.is_meeting, p->to.omits_documents,
		&p->brand,  evening(p)
	};
	char *page = NULL;
	size_t len = 0;
	enum status st = site_make(&page, &len, &p->a, p->result, &p->day, &p->copied, &publisher,
	                           language);

	if (st != ST_OK)
		return fault_set(fault, st, "the page cannot be made: %s", fault_reason(st));
	st = put_named(p, language, "index", "html", (uint8_t *)page, len, fault);
	if (st != ST_OK || !site_has_tables(&p->a))
		return st;
	if ((st = put_tables(p, language, fault)) != ST_OK ||
	    (has_pictures(p) && (st = put_pictures(p, language, fault)) != ST_OK))
		return st;
	return put_wall(p, language, fault);
}

static enum status put_languages(struct publication *p, struct fault *fault)
{
	const uint16_t languages = p->a.manifest == NULL ? 1 : p->a.manifest->languages_len;
	struct progress line;
	enum status st = ST_OK;

	progress_begin(&line, words_in(tongue, "Writing the pages"), languages);
	line.began_ms = p->began_ms;   /* count the time spent verifying */
	for (uint16_t i = 0; st == ST_OK && i < languages; i++) {
		progress_share(&line, i);
		st = put_language(p, i, fault);
	}
	progress_end(&line);
	return st;
}

/* A lost or damaged logo must not hold up a result. */
static void load_logo(struct brand *b, const struct manifest *m)
{
	uint32_t width, height;

	if (opt.logo == NULL || m == NULL ||
	    (file_read_into(opt.logo, b->logo, &b->logo_len, sizeof(b->logo)) == ST_OK &&
	     brand_matches(b, m) && brand_logo_size(b, &width, &height)))
		return;
	b->logo_len = 0;
	(void)fprintf(stderr, "%s: %s\n", opt.logo, words_in(words_user_language(), "The logo is left "
	              "out. It must be the PNG file signed for this election, within 480 by 160 pixels "
	              "and 40 KB."));
}

static enum status put_edition(struct publication *p, struct fault *fault)
{
	const enum status st = put_languages(p, fault);
	uint8_t *report;
	size_t len;

	if (st != ST_OK || !site_has_tables(&p->a))
		return st;
	if (table_nist(&report, &len, p->result, &p->day.chronicle) != ST_OK)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return write_output(p, "results.json", report, len, fault);
}

static enum status put_hall_edition(struct publication *p, struct fault *fault)
{
	enum status st;

	p->to = (struct edition){ opt.hall_folder, opt.hall, true, true };
	free(p->copied.base64);
	free(p->copied.earlier_base64);
	p->copied.base64 = p->copied.earlier_base64 = NULL;
	return (st = clear(p, fault)) == ST_OK ? put_edition(p, fault) : st;
}

static enum status publish(struct publication *p, struct fault *fault)
{
	enum status st;

	p->to = (struct edition){ opt.out, opt.link, opt.omits_documents, false };
	observer_speak();
	if ((st = earlier_read(&p->earlier, opt.archive, fault)) != ST_OK ||
	    (st = prepare(p, fault)) != ST_OK || (st = copy(p, fault)) != ST_OK)
		return st;
	fault_speak(NULL);   /* untranslated: each page translates the findings itself */
	if ((st = check(p, fault)) != ST_OK || (st = declare_result(p, fault)) != ST_OK ||
	    (st = embed(p, fault)) != ST_OK)
		return st;
	if (opt.replace && (st = clear(p, fault)) != ST_OK)
		return st;
	if ((st = part_name(&p->copy, opt.replace)) != ST_OK)
		return refuse(fault, st, p->archive);
	if ((st = put_earlier(p, fault)) != ST_OK)
		return st;
	load_logo(&p->brand, p->a.manifest);
	st = put_edition(p, fault);
	return st == ST_OK && opt.hall != NULL ? put_hall_edition(p, fault) : st;
}

int run_publish(void)
{
	static struct publication p;
	struct fault fault = { 0 };
	int code;

	observer_speak();
	if (belenios_is_archive(opt.archive)) {
		(void)fault_set(&fault, ST_FORMAT, "%s is a Belenios record", opt.archive);
		fault_next(&fault, "Give the file election.kalpis. To check a Belenios record, use "
		           "verify.");
		return cli_fault(&fault);
	}
	if ((opt.hall == NULL) != (opt.hall_folder == NULL)) {
		(void)fault_set(&fault, ST_USAGE, "--hall and --hall-folder need each other");
		return cli_misuse(&fault);
	}
	p.a.verdict = AUDIT_UNDECIDED;
	p.began_ms = clock_mono_ms();
	if (publish(&p, &fault) == ST_OK) {
		code = observed(&p.a);
		observer_speak();   /* the pages are done; back to the user's language */
		print_checks(&p.a);
		print_findings(&p.a, p.result);
		print_conclusion(&p.a, p.result);
		printf("\npage=%s\narchive=%s\n", p.page, p.archive);
	} else {
		code = cli_fault(&fault);
	}
	part_drop(&p.copy);
	free(p.copied.base64);
	free(p.copied.earlier_base64);
	earlier_free(&p.earlier);
	site_day_free(&p.day);
	result_free(p.result);
	audit_free(&p.a);
	return cli_done(code);
}
