/*
 * rule_terms.c: the vocabulary of rules, and the lexer that applies it.
 */
#include "tally-server/officer/form/rule_terms.h"

#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/text/unicode.h"
#include "tally-server/officer/form/rule_reader.h"

#include <string.h>

#define DIGITS "0123456789"
enum { WORD_BYTES = 32, PHRASE_WORDS = 6, DIGITS_MAX = 15, DECIMALS_MAX = 9 };

/* Phrases are folded, and have one space between words or signs.  The longest match wins. */
static const struct {
	enum rule_term_kind kind;
	uint16_t value, divisor;
	const char *phrases;
} VOCABULARY[] = {
	{ TERM_FILLER, 0, 0,
	  "|the|all|those|total|entire|whole|is|are|be|to|by|for|do|does|shall|will|who|which|that|"
	  "to pass|to win|to carry|ballot|towards|number|rds|rd|ths|th|"
	  "in person|in person or by proxy|at the meeting|at the general meeting|"
	  "at a general meeting|at the membership meeting|at the agm|thereat|"
	  "candidate with the|wer|erhalt|"
	  "die|das|den|dem|alle|ist|sind|wird|werden|durch|zur annahme|tel|insgesamt|"
	  "le|la|les|l|tous|toutes|est|sont|ne|n|aux|au|par|ensemble|e|eme|emes|totalite|"
	  "el|los|las|todos|todas|es|son|se|por|parte|partes|ni|"
	  "\"|*|!|?|=|+|«|»|“|”|„|¿|¡|" },
	{ TERM_FAVOUR, 0, 0, "|in favour|in favor|affirmative|ja|favorables|a favor|" },
	{ TERM_AS, 0, 0, "|as|like|als|wie|comme|como|" },
	{ TERM_RESOLUTION, 0, 0, "|special resolution|ordinary resolution|" },
	{ TERM_OF, 0, 0, "|of|among|der|des|von|aller|samtlicher|de|du|d|del|de los|parmi|" },
	{ TERM_REQUIRES, 0, 0,
	  "|needs|need|needed|requires|require|required|requiring|must|necessary|erforderlich|"
	  "erfordert|notig|benotigt|notwendig|braucht|bedarf|requis|requise|requiert|necessaire|"
	  "necessite|requiere|requieren|requerida|necesaria|necesita|" },
	{ TERM_WITH, 0, 0, "|with|mit|avec|con|" },
	{ TERM_VOTE, 0, 0, "|vote|stimme|voto|votacion|" },
	{ TERM_REFERENCE, 0, 0,
	  "|§|see|cf|per|under|according to|pursuant to|bylaw|bylaws|by law|by laws|article|art|"
	  "section|sec|rule|clause|para|paragraph|constitution|standing order|siehe|vgl|gemass|gem|"
	  "laut|nach|satzung|artikel|abs|absatz|voir|selon|conformement|statuts|alinea|ver|vease|segun|"
	  "estatutos|articulo|" },
	{ TERM_OPEN, 0, 0, "|(|[|{|" },
	{ TERM_CLOSE, 0, 0, "|)|]|}|" },
	{ TERM_COMMA, 0, 0, "|,|;|:|-|–|—|\n|" },
	{ TERM_AND, 0, 0, "|.|and|&|und|et|y|" },
	{ TERM_ARTICLE, 1, 1, "|a|an|ein|eine|einem|einer|un|une|una|" },
	{ TERM_NUMBER, 1, 1, "|one|eins|uno|" },
	{ TERM_NUMBER, 2, 1, "|two|zwei|deux|dos|" },
	{ TERM_NUMBER, 3, 1, "|three|drei|trois|tres|" },
	{ TERM_NUMBER, 4, 1, "|four|vier|quatre|cuatro|" },
	{ TERM_NUMBER, 5, 1, "|five|funf|fuenf|cinq|cinco|" },
	{ TERM_NUMBER, 6, 1, "|six|sechs|seis|" },
	{ TERM_NUMBER, 7, 1, "|seven|sieben|sept|siete|" },
	{ TERM_NUMBER, 8, 1, "|eight|acht|huit|ocho|" },
	{ TERM_NUMBER, 9, 1, "|nine|neun|neuf|nueve|" },
	{ TERM_NUMBER, 10, 1, "|ten|zehn|dix|diez|" },
	{ TERM_NUMBER, 11, 1, "|eleven|elf|onze|" },
	{ TERM_NUMBER, 12, 1, "|twelve|zwolf|douze|doce|" },
	{ TERM_NUMBER, 13, 1, "|thirteen|dreizehn|treize|trece|" },
	{ TERM_NUMBER, 14, 1, "|fourteen|vierzehn|quatorze|catorce|" },
	{ TERM_NUMBER, 15, 1, "|fifteen|funfzehn|quinze|quince|" },
	{ TERM_NUMBER, 16, 1, "|sixteen|sechzehn|seize|dieciseis|" },
	{ TERM_NUMBER, 17, 1, "|seventeen|siebzehn|dix sept|diecisiete|" },
	{ TERM_NUMBER, 18, 1, "|eighteen|achtzehn|dix huit|dieciocho|" },
	{ TERM_NUMBER, 19, 1, "|nineteen|neunzehn|dix neuf|diecinueve|" },
	{ TERM_NUMBER, 20, 1, "|twenty|zwanzig|vingt|veinte|" },
	{ TERM_NUMBER, 25, 1, "|twenty five|funfundzwanzig|vingt cinq|veinticinco|" },
	{ TERM_NUMBER, 30, 1, "|thirty|dreissig|trente|treinta|" },
	{ TERM_NUMBER, 40, 1, "|forty|vierzig|quarante|cuarenta|" },
	{ TERM_NUMBER, 50, 1, "|fifty|funfzig|cinquante|cincuenta|" },
	{ TERM_NUMBER, 55, 1, "|fifty five|funfundfunfzig|cinquante cinq|cincuenta y cinco|" },
	{ TERM_NUMBER, 60, 1, "|sixty|sechzig|soixante|sesenta|" },
	{ TERM_NUMBER, 70, 1, "|seventy|siebzig|soixante dix|setenta|" },
	{ TERM_NUMBER, 75, 1, "|seventy five|funfundsiebzig|soixante quinze|setenta y cinco|" },
	{ TERM_NUMBER, 80, 1, "|eighty|achtzig|quatre vingts|quatre vingt|ochenta|" },
	{ TERM_NUMBER, 90, 1, "|ninety|neunzig|quatre vingt dix|noventa|" },
	{ TERM_SLASH, 0, 0, "|/|⁄|∕|out of|" },
	{ TERM_NOT, 0, 0,
	  "|not|don t|doesn t|without|excluding|excluded|except|ignoring|ignored|disregarded|nicht|"
	  "ohne|ausgenommen|unberucksichtigt|ausser betracht|pas|sans|hors|exclus|exclues|sin|"
	  "excluidas|excluidos|excluyendo|" },
	{ TERM_NO, 0, 0, "|no|non|nein|" },
	{ TERM_VOTES, 0, 0, "|votes|stimmen|voix|suffrages|votos|" },
	{ TERM_KIND, PLAN_POST, 0, "|post|amt|poste|cargo|" },
	{ TERM_KIND, PLAN_MOTION, 0, "|motion|antrag|mocion|" },
	{ TERM_KIND, PLAN_POLL, 0, "|poll|umfrage|sondage|encuesta|" },
	{ TERM_ROLE, RULE_ROLE_CANDIDATE, 0,
	  "|candidate|kandidat|kandidatin|candidat|candidato|candidata|" },
	{ TERM_ROLE, RULE_ROLE_REOPENS, 0,
	  "|vacant|reopen|re open|reopen nominations|re open nominations|unbesetzt|vakant|"
	  "nominierung neu eroffnen|rouvrir les candidatures|vacante|reabrir las candidaturas|" },
	{ TERM_TIE, false, 0,
	  "|again|another vote|run off|runoff|weitere abstimmung|stichwahl|nouveau vote|"
	  "otra votacion|run off election|runoff election|second tour|deuxieme tour|segunda vuelta|" },
	{ TERM_TIE, true, 0,
	  "|lot|lots|drawing lots|coin toss|toss of a coin|das los|losentscheid|losverfahren|munzwurf|"
	  "tirage au sort|sorteo|" },
	{ TERM_CONDITION, 0, 0,
	  "|unless|if|only|otherwise|provided|quorum|weighted|<|≤|wenn|falls|sofern|nur|sonst|si|sauf|"
	  "sinon|seulement|salvo|solo|delegates|delegierte|delegierten|delegues|delegados|"
	  "in each branch|in every branch|per branch|each class|both classes|" },
	{ TERM_DENOMINATOR, 0, 2, "|half|halfte|haelfte|moitie|mitad|" },
	{ TERM_DENOMINATOR, 0, 3,
	  "|third|thirds|drittel|dritteln|tiers|tercio|tercios|tercera|terceras|" },
	{ TERM_DENOMINATOR, 0, 4,
	  "|quarter|quarters|fourth|fourths|viertel|vierteln|quart|quarts|cuarto|cuartos|cuarta|"
	  "cuartas|" },
	{ TERM_DENOMINATOR, 0, 5,
	  "|fifth|fifths|funftel|funfteln|fuenftel|cinquieme|cinquiemes|"
	  "quinto|quintos|quinta|quintas|" },
	{ TERM_DENOMINATOR, 0, 6, "|sixth|sixths|sechstel|sechsteln|sixieme|sixiemes|sextos|sextas|" },
	{ TERM_DENOMINATOR, 0, 7, "|sevenths|siebtel|siebteln|septiemes|septimos|septimas|" },
	{ TERM_DENOMINATOR, 0, 8, "|eighths|achtel|achteln|huitiemes|octavos|octavas|" },
	{ TERM_DENOMINATOR, 0, 9, "|ninths|neuntel|neunteln|neuviemes|novenos|novenas|" },
	{ TERM_DENOMINATOR, 0, 10, "|tenth|tenths|zehntel|zehnteln|dixieme|dixiemes|decimos|decimas|" },
	{ TERM_FRACTION, 1, 1,
	  "|unanimous|unanimously|unanimity|einstimmig|einstimmigkeit|unanimite|unanimidad|" },
	{ TERM_FRACTION, 1, 2, "|½|" },
	{ TERM_FRACTION, 1, 3, "|⅓|le tiers|du tiers|el tercio|la tercera parte|" },
	{ TERM_FRACTION, 2, 3, "|⅔|2 - 3|2 : 3|2 3|" },
	{ TERM_FRACTION, 1, 4, "|¼|le quart|du quart|la cuarta parte|" },
	{ TERM_FRACTION, 1, 5, "|⅕|le cinquieme|la quinta parte|" },
	{ TERM_FRACTION, 1, 10, "|le dixieme|la decima parte|" },
	{ TERM_FRACTION, 3, 4, "|¾|3 - 4|3 : 4|3 4|" },
	{ TERM_FRACTION, 3, 5, "|⅗|" },
	{ TERM_FRACTION, 4, 5, "|⅘|" },
	{ TERM_PERCENT, 0, 0, "|%|percent|per cent|prozent|vom hundert|v . h .|pour cent|por ciento|" },
	{ TERM_MORE_THAN, 0, 0,
	  "|>|more than|over|above|greater than|exceeding|in excess of|mehr als|uber|plus de|plus des|"
	  "plus du|plus d|superieure a|superieure aux|mas de|mas del|superior a|superior al|" },
	{ TERM_AT_LEAST, 0, 0,
	  "|≥|≧|⩾|> =|= >|at least|not less than|no less than|not fewer than|no fewer than|minimum|min|"
	  "or more|mindestens|mind|wenigstens|nicht weniger als|oder mehr|au moins|ou plus|"
	  "pas moins de|al menos|por lo menos|como minimo|no menos de|no inferior a|no inferior al|"
	  "o mas|" },
	{ TERM_PLUS_ONE, 0, 0,
	  "|+ 1|plus 1|plus one|plus eins|plus eine|plus eine stimme|plus un|plus une|plus une voix|"
	  "+ 1 voix|mas 1|mas uno|mas un voto|" },
	{ TERM_MOST, 0, 0,
	  "|most|most votes|plurality|relative majority|first past the post|meisten stimmen|"
	  "relative mehrheit|relativer mehrheit|plus de voix|majorite relative|mas votos|"
	  "mayoria relativa|greatest number of votes|highest number of votes|largest number of votes|"
	  "meisten abgegebenen stimmen|plus grand nombre de voix|mayor numero de votos|" },
	{ TERM_MAJORITY, 0, 0, "|majority|overall majority|mehrheit|majorite|mayoria|" },
	{ TERM_SIMPLE, 0, 0, "|simple|einfache|einfacher|" },
	{ TERM_ABSOLUTE, 0, 0, "|absolute|absoluter|absolue|absoluta|" },
	{ TERM_QUALIFIED, 0, 0,
	  "|qualified|supermajority|super|qualifizierte|qualifizierter|qualifiee|cualificada|"
	  "calificada|" },
	{ TERM_BASE, BASE_VOTES, 0,
	  "|cast|valid|abgegebene|abgegebenen|gultige|gultigen|exprimes|exprimees|valables|"
	  "valablement|emitidos|validos|validamente|expresados|valid ballots|valid ballots cast|"
	  "valid ballot papers|abstimmenden mitglieder|abstimmenden stimmberechtigten|"
	  "gultigen stimmzettel|bulletins valables|papeletas validas|" },
	{ TERM_BASE, BASE_BALLOTS, 0,
	  "|ballots|ballots cast|ballot papers|stimmzettel|abgegebenen stimmzettel|bulletins|"
	  "papeletas|" },
	{ TERM_BASE, BASE_CARDS, 0, "|cards|voting cards|voting cards handed out|" },
	{ TERM_BASE, BASE_VOTES, TERM_OF_PEOPLE,
	  "|voting|present and voting|who vote|that vote|who voted|abstimmenden|" },
	{ TERM_BASE, BASE_BALLOTS, TERM_OF_PEOPLE, "|votants|votantes|" },
	{ TERM_BASE, BASE_CARDS, TERM_OF_PEOPLE,
	  "|present|present or represented|anwesende|"
	  "anwesenden|erschienenen|anwesenden oder vertretenen|presents|presents ou representes|"
	  "presents et representes|presentes|presentes o representados|presentes y representados|"
	  "asistentes|attending|in attendance|" },
	{ TERM_BASE, BASE_ROLL, 0,
	  "|members|membership|voting members|voting membership|roll|eligible|eligible voters|"
	  "eligible to vote|eligible for voting|eligible to be cast|entitled to be cast|"
	  "entitled to vote|mitglieder|mitgliedern|vereinsmitglieder|stimmberechtigte|"
	  "stimmberechtigten|wahlberechtigten|membres|adherents|inscrits|miembros|socios|asociados|"
	  "censo|con derecho a voto|con derecho de voto|electorate|registered voters|"
	  "in good standing|with voting rights|mitgliederzahl|electeurs|ayant le droit de vote|"
	  "a jour de leur cotisation|a jour de cotisation|associes|members of the association|"
	  "members of the society|members of the club|voting members of the association|"
	  "voting members of the society|voting members of the club|mitglieder des vereins|"
	  "membres de l association|miembros de la asociacion|" },
	{ TERM_ABSTENTIONS, 0, 0,
	  "|abstention|enthaltung|abstencion|"
	  "abstentions|blank|blanks|blank ones|blank votes|blank ballots|enthaltungen|"
	  "stimmenthaltungen|leere|leerer|leere stimmzettel|blancs|votes blancs|bulletins blancs|"
	  "blancs et nuls|abstenciones|en blanco|votos en blanco|" },
	{ TERM_COUNTED, 0, 0,
	  "|count|counts|counted|counting|including|included|incl|as no|as no votes|"
	  "as against|as votes against|like votes against|zahlen|zahlt|gezahlt|mitgezahlt|"
	  "gelten|bleiben|einschliesslich|inklusive|inkl|als nein|als nein stimmen|"
	  "als gegenstimmen|comptent|"
	  "compte|comptees|comptes|compris|comprises|y compris|incluses|inclus|comme votes contre|"
	  "cuentan|cuenta|contar|computar|computan|incluidas|incluidos|incluyendo|"
	  "como votos en contra|" },
	{ TERM_SEATS, 0, 0,
	  "|seat|seats|place|places|position|positions|vacancy|vacancies|to be elected|sitz|sitze|"
	  "platze|zu wahlen|siege|sieges|postes|a elire|a pourvoir|puesto|puestos|plaza|plazas|"
	  "vacantes|cargos|" },
	{ TERM_ELECT, 0, 0, "|elect|elire|elegir|" },
	{ TERM_SHARES, 0, 0, "|shares|anteile|parts|participaciones|" },
	{ TERM_TURNOUT, 0, 0, "|turnout|" },
};

/* In a title such as "Two auditors", the number before one of these is that of the seats. */
static const char OFFICERS[] =
	"|auditors|trustees|directors|delegates|representatives|officers|governors|councillors|"
	"deputies|stewards|scrutineers|tellers|members|presidents|chairs|secretaries|treasurers|"
	"examiners|wardens|alternates|vorsitzende|vorsitzenden|presidentes|vicepresidentes|"
	"kassenprufer|kassenpruferinnen|kassenprufende|kassenprufern|rechnungsprufer|"
	"rechnungsprufern|revisoren|beisitzer|beisitzern|beisitzerinnen|beisitzende|delegierte|"
	"delegierten|vertreter|stellvertreter|vorstandsmitglieder|vorstandsmitgliedern|"
	"administrateurs|verificateurs|commissaires|delegues|representants|suppleants|assesseurs|"
	"vocales|auditores|consejeros|delegados|representantes|suplentes|";

/* German joins these, as in "Zweidrittelmehrheit".  A part precedes those that begin it. */
static const char *const COMPOUND_PARTS[] = { "drittel",  "viertel", "funftel", "zehntel",
	                                          "mehrheit", "stimmen", "zwei",    "drei",
	                                          "vier",     "neun" };

/* A word, a number or a sign. */
struct token {
	char folded[WORD_BYTES];
	const char *text;
	size_t len;
};

struct tokens {
	struct token at[RULE_TERMS_MAX];
	size_t count;
};

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

/* Returns the length of the letter or accent that begins the text, or 0. */
static size_t letter_len(const char *text)
{
	uint32_t code = 0;
	const size_t len = unicode_next(&code, text, strlen(text));
	const bool is_ascii = (code | 0x20) >= 'a' && (code | 0x20) <= 'z';

	return is_ascii || code == 0xad ||
	               (code >= 0xc0 && code < 0x2000 && code != 0xd7 && code != 0x2bc) ?
	           len :
	           0;
}

/* Returns the length of what only separates words at `at`, or 0. */
static size_t gap_len(const char *text, const char *at)
{
	static const char *const GAPS[] = { " ", "\t", "\r", "\u00a0", "\u202f", "\u2009",
		                                "'", "’",  "ʼ",  "\u2010", "\u2011" };

	if (*at == '-' && at > text && at[-1] != ' ' && letter_len(at + 1) > 0)
		return 1;
	for (size_t i = 0; i < sizeof(GAPS) / sizeof(GAPS[0]); i++)
		if (strncmp(at, GAPS[i], strlen(GAPS[i])) == 0)
			return strlen(GAPS[i]);
	return 0;
}

static void add_token(struct tokens *all, const char *folded, size_t folded_len, const char *text,
                      size_t len)
{
	const bool is_last = all->count + 1 >= RULE_TERMS_MAX;
	struct token *t = &all->at[is_last ? RULE_TERMS_MAX - 1 : all->count];

	*t = (struct token){ .text = text, .len = len };
	/* An empty token matches no phrase. */
	if (!is_last && folded_len < WORD_BYTES && folded[0] != '|')
		memcpy(t->folded, folded, folded_len);
	all->count = (size_t)(t - all->at) + 1;
}

static size_t compound_part_len(const char *word)
{
	for (size_t i = 0; i < sizeof(COMPOUND_PARTS) / sizeof(COMPOUND_PARTS[0]); i++)
		if (strncmp(word, COMPOUND_PARTS[i], strlen(COMPOUND_PARTS[i])) == 0)
			return strlen(COMPOUND_PARTS[i]);
	return 0;
}

static void add_word(struct tokens *all, const char *text, size_t len)
{
	char word[FOLD_BYTES], folded[FOLD_BYTES];
	const char *at = folded;

	(void)bounded_printf(word, sizeof(word), "%.*s", (int)len, text); /* it is unknown if cut */
	fold(folded, word);
	while (compound_part_len(at) > 0)
		at += compound_part_len(at);
	if (*at != '\0' || at == folded) {
		add_token(all, folded, strlen(folded), text, len);
		return;
	}
	for (at = folded; *at != '\0'; at += compound_part_len(at))
		add_token(all, at, compound_part_len(at), text, len);
}

/* A minus sign is part of its number, which is then unknown. */
static size_t number_len(const char *text, const char *at)
{
	size_t len = *at == '-' && at == text;

	if (!is_digit(at[len]))
		return 0;
	while (is_digit(at[len]) || ((at[len] == '.' || at[len] == ',') && is_digit(at[len + 1])))
		len++;
	return len;
}

static void split_tokens(struct tokens *all, const char *text)
{
	size_t len;

	all->count = 0;
	for (const char *at = text; *at != '\0'; at += len) {
		uint32_t code;

		if ((len = gap_len(text, at)) > 0)
			continue;
		while (letter_len(at + len) > 0)
			len += letter_len(at + len);
		if (len > 0) {
			add_word(all, at, len);
			continue;
		}
		len = number_len(text, at);
		len = len > 0 ? len : unicode_next(&code, at, strlen(at));
		len = len > 0 ? len : 1;
		add_token(all, at, len, at, len);
	}
}

/* Reads "60" or "62,5", and leaves the term unknown for anything else, such as "7.2.1". */
static void read_number(struct rule_term *out, const char *text)
{
	const size_t whole = strspn(text, DIGITS);
	const size_t decimals = text[whole] == '\0' ? 0 : strlen(text) - whole - 1;

	if (whole == 0 || whole + decimals > DIGITS_MAX || decimals > DECIMALS_MAX ||
	    (decimals > 0 && strspn(text + whole + 1, DIGITS) != decimals))
		return;
	out->kind = TERM_NUMBER;
	out->divisor = 1;
	for (size_t i = 0; text[i] != '\0'; i++) {
		out->value = i == whole ? out->value : out->value * 10 + (uint64_t)(text[i] - '0');
		out->divisor *= i > whole ? 10 : 1;
	}
}

/* Makes a term of the tokens at t, of which `left` remain.  Returns how many it has used. */
static size_t match(struct rule_term *out, const struct token *t, size_t left)
{
	char phrase[PHRASE_WORDS * WORD_BYTES + 2] = "|";
	size_t len = 1, used = 1;

	*out = (struct rule_term){ .text = t->text };
	read_number(out, t->folded);
	for (size_t n = 0; n < left && n < PHRASE_WORDS && t[n].folded[0] != '\0'; n++) {
		memcpy(phrase + len, t[n].folded, strlen(t[n].folded));
		len += strlen(t[n].folded);
		memcpy(phrase + len, "|", 2);
		for (size_t i = 0; i < sizeof(VOCABULARY) / sizeof(VOCABULARY[0]); i++)
			if (strstr(VOCABULARY[i].phrases, phrase) != NULL) {
				*out = (struct rule_term){ VOCABULARY[i].kind, VOCABULARY[i].value,
					                       VOCABULARY[i].divisor, t->text, 0 };
				used = n + 1;
			}
		phrase[len++] = ' ';
	}
	out->len = (size_t)(t[used - 1].text - t->text) + t[used - 1].len;
	return used;
}

static bool is_among(const struct rule_term *t, const char *words)
{
	char word[FOLD_BYTES], folded[FOLD_BYTES];

	(void)bounded_printf(word, sizeof(word), "|%.*s|", (int)t->len, t->text); /* unknown if cut */
	fold(folded, word);
	return strstr(words, folded) != NULL;
}

static bool is_officers(const struct rule_term *t)
{
	return is_among(t, OFFICERS);
}

bool rule_terms_narrow(const struct rule_term *first, const struct rule_term *second)
{
	const struct rule_term *before = second - 1;

	if (second->value < first->value) /* "members who are present" */
		return second->divisor == TERM_OF_PEOPLE &&
		       (before == first || before->kind == TERM_AND ||
		        is_among(before, "|are|in person|in person or by proxy|at the meeting|"));
	for (const struct rule_term *t = first; t < second; t++)
		if (t->kind == TERM_OF || is_among(t, "|by|durch|par|por|"))
			return true;
	return second->value == first->value || /* "anwesende Mitglieder" */
	       (first->divisor == TERM_OF_PEOPLE && !is_among(first, "|voting|"));
}

void rule_terms_find_seats(struct rule_term *terms, size_t count)
{
	for (size_t i = 0; i + 1 < count; i++) {
		/* Other words may label the number, as in "Item 4". */
		const enum rule_term_kind before = i == 0 ? TERM_FILLER : terms[i - 1].kind;
		const bool is_count = terms[i].kind == TERM_NUMBER && terms[i].value > 1 &&
		                      (before == TERM_FILLER || before == TERM_OF || before == TERM_OPEN ||
		                       before == TERM_COMMA || before == TERM_ELECT);
		struct rule_term *next = &terms[i + 1];

		if (is_count && next->kind != TERM_BASE &&
		    (is_officers(next) ||
		     (next->kind == TERM_UNKNOWN && i + 2 < count && is_officers(next + 1))))
			next->kind = TERM_SEATS;
		/* "Auditors (2)" */
		if (is_count && i > 1 && before == TERM_OPEN && next->kind == TERM_CLOSE &&
		    terms[i - 2].kind != TERM_BASE && is_officers(&terms[i - 2]))
			terms[i - 1].kind = TERM_ELECT;
		/* "Auditors x2" */
		if (next->kind == TERM_NUMBER && next->value > 1 && before != TERM_NUMBER &&
		    is_among(&terms[i], "|x|×|") && (i + 2 == count || next[1].kind == TERM_CLOSE))
			terms[i].kind = TERM_ELECT;
	}
}

/* Do the terms end like "thirty-two"? */
static bool has_tens_and_units(const struct rule_term *end, size_t count)
{
	return count >= 2 && end[-2].kind == TERM_NUMBER && !is_digit(end[-2].text[0]) &&
	       end[-2].value >= 20 && end[-2].value % 10 == 0 && end[-2].text[end[-2].len] == '-' &&
	       end[-1].kind == TERM_NUMBER && !is_digit(end[-1].text[0]) && end[-1].value < 10;
}

/* Do the terms end like "twenty (20)"? */
static bool repeats_number(const struct rule_term *end, size_t count)
{
	return count >= 4 && end[-4].kind == TERM_NUMBER && !is_digit(end[-4].text[0]) &&
	       end[-3].kind == TERM_OPEN && end[-2].kind == TERM_NUMBER &&
	       end[-2].value == end[-4].value && end[-2].divisor == 1 && end[-1].kind == TERM_CLOSE;
}

size_t rule_terms_split(struct rule_term out[static RULE_TERMS_MAX], const char *text)
{
	struct tokens all;
	size_t count = 0;

	split_tokens(&all, text);
	for (size_t i = 0; i < all.count;) {
		i += match(&out[count++], &all.at[i], all.count - i);
		if (has_tens_and_units(out + count, count)) {
			count--;
			out[count - 1].value += out[count].value;
			out[count - 1].len += 1 + out[count].len;
		}
		if (repeats_number(out + count, count))
			count -= 3;
	}
	return count;
}
