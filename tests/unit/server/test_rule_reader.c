/*
 * test_rule_reader.c: every word of a rule is understood, returned as a remark, or refused; titles
 * and names that say more than the rules are noticed.
 */
#include "common/text/answer_names.h"
#include "tally-server/officer/form/lookalikes.h"
#include "tally-server/officer/form/rule_reader.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static struct written_rule rule;
static struct fault fault;

/* Such as ">1/2 roll", "most" or "refused", for a post with three candidates. */
static const char *meaning(const char *text)
{
	static const char *const BASES[] = { " votes", " ballots", " cards", " roll" };
	static const char *const NAMED[] = { "most", ">1/2", "2/3", "3/4" };
	static char out[64];
	struct quorum_share share;
	enum outcome_needed needed;
	char fraction[32];

	if (rule_read(&rule, text, RULE_OF_QUESTION, &fault) != ST_OK ||
	    rule_check_majority(&rule, false, &fault) != ST_OK)
		return "refused";
	needed = rule_needed(&share, &rule);
	(void)snprintf(fraction, sizeof(fraction), "%s%u/%u", share.is_more_than ? ">" : "",
	               share.numerator, share.denominator);
	(void)snprintf(out, sizeof(out), "%s%s", needed == NEEDED_OTHER ? fraction : NAMED[needed],
	               rule_has(&rule, RULE_PART_BASE) ? BASES[rule.value[RULE_PART_BASE]] : "");
	return out;
}

static void assert_meanings(const char *const (*cases)[2], size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(meaning(cases[i][0]), cases[i][1]) != 0 || rule.remark[0] != '\0')
			fail_msg("%s: %s %s", cases[i][0], meaning(cases[i][0]), fault.what);
}

static void bylaws_are_read_in_four_languages(void **state)
{
	static const char *const CASES[][2] = {
		{ "two thirds (of all members)", "2/3 roll" },
		{ "motion, >2/3", ">2/3" },
		{ "≥ ⅔", "2/3" },
		{ ">= 60 %", "3/5" },
		{ "post (more than half)", ">1/2" },
		{ "half", ">1/2" },
		{ "75", "3/4" },
		{ "66 2/3%", "2/3" },
		{ "66⅔ %", "2/3" },
		{ "two thirds (67%)", "2/3" },
		{ "62,5 %", "5/8" },
		{ "50% + 1", ">1/2" },
		{ "at least half of all members", "1/2 roll" },
		{ "not less than three-fifths (3/5) of the members present", "3/5 cards" },
		{ "a two-thirds vote of the members present and voting", "2/3 votes" },
		{ "a majority of the entire membership", ">1/2 roll" },
		{ "sixty per cent or more of the votes cast, including abstentions", "3/5 ballots" },
		{ "4/5, all ballots (including blank ones)", "4/5 ballots" },
		{ "2/3 of those present; abstentions do not count", "2/3 votes" },
		{ "more than half and at least 30 votes", ">1/2" },
		{ "unanimous", "1/1" },
		{ "most votes", "most" },
		{ "sixty (60) percent", "3/5" },
		{ "the candidate with the highest number of votes", "most" },
		{ "wer die meisten abgegebenen Stimmen erhält", "most" },
		{ "3/5 of the voting members of the Society present at the general meeting", "3/5 cards" },
		{ "3/5 of the members of the club", "3/5 roll" },
		{ "3/5 (of those attending)", "3/5 cards" },
		{ "die meisten Stimmen", "most" },
		{ "Zweidrittelmehrheit der abgegebenen gültigen Stimmen", "2/3 votes" },
		{ "3/4-Mehrheit aller stimmberechtigten Mitglieder", "3/4 roll" },
		{ "mehr als die Hälfte (Enthaltungen zählen als Nein-Stimmen)", ">1/2 ballots" },
		{ "drei Fünftel, Enthaltungen werden nicht mitgezählt", "3/5 votes" },
		{ "le plus de voix", "most" },
		{ "majorité absolue des suffrages exprimés", ">1/2 votes" },
		{ "plus des deux tiers des membres présents ou représentés", ">2/3 cards" },
		{ "la moitié plus une voix, abstentions comprises", ">1/2 ballots" },
		{ "3/5, les abstentions ne comptent pas", "3/5 votes" },
		{ "mindestens die Hälfte aller Stimmzettel", "1/2 ballots" },
		{ "Antrag, zwei Drittel aller Mitglieder", "2/3 roll" },
		{ "au moins la moitié de tous les bulletins", "1/2 ballots" },
		{ "motion, deux tiers de tous les membres", "2/3 roll" },
		{ "al menos la mitad de todas las papeletas", "1/2 ballots" },
		{ "moción, dos tercios de todos los miembros", "2/3 roll" },
		{ "más votos", "most" },
		{ "la mitad más uno de los socios", ">1/2 roll" },
		{ "al menos las tres quintas partes de los votos válidos emitidos", "3/5 votes" },
	};

	assert_meanings(CASES, COUNT(CASES));
}

static void qualifiers_say_whose_votes_count(void **state)
{
	static const char *const CASES[][2] = {
		{ "2/3, abstentions count as a no", "2/3 ballots" },
		{ "2/3, abstentions count as \"no\" votes", "2/3 ballots" },
		{ "2/3, abstentions do not count as a no", "2/3 votes" },
		{ "2/3, las abstenciones cuentan como no", "2/3 ballots" },
		{ "2/3, las abstenciones no se cuentan", "2/3 votes" },
		{ "2/3, les abstentions comptent comme non", "2/3 ballots" },
		{ "2/3, abstentions non comprises", "2/3 votes" },
		{ "2/3, Enthaltungen gelten als Nein", "2/3 ballots" },
		{ "two thirds in favour, excluding abstentions", "2/3 votes" },
		{ "two thirds of the members who vote", "2/3 votes" },
		{ "two thirds of the valid ballots", "2/3 votes" },
		{ "by majority vote by the members present thereat", ">1/2 cards" },
		{ "two thirds of the members present and entitled to vote", "2/3 cards" },
		{ "2/3 of the members present in person or by proxy and voting", "2/3 votes" },
		{ "a majority of the total votes eligible to be cast", ">1/2 roll" },
		{ "two thirds of the members eligible for voting", "2/3 roll" },
		{ "an overall majority of the votes cast by the members present", ">1/2 votes" },
		{ "two thirds (electorate)", "2/3 roll" },
		{ "two thirds of members in good standing", "2/3 roll" },
		{ "special resolution (75%)", "3/4" },
		{ "at least 51%", "51/100" },
		{ "mindestens 75 v. H. der abstimmenden Mitglieder", "3/4 votes" },
		{ "le quart des membres à jour de leur cotisation", "1/4 roll" },
		{ "3/5 (hors blancs et nuls)", "3/5 votes" },
		{ "no inferior a 2/3, sin computar los votos en blanco ni las abstenciones", "2/3 votes" },
		{ "más del 60 % (las abstenciones no cuentan)", ">3/5 votes" },
	};

	assert_meanings(CASES, COUNT(CASES));
}

static void what_is_unclear_is_refused(void **state)
{
	static const char *const CASES[] = {
		"50%",
		"half of all members",
		"51%",
		"special resolution",
		"2/3 (abstentions = no)",
		"2/3, abstentions count in favour",
		"2/3, Enthaltungen zählen als Ja",
		"two thirds (all delegates)",
		"two thirds of the valid members",
		"two thirds of the voting roll",
		"two thirds of the members eligible to be present",
		"two thirds of the Association",
		"two thirds of 30 delegates",
		"majority (in each branch)",
		"66%",
		"66.67 %",
		"simple majority",
		"absolute majority",
		"qualified majority",
		"60",
		"0.6",
		"5/4",
		"1/0",
		"0%",
		"-3/5",
		"<2/3",
		"~2/3",
		"≯2/3",
		"more than 100%",
		"1/10001",
		"more than",
		"not two thirds",
		"no more than half",
		"two thirds, more than half",
		"two thirds (3/4)",
		"more than 2/3 (at least 2/3)",
		"most votes (majority required)",
		"two thirds (of the delegates)",
		"two thirds | half",
		"two thirds (unless the chair objects)",
		"two thirds (3/4 for the statutes)",
		"two thirds (see bylaw 7 on absent members)",
		"two thirds or the chair's consent",
		"two thirds of the votes cast and a majority of all members",
		"two thirds of the shares",
		"two thirds of all members, abstentions do not count",
		"post (3)",
		"post, motion",
		"post, more than half, abstentions",
		"all members",
		"3 seats, 4 seats",
		"two thirds \xff",
	};

	for (size_t i = 0; i < COUNT(CASES); i++)
		if (strcmp(meaning(CASES[i]), "refused") != 0)
			fail_msg("%s: %s", CASES[i], meaning(CASES[i]));
}

static void a_remark_is_returned(void **state)
{
	static const char *const CASES[][2] = {
		{ "two thirds (see bylaw 7)", "(see bylaw 7)" },
		{ "two thirds [§ 12 Abs. 3 der Satzung]", "[§ 12 Abs. 3 der Satzung]" },
		{ "deux tiers, voir article 7.2.1", "voir article 7.2.1" },
		{ "2/3 under article 12(3)", "under article 12 (3)" },
		{ "dos tercios (artículo IV b de los estatutos)", "(artículo IV b de los estatutos)" },
		{ "zwei Drittel (Ja/Nein)", "(Ja/Nein)" },
		{ "two thirds (special resolution)", "(special resolution)" },
		{ "two thirds (resolution 3/2019)", "(resolution 3/2019)" },
	};

	for (size_t i = 0; i < COUNT(CASES); i++) {
		assert_string_equal(meaning(CASES[i][0]), "2/3");
		assert_string_equal(rule.remark, CASES[i][1]);
	}
	assert_string_equal(meaning("majority (two thirds for bylaw changes)"), "refused");
	assert_string_equal(meaning("2/3 (excluding the board)"), "refused");
	assert_string_equal(meaning("majority (chair has a casting vote)"), "refused");
}

static void a_number_in_words_is_not_cut_short(void **state)
{
	assert_int_equal(rule_read(&rule, "vingt membres", RULE_OF_QUORUM, &fault), ST_OK);
	assert_int_equal(rule.value[RULE_PART_NUMBER], 20);
	assert_int_equal(rule_read(&rule, "more than ten (10)", RULE_OF_QUORUM, &fault), ST_OK);
	assert_true(rule.value[RULE_PART_NUMBER] == 10 && rule.share.is_more_than);
	assert_int_equal(rule_read(&rule, "ten (12)", RULE_OF_QUORUM, &fault), ST_FORMAT);
	assert_int_equal(rule_read(&rule, "vingt et un membres", RULE_OF_QUORUM, &fault), ST_FORMAT);
}

static void the_end_of_a_long_text_is_not_dropped(void **state)
{
	char text[2048] = "two thirds";

	for (size_t words = 0; words < 300; words++) {
		const size_t len = strlen(text);

		memcpy(text + len, " members", sizeof(" members"));
		assert_string_equal(meaning(text), words < 253 ? "2/3 roll" : "refused");
		memcpy(text + len, " the", sizeof(" the"));
	}
}

static void titles_are_compared_with_the_rules(void **state)
{
	enum { FITS, MAY_DIFFER, DIFFERS };
	static const struct {
		const char *title;
		int verdict; /* with one seat, and more than half of the votes cast */
	} CASES[] = {
		{ "Committee (3 seats)", DIFFERS },
		{ "Committee: elect three", DIFFERS },
		{ "Beirat (zwei Sitze)", DIFFERS },
		{ "Conseil (3 sièges à pourvoir)", DIFFERS },
		{ "Sell the boat (requires a two-thirds vote)", DIFFERS },
		{ "Sell the boat (majority of all members)", DIFFERS },
		{ "Satzungsänderung (Dreiviertelmehrheit erforderlich)", DIFFERS },
		{ "Vender el barco: mayoría de dos tercios", DIFFERS },
		{ "Selling the boat requires a two-thirds vote", MAY_DIFFER },
		{ "Motion 2/3", MAY_DIFFER },
		{ "Two auditors", DIFFERS },
		{ "Zwei Kassenprüfende", DIFFERS },
		{ "3 board members", DIFFERS },
		{ "Two (2) Trustees", DIFFERS },
		{ "Elect 3 directors", DIFFERS },
		{ "Election of two (2) auditors", MAY_DIFFER },
		{ "Two Vice-Presidents", MAY_DIFFER },
		{ "Auditors (2)", MAY_DIFFER },
		{ "Auditors x2", MAY_DIFFER },
		{ "Committee (× 3)", DIFFERS },
		{ "A shed of 3 x 4 metres", FITS },
		{ "Budget (2)", FITS },
		{ "Election of 2 trustees", MAY_DIFFER },
		{ "Élection de deux délégués", MAY_DIFFER },
		{ "Two youth representatives", MAY_DIFFER },
		{ "Item 4 Trustees", FITS },
		{ "2. Beisitzer", FITS },
		{ "Three designs for the hall", FITS },
		{ "Chair (1 seat, majority required)", FITS },
		{ "New members (more than half)", FITS },
		{ "Sell half of the boat", FITS },
		{ "Raise the dues (10%)", FITS },
		{ "Raise the dues by 75 % in 2028?", FITS },
		{ "Sell the boat (51% needed)", FITS },
		{ "Special resolution: the name", FITS },
		{ "Third vote: the budget", FITS },
		{ "2. Vorsitzender", FITS },
		{ "", FITS },
	};
	struct title_claim claim;

	for (size_t i = 0; i < COUNT(CASES); i++) {
		const bool differs = rule_title_differs(&claim, CASES[i].title,
		                                        &(struct plan_rules){ .needed = NEEDED_HALF }, 1);

		if ((differs ? MAY_DIFFER + claim.is_plain : FITS) != CASES[i].verdict)
			fail_msg("%s", CASES[i].title);
	}
}

static void names_that_are_no_person_are_recognised(void **state)
{
	static const char *const NAMES[][12] = {
		[ANSWER_NAME_ORDINARY] = { "Ron", "Ron Nunn", "Marie Blanc", "Keiko Sato", "王小明", "No" },
		[ANSWER_NAME_ABSTAINS] = { "ABSTAIN", "(Abstain)", "– Enthaltung –", "Je m’abstiens",
		                           "3. Abstención", "Abstain (no vote)", "«Vote blanc»",
		                           "Spoilt ballot", "I choose to abstain", "Abstain / Enthaltung" },
		[ANSWER_NAME_MAY_ABSTAIN] = { "Blanc", "Leer", "Abstain / Against" },
		[ANSWER_NAME_UNDECIDED] = { "Weiß nicht", "Don’t know", "No opinion" },
		[ANSWER_NAME_REJECTS_ALL] = { "None of these", "RON", "Re-open Nominations (RON)",
		                              "Keine der Genannten", "Aucun de ces candidats",
		                              "Ninguna de las anteriores", "Nobody", "Keine/r" },
	};

	for (size_t kind = 0; kind < COUNT(NAMES); kind++)
		for (const char *const *name = NAMES[kind]; *name != NULL; name++)
			if (answer_name_meaning(*name) != kind)
				fail_msg("%s", *name);
}

static void names_of_the_same_shape_look_alike(void **state)
{
	static const char *const ALIKE[] = { "\u0410nn Miller", "ann miller", "Ann MiIler",
		                                 "Ann Miller.",     "Ann-Miller", "Ann Müller" };

	for (size_t i = 0; i < COUNT(ALIKE); i++)
		assert_int_equal(lookalikes_match("Ann Miller", ALIKE[i]), i + 1 < COUNT(ALIKE));
	assert_false(lookalikes_match("Plan 1.5", "Plan 15"));
	assert_false(lookalikes_match("王小明", "王大明"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bylaws_are_read_in_four_languages),
		cmocka_unit_test(qualifiers_say_whose_votes_count),
		cmocka_unit_test(what_is_unclear_is_refused),
		cmocka_unit_test(a_remark_is_returned),
		cmocka_unit_test(a_number_in_words_is_not_cut_short),
		cmocka_unit_test(the_end_of_a_long_text_is_not_dropped),
		cmocka_unit_test(titles_are_compared_with_the_rules),
		cmocka_unit_test(names_that_are_no_person_are_recognised),
		cmocka_unit_test(names_of_the_same_shape_look_alike),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
