/*
 * test_enum_tables.c: every transaction type, contest type, verifier check and failure cause
 * appears in the lists that are maintained by hand.
 *
 * The compiler reports incomplete switches. This test covers the docs, the second verifier and
 * other places that the compiler does not see.
 */
#include "common/audit/audit.h"
#include "common/base/file.h"
#include "common/define/manifest.h"
#include "common/ledger/store_sql.h"
#include "common/ledger/transaction.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The part of a file from one text up to another.  The caller frees. */
static char *part_of(const char *path, const char *from, const char *to)
{
	uint8_t *bytes;
	size_t len;
	char *text, *start, *end, *part;

	assert_int_equal(file_read(path, &bytes, &len, 1 << 20), ST_OK);
	text = strndup((const char *)bytes, len);
	free(bytes);
	assert_non_null(text);
	start = strstr(text, from);
	assert_non_null(start);
	end = strstr(start, to);
	assert_non_null(end);
	part = strndup(start, (size_t)(end - start));
	free(text);
	assert_non_null(part);
	return part;
}

/* Counts missing names, so that one run reports them all. */
static unsigned int missing;

/* Reports `name` if it is missing from the list between `from` and `to` in the file. */
static void look_for(const char *path, const char *from, const char *to, const char *format,
                     const char *name, unsigned int number)
{
	char *list = part_of(path, from, to), want[64];

	(void)snprintf(want, sizeof(want), format, name, number);
	if (strstr(list, want) == NULL) {
		print_error("%s does not list %s\n", path, want);
		missing++;
	}
	free(list);
}

static void every_kind_of_transaction_is_listed(void **state)
{
	missing = 0;
	for (unsigned int t = TX_GENESIS; tx_is_known(t); t++) {
		const char *name = tx_type_name((enum tx_type)t);

		look_for("docs/spec/formats.md", "enum { genesis(1)", "TxType;", "%s(%u)", name, t);
		look_for("tests/reference/verify/rules.py", "NAMES = (", "\n\n", "\"%s\"", name, t);
		look_for("voter-client/observer/page/src/tx.ts", "KINDS", "];", "\"%s\"", name, t);
		if (t > TX_GENESIS)
			look_for("docs/spec/protocol.md", "7.1 *Phases*", "\n7.2 ", "%s", name, t);
	}
	assert_int_equal(missing, 0);
}

static void every_check_of_the_observer_is_listed(void **state)
{
	missing = 0;
	for (unsigned int i = 0; i < AUDIT_CHECKS; i++) {
		const char *name = audit_check_name((enum audit_check)i);

		if (name == NULL || audit_check_text((enum audit_check)i) == NULL)
			fail_msg("common/audit/audit.c: CHECKS lacks number %u", i);
		look_for("docs/spec/protocol.md", "| check | what is", "\n\n", "%s", name, i);
		look_for("docs/check/observing.md", "1. *manifest*", "\n\n", "*%s*", name, i);
		look_for("tests/reference/verify/audit.py", "CHECKS = (", ")", "\"%s\"", name, i);
		look_for("tests/reference/verify/__main__.py", "SHOWS = {", "}", "\"%s\"", name, i);
		look_for("voter-client/observer/page/src/fault.ts", "CHECKS = [", "]", "\"%s\"", name, i);
	}
	assert_int_equal(missing, 0);
}

static void every_cause_of_a_verdict_is_listed(void **state)
{
	const char *name;

	missing = 0;
	for (unsigned int i = CAUSE_NONE + 1;
	     strcmp(name = audit_cause_name((enum audit_cause)i), "none") != 0; i++) {
		look_for("docs/check/observing.md", "`cause` in JSON", "\n\n", "`%s`", name, i);
		look_for("voter-client/observer/page/src/verdict.ts", "type Cause", ";", "\"%s\"", name, i);
	}
	assert_int_equal(missing, 0);
}

static void every_type_of_contest_is_listed(void **state)
{
	enum contest_type type, same;

	missing = 0;
	for (type = CONTEST_CHOOSE; manifest_type_name(type) != NULL; type++) {
		const char *name = manifest_type_name(type);

		look_for("docs/spec/formats-files.md", "2.4 A contest", "\n2.5 ", "%s", name, type);
		look_for("docs/man/kalpis-definition.5", ".It Ic type", ".It Ic options", "%s", name, type);
		look_for("tests/reference/verify/manifest.py", "TYPES = (", "\n", "\"%s\"", name, type);
		look_for("voter-client/observer/page/src/contests.ts", "TYPES = ", "]);", "\"%s\"", name,
		         type);
		assert_int_equal(manifest_type_by_name(&same, name), ST_OK);
		assert_int_equal(same, type);
	}
	assert_int_equal(missing, 0);
	assert_int_equal(manifest_type_by_name(&type, "write-in"), ST_NOT_FOUND);
}

static void kinds_have_numbers_without_gaps(void **state)
{
	unsigned int last = TX_GENESIS;

	assert_false(tx_is_known(0));
	while (tx_is_known(last + 1))
		last++;
	for (unsigned int t = last + 1; t <= UINT8_MAX; t++)
		if (tx_is_known(t))
			fail_msg("type %u is there, and %u is not", t, last + 1);
	/* Nodes store sets of types in 32 bits (admit_review). */
	assert_true(last < 32);
}

/* In the store's SQL view, newer types are added before the ELSE. */
static void the_sql_view_names_the_transaction_types(void **state)
{
	char first[STORE_VIEW_BYTES], more[STORE_VIEW_BYTES];
	const char *end;
	size_t same;

	store_sql_transactions(first, STORE_FIRST_TYPES);
	store_sql_transactions(more, STORE_FIRST_TYPES + 1);
	end = strstr(first, "    ELSE i.type");
	assert_non_null(end);
	same = (size_t)(end - first);
	assert_memory_equal(more, first, same);
	assert_memory_equal(more + same, "    WHEN 20 THEN '", 18);
	assert_string_equal(strchr(more + same, '\n') + 1, end);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_kind_of_transaction_is_listed),
		cmocka_unit_test(every_check_of_the_observer_is_listed),
		cmocka_unit_test(every_cause_of_a_verdict_is_listed),
		cmocka_unit_test(every_type_of_contest_is_listed),
		cmocka_unit_test(kinds_have_numbers_without_gaps),
		cmocka_unit_test(the_sql_view_names_the_transaction_types),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
