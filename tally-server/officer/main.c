/*
 * main.c: tally-officer, the tool of the election officer and of the registrar.
 */
#include "tally-server/officer/officer.h"

#include "common/base/sandbox.h"
#include "common/member/role_program.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cmd_new.h"
#include "tally-server/officer/mail/mail.h"

#include <string.h>

static const char *files[OFFICER_FILES_MAX];
static const char *keep[OFFICER_FILES_MAX], *leave_out[OFFICER_FILES_MAX];

struct officer_options opt = {
	.minutes = "minutes.txt", .files = { .word = files, .max = OFFICER_FILES_MAX },
	.register_is = { .keep = { .word = keep, .max = OFFICER_FILES_MAX },
	                 .leave_out = { .word = leave_out, .max = OFFICER_FILES_MAX } }
};

#define OPT_KEY { "key", 'k', CLI_TEXT, &opt.key, "FILE", "your encrypted key file", 0, 0, true }
#define OPT_PASS { "passphrase-file", 'p', CLI_TEXT, &opt.passphrase_file, "FILE", \
                   "read the passphrase from this file instead of asking for it", 0, 0, false }
#define OPT_ARCHIVE { "archive", 'a', CLI_TEXT, &opt.archive, "FILE", \
                      "the current archive of the election, such as election.kalpis", 0, 0, true }
#define OPT_PRINT { "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX", \
                    "the election's fingerprint, as printed by define", 0, 0, true }
#define OPT_SAME_NOTES { "same-notes", 's', CLI_FLAG, &opt.same_notes, NULL, \
                         "make a card for every line, even if two lines have the same note", 0, 0, \
                         false }
#define OPT_TOO_FEW { "too-few", 0, CLI_FLAG, &opt.accepts_too_few, NULL, \
                      "accept a list that is too short for a result", 0, 0, false }
#define OPT_WEIGHTS \
	{ \
		"revealing-weights", 0, CLI_FLAG, &opt.accepts_weights, NULL, \
			"accept weights that show how some members voted", 0, 0, false \
	}
#define OPT_COLUMN(which, what) \
	{ which "-column", 0, CLI_TEXT, &opt.register_is.columns.named[what], "COLUMN", \
	  "the heading or letter of the column with the " which ", or \"none\"", 0, 0, false }
#define OPT_HEADING_ROW \
	{ "heading-row", 0, CLI_TEXT, &opt.register_is.columns.heading, "ROW", \
	  "the number of the row with the headings, or \"none\"", 0, 0, false }
#define OPT_REGISTER \
	{ "sheet", 0, CLI_TEXT, &opt.register_is.sheet, "NAME", "the sheet to read, if the file is a " \
	  "spreadsheet", \
	  0, 0, false }, \
	{ "encoding", 0, CLI_TEXT, &opt.register_is.encoding, "NAME", \
	  "the encoding of a text file that is not UTF-8, such as windows-1250", 0, 0, false }, \
	OPT_COLUMN("district", COLUMN_DISTRICT), OPT_COLUMN("style", COLUMN_STYLE), \
	OPT_COLUMN("weight", COLUMN_WEIGHT), OPT_COLUMN("number", COLUMN_NUMBER), \
	OPT_HEADING_ROW, \
	{ "leave-out", 0, CLI_LIST, &opt.register_is.leave_out, "WHO", \
	  "rows that are not voters, by number (5 or 5-9) or by value (Status=resigned)", \
	  0, 0, false }, \
	{ "keep", 0, CLI_LIST, &opt.register_is.keep, "WHO", \
	  "unusual rows that are voters, given in the same way", 0, 0, false }
#define OPT_OUT(what) { "out", 'o', CLI_TEXT, &opt.out, "FILE", what, 0, 0, true }
#define OPT_WORDS(kinds) \
	{ "kind", 'K', CLI_TEXT, &opt.wish.kind, "KIND", kinds, 0, 0, true }, \
	{ "contest", 'c', CLI_TEXT, &opt.wish.contest, "ID", "the contest that this concerns", 0, 0, \
	  false }, \
	{ "option", 'O', CLI_TEXT, &opt.wish.option, "ID", "the option of that contest that this " \
	  "concerns, if any", 0, 0, \
	  false }
#define OPT_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

static const struct cli_option KEYGEN[] = {
	OPT_KEY, OPT_PASS,
	{ "role", 'r', CLI_TEXT, &opt.role, "ROLE", "officer or registrar", 0, 0, true },
	{ "name", 'N', CLI_TEXT, &opt.name, "TEXT", "your name or title, as it will be published", 0, 0,
	  true },
	OPT_OUT("where to write your card (public-key file) for the definition"), OPT_END
};

static const struct cli_option STICK[] = {
	{ "stick", 'S', CLI_TEXT, &opt.flow.stick, "FOLDER",
	  "the USB drive or shared folder of the election (default: detect it)", 0, 0, false },
	{ "home", 'H', CLI_TEXT, &opt.flow.home, "FOLDER",
	  "where your key is kept (default: ~/.local/share/kalpis)", 0, 0, false },
	{ "spare", 'R', CLI_TEXT, &opt.flow.spare, "FOLDER",
	  "the USB drive for your spare key (default: ask for it)", 0, 0, false },
	{ "definition", 'd', CLI_TEXT, &opt.definition, "FILE",
	  "take a new election's ballot and rules from this file instead of asking", 0, 0, false },
	{ "rehearse", 'e', CLI_FLAG, &opt.rehearse, NULL,
	  "mark a new election as a rehearsal on every screen and printout", 0, 0, false },
	{ "belenios", 'b', CLI_FLAG, &opt.for_belenios, NULL,
	  "make a new election verifiable with the Belenios software as well", 0, 0, false },
	WORKFLOW_OPTION_PERSON(&opt.flow.person),
	OPT_END
};

static const struct cli_option JOINED[] = {
	ROLE_OPTION_MEMBER(&opt.member),
	ROLE_OPTION_SIGNATURES(&opt.flow.states_register),
	{ "complaints", 0, CLI_FLAG, &opt.reports_complaints, NULL, "report the voters' complaints", 0,
	  0, false },
	{ "next", 0, CLI_FLAG, &opt.drafts_next, NULL, "draft a further vote", 0, 0, false },
	{ "pack", 0, CLI_FLAG, &opt.prints_pack, NULL, "print the cards for a later vote", 0, 0,
	  false },
	{ "registrar", 0, CLI_FLAG, &opt.is_registrar, NULL, "act as the keeper of the list of voters",
	  0, 0, false },
	{ "spare", 'R', CLI_TEXT, &opt.flow.spare, "FOLDER",
	  "the USB drive for your spare key (default: ask for it)", 0, 0, false },
	{ "definition", 'd', CLI_TEXT, &opt.definition, "FILE",
	  "take a new election's ballot and rules from this file instead of asking", 0, 0, false },
	{ "rehearse", 'e', CLI_FLAG, &opt.rehearse, NULL,
	  "mark a new election as a rehearsal on every screen and printout", 0, 0, false },
	OPT_END
};

static const struct cli_option DEFINE[] = { OPT_OUT("the manifest"), OPT_END };
static const struct cli_option NONE[] = { OPT_END };

static const struct cli_option FORM[] = {
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE", "where to write the empty form (election.xlsx)", 0, 0,
	  false },
	OPT_END
};

static const struct cli_option NEW[] = {
	{ "form", 'F', CLI_TEXT, &opt.form, "FILE", "the completed form", 0, 0, false },
	{ "kinds", 0, CLI_FLAG, &opt.asks_kinds, NULL, "accepted, but no longer needed", 0, 0, false },
	{ "rule", 0, CLI_LIST, &new_options.rules, "QUESTION=RULE",
	  "state a rule instead of the form, such as '2=two thirds of all members'", 0, 0, false },
	{ "last-row", 0, CLI_FLAG, &new_options.takes_last_row, NULL,
	  "where the form gives another setting twice, use the last row", 0, 0, false },
	OPT_OUT("the definition"),
	OPT_END
};

static const struct cli_option IMPORT[] = {
	{ "belenios", 'b', CLI_TEXT, &opt.belenios, "TEMPLATE",
	  "a Belenios election template", 0, 0, false },
	{ "ballot-definition", 'B', CLI_TEXT, &opt.ballotdef, "FILE",
	  "a NIST SP 1500-20 ballot definition (version 1.0.0, JSON)", 0, 0, false },
	{ "suite", 's', CLI_TEXT, &opt.suite, "SUITE",
	  "belenios-2048 (default) or rfc3526-2048", 0, 0, false },
	{ "language", 'l', CLI_TEXT, &opt.language, "TAG",
	  "the language of the template (default: en)", 0, 0, false },
	{ "threshold", 't', CLI_NUMBER, &opt.threshold, "NUMBER",
	  "how many trustees are needed to decrypt the totals (default: a majority)", 1, LIMIT_TRUSTEES,
	  false },
	{ "registrar", 'r', CLI_TEXT, &opt.registrar, "CARD",
	  "the registrar's card file (default: registrar.card)", 0, 0, false },
	{ "officer", 'c', CLI_TEXT, &opt.officer, "CARD",
	  "the officer's card file (default: officer.card)", 0, 0, false },
	{ "administrator", 'a', CLI_TEXT, &opt.administrator, "NAME",
	  "the election's administrator, if the template names none", 0, 0, false },
	{ "credential-authority", 'A', CLI_TEXT, &opt.authority, "NAME",
	  "who issues the voting codes, if the template names nobody", 0, 0, false },
	OPT_OUT("the definition"), OPT_END
};

static const struct cli_option GENESIS[] = {
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true },
	OPT_OUT("where to write the initial archive for the nodes"), OPT_END
};

static const struct cli_option ENROL[] = {
	OPT_KEY,
	OPT_PASS,
	OPT_ARCHIVE,
	OPT_PRINT,
	{ "voters", 'v', CLI_TEXT, &opt.voters, "FILE",
	  "the register: a spreadsheet, CSV, or one STYLE WEIGHT NOTE line per voter", 0, 0, false },
	OPT_REGISTER,
	OPT_SAME_NOTES,
	OPT_TOO_FEW,
	OPT_WEIGHTS,
	{ "reserve", 'R', CLI_NUMBER, &opt.reserves, "NUMBER",
	  "also make this many reserve cards, for voters who lose theirs", 1, 10000, false },
	{ "codes", 0, CLI_TEXT, &opt.codes, "FILE", "reuse the codes of existing cards, one per line",
	  0, 0, false },
	{ "one-file", 0, CLI_FLAG, &opt.is_one_file, NULL, "put all cards into one file, one per page",
	  0, 0, false },
	OPT_OUT("a new folder for the cards and the roll's transactions"),
	OPT_END
};

static const struct cli_option CORRECT[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT,
	{ "voters", 'v', CLI_TEXT, &opt.voters, "FILE", "the complete corrected list", 0, 0, true },
	{ "issued", 'i', CLI_TEXT, &opt.issued, "FILE",
	  "the latest issued.txt, which links voters to cards", 0, 0, true },
	OPT_REGISTER, OPT_SAME_NOTES, OPT_OUT("a new folder for the new cards and the proposals"),
	                                      OPT_END
};

static const struct cli_option CHECK_VOTERS[] = {
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true },
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE",
	  "write the voters to this file as STYLE WEIGHT NOTE lines", 0, 0, false },
	OPT_REGISTER,
	OPT_SAME_NOTES,
	OPT_TOO_FEW,
	OPT_WEIGHTS,
	OPT_END
};

static const struct cli_option CHECK_IN[] = {
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true }, OPT_END
};

static const struct cli_option CHANGE[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT,
	{ "old", 'O', CLI_TEXT, &opt.old_card, "FINGERPRINT", "the old card's fingerprint: "
	  "XXXX-XXXX-XXXX", 0, 0,
	  false },
	{ "envelope", 'e', CLI_TEXT, &opt.envelope, "NOTE",
	  "the old card's envelope note (needs --issued)", 0, 0, false },
	{ "issued", 'i', CLI_TEXT, &opt.issued, "FILE", "issued.txt, which links voters to cards", 0, 0,
	  false },
	{ "reserve", 'R', CLI_TEXT, &opt.reserve, "FILE", "the list of reserve cards, reserve.txt",
	  0, 0,
	  true },
	{ "card", 'n', CLI_NUMBER, &opt.card, "NUMBER", "the number of the reserve card that replaces "
	  "it", 1,
	  10000, true },
	{ "reason", 'r', CLI_TEXT, &opt.reason, "REASON",
	  "lost (default), proxy-given, proxy-withdrawn, added (a late voter), paper or removed",
	  0, 0, false },
	{ "style", 0, CLI_TEXT, &opt.style, "ID",
	  "with --reason added: the late voter's ballot style, if there are several", 0, 0, false },
	OPT_OUT("where to write the proposal for the officer"), OPT_END
};

static const struct cli_option NOTICE[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT,
	OPT_WORDS("correction, withdrawal (of an option), called-off (for a contest) or named (to fill "
	          "a free place)"),
	OPT_OUT("the proposal"), OPT_END
};

static const struct cli_option DECIDE[] = {
	OPT_KEY,
	OPT_PASS,
	OPT_ARCHIVE,
	OPT_PRINT,
	{ "move-up", 0, CLI_FLAG, &opt.may_move_up, NULL,
	  "the successors have agreed to give up their other posts", 0, 0, false },
	{ "run-off", 0, CLI_TEXT, &opt.run_off, "FILE",
	  "for run-off: that vote's archive, unless it was held without Kalpis", 0, 0, false },
	OPT_WORDS("lot, run-off, declined, annulled or other"),
	OPT_OUT("the proposal"),
	OPT_END
};

static const struct cli_option DEVICE[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT, OPT_OUT("the transaction"),
	{ "kiosk", 'n', CLI_NUMBER, &opt.kiosk, "NUMBER", "the kiosk's number", 0,
	  LIMIT_KIOSKS - 1, true },
	{ "keys", 'd', CLI_TEXT, &opt.kiosk_keys, "FILE", "the kiosk's public keys: kiosk.pub", 0, 0,
	  true },
	{ "label", 'l', CLI_TEXT, &opt.label, "TEXT", "the kiosk's location, or the gateway's "
	  "address", 0,
	  0, true },
	OPT_END
};

static const struct cli_option PROPOSE[] = {
	OPT_ARCHIVE, OPT_PRINT, OPT_OUT("the proposal or, with --combine, the transaction"),
	{ "combine", 'c', CLI_TEXT, &opt.combine, "PROPOSAL",
	  "combine this proposal with the given approvals", 0, 0, false },
	{ "trustees", 0, CLI_TEXT, &opt.trustees, "LIST",
	  "trustees by number (1,3,4) or name: for mixers, who mixes next; with --combine, who must "
	  "have signed", 0, 0,
	  false },
	{ "closes", 'C', CLI_TEXT, &opt.wish.closes, "TIME",
	  "for extend: the new closing time, such as 2026-11-03T21:00+01:00", 0, 0, false },
	{ "deadline", 0, CLI_TEXT, &opt.wish.members_close, "TIME",
	  "for extend, with paper ballots: the members' new deadline", 0, 0, false },
	{ "successor", 'S', CLI_TEXT, &opt.wish.successor, "HEX",
	  "for cancel: the fingerprint of the election that replaces this one", 0, 0, false },
	{ "key", 'k', CLI_TEXT, &opt.key, "FILE",
	  "with --combine: your key file, if your signature is needed too", 0, 0, false },
	OPT_PASS,
	{ "reason", 'r', CLI_TEXT, &opt.reason, "TEXT",
	  "your reason for continuing although a check is RED (default: ask)", 0, 0, false },
	{ "minutes", 'm', CLI_TEXT, &opt.minutes, "FILE",
	  "the file in which the reason is recorded (default: minutes.txt)", 0, 0, false },
	OPT_END
};

static const struct cli_option REPORT[] = {
	OPT_KEY, OPT_PASS, OPT_ARCHIVE, OPT_PRINT, OPT_OUT("the transaction"),
	REPORT_OPTIONS(opt.report),
	{ "role", 'r', CLI_TEXT, &opt.role, "ROLE", "your role: officer (default) or registrar",
	  0, 0, false },
	OPT_END
};

#define OPT_LETTER { "letter", 'L', CLI_FLAG, &opt.is_letter, NULL, \
                     "use US Letter paper instead of A4", 0, 0, false }

static const struct cli_option PRINT_BALLOTS[] = {
	{ "out", 'o', CLI_TEXT, &opt.out, "FOLDER", "the folder for the files ballot-STYLE.pdf", 0, 0,
	  true },
	OPT_LETTER, OPT_END
};

static const struct cli_option PRINT_POSTER[] = { OPT_OUT("where to write the poster (PDF)"),
                                                          OPT_LETTER,
	                                              OPT_END };

static const struct cli_option PRINT_CARDS[] = {
	{ "cards", 'c', CLI_TEXT, &opt.cards, "FOLDER", "the folder created by enrol or correct-roll",
	  0,
	  0, true },
	OPT_OUT("where to write the cards (PDF); anybody with this file can vote with them"),
	        OPT_LETTER, OPT_END
};

static const struct cli_option PRINT_CEREMONY[] = {
	OPT_ARCHIVE, OPT_PRINT, OPT_OUT("where to write the record (PDF)"), OPT_LETTER, OPT_END
};

static const struct cli_option PRINT_READY[] = {
	OPT_ARCHIVE, OPT_PRINT, OPT_OUT("where to write the checklist (PDF)"), OPT_LETTER, OPT_END
};

static const struct cli_option PRINT_SHOP[] = {
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true },
	{ "cards", 'c', CLI_TEXT, &opt.cards, "FOLDER", "the folder created by enrol or correct-roll",
	  0,
	  0, true },
	{ "voters", 'v', CLI_TEXT, &opt.voters, "FILE", "the register, with addresses", 0, 0, true },
	{ "codes", 'C', CLI_TEXT, &opt.codes, "FILE", "where to write the cards (PDF)", 0, 0, true },
	{ "addresses", 'A', CLI_TEXT, &opt.addresses, "FILE", "where to write the addresses (PDF)",
	  0, 0,
	  true },
	OPT_LETTER,
	{ "sheet", 0, CLI_TEXT, &opt.register_is.sheet, "NAME", "the sheet to read, if the file is a "
	  "spreadsheet",
	  0, 0, false },
	{ "encoding", 0, CLI_TEXT, &opt.register_is.encoding, "NAME",
	  "the encoding of a text file that is not UTF-8, such as windows-1250", 0, 0, false },
	OPT_COLUMN("number", COLUMN_NUMBER), OPT_HEADING_ROW, OPT_END
};

static const struct cli_option MAIL[] = {
	{ "manifest", 'm', CLI_TEXT, &opt.manifest, "FILE", "manifest.json", 0, 0, true },
	{ "voters", 'v', CLI_TEXT, &opt.voters, "FILE", "the register, with email addresses", 0, 0,
	  true },
	{ "from", 'F', CLI_TEXT, &mail_opt.from, "ADDRESS", "the sender, who also gets a sample", 0, 0,
	  true },
	{ "journal", 'j', CLI_TEXT, &mail_opt.journal, "FILE",
	  "the record of what was sent; use the same file in every run", 0, 0, true },
	{ "cards", 'c', CLI_TEXT, &opt.cards, "FOLDER", "the folder created by enrol or correct-roll",
	  0,
	  0, false },
	{ "remind", 0, CLI_NUMBER, &mail_opt.reminder, "NUMBER",
	  "instead of codes, send the reminder with this number, from 1", 1, 99, false },
	{ "card", 0, CLI_NUMBER, &opt.card, "NUMBER", "after change-card: send only this reserve card",
	  1, 10000, false },
	{ "envelope", 0, CLI_TEXT, &opt.envelope, "NOTE", "the register number of its new holder", 0, 0,
	  false },
	{ "archive", 'a', CLI_TEXT, &opt.archive, "FILE", "with --card: an archive that has the change",
	  0, 0, false },
	{ "issued", 'i', CLI_TEXT, &opt.issued, "FILE", "with --card: the latest issued.txt", 0, 0,
	  false },
	{ "sample", 0, CLI_FLAG, &mail_opt.is_sample, NULL,
	  "send only the sample, and list the problems with addresses", 0, 0, false },
	{ "code-apart", 0, CLI_FLAG, &mail_opt.is_code_apart, NULL, "leave the code out of the link", 0,
	  0, false },
	{ "same-addresses", 0, CLI_FLAG, &mail_opt.same_addresses, NULL,
	  "also send to an address that several voters share", 0, 0, false },
	{ "per-minute", 0, CLI_NUMBER, &mail_opt.per_minute, "NUMBER",
	  "the most messages to send in a minute (60); 0: no limit", 0, 60000, false },
	{ "sendmail", 0, CLI_TEXT, &mail_opt.sendmail, "PROGRAM",
	  "the program that delivers them (/usr/sbin/sendmail)", 0, 0, false },
	{ "sheet", 0, CLI_TEXT, &opt.register_is.sheet, "NAME", "the sheet to read, if the file is a "
	  "spreadsheet",
	  0, 0, false },
	{ "encoding", 0, CLI_TEXT, &opt.register_is.encoding, "NAME",
	  "the encoding of a text file that is not UTF-8, such as windows-1250", 0, 0, false },
	OPT_COLUMN("number", COLUMN_NUMBER), OPT_HEADING_ROW, OPT_END
};

static const struct cli_operand EMAIL_COLUMN[] = {
	{ "COLUMN", CLI_TEXT, &mail_opt.column, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand ADDRESS_LINES[] = {
	{ "COLUMN", CLI_LIST, &opt.files, 1, 16, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand ONE_STEP[] = {
	{ "STEP", CLI_LIST, &opt.files, 1, 1, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_MANIFEST[] = {
	{ "MANIFEST", CLI_TEXT, &opt.manifest, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_DEFINITION[] = {
	{ "DEFINITION", CLI_TEXT, &opt.definition, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_REGISTER[] = {
	{ "REGISTER", CLI_TEXT, &opt.voters, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand CARDS[] = {
	{ "CARD", CLI_LIST, &opt.files, 1, LIMIT_TRUSTEES, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand SIGNATURES[] = {
	{ "SIGNATURE", CLI_LIST, &opt.files, 1, LIMIT_TRUSTEES, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand STEP[] = {
	{ "STEP|APPROVAL", CLI_LIST, &opt.files, 0, LIMIT_TRUSTEES, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand TEXTS[] = {
	{ "LANGUAGE=TEXT", CLI_LIST, &opt.files, 1, LIMIT_LANGUAGES, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "stick", "get guidance on your next step (the default in a terminal)",
	  "Finds the election's USB drive, or starts a new election on an empty one.  Shows the state "
	  "of the election, guides you through your next step, and tells you who gets the drive next.  "
	  "The other commands are meant for scripts.",
	  STICK, NULL, run_stick },
	{ "joined", "do your next step; started by kalpis join", NULL, JOINED, NULL, run_joined },
	{ "keygen", "make your key file and your card (public-key file)", NULL, KEYGEN, NULL,
	  run_keygen },
	{ "form", "write an empty election form (a spreadsheet)", NULL, FORM, NULL, run_form },
	{ "new", "write an election definition from a form or from your answers",
	  "In a terminal, it asks for anything that is missing from the form.", NEW, NULL, run_new },
	{ "import", "convert a Belenios or NIST SP 1500-20 file to a definition",
	  "Give the names of the trustees' card files.  They do not have to exist yet.", IMPORT, CARDS,
	  run_import },
	{ "check", "check a definition for errors", NULL, NONE, A_DEFINITION, run_define },
	{ "define", "turn a definition into the manifest that trustees sign", NULL, DEFINE,
	  A_DEFINITION, run_define },
	{ "genesis", "combine the manifest with all trustees' signatures",
	  "Give the signature files in any order.", GENESIS, SIGNATURES, run_genesis },
	{ "check-voters", "registrar: check the register of voters",
	  "Shows the number of voters in each district, and every error with its row.  It makes no "
	  "cards.",
	  CHECK_VOTERS, A_REGISTER, run_check_voters },
	{ "check-in", "poll worker: find a voter's envelope",
	  "Finds voters in the register by name, by number, or from the machine-readable lines of a "
	  "scanned identity document.  It has no access to voting codes and stores nothing.",
	  CHECK_IN, A_REGISTER, run_check_in },
	{ "enrol", "registrar: make the voting cards and the roll", NULL, ENROL, NULL, run_enrol },
	{ "correct-roll", "registrar: correct the roll before the polls open",
	  "Cancels the cards of voters who are not on the corrected list, and makes cards for new "
	  "voters.  All other cards remain valid.  The officer must also sign, with propose "
	  "--combine.",
	  CORRECT, NULL, run_correct_roll },
	{ "change-card", "registrar: replace a lost card with a reserve card",
	  "This is possible while the polls are open, if the old card has not been used to vote.  The "
	  "officer must also sign, with propose --combine.",
	  CHANGE, NULL, run_change_card },
	{ "device", "officer: admit a kiosk or a gateway", NULL, DEVICE, NULL, run_device },
	{ "propose", "prepare a step, such as open or close, for the trustees to approve",
	  "With a STEP (advance, open, close, end, result, extend, cancel), it writes a proposal for "
	  "the trustees to approve.  With --combine, it combines the proposal with enough approvals.  "
	  "After cancel, give the reason in the same form as for notice.",
	  PROPOSE, STEP, run_propose },
	{ "notice", "announce a correction, a withdrawal or a called-off contest",
	  "Give one text for each language of the election, such as \"en=She has withdrawn.\"  The "
	  "trustees must approve it.",
	  NOTICE, TEXTS, run_notice },
	{ "decide", "record a decision about the result",
	  "Give one text for each language of the election.  The trustees must approve it.", DECIDE,
	  TEXTS, run_decide },
	{ "report", "record evidence, a complaint or an incident",
	  "Choose the kind of report with --evidence, --about or --category.  Reports are public and "
	  "permanent, so do not identify any voter.",
	  REPORT, NULL, run_report },
	{ "print-ballots", "make sample ballots for the trustees to sign",
	  "Writes one PDF for each ballot style.  It shows what voters will see in every language, "
	  "followed by the rules and space for signatures.",
	  PRINT_BALLOTS, A_MANIFEST, run_print_ballots },
	{ "print-cards", "registrar: make a PDF of the voting cards",
	  "Each sheet has four cards.  Cut the whole stack into quarters and put the four piles on top "
	  "of each other to get the cards in the order of the list.  If there are more than 100 "
	  "sheets, cut them in stacks of 100.",
	  PRINT_CARDS, A_MANIFEST, run_print_cards },
	{ "print-ceremony", "make the record of the key ceremony, for signing",
	  "Shows who holds a share of the key and how many shares are needed, with space for the "
	  "signatures of those present.",
	  PRINT_CEREMONY, NULL, run_print_ceremony },
	{ "print-poster", "make the fingerprint poster for the polling places", NULL, PRINT_POSTER,
	  A_MANIFEST, run_print_poster },
	{ "print-shop", "registrar: make separate card and address files for a print shop",
	  "Anybody with both files could vote with the cards and see who voted, so give them to "
	  "different people.  Each COLUMN is the register column for one line of the address; join "
	  "several like \"Postcode+Town\".  Print the cards double-sided, flipped on the long edge: "
	  "the number on the back matches each card to its address.  Reserve cards are left out.",
	  PRINT_SHOP, ADDRESS_LINES, run_print_shop },
	{ "print-ready", "make a printable checklist for open, close or end",
	  "Shows the same checks as propose does for that STEP, with tick boxes and space for "
	  "signatures.",
	  PRINT_READY, ONE_STEP, run_print_ready },
	{ "mail", "registrar: email the voting codes, or a reminder",
	  "For an election with remote voting.  COLUMN is the heading or the letter of the register's "
	  "column with email addresses.  Run it again to send the messages that are still missing.",
	  MAIL, EMAIL_COLUMN, run_mail },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	const struct cli_program program = {
		.name = "tally-officer", .commands = COMMANDS, .at_terminal = "stick",
		.summary = "Sets up an election, enrols voters and kiosks, and prepares each step.",
	};
	bool is_mail = argc > 1 && strcmp(argv[1], "mail") == 0;

	if ((is_mail ? sandbox_start_for_sendmail() : sandbox_start()) != ST_OK ||
	    crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();
	return cli_main(&program, argc, argv);
}
