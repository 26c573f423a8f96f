/*
 * test_statements.c: on paper ballots and sample ballots, statements of random lengths stay with
 * their names. pdftotext reads the pages back.
 */
#include "common/base/file.h"
#include "tally-server/officer/papers/papers.h"
#include "tests/unit/lib/acts.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NAMES = 24, LINES_MAX = 70, LINE_BYTES = 24 };

static struct manifest_option options[NAMES];
static unsigned int lines_of[NAMES];

static unsigned int next_random(unsigned int *seed)
{
	return *seed = (unsigned int)(48271ULL * *seed % 0x7fffffff);
}

/* Option i is called "Name i", and line k of its statement says "says i k". */
static void draw_statements(unsigned int seed)
{
	static char names[NAMES][LINE_BYTES], texts[NAMES][(LINES_MAX + 2) * LINE_BYTES];

	for (unsigned int i = 0; i < NAMES; i++) {
		size_t len = 0;

		lines_of[i] = 2 + next_random(&seed) % (i % 3 == 0 ? LINES_MAX : 12);
		for (unsigned int k = 0; k < lines_of[i]; k++)
			len += (size_t)snprintf(texts[i] + len, LINE_BYTES, "says %u %u\n%s", i, k,
			                        next_random(&seed) % 4 == 0 ? "\n" : "");
		(void)snprintf(names[i], LINE_BYTES, "Name %u", i);
		options[i] = (struct manifest_option){ .name.in = { names[i] },
		                                       .details.description.in = { texts[i] } };
	}
}

/* Frees the PDF. The caller frees its text. */
static char *text_of(uint8_t *pdf, size_t len)
{
	char program[] = "pdftotext", option[] = "-raw", *path = strdup(scratch_path("ballot.pdf"));
	FILE *f = fopen(path, "w");
	uint8_t *text;
	pid_t pid;
	int how;

	assert_non_null(f);
	assert_int_equal(fwrite(pdf, 1, len, f), len);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(posix_spawnp(&pid, program, NULL, NULL,
	                              (char *[]){ program, option, path, NULL }, environ), 0);
	assert_true(waitpid(pid, &how, 0) == pid && how == 0);
	assert_int_equal(file_read(scratch_path("ballot.txt"), &text, &len, 1 << 20), ST_OK);
	free(path);
	free(pdf);
	return (char *)text;
}

/* Each line comes in order, below its own name on its own page. */
static void check_pages(char *text)
{
	unsigned int seen[NAMES] = { 0 };
	char *rest = text, *end;

	for (char *page; (page = strsep(&rest, "\f")) != NULL;) {
		unsigned long owner = NAMES;

		for (char *line; (line = strsep(&page, "\n")) != NULL;)
			if (strncmp(line, "Name ", 5) == 0) {
				owner = strtoul(line + 5, &end, 10);
				assert_true(page != NULL && strncmp(page, "says ", 5) == 0);
				assert_int_equal(*end == '\0', seen[owner % NAMES] == 0);
			} else if (strncmp(line, "says ", 5) == 0) {
				assert_int_equal(strtoul(line + 5, &end, 10), owner);
				assert_int_equal(strtoul(end, NULL, 10), seen[owner % NAMES]++);
			}
	}
	assert_memory_equal(seen, lines_of, sizeof(seen));
	free(text);
}

static void no_name_is_apart_from_its_statement(void **state)
{
	struct town *t = acts_town(ACTS_TOWN, PHASE_COMMIT, 0, 0);
	struct manifest m = *t->m;
	struct manifest_style style = m.styles[0];
	struct manifest_contest contest = { .title.in = { "Board" }, .type = CONTEST_CHOOSE, .max = 1,
	                                    .options = options, .options_len = NAMES,
	                                    .sure_len = NAMES };
	struct fault fault;
	uint8_t *pdf;
	size_t len;

	assert_int_equal(style.contests[0].contest, 0);
	m.contests = &contest;
	m.styles = &style;
	m.posts_len = m.contests_len = m.styles_len = m.languages_len = style.contests_len = 1;
	for (unsigned int seed = 1; seed <= effort(2, 200); seed++) {
		const struct print_paper paper = { &m, "", "", "Here",
		                                   .size = seed % 2 == 0 ? PDF_A4 : PDF_LETTER };

		draw_statements(seed);
		assert_int_equal(print_paper_ballot(&pdf, &len, &paper, &fault), ST_OK);
		check_pages(text_of(pdf, len));
		assert_int_equal(print_ballot(&pdf, &len, &m, 0, paper.size, &fault), ST_OK);
		check_pages(text_of(pdf, len));
	}
	town_free(t);
	free(t);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(no_name_is_apart_from_its_statement) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
