/*
 * heading.c: classifies a register's column headings and status values by multilingual word lists.
 *
 * The words are normalised as by fold_words (lower case, without accents or punctuation). In a list
 * that is a single string, they are separated by '|'.
 */
#include "tally-server/officer/register/heading.h"

#include "common/text/bounded.h"
#include "common/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

static const char *const WORDS[] = {
	[HEADING_DISTRICT] =
		"|district|ward|constituency|precinct|division|electoral district|voting district|unit"
		"|ward no|ward number|district no|district number|precinct no|precinct number"
		"|polling district|area|region|department|section|riding|borough"
		"|wahlkreis nr|wahlkreisnummer|wahlkreis|bezirk"
		"|wahlbezirk|stimmbezirk|stimmkreis|kreis|gebiet|abteilung|ortsteil"
		"|stadtteil|gemeinde"
		"|circonscription|canton|quartier|arrondissement|secteur|commune|bureau de vote"
		"|distrito|circunscripcion|seccion|barrio|zona|departamento|distrito electoral"
		"|kiesdistrict|kieskring|stembureau|wijk|gemeente|afdeling|regio"
		"|distretto|circoscrizione|collegio|sezione|comune|quartiere|seggio|municipio|rione"
		"|okreg|okreg wyborczy|obwod|obwod głosowania|gmina|dzielnica|rejon|sołectwo"
		"|freguesia|concelho|bairro|circulo|circulo eleitoral|seccao|secao|zona eleitoral"
		"|distrikt|valdistrikt|valkrets|krets|kommun|omrade|avdelning|stadsdel|",
	[HEADING_STYLE] =
		"|style|ballot style|ballot|ballot type|ballot paper"
		"|stimmzettel|stimmzettelart|wahlzettel"
		"|bulletin|type de bulletin|bulletin de vote"
		"|papeleta|tipo de papeleta|boleta|tipo de boleta"
		"|stembiljet|scheda|scheda elettorale|karta do głosowania|boletim de voto|valsedel|",
	[HEADING_WEIGHT] =
		"|weight|votes|voting weight|shares|share|thousandths|no of votes|number of votes"
		"|no of shares|number of shares"
		"|gewicht|stimmen|stimmgewicht|stimmenzahl|anzahl stimmen|anteil|anteile"
		"|miteigentumsanteil|miteigentumsanteile|mea|tausendstel"
		"|poids|voix|nombre de voix|parts|tantiemes|milliemes|actions"
		"|peso|votos|numero de votos|participaciones|acciones|coeficiente|cuota|milesimas"
		"|stemmen|aantal stemmen|stemgewicht|aandelen|aantal aandelen|breukdeel"
		"|voti|numero di voti|quote|azioni|millesimi"
		"|waga|głosy|liczba głosow|udziały|liczba udziałow|akcje"
		"|numero de votos|acoes|quotas|permilagem"
		"|roster|antal roster|andelar|antal andelar|aktier|andelstal|vikt|",
	[HEADING_NUMBER] =
		"|no|nr|num|number|id|ref|reference|n°|numero|matricule|matr|identifiant|matricula"
		"|matricola|identificador|nummer|kennung|numer|identyfikator|identificatie|identificativo"
		"|code|codice|codigo|kod|n tessera|tessera n|tessera|",
	[HEADING_LEFT] =
		"|left|left on|date left|leaving date|resigned|resigned on|end of membership|died|died on"
		"|date of death|deceased|member until"
		"|deceased date|death date|date deceased|resignation date|date resigned|date of leaving"
		"|todestag|todesdatum|decede le|date de demission|date de radiation|overlijdensdatum"
		"|austritt|austrittsdatum|austritt am|ausgetreten|ausgetreten am|verstorben|verstorben am"
		"|gestorben am|sterbedatum|mitglied bis|mitgliedschaft bis|gekundigt|gekundigt zum"
		"|gekundigt am|kundigung"
		"|sortie|date de sortie|depart|date de depart|radiation|demission|deces|date de deces"
		"|baja|fecha de baja|fallecimiento|fecha de fallecimiento"
		"|uittreding|datum uittreding|uitgetreden|uitgetreden op|overleden|overleden op"
		"|uscita|data uscita|dimissioni|data dimissioni|decesso|data decesso"
		"|wystapienie|data wystapienia|zgon|data zgonu"
		"|saida|data de saida|obito|data de obito"
		"|uttrade|uttradesdatum|avliden|dodsdatum|",
	[HEADING_ENTITLED] =
		"|entitled to vote|entitled|eligible|eligible to vote|can vote|may vote|right to vote"
		"|active|is active|aktiv|actif|activo|actief|attivo|aktywny|ativo"
		"|stimmberechtigt|wahlberechtigt|stimmrecht|droit de vote|peut voter|votant"
		"|derecho a voto|derecho de voto|con voto|puede votar|stemgerechtigd|stemrecht"
		"|diritto di voto|puo votare|prawo głosu|uprawniony do głosowania"
		"|direito a voto|direito de voto|pode votar|rostberattigad|rostratt|",
	[HEADING_STREET] =
		"|street|road|strasse|str|rue|voie|calle|via|indirizzo|straat|ulica|rua|gata|address"
		"|anschrift|adresse|adres|direccion|domicilio|morada|endereco|adress|gatuadress|",
	[HEADING_OTHER] =
		"|postcode|zip|town|city|phone|telephone|email|e mail|date of birth|born|remarks"
		"|plz|postleitzahl|ort|wohnort|telefon|geburtsdatum|geburtstag|geb am"
		"|bemerkung|bemerkungen|anrede|titel"
		"|code postal|ville|courriel|date de naissance|ne le|remarque|remarques"
		"|codigo postal|ciudad|telefono|correo|fecha de nacimiento|observaciones"
		"|woonplaats|plaats|geboortedatum|opmerkingen|cap|citta|data di nascita"
		"|kod pocztowy|miejscowosc|data urodzenia|uwagi|localidade|data de nascimento"
		"|postnummer|ort|fodelsedatum|anmarkning|",
};

static const char *const NAMES[] = {
	[HEADING_NAME_GIVEN] =
		"|first name|first names|given name|given names|forename|forenames|firstname|vorname"
		"|vornamen|prenom|prenoms|nombres|voornaam|voornamen|imie|imiona|primeiro nome|fornamn|",
	[HEADING_NAME_MIDDLE] = "|other names|tussenvoegsel|",
	[HEADING_NAME_FAMILY] =
		"|surname|last name|family name|lastname|nachname|familienname|zuname|nom de famille"
		"|apellido|apellidos|primer apellido|segundo apellido|achternaam|familienaam|cognome"
		"|nazwisko|apelido|apelidos|sobrenome|efternamn|",
	[HEADING_NAME_ANY] =
		"|name|names|full name|fullname|display name|voter|voter name|member|members|member name"
		"|elector name"
		"|vor und nachname|vollstandiger name|anzeigename|wahler|mitglied"
		"|nom|nom et prenom|nom prenom|nom complet|electeur|membre|adherent"
		"|nombre|nombre y apellidos|apellidos y nombre|nombre completo|elector|socio"
		"|naam|lid|kiezer|volledige naam|nome|cognome e nome|nome e cognome|nominativo|elettore"
		"|imie i nazwisko|nazwisko i imie|członek|wyborca|nome completo|eleitor"
		"|namn|medlem|valjare|for och efternamn|",
};

/* Words that say whose name or address a column has, and the words that link them to it. */
static const char MEMBERS[] =
	"|member|voter|elector|attendee|participant|owner|mitglied|mitglieds|teilnehmer|adherent|membre"
	"|socio|participante|lid|członka|medlem|";
static const char PAYERS[] =
	"|payer|buyer|purchaser|billing|zahler|zahlers|beitragszahler|kaufer|kaufers|kontoinhaber"
	"|payeur|acheteur|facturation|pagador|comprador|betaler|koper|pagante|acquirente|płatnika"
	"|betalare|";
static const char LINKS[] = "|s|of|the|des|de|du|l|e|del|do|";

static bool is_in(const char *list, const char *folded)
{
	char wanted[FOLD_BYTES + 2];

	(void)snprintf(wanted, sizeof(wanted), "|%s|", folded);
	return folded[0] != '\0' && strstr(list, wanted) != NULL;
}

/* True if the text contains any of the stems. The array ends with NULL. */
static bool has_stem(const char *const *stems, const char *folded)
{
	for (; *stems != NULL; stems++)
		if (strstr(folded, *stems) != NULL)
			return true;
	return false;
}

bool heading_is_in(const char *list, const char *folded)
{
	return is_in(list, folded);
}

void heading_words(char out[static HEADING_WORDS_BYTES], const char *text)
{
	char spaced[FOLD_BYTES], folded[FOLD_BYTES];
	size_t len = 0;

	for (const unsigned char *at = (const unsigned char *)text;
	     *at != '\0' && len + 2 < sizeof(spaced); at++) {
		spaced[len++] = (char)(*at == '(' || *at == '[' ? ' ' : *at);
		if ((islower(*at) && isupper(at[1])) || (isalpha(*at) && isdigit(at[1])))
			spaced[len++] = ' ';
	}
	spaced[len] = '\0';
	fold_words(folded, spaced);
	(void)snprintf(out, HEADING_WORDS_BYTES, " %s%s", folded, folded[0] == '\0' ? "" : " ");
}

size_t heading_find(const char *words, const char *phrases, size_t *at)
{
	size_t longest = 0;

	for (size_t len; *phrases != '\0'; phrases += len + (phrases[len] == '|')) {
		const char *found = memmem(words, strlen(words), phrases, len = strcspn(phrases, "|"));

		if (found == NULL || len <= longest)
			continue;
		longest = len;
		if (at != NULL)
			*at = (size_t)(found - words);
	}
	return longest;
}

/* Normalises text, and drops the listed words and LINKS. Returns true if it had a listed word. */
static bool drop_words(char out[static FOLD_BYTES], const char *text, const char *list)
{
	char folded[FOLD_BYTES], *rest = folded;
	bool has_listed = false;

	fold(out, text);
	for (char *at = out; (at = strpbrk(at, "([")) != NULL;)
		*at = ' ';   /* fold_words would skip "(payer)" */
	fold_words(folded, out);
	out[0] = '\0';
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		if (is_in(list, word))
			has_listed = true;
		else if (!is_in(LINKS, word))
			bounded_append(out, FOLD_BYTES, " ", "%s", word);
	return has_listed;
}

/* --- names ----------------------------------------------------------------------------------- */

static enum heading_name find_name(const char *folded)
{
	for (enum heading_name is = HEADING_NAME_GIVEN; is <= HEADING_NAME_ANY; is++)
		if (is_in(NAMES[is], folded))
			return is;
	return HEADING_NAME_NONE;
}

enum heading_name heading_name(const char *text)
{
	char folded[FOLD_BYTES];

	if (heading_is_of_payer(text) || strchr(text, '#') != NULL)   /* "Voter #" is a number */
		return HEADING_NAME_NONE;
	fold_words(folded, text);
	return find_name(folded) != HEADING_NAME_NONE || drop_words(folded, text, MEMBERS) ?
	       find_name(folded) : HEADING_NAME_NONE;
}

bool heading_is_of_payer(const char *text)
{
	char rest[FOLD_BYTES];

	return drop_words(rest, text, PAYERS);
}

bool heading_is_payer_name(const char *text)
{
	char rest[FOLD_BYTES];

	return drop_words(rest, text, PAYERS) &&
	       (rest[0] == '\0' || find_name(rest) != HEADING_NAME_NONE);
}

/* --- numbers --------------------------------------------------------------------------------- */

/* True if this word of a heading means "number", as in "Elector Number", "Student ID" or
 * "Mitgl.-Nr.". */
static bool is_number_word(const char *word, size_t len)
{
	static const char IS[] = "|no|nr|num|number|numero|nummer|numer|id|n°|nro|";
	static const char *const ENDS[] = { "nummer", "nr" };   /* endings of German compounds */
	char wanted[FOLD_BYTES + 2];

	(void)snprintf(wanted, sizeof(wanted), "|%.*s|", (int)len, word);
	if (strstr(IS, wanted) != NULL)
		return true;
	for (size_t i = 0; i < sizeof(ENDS) / sizeof(ENDS[0]); i++)
		if (len > strlen(ENDS[i]) && strncmp(word + len - strlen(ENDS[i]), ENDS[i],
		                                     strlen(ENDS[i])) == 0)
			return true;
	return false;
}

/* Stems that indicate another kind of number: a telephone, house, bank account, insurance, identity
 * document or district, or a quantity ("number of"). */
static const char *const OTHER_NUMBERS[] = {
	"phone", "tel", "mobil", "movil", "handy", "cell", "portable", "fax", "house", "haus",
	"street", "strass", "rue", "calle", "casa", "post", "plz", "zip", "iban", "bank", "konto",
	"account", "compte", "cuenta", " of ", "ward", "district", "distrito",
	"precinct", "constituenc", "kreis", "bezirk", "circonscription", "bureau", "seccion",
	"insurance", "social sec", "sozialvers", "versicher", "ahv", "securite", "seguridad",
	"passport", "reisepass", "passeport", "pasaporte", "ausweis", "tax ", "steuer", "fiscal",
	"personnummer", "pesel", "bsn", "huis", "conto", "rekening", "civico", "domu",
	"porta", "barcode", "bar code", NULL
};

static const char *const OWN_NUMBERS[] = {
	"member", "voter", "elector", "regist", "roll", "student", "staff", "employee",
	"mitglied", "mitgl", "wahler", "verzeichnis", "personal",
	"adherent", "electeur", "membre", "inscription", "socio", "lid", "kiezer", "elettor",
	"tessera", "członk", "wyborc", "eleitor", "medlem", "valjar", NULL
};

/* Headings that only suggest a voter number: serial numbers ("lfd. Nr."), which may change between
 * lists, notes, and the numbers of flats whose owners vote. */
static const char HINTS_OF_NUMBERS[] =
	"|note|ref|reference|lfd nr|laufende nummer|serial no|serial number|sr no|s no|row no|item no"
	"|numero d ordre|n° d ordre|no d ordre|numero de orden|volgnummer|numero progressivo|lp|l p"
	"|numero de ordem|lopnummer"
	"|flat|apartment|apt|lot|whg|wohnung|einheit|appartement|lot de copropriete|piso|interno|lokal"
	"|fracao|lagenhet|";

static unsigned int rank_of_number(const char *folded)
{
	size_t len;

	if (is_in(HINTS_OF_NUMBERS, folded))
		return RANK_HINT;
	if (has_stem(OTHER_NUMBERS, folded))
		return 0;
	for (const char *at = folded; *at != '\0'; at += len + (at[len] == ' '))
		if (is_number_word(at, len = strcspn(at, " ")))
			return has_stem(OWN_NUMBERS, folded) ? RANK_OWN : RANK_WORD;
	if (strstr(folded, "cod") != NULL && has_stem(OWN_NUMBERS, folded))   /* "Code adhérent" */
		return RANK_OWN;
	return is_in(WORDS[HEADING_NUMBER], folded) ? RANK_WORD : 0;
}

/* --- classifying a heading ------------------------------------------------------------------- */

/* True if the heading suggests voting weights, like "Vote weight", "Shares held" or "Anzahl
 * Stimmrechte". */
static bool suggests_weights(const char *folded)
{
	static const char *const STEMS[] = {
		"weight", "shares", "voting right", "vote right", "votes", "stimmrecht", "stimmen",
		"gewicht", "anteil", "voix", "parts", "actions", "droits de vote", "tantieme", "millieme",
		"votos", "derechos de voto", "acciones", "cuota", "stemmen", "aandel", "stemrecht", "voti",
		"millesim", "azioni", "quote", "głos", "udział", "akcj", "acoes", "quota", "roster",
		"andel", "aktie", NULL
	};

	return has_stem(STEMS, folded);
}

/* Normalises a heading with fold_words. In addition, a trailing '#' and the abbreviations "N.º" and
 * "N." become "no", so "Voter #" becomes "voter no". */
static void read_words(char out[static FOLD_BYTES], const char *text)
{
	char words[FOLD_BYTES];
	size_t len = strlen(text);

	if (len > 0 && text[len - 1] == '#' && len + 2 < sizeof(words)) {
		(void)snprintf(words, sizeof(words), "%.*sno", (int)(len - 1), text);
		text = words;
	}
	fold_words(out, strcasecmp(text, "n.") == 0 ? "no" : text);
	if (strncmp(out, "n o", 3) == 0 && (out[3] == ' ' || out[3] == '\0'))
		memmove(out + 1, out + 2, strlen(out + 2) + 1);
}

enum heading heading_read(unsigned int *rank, const char *text)
{
	static const enum heading LISTS[] = {
		HEADING_DISTRICT, HEADING_STYLE, HEADING_WEIGHT, HEADING_LEFT,
		HEADING_ENTITLED, HEADING_STREET, HEADING_OTHER
	};
	char folded[FOLD_BYTES];

	read_words(folded, text);
	*rank = RANK_WORD;
	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++)
		if (is_in(WORDS[LISTS[i]], folded))
			return LISTS[i];
	if (heading_name(text) != HEADING_NAME_NONE)
		return HEADING_NAME;
	if (strstr(folded, "prefix") != NULL || strstr(folded, "suffix") != NULL)
		return HEADING_PART;
	if ((*rank = rank_of_number(folded)) > 0)
		return HEADING_NUMBER;
	*rank = RANK_HINT;
	return folded[0] != '\0' && suggests_weights(folded) ? HEADING_WEIGHT : HEADING_UNKNOWN;
}

bool heading_is_of_group(const char *text)
{
	static const char *const GROUPS[] = {
		"famil", "group", "type ", "level ", "plan ", "club ", "chapter ", "branch ", "organi",
		"company", NULL
	};
	char folded[FOLD_BYTES];

	read_words(folded, text);
	return has_stem(GROUPS, folded);
}

uint32_t heading_birth_date(const struct table *t, size_t row)
{
	static const char DATES[] =
		"|date of birth|birth date|birthdate|birthday|born|born on|dob|d o b|year of birth"
		"|geburtsdatum|geburtstag|geburtsjahr|geboren|geboren am|geb|geb am|geb datum"
		"|date de naissance|naissance|ne le|nee le|fecha de nacimiento|nacimiento|geboortedatum"
		"|data di nascita|data urodzenia|data de nascimento|fodelsedatum|";
	char folded[FOLD_BYTES];

	for (uint32_t i = 0; row != SIZE_MAX && i < t->row[row].count; i++) {
		fold_words(folded, table_text(t, row, i));
		if (is_in(DATES, folded))
			return i;
	}
	return UINT32_MAX;
}

bool heading_is_bare(const char *text)
{
	char folded[FOLD_BYTES];

	read_words(folded, text);
	return is_in("|no|nr|num|number|numero|nummer|numer|n°|n|", folded);
}

/* --- email addresses and status --------------------------------------------------------------- */

/* Counts the words of a normalised text that are in the list, or all words if list is NULL. */
static unsigned int count_words(const char *list, const char *folded)
{
	char word[FOLD_BYTES];
	unsigned int count = 0;
	size_t len;

	for (; *folded != '\0'; folded += len + (folded[len] == ' ')) {
		(void)snprintf(word, sizeof(word), "%.*s", (int)(len = strcspn(folded, " ")), folded);
		count += list == NULL || is_in(list, word);
	}
	return count;
}

static const char EMAIL[] =
	"|email|emails|mail|emailaddress|emailadresse|mailadresse|emailadres|mailadres|courriel|mel"
	"|correo|correio|epost|epostadress|postadress|elettronica|electronique|";
static const char FILLERS[] =
	"|e|address|addresses|id|value|1|your|member|s|primary|main|adresse|ihre|deine|de|d|votre"
	"|direccion|electronico|adres|indirizzo|posta|endereco|eletronico|";

enum heading_email heading_email(const char *text)
{
	static const char *const FOREIGN[] = {
		"emergency", "parent", "guardian", "mother", "father", "spouse", "partner", "of kin",
		"carer", "manager", "assistant", "sponsor", "referr", "proxy", "created by", "added by",
		"notfall", "eltern", "mutter", "vater", "erziehungsber", "betreuer", "urgence", "conjoint",
		"tuteur", "emergencia", "padre", "madre", "conyuge", "tutor", "noodcontact", "ouder",
		"emergenza", "genitor", "rodzic", "anhorig", NULL
	};
	char folded[FOLD_BYTES];
	unsigned int emails;

	fold(folded, text);   /* unlike fold_words, it keeps "(emergency)" */
	if (has_stem(FOREIGN, folded) || heading_is_of_payer(text))
		return HEADING_EMAIL_FOREIGN;
	fold_words(folded, text);
	emails = strcmp(folded, "e post") == 0 ? 1 : count_words(EMAIL, folded);
	if (emails == 0 || strchr(text, '@') != NULL)
		return HEADING_EMAIL_NONE;
	return emails + count_words(FILLERS, folded) == count_words(NULL, folded) &&
	       strpbrk(text, "([") == NULL ? HEADING_EMAIL_PLAIN : HEADING_EMAIL_SOME;
}

bool heading_is_own_email(const char *text)
{
	static const char KINDS[] =
		"|2|3|home|work|personal|private|business|office|other|alternate|alternative|secondary"
		"|second|privat|geschaftlich|dienstlich|beruflich|arbeit|zweite|weitere|perso|personnel"
		"|personnelle|pro|professionnel|professionnelle|secondaire|trabajo|particular|alternativo|";
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return heading_email(text) >= HEADING_EMAIL_SOME &&
	       count_words(EMAIL, folded) + count_words(FILLERS, folded) + count_words(KINDS, folded) ==
	       count_words(NULL, folded);
}

bool heading_is_status(const char *text)
{
	static const char *const STEMS[] = { "status", "statut", "estado", "standing", NULL };
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return has_stem(STEMS, folded) ||
	       is_in("|membership|membership state|mitgliedschaft|adhesion|situacion|stato|", folded);
}

/* --- headings that span several rows --------------------------------------------------------- */

/* Headings that cannot be a person's name, unlike "Ward" or "Ort". */
static const char SURE_HEADINGS[] =
	"|surname|last name|first name|family name|given name|full name|voter name|date of birth"
	"|postcode"
	"|nachname|vorname|familienname|vor und nachname|geburtsdatum|postleitzahl|plz"
	"|prenom|nom et prenom|nom prenom|nom de famille|date de naissance|code postal"
	"|apellidos|nombre y apellidos|apellidos y nombre|fecha de nacimiento|codigo postal"
	"|achternaam|voornaam|cognome|cognome e nome|nazwisko|imie i nazwisko|sobrenome|efternamn"
	"|fornamn|";

static bool is_sure_heading(const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return is_in(SURE_HEADINGS, folded);
}

enum strength {
	NO_HEADING,
	PERHAPS_HEADING,        /* any text in brackets, or a heading that could be a name */
	SURELY_HEADING
};

/* Rates how surely the text is a heading. It may have several parts, as in "Surname, first name",
 * all of which must be known headings. */
static enum strength rate_words(const char *text)
{
	enum strength all = SURELY_HEADING;

	while (*text != '\0') {
		char part[FOLD_BYTES];
		size_t len = strcspn(text, ",;/");
		unsigned int rank;
		enum heading is;

		(void)snprintf(part, sizeof(part), "%.*s", (int)len, text);
		is = heading_read(&rank, part);
		if (is == HEADING_UNKNOWN || (is == HEADING_WEIGHT && rank == RANK_HINT))
			return NO_HEADING;
		if (!is_sure_heading(part))
			all = PERHAPS_HEADING;
		text += len + (text[len] != '\0');
	}
	return all;
}

static enum strength rate_cell(const char *text)
{
	size_t len = strlen(text);
	char inner[FOLD_BYTES];

	if (len < 3 || (text[0] != '(' && text[0] != '[') || strchr(")]", text[len - 1]) == NULL)
		return rate_words(text);
	(void)snprintf(inner, sizeof(inner), "%.*s", (int)len - 2, text + 1);
	return rate_words(inner) == NO_HEADING ? PERHAPS_HEADING : SURELY_HEADING;
}

bool heading_is_continuation(const struct table *t, size_t row)
{
	bool is_sure = false;

	for (unsigned int i = 0; i < t->row[row].count; i++) {
		const char *text = table_text(t, row, i);
		enum strength how = text[0] == '\0' ? PERHAPS_HEADING : rate_cell(text);

		if (how == NO_HEADING)
			return false;
		is_sure = is_sure || how == SURELY_HEADING;
	}
	return is_sure;
}

/* --- former members and guests --------------------------------------------------------------- */

/* Stems that mark a former or non-voting member. */
static const char *const GONE[] = {
	"deceased", "died", "lapsed", "resigned", "expelled", "suspended", "terminated", "inactive",
	"former", "ex member", "no vote", "not entitled", "non voting", "left the ",
	"verstorben", "gestorben", "ausgetreten", "gekundigt", "ausgeschlossen", "ehemalig", "inaktiv",
	"kein stimmrecht", "ohne stimmrecht", "nicht stimmberechtigt", "nicht wahlberechtigt",
	"decede", "demissionnaire", "radie", "exclu", "ancien", "sans droit de vote", "inactif",
	"fallecid", "dado de baja", "dada de baja", "de baja", "expulsad", "inactiv", "sin voto",
	"sin derecho", "overleden", "uitgetreden", "opgezegd", "geroyeerd", "geschorst", "oud lid",
	"zonder stemrecht", "decedut", "dimess", "dimissionari", "espuls", "sospes", "ex soci",
	"senza diritto", "zmarł", "wystapił", "skreslon", "wykluczon", "byli członk", "były członek",
	"falecid", "demitid", "excluid", "sem direito", "antigos socios", "avliden", "uttradd",
	"utesluten", "tidigare", "fore detta", "utan rostratt", NULL
};

/* True if the text starts with a stem from GONE, or is a short word such as "left". A stem in the
 * middle of a text is ignored, as it may mean something else. */
static bool begins_gone(const char *folded)
{
	for (const char *const *stem = GONE; *stem != NULL; stem++)
		if (strncmp(folded, *stem, strlen(*stem)) == 0)
			return true;
	return is_in("|left|dead|tot|baja|lid af|cessato|dod|", folded);
}

bool heading_is_former_member(const char *text)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	return begins_gone(folded);
}

bool heading_is_ended(const char *text)
{
	static const char *const STEMS[] = {
		"expir", "cancel", "ended", "banned", "removed", "abgelaufen", "storniert", "beendet",
		"annule", "resilie", "caducad", "vencid", "verlopen", "scadut", NULL
	};
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	for (const char *const *stem = STEMS; *stem != NULL; stem++)
		if (strncmp(folded, *stem, strlen(*stem)) == 0)
			return strncmp(folded, "expiring", 8) != 0 && strncmp(folded, "expires", 7) != 0;
	return begins_gone(folded);
}

enum heading_answer heading_answer(const char *text)
{
	static const char YES[] =
		"|yes|y|true|t|x|1|1 0|checked|ja|j|wahr|oui|o|vrai|si|s|verdadero|waar|vero|tak|prawda|sim"
		"|verdadeiro|sant|✓|✔|✔\ufe0f|☑|✅|†|";
	static const char NO[] =
		"|no|n|false|f|unchecked|nein|falsch|non|faux|falso|nee|onwaar|nie|fałsz|nao|nej|falskt"
		"|n a|na|null|none|–|—|☐|";
	char folded[FOLD_BYTES];

	if (text[strspn(text, "0-./:, ")] == '\0')
		return HEADING_ANSWER_NO;
	fold_words(folded, text);
	return is_in(YES, folded) ? HEADING_ANSWER_YES :
	       is_in(NO, folded) ? HEADING_ANSWER_NO : HEADING_ANSWER_OTHER;
}

bool heading_asks_if_gone(const char *text)
{
	char rest[FOLD_BYTES];

	(void)drop_words(rest, text + (strncmp(text, "¿", strlen("¿")) == 0 ? strlen("¿") : 0),
	                 "|is|has|ist|est|a|member|membership|mitglied|membre|adherent|socio|");
	return is_in("|ex|no vote|non voting|not entitled|ineligible|deleted|archived|isdeceased"
	             "|kein stimmrecht|ohne stimmrecht|dado baja|oud lid|", rest) ||
	       (strchr(rest, ' ') == NULL && strcmp(rest, "anciennete") != 0 && heading_is_ended(rest));
}

bool heading_is_of_non_voters(const char *text)
{
	static const char *const GUESTS[] = {
		"guest", "visitor", "gaste", "invite", "invitad", "gasten", "ospiti", "goscie", "convidad",
		"gaster", "passive m", "members who left", "past members", "old members", NULL
	};
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	for (const char *const *stem = GUESTS; *stem != NULL; stem++)
		if (strncmp(folded, *stem, strlen(*stem)) == 0)
			return true;
	return begins_gone(folded);
}
