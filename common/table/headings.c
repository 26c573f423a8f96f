/*
 * headings.c: the table of headings. voter-client/scrutineer/build.js reads this file, so each
 * entry must consist of string literals only.
 */
#include "common/table/headings.h"

/* clang-format off */
const char *const HEADINGS[HEADINGS_COUNT] = {
	[HEADINGS_DISTRICT] =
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
	[HEADINGS_STYLE] =
		"|style|ballot style|ballot|ballot type|ballot paper"
		"|stimmzettel|stimmzettelart|wahlzettel"
		"|bulletin|type de bulletin|bulletin de vote"
		"|papeleta|tipo de papeleta|boleta|tipo de boleta"
		"|stembiljet|scheda|scheda elettorale|karta do głosowania|boletim de voto|valsedel|",
	[HEADINGS_WEIGHT] =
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
	[HEADINGS_NUMBER] =
		"|no|nr|num|number|id|ref|reference|n°|numero|matricule|matr|identifiant|matricula"
		"|matricola|identificador|nummer|kennung|numer|identyfikator|identificatie|identificativo"
		"|code|codice|codigo|kod|n tessera|tessera n|tessera|",
	[HEADINGS_LEFT] =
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
	[HEADINGS_ENTITLED] =
		"|entitled to vote|entitled|eligible|eligible to vote|can vote|may vote|right to vote"
		"|active|is active|aktiv|actif|activo|actief|attivo|aktywny|ativo"
		"|stimmberechtigt|wahlberechtigt|stimmrecht|droit de vote|peut voter|votant"
		"|derecho a voto|derecho de voto|con voto|puede votar|stemgerechtigd|stemrecht"
		"|diritto di voto|puo votare|prawo głosu|uprawniony do głosowania"
		"|direito a voto|direito de voto|pode votar|rostberattigad|rostratt|",
	[HEADINGS_STREET] =
		"|street|road|strasse|str|rue|voie|calle|via|indirizzo|straat|ulica|rua|gata|address"
		"|anschrift|adresse|adres|direccion|domicilio|morada|endereco|adress|gatuadress|",
	[HEADINGS_OTHER] =
		"|postcode|zip|town|city|phone|telephone|email|e mail|date of birth|born|remarks"
		"|plz|postleitzahl|ort|wohnort|telefon|geburtsdatum|geburtstag|geb am"
		"|bemerkung|bemerkungen|anrede|titel"
		"|code postal|ville|courriel|date de naissance|ne le|remarque|remarques"
		"|codigo postal|ciudad|telefono|correo|fecha de nacimiento|observaciones"
		"|woonplaats|plaats|geboortedatum|opmerkingen|cap|citta|data di nascita"
		"|kod pocztowy|miejscowosc|data urodzenia|uwagi|localidade|data de nascimento"
		"|postnummer|ort|fodelsedatum|anmarkning|",
	[HEADINGS_GIVEN_NAME] =
		"|first name|first names|given name|given names|forename|forenames|firstname|vorname"
		"|vornamen|prenom|prenoms|nombres|voornaam|voornamen|imie|imiona|primeiro nome|fornamn"
		"|first|fname|f name|name first|",
	[HEADINGS_MIDDLE_NAME] =
		"|other names|tussenvoegsel|",
	[HEADINGS_FAMILY_NAME] =
		"|surname|last name|family name|lastname|nachname|familienname|zuname|nom de famille"
		"|apellido|apellidos|primer apellido|segundo apellido|achternaam|familienaam|cognome"
		"|nazwisko|apelido|apelidos|sobrenome|efternamn"
		"|last|lname|l name|name last|",
	[HEADINGS_NAME] =
		"|name|names|full name|fullname|display name|voter|voter name|member|members|member name"
		"|elector name"
		"|vor und nachname|vollstandiger name|anzeigename|wahler|mitglied"
		"|nom|nom et prenom|nom prenom|nom complet|electeur|membre|adherent"
		"|nombre|nombre y apellidos|apellidos y nombre|nombre completo|elector|socio"
		"|naam|lid|kiezer|volledige naam|nome|cognome e nome|nome e cognome|nominativo|elettore"
		"|imie i nazwisko|nazwisko i imie|członek|wyborca|nome completo|eleitor"
		"|namn|medlem|valjare|for och efternamn|",
	[HEADINGS_SHORT_NAME] =
		"|first|last|",
	[HEADINGS_MEMBER] =
		"|member|voter|elector|attendee|participant|owner"
		"|mitglied|mitglieds|teilnehmer|adherent|membre"
		"|socio|participante|lid|członka|medlem|",
	[HEADINGS_PAYER] =
		"|payer|buyer|purchaser|billing|zahler|zahlers|beitragszahler|kaufer|kaufers|kontoinhaber"
		"|payeur|acheteur|facturation|pagador|comprador|betaler|koper|pagante|acquirente|płatnika"
		"|betalare|",
	[HEADINGS_LINK] =
		"|s|of|the|des|de|du|l|e|del|do|",
	[HEADINGS_NUMBER_WORD] =
		"|no|nr|num|number|numero|nummer|numer|id|n°|nro|",
	[HEADINGS_NUMBER_HINT] =
		"|note|ref|reference|lfd nr|laufende nummer|serial no"
		"|serial number|sr no|s no|row no|item no"
		"|numero d ordre|n° d ordre|no d ordre|numero de orden|volgnummer|numero progressivo|lp|l p"
		"|numero de ordem|lopnummer"
		"|flat|apartment|apt|lot|whg|wohnung|einheit|appartement"
		"|lot de copropriete|piso|interno|lokal"
		"|fracao|lagenhet|",
	[HEADINGS_BARE_NUMBER] =
		"|no|nr|num|number|numero|nummer|numer|n°|n|",
	[HEADINGS_EMAIL] =
		"|email|emails|mail|emailaddress|emailadresse|mailadresse|emailadres|mailadres|courriel|mel"
		"|correo|correio|epost|epostadress|postadress|elettronica|electronique|",
	[HEADINGS_EMAIL_FILLER] =
		"|e|address|addresses|id|value|1|your|member|s|primary|main|adresse|ihre|deine|de|d|votre"
		"|direccion|electronico|adres|indirizzo|posta|endereco|eletronico|",
	[HEADINGS_EMAIL_KIND] =
		"|2|3|home|work|personal|private|business|office|other|alternate|alternative|secondary"
		"|second|privat|geschaftlich|dienstlich|beruflich|arbeit|zweite|weitere|perso|personnel"
		"|personnelle|pro|professionnel|professionnelle|secondaire|trabajo|particular|alternativo|",
	[HEADINGS_SURE] =
		"|surname|last name|first name|family name|given name|full name|voter name|date of birth"
		"|postcode"
		"|nachname|vorname|familienname|vor und nachname|geburtsdatum|postleitzahl|plz"
		"|prenom|nom et prenom|nom prenom|nom de famille|date de naissance|code postal"
		"|apellidos|nombre y apellidos|apellidos y nombre|fecha de nacimiento|codigo postal"
		"|achternaam|voornaam|cognome|cognome e nome|nazwisko|imie i nazwisko|sobrenome|efternamn"
		"|fornamn|",
	[HEADINGS_YES] =
		"|yes|y|true|t|x|1|1 0|checked|ja|j|wahr|oui|o|vrai|si|s|verdadero|waar|vero|tak|prawda|sim"
		"|verdadeiro|sant|✓|✔|✔\ufe0f|☑|✅|†|",
	[HEADINGS_NO] =
		"|no|n|false|f|unchecked|nein|falsch|non|faux|falso|nee|onwaar|nie|fałsz|nao|nej|falskt"
		"|n a|na|null|none|–|—|☐|",
	[HEADINGS_TOTAL] =
		"|total|totals|sum|summe|gesamt|gesamtsumme|insgesamt|somme|suma|totale|grand total"
		"|ergebnis|gesamtergebnis|anzahl|subtotal|zwischensumme|ubertrag|sous total|a reporter"
		"|suma y sigue|riporto|totaal|razem|soma|summa|totalt|",
	[HEADINGS_STEM_OTHER_NUMBER] =
		"|phone|tel|mobil|movil|handy|cell|portable|fax|house|haus|street|strass|rue|calle"
		"|casa|post|plz|zip|iban|bank|konto|account|compte|cuenta| of |ward|district|distrito"
		"|precinct|constituenc|kreis|bezirk|circonscription|bureau|seccion|insurance"
		"|social sec|sozialvers|versicher|ahv|securite|seguridad|passport|reisepass|passeport"
		"|pasaporte|ausweis|tax |steuer|fiscal|personnummer|pesel|bsn|huis|conto|rekening"
		"|civico|domu|porta|barcode|bar code|",
	[HEADINGS_STEM_OWN_NUMBER] =
		"|member|voter|elector|regist|roll|student|staff|employee|mitglied|mitgl|wahler"
		"|verzeichnis|personal|adherent|electeur|membre|inscription|socio|lid|kiezer|elettor"
		"|tessera|członk|wyborc|eleitor|medlem|valjar"
		"|mbr|",
	[HEADINGS_STEM_GROUP] =
		"|famil|group|type |level |plan |club |chapter |branch |organi|company|",
	[HEADINGS_STEM_WEIGHT] =
		"|weight|shares|voting right|vote right|votes|stimmrecht|stimmen|gewicht|anteil|voix"
		"|parts|actions|droits de vote|tantieme|millieme|votos|derechos de voto|acciones|cuota"
		"|stemmen|aandel|stemrecht|voti|millesim|azioni|quote|głos|udział|akcj|acoes|quota"
		"|roster|andel|aktie|",
	[HEADINGS_STEM_FOREIGN_EMAIL] =
		"|emergency|parent|guardian|mother|father|spouse|partner|of kin|carer|manager"
		"|assistant|sponsor|referr|proxy|created by|added by|notfall|eltern|mutter|vater"
		"|erziehungsber|betreuer|urgence|conjoint|tuteur|emergencia|padre|madre|conyuge|tutor"
		"|noodcontact|ouder|emergenza|genitor|rodzic|anhorig|",
	[HEADINGS_STEM_STATUS] =
		"|status|statut|estado|standing|",
	[HEADINGS_STEM_LOGIN] =
		"|user|login|benutzer|utilisateur|usuario|gebruiker|utente|",
};
/* clang-format on */
