/*
 * test_report_words.c: in format 2 the chain holds only a report's hashes. Its text ("words") is a
 * separate file, which can be appended to the archive.
 */
#include "common/office/report_make.h"   /* report_wish: a report's requested contents */
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/reports.h"
#include "tests/unit/lib/scratch.h"

#include "common/base/file.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static const struct report_party OFFICE = { .role = PARTY_OFFICER };

static struct town *t;

/* An archive in memory. */
struct copy {
	char *bytes;
	size_t len;
};

static struct copy archive(void)
{
	struct copy c = { NULL, 0 };
	FILE *f = open_memstream(&c.bytes, &c.len);

	assert_non_null(f);
	town_archive(t, f, 3);
	assert_int_equal(fclose(f), 0);
	return c;
}

static enum status attach(struct copy *out, const struct copy *in, struct report_words *texts,
                          size_t count, size_t *bad)
{
	FILE *from = fmemopen(in->bytes, in->len, "rb");
	FILE *to = open_memstream(&out->bytes, &out->len);
	enum status st;

	assert_non_null(from);
	assert_non_null(to);
	st = report_attach(from, to, texts, count, bad);
	assert_int_equal(fclose(to), 0);
	(void)fclose(from);
	return st;
}

static struct audit verify(const struct copy *c)
{
	const struct audit_options o = { .fingerprint = t->m->election_id };
	FILE *f = fmemopen(c->bytes, c->len, "rb");
	struct audit a;

	assert_non_null(f);
	assert_int_equal(audit_run(&a, f, &o), ST_OK);
	(void)fclose(f);
	assert_int_not_equal(a.verdict, AUDIT_PROBLEM);
	return a;
}

/* Puts the officer's report on the chain, and returns its text. */
static struct report_words file_report(const char *name, struct report_wish request, uint8_t **file)
{
	struct audit a = { .manifest = t->m, .election = t->e };
	const char *path = scratch_path(name);
	struct report_made made;
	struct fault fault = { 0 };
	struct report_words words;
	struct town_tx tx;
	char words_path[SCRATCH_PATH_BYTES + 8];
	size_t len;

	if (report_draft(&made, &OFFICE, &request, &a, &fault) != ST_OK ||
	    report_finish(&made, &t->officer, &a, path, &fault) != ST_OK)
		fail_msg("%s", fault.what);
	report_free(&made);
	assert_int_equal(file_read(path, &tx.wire, &tx.len, LIMIT_TX_BYTES), ST_OK);
	town_block_one(t, tx);
	(void)snprintf(words_path, sizeof(words_path), "%s.words", path);
	assert_int_equal(file_read(words_path, file, &len, REPORT_WORDS_MAX), ST_OK);
	assert_int_not_equal(report_words_decode(&words, *file, len - 1), ST_OK);
	assert_int_equal(report_words_decode(&words, *file, len), ST_OK);
	return words;
}

static void appended_texts_are_read(void **state)
{
	const char *photo = scratch_path("photo");
	struct copy bare, one, both, again;
	struct report_words texts[2], other;
	uint8_t *files[2];
	struct audit a;
	size_t bad;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	assert_int_equal(file_write(photo, "a picture", 9, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	texts[0] = file_report("1", (struct report_wish){ .category = "access", .kiosk = "0",
	                       .text = "The door was locked.", .attach = photo }, &files[0]);
	texts[1] = file_report("2", (struct report_wish){ .about = "node:2", .text = "It was slow." },
	                       &files[1]);
	assert_string_equal(texts[0].text, "access: The door was locked.");
	bare = archive();
	a = verify(&bare);
	assert_int_equal(a.reports_len, 2);
	assert_string_equal(a.reports[0].text, "");
	audit_free(&a);
	other = texts[0];
	other.text[0] = 'A';   /* a text that nobody signed */
	assert_int_equal(attach(&one, &bare, &other, 1, &bad), ST_NOT_FOUND);
	free(one.bytes);
	other = texts[0];
	other.attachment_len--;
	assert_int_equal(attach(&one, &bare, &other, 1, &bad), ST_NOT_FOUND);
	free(one.bytes);
	other = texts[1];      /* texts[] is sorted below */
	assert_int_equal(attach(&one, &bare, &other, 1, &bad), ST_OK);
	assert_int_equal(attach(&both, &one, texts, 2, &bad), ST_OK);
	assert_int_equal(attach(&again, &both, texts, 2, &bad), ST_OK);
	assert_int_equal(again.len, both.len);
	assert_memory_equal(again.bytes, both.bytes, both.len);
	a = verify(&both);
	assert_int_equal(a.reports_len, 2);
	assert_string_equal(a.reports[0].text, "access: The door was locked.");
	assert_true(a.reports[0].has_attachment && !a.reports[0].is_proven);
	assert_int_equal(a.reports[0].about.role, PARTY_KIOSK);
	assert_string_equal(a.reports[1].text, "It was slow.");
	audit_free(&a);
	free(bare.bytes);
	free(one.bytes);
	free(both.bytes);
	free(again.bytes);
	free(files[0]);
	free(files[1]);
	acts_town_free(t);
}

/* The file NAME.words, and a copy of it. */
static void a_duplicate_text_is_appended_once(void **state)
{
	struct report_words texts[3];
	struct copy bare, one, twice;
	uint8_t *file;
	size_t bad;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	texts[0] = file_report("4", (struct report_wish){ .about = "node:2", .text = "It was slow." },
	                       &file);
	texts[1] = texts[2] = texts[0];
	bare = archive();
	assert_int_equal(attach(&one, &bare, texts, 1, &bad), ST_OK);
	assert_int_equal(attach(&twice, &bare, texts, 3, &bad), ST_OK);
	assert_int_equal(twice.len, one.len);
	assert_memory_equal(twice.bytes, one.bytes, one.len);
	free(twice.bytes);
	texts[2].text[0] = 'i';   /* a text that nobody signed */
	assert_int_equal(attach(&twice, &bare, texts, 3, &bad), ST_NOT_FOUND);
	assert_int_equal(texts[bad].text[0], 'i');
	free(bare.bytes);
	free(one.bytes);
	free(twice.bytes);
	free(file);
	acts_town_free(t);
}

static void evidence_is_attached_and_proven(void **state)
{
	static uint8_t file[1 << 17];
	const char *path = scratch_path("double.evidence");
	struct copy bare, shown;
	struct report_words encoded;
	uint8_t bytes[1024], *words_path;
	struct audit a;
	size_t len, bad;

	t = acts_town(ACTS_TOWN, PHASE_OPEN, 4, 4);
	len = reports_double_vote(t, bytes, sizeof(bytes), 1, 7);
	assert_int_equal(evidence_file_encode(file, sizeof(file), &len, t->m->bytes, t->m->len, bytes,
	                                      len), ST_OK);
	assert_int_equal(file_write(path, file, len, FILE_REPLACE, FILE_PUBLIC), ST_OK);
	encoded = file_report("3", (struct report_wish){ .evidence = path }, &words_path);
	bare = archive();
	assert_int_equal(attach(&shown, &bare, &encoded, 1, &bad), ST_OK);
	a = verify(&shown);
	assert_true(a.reports[0].is_proven);
	assert_int_equal(a.reports[0].kind, EVIDENCE_DOUBLE_VOTE);
	assert_int_equal(a.reports[0].about.index, 1);
	audit_free(&a);
	free(bare.bytes);
	free(shown.bytes);
	free(words_path);
	acts_town_free(t);
}

/* At most sixteen reports may have the same subject. */
static void the_next_free_number_is_taken(void **state)
{
	const struct report_wish request = { .about = "registrar", .text = "No answer." };
	struct audit a;
	struct report_made made;
	struct fault fault = { 0 };
	char name[8];

	t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	for (unsigned int i = 0; i < AMEND_REPORTS; i++) {
		uint8_t *file;

		(void)snprintf(name, sizeof(name), "n%u", i);
		(void)file_report(name, request, &file);
		free(file);
	}
	a = (struct audit){ .manifest = t->m, .election = t->e };
	assert_int_equal(report_draft(&made, &OFFICE, &request, &a, &fault), ST_QUOTA);
	report_free(&made);
	acts_town_free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(appended_texts_are_read),
		cmocka_unit_test(a_duplicate_text_is_appended_once),
		cmocka_unit_test(evidence_is_attached_and_proven),
		cmocka_unit_test(the_next_free_number_is_taken),
	};

	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
