/*
 * test_find.c: looking up a voter at check-in, by number, name or identity document.
 */
#include "common/base/file.h"
#include "tally-server/officer/register/find.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static const char REGISTER[] =
	"No;District;Family name;First name;Born\nA-312;North;Müller;Jürgen;12.08.1974\n"
	"A-31;North;Eriksson;Anna;01.02.1980\nB-7;North;Eriksson;Anna Maria;12.08.1974\n"
	"B-8;North;Erikson;Ole;03.03.1933\n";
static const char ABROAD[] =
	"Number,District,Name,Born,Street\n1,North,Sean O'Brien,1960-01-01,High Street 2\n"
	"2,North,Søren Jørgensen,1961-01-01,High Street 3\n3,North,Åsa Åberg,1962-01-01,Mill Lane\n"
	"4,North,Łukasz Wałęsa,1963-01-01,Mill Lane\n5,North,Ayşe Yıldız,1964-01-01,Mill Lane\n"
	"6,North,Janine Meyerhoff,1990-05-05,Mill Lane\n7,North,Corinne Berthier,1965-12-06,Quay\n"
	"8,North,Peter Kunz,1950-02-02,Martin-Luther-Weg 3\n9,North,Hans Strauß,,Quay\n"
	"10,North,Jean-Luc van der Berg,1970-01-01,Quay\n11,North,Юрий Жуков,1971-01-01,Quay\n";

static struct town *t;   /* town: an election in memory */
static struct voters v, abroad;

/* The register numbers ("notes") of the matching voters, separated by spaces. */
static const char *find(const char *typed)
{
	static char notes[128];
	size_t out[4], count = find_voters(out, 4, &v, typed);

	notes[0] = '\0';
	for (size_t i = 0; i < count && i < 4; i++)
		(void)snprintf(notes + strlen(notes), sizeof(notes) - strlen(notes), "%s%s",
		               i == 0 ? "" : " ", v.list[out[i]].note);
	return notes;
}

static void a_voter_is_found_by_number_or_name(void **state)
{
	assert_string_equal(find("a 31"), "A-31");          /* and not A-312 */
	assert_string_equal(find("muller"), "A-312");
	assert_string_equal(find("Jürgen MUELLER"), "A-312");
	assert_string_equal(find("eriks"), "A-31 B-7 B-8");
	assert_string_equal(find("erikss anna"), "A-31 B-7");
	assert_string_equal(find("eriksson 12.08.1974"), "B-7");
	assert_string_equal(find("lee"), "");
	assert_string_equal(find(""), "");
}

static bool is_named(const struct voters *in, const char *typed)
{
	size_t found;

	assert_int_equal(find_voters(&found, 1, in, typed), 1);
	return find_is_named(in, &in->list[found], typed);
}

static void a_street_is_not_a_name(void **state)
{
	assert_false(is_named(&abroad, "Peter Luther"));
	assert_false(is_named(&abroad, "Martin"));
	assert_false(is_named(&v, "03.03.1933"));
	assert_true(is_named(&abroad, "kunz pet"));
	assert_true(is_named(&abroad, "Soeren Joergensen"));
	assert_true(is_named(&v, "a 31"));
	assert_true(is_named(&v, "eriksson 12.08.1974"));
}

/* Looks up a machine-readable zone. Returns the voter's note, "" for no match, or "born" if only
 * the birth date differs. */
static const char *scan(const struct voters *in, const char *one, const char *two,
                        const char *three)
{
	const char *const lines[] = { one, two, three };
	struct mrz document = { .lines = 0 };
	size_t out[4], namesakes, count;

	for (size_t i = 0; i < 3 && lines[i] != NULL; i++) {
		assert_false(document.is_complete);
		assert_true(mrz_read(&document, lines[i]));
	}
	assert_true(document.is_complete);
	count = find_by_document(out, 4, &namesakes, in, &document);
	assert_true(count <= 1);
	return count == 1 ? in->list[out[0]].note : namesakes > 0 ? "born" : "";
}

static const char *passport(const char *names, const char *born)
{
	char one[64], two[64];

	(void)snprintf(one, sizeof(one), "P<UTO%s%.*s", names, (int)(39 - strlen(names)),
	               "<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<<");
	(void)snprintf(two, sizeof(two), "L898902C36UTO%s2F1204159ZE184226B<<<<<10", born);
	return scan(&abroad, one, two, NULL);
}

/* ICAO 9303: a passport, and the three lines of a card.  The date tells two Annas apart. */
static void the_lines_of_an_identity_card_will_do(void **state)
{
	assert_string_equal(scan(&v, "P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<",
	                         "L898902C36UTO7408122F1204159ZE184226B<<<<<10", NULL), "B-7");
	assert_string_equal(scan(&v, "I<UTOD231458907<<<<<<<<<<<<<<<", "7408122F1204159UTO<<<<<<<<<<<6",
	                         "MUELLER<<JUERGEN<<<<<<<<<<<<<<"), "A-312");
	assert_string_equal(scan(&abroad, "IDFRABERTHIER<<<<<<<<<<<<<<<<<925025",
	                         "8806923102858CORINNE<<<<<<<6512068F6", NULL), "7");
	assert_false(mrz_read(&(struct mrz){ .lines = 0 }, "A-31"));
}

static void a_document_finds_nobody_else(void **state)
{
	assert_string_equal(passport("MEYER<<JAN", "900505"), "");
	assert_string_equal(passport("MARTIN<<PETER", "500202"), "");
	assert_string_equal(passport("BRIEN<<SEAN", "600101"), "");
	assert_string_equal(passport("KUNZ<<PETER", "500202"), "8");
	assert_string_equal(passport("KUNZ<<PETER", "500203"), "born");
}

static void names_are_transliterated(void **state)
{
	assert_string_equal(passport("OBRIEN<<SEAN", "600101"), "1");
	assert_string_equal(passport("JOERGENSEN<<SOEREN", "610101"), "2");
	assert_string_equal(passport("AABERG<<AASA", "620101"), "3");
	assert_string_equal(passport("ABERG<<ASA", "620101"), "3");
	assert_string_equal(passport("WALESA<<LUKASZ", "630101"), "4");
	assert_string_equal(passport("YILDIZ<<AYSE", "640101"), "5");
	assert_string_equal(passport("STRAUSS<<HANS<OTTO", "510202"), "9");
	assert_string_equal(passport("VAN<DER<BERG<<JEAN<LUC", "700101"), "10");
	assert_string_equal(passport("ZHUKOV<<IURII", "710101"), "11");
	assert_int_equal(find_voters((size_t[1]){ 0 }, 1, &abroad, "walesa"), 1);
}

static int start(void **state)
{
	const char *path = scratch_path("register.csv");
	struct fault fault = { 0 };

	t = attack_town(ATTACK_NEVER, PHASE_COMMIT);   /* an election without revoting */
	assert_int_equal(file_write(path, REGISTER, sizeof(REGISTER) - 1, FILE_NEW, FILE_PRIVATE),
	                 ST_OK);
	assert_int_equal(voters_read(&v, t->m, path, NULL, &fault), ST_OK);
	assert_int_equal(file_write(path, ABROAD, sizeof(ABROAD) - 1, FILE_REPLACE, FILE_PRIVATE),
	                 ST_OK);
	return voters_read(&abroad, t->m, path, NULL, &fault) == ST_OK ? 0 : -1;
}

static int finish(void **state)
{
	voters_free(&v);
	voters_free(&abroad);
	attack_town_free(t);
	scratch_remove();
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_voter_is_found_by_number_or_name),
		cmocka_unit_test(a_street_is_not_a_name),
		cmocka_unit_test(the_lines_of_an_identity_card_will_do),
		cmocka_unit_test(a_document_finds_nobody_else),
		cmocka_unit_test(names_are_transliterated),
	};

	return cmocka_run_group_tests(tests, start, finish);
}
