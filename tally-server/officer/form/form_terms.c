/*
 * form_terms.c: parses language names and yes/no answers in an election form.
 */
#include "tally-server/officer/form/form.h"

#include "common/text/fold.h"

#include <stdio.h>
#include <string.h>

/* Language tags, each with the language's names in several languages, in lower case without
 * accents. */
static const char *const LANGUAGES[][2] = {
	{ "en", "|english|englisch|anglais|ingles|" },
	{ "de", "|german|deutsch|allemand|aleman|tedesco|" },
	{ "fr", "|french|francais|franzosisch|frances|francese|" },
	{ "es", "|spanish|espanol|spanisch|espagnol|castellano|" },
	{ "it", "|italian|italiano|italienisch|italien|" },
	{ "nl", "|dutch|nederlands|niederlandisch|neerlandais|neerlandes|" },
	{ "pt", "|portuguese|portugues|portugiesisch|portugais|" },
	{ "pl", "|polish|polski|polnisch|polonais|polaco|" },
	{ "tr", "|turkish|turkce|turkisch|turc|turco|" },
	{ "ar", "|arabic|arabisch|arabe|" },
	{ "zh", "|chinese|chinesisch|chinois|chino|" },
	{ "ru", "|russian|russisch|russe|ruso|" },
	{ "uk", "|ukrainian|ukrainisch|ukrainien|ucraniano|" },
	{ "vi", "|vietnamese|vietnamesisch|vietnamien|vietnamita|" },
	{ "tl", "|tagalog|" },
	{ "ko", "|korean|koreanisch|coreen|coreano|" },
	{ "ja", "|japanese|japanisch|japonais|japones|" },
	{ "el", "|greek|griechisch|grec|griego|" },
	{ "hi", "|hindi|" },
	{ "sv", "|swedish|svenska|schwedisch|suedois|sueco|" },
	{ "da", "|danish|dansk|danisch|danois|danes|" },
	{ "no", "|norwegian|norsk|norwegisch|norvegien|noruego|" },
	{ "fi", "|finnish|suomi|finnisch|finnois|fines|" },
	{ "cs", "|czech|cestina|tschechisch|tcheque|checo|" },
	{ "rm", "|romansh|rumantsch|ratoromanisch|romanche|" },
	{ "cy", "|welsh|cymraeg|walisisch|gallois|gales|" },
	{ "ca", "|catalan|catala|katalanisch|" },
	{ "eu", "|basque|euskara|baskisch|vasco|euskera|" },
	{ "ga", "|irish|gaeilge|irisch|irlandais|irlandes|" },
	{ "he", "|hebrew|hebraisch|hebreu|hebreo|" },
	{ "ro", "|romanian|romana|rumanisch|roumain|rumano|" },
	{ "hu", "|hungarian|magyar|ungarisch|hongrois|hungaro|" },
	{ "hr", "|croatian|hrvatski|kroatisch|croate|croata|" },
	{ "sr", "|serbian|srpski|serbisch|serbe|serbio|" },
	{ "lb", "|luxembourgish|letzebuergesch|luxemburgisch|luxembourgeois|" },
	{ "br", "|breton|brezhoneg|bretonisch|" },
};

enum status form_language(char out[static LIMIT_LANGUAGE_BYTES + 1], const char *name)
{
	char folded[FOLD_BYTES], wanted[FOLD_BYTES + 2];
	size_t len = strlen(name);

	fold_words(folded, name);
	(void)snprintf(wanted, sizeof(wanted), "|%s|", folded);
	for (size_t i = 0; i < sizeof(LANGUAGES) / sizeof(LANGUAGES[0]); i++)
		if (folded[0] != '\0' && strstr(LANGUAGES[i][1], wanted) != NULL) {
			(void)snprintf(out, LIMIT_LANGUAGE_BYTES + 1, "%s", LANGUAGES[i][0]);
			return ST_OK;
		}
	if (len != 2 && (len != 5 || name[2] != '-'))   /* not shaped like "en" or "fr-CH" */
		return ST_FORMAT;
	memcpy(out, name, len + 1);
	return ST_OK;
}

enum status form_yes(bool *out, const char *text)
{
	static const char YES[] = "|yes|y|ja|j|oui|o|si|s|true|x|1|wahr|vrai|verdadero|";
	static const char NO[] = "||no|n|nein|non|false|0|falsch|faux|falso|";
	char folded[FOLD_BYTES], wanted[FOLD_BYTES + 2];

	fold_words(folded, text);
	(void)snprintf(wanted, sizeof(wanted), "|%s|", folded);
	*out = strstr(YES, wanted) != NULL;
	return *out || strstr(NO, wanted) != NULL ? ST_OK : ST_FORMAT;
}
