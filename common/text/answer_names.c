/*
 * answer_names.c: the words with which ballots let voters abstain, or reject all candidates,
 * and with which titles ask for names.
 */
#include "common/text/answer_names.h"

#include "common/text/bounded.h"
#include "common/text/fold.h"

#include <fnmatch.h>
#include <stdbool.h>
#include <string.h>

/* Patterns for fnmatch, after fold_words.  The first match wins. */
static const struct {
	enum answer_meaning meaning;
	const char *patterns;
} NAMES[] = {
	{ ANSWER_NAME_ABSTAINS,
	  "abstain|abstains|abstained|abstaining|i abstain|abstain from voting|abstention|abstentions|"
	  "blank vote|blank ballot|leave blank|enthaltung|enthaltungen|enthalten|stimmenthaltung|"
	  "ich enthalte mich|leere stimme|leerer stimmzettel|je m abstiens|s abstenir|vote blanc|"
	  "bulletin blanc|abstencion|abstenciones|abstenerse|me abstengo|en blanco|voto en blanco|"
	  "i * to abstain|prefer not to vote|not voting|withhold|spoil? ballot*|spoiled ballot*|"
	  "spoil? vote|spoil * ballot*|spoilt|ungultig|ungultige stimme|vote nul|voto nulo" },
	{ ANSWER_NAME_UNDECIDED,
	  "no opinion|no preference|don t know|do not know|undecided|keine meinung|weiss nicht|"
	  "sans avis|sans opinion|ne se prononce pas|ne sais pas|je ne sais pas|nspp|sin opinion|ns nc|"
	  "no sabe*" },
	{ ANSWER_NAME_REJECTS_ALL,
	  "none|none of *|neither|neither *|nobody|no one|no candidate*|against all*|reject all*|nota|"
	  "r o n|*reopen*nomination*|*re open*nomination*|no further *|no more *|no confidence|vacant|"
	  "leave *vacant|kein|keine|keiner|keinen|keine [rn]|"
	  "keine* der *|keine* von *|keine* davon|"
	  "kein* kandidat*|keine weiteren *|niemand*|gegen alle*|nominierung neu*|unbesetzt*|aucun|"
	  "aucune|aucun *|aucune *|personne|ni l un* ni l autre|contre tous*|rouvrir les candidat*|"
	  "ninguno|ninguna|ningun *|ninguno *|ninguna *|nadie|reabrir l?s candidat*|vacante" },
	{ ANSWER_NAME_MAY_ABSTAIN,
	  "*abstain*|*abstention*|*abstien*|*absten[cg]*|*enthalt*|blank|no vote|spoil*|leer|"
	  "blanc|nul|blanco|nulo" },
};

static bool matches(const char *words, const char *patterns)
{
	char pattern[FOLD_BYTES];

	for (size_t len; *patterns != '\0'; patterns += len + (patterns[len] == '|')) {
		len = strcspn(patterns, "|");
		memcpy(pattern, patterns, len);
		pattern[len] = '\0';
		if (fnmatch(pattern, words, 0) == 0)
			return true;
	}
	return false;
}

/* Folds the name without its signs, such as dashes and quotation marks. */
static void fold_name(char out[static FOLD_BYTES], const char *name)
{
	char folded[FOLD_BYTES];
	bool has_word = false;

	fold(folded, name);
	for (char *at = folded; *at != '\0'; at++) {
		const bool is_foreign = (unsigned char)*at >= 0xc4 && (unsigned char)*at != 0xe2;

		if (is_foreign) /* a letter of another script */
			*at = 'x';
		has_word |= *at >= 'a' && *at <= 'z';
		if (!has_word || (unsigned char)*at >= 0x80)
			*at = ' ';
	}
	fold_words(out, folded);
}

static enum answer_meaning meaning_of(const char *name)
{
	char words[FOLD_BYTES];

	if (strcmp(name, "RON") == 0 || strcmp(name, "NFP") == 0) /* Ron is a person */
		return ANSWER_NAME_REJECTS_ALL;
	fold_name(words, name);
	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (matches(words, NAMES[i].patterns))
			return NAMES[i].meaning;
	return ANSWER_NAME_ORDINARY;
}

enum answer_meaning answer_name_meaning(const char *name)
{
	const char *second = strchr(name, '/');
	char first[FOLD_BYTES];

	/* A bilingual ballot has "Abstain / Enthaltung". */
	(void)bounded_printf(first, sizeof(first), "%.*s", (int)strcspn(name, "/"), name);
	if (second != NULL && meaning_of(first) == ANSWER_NAME_ABSTAINS &&
	    meaning_of(second + 1) == ANSWER_NAME_ABSTAINS)
		return ANSWER_NAME_ABSTAINS;
	return meaning_of(name);
}

bool answer_name_is_neutral(const char *name)
{
	const enum answer_meaning meaning = answer_name_meaning(name);

	return meaning == ANSWER_NAME_ABSTAINS || meaning == ANSWER_NAME_UNDECIDED;
}

/* Does the title match, after any item number? */
static bool is_worded(const char *title, const char *patterns)
{
	char words[FOLD_BYTES];

	fold_name(words, title);
	return matches(words, patterns);
}

bool answer_title_asks_for_things(const char *title)
{
	return is_worded(title, "where|where *|when|when *|how *|wo|wo *|wohin*|wann|wann *|wie *|ou|"
	                        "ou *|quand|quand *|combien*|donde*|adonde*|cuando*|cuanto *");
}

bool answer_title_asks_for_names(const char *title)
{
	return strchr(title, '?') != NULL &&
	       (answer_title_asks_for_things(title) ||
	        is_worded(title, "who|who *|whom *|which*|what *|wer|wer *|wen *|was *|welche*|qui|"
	                         "qui *|quel *|quelle *|quien*|cual *")) &&
	       !is_worded(title, "* in favo*r*|who agrees *|who approves *|who supports *|how about *|"
	                         "was the *|wer ist fur *|* dafur*|wer stimmt *|qui est pour *|"
	                         "qui vote pour *|* a favor*");
}
