/*
 * main.c: voter-observer, which checks elections offline.
 */
#include "voter-client/observer/observer.h"

#include "common/base/sandbox.h"
#include "common/office/report_words.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/observer/hand_count/command.h"

enum { ARCHIVES_MAX = 10000 };

static const char *files[ARCHIVES_MAX];

struct observer_options opt = {
	.files = { .word = files, .max = ARCHIVES_MAX }, .block = UINT64_MAX
};

#define OPT_ARCHIVE(required) { "archive", 'a', CLI_TEXT, &opt.archive, "FILE", \
                                "the election archive (election.kalpis)", 0, 0, required }
#define OPT_PRINT(required) { "fingerprint", 'f', CLI_TEXT, &opt.fingerprint, "HEX", \
                              "the election's fingerprint, as it was announced", 0, 0, required }
#define OPT_JSON { "json", 'j', CLI_FLAG, &opt.json, NULL, "print one JSON object", 0, 0, false }
#define OPT_END { NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }

#define OPT_GAMMA { "gamma", 'g', CLI_NUMBER, &opt.gamma, "COUNT", \
                    "how many nodes must have signed the result", 0, LIMIT_TRUSTEES, false }

#define OPT_JOBS { "jobs", 0, CLI_NUMBER, &opt.jobs, "COUNT", \
                   "threads to use (default: one per processor)", \
                   1, 64, false }

static const struct cli_option VERIFY[] = {
	OPT_PRINT(false), OPT_GAMMA, OPT_JOBS, OPT_JSON,
	{ "details", 0, CLI_FLAG, &opt.has_details, NULL,
	  "also list each check, all counts and what the officials stated", 0, 0, false },
	{ "compare-rules", 0, CLI_FLAG, &opt.compares_rules, NULL,
	  "with --json, list whom the newest counting rules would seat or unseat", 0, 0, false },
	{ "fingerprints", 'F', CLI_TEXT, &opt.list, "LIST",
	  "a file with one fingerprint per line, for elections that belong together", 0, 0, false },
	OPT_END
};
static const struct cli_option AGAINST[] = { OPT_ARCHIVE(true), OPT_PRINT(false), OPT_END };
static const struct cli_option TESTED[] = {
	OPT_ARCHIVE(true), OPT_PRINT(false),
	{ "evidence", 'e', CLI_TEXT, &opt.evidence, "FILE",
	  "if the ballot was also cast, write the proof to this file", 0, 0, false },
	{ "card", 'c', CLI_TEXT, &opt.card, "FINGERPRINT",
	  "show the order of rotated names for the card with this fingerprint", 0, 0, false },
	OPT_END
};
static const struct cli_option RECEIPT[] = {
	OPT_ARCHIVE(true), OPT_PRINT(false),
	{ "tlog-proof", 't', CLI_TEXT, &opt.proof, "FILE",
	  "write the receipt as a C2SP transparency log proof", 0, 0, false },
	{ "counted-proof", 'c', CLI_TEXT, &opt.counted, "FILE",
	  "write a short proof that the ballot counts", 0, 0, false },
	OPT_END
};

static const struct cli_option EVIDENCE[] = {
	OPT_PRINT(false), OPT_JSON,
	{ "archive", 'a', CLI_TEXT, &opt.archive, "FILE",
	  "the archive to judge the evidence against", 0, 0, false },
	OPT_END
};

static const struct cli_option EXPORT[] = {
	{ "belenios", 'b', CLI_TEXT, &opt.belenios, "FILE", "the Belenios archive to write (NAME.bel)",
	  0, 0, true },
	OPT_PRINT(true),
	OPT_JOBS,
	{ "replace", 'r', CLI_FLAG, &opt.replace, NULL, "replace the file if it exists", 0, 0,
	  false },
	OPT_END
};

#define OPT_STATED { "stated", 'S', CLI_TEXT, &opt.stated, "LIST", \
                     "say what the archive cannot show, such as printed=3,blocked=1", 0, 0, false }

static const struct cli_option RESULTS[] = {
	OPT_PRINT(true),
	OPT_STATED,
	{ "language", 'l', CLI_TEXT, &opt.language, "NAME",
	  "language of the names, such as fr (default: the election's first)", 0, 0, false },
	{ "format", 'F', CLI_TEXT, &opt.format, "NAME",
	  "csv, xlsx, nist (JSON as in NIST SP 1500-100) or blt (ranked ballots); default: from the "
	  "file name, or csv", 0, 0, false },
	{ "contest", 'c', CLI_TEXT, &opt.contest, "ID", "which ranked contest to write as blt",
	  0, 0, false },
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE", "where to write (default: standard output)", 0, 0,
	  false },
	OPT_END
};

#define OPT_MEETING { "meeting", 'M', CLI_FLAG, &opt.is_meeting, NULL, \
                      "the vote was held at a meeting, without polling stations", 0, 0, false }

static const struct cli_option SHEET[] = {
	OPT_PRINT(true),
	OPT_STATED,
	OPT_MEETING,
	{ "language", 'l', CLI_TEXT, &opt.language, "NAME",
	  "language of the sheet, such as fr (default: the election's first)", 0, 0, false },
	{ "link", 'u', CLI_TEXT, &opt.link, "ADDRESS",
	  "address of the result page, for the QR code (default: the fingerprint)", 0, 0, false },
	{ "letter", 'L', CLI_FLAG, &opt.is_letter, NULL, "use US Letter instead of A4", 0, 0, false },
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE",
	  "the sheet: a PDF, or a picture if the name ends in .png or .svg", 0, 0, true }, OPT_END
};

static const struct cli_option ATTACH[] = {
	{ "out", 'o', CLI_TEXT, &opt.out, "FILE", "the new archive", 0, 0, true }, OPT_END
};

static const struct cli_option PLAIN[] = {
	OPT_PRINT(true),
	OPT_END
};

static const struct cli_option CHAIN[] = {
	OPT_PRINT(false), OPT_JSON,
	{ "block", 'b', CLI_NUMBER, &opt.block, "NUMBER", "show this block in full", 0, UINT32_MAX,
	  false },
	OPT_END
};

static const struct cli_option PUBLISH[] = {
	OPT_PRINT(true),
	{ "replace", 'r', CLI_FLAG, &opt.replace, NULL, "replace an existing page", 0, 0, false },
	{ "link", 'u', CLI_TEXT, &opt.link, "ADDRESS",
	  "the address the page will have, so that shared links show a picture", 0, 0, false },
	OPT_MEETING,
	{ "no-documents", 0, CLI_FLAG, &opt.omits_documents, NULL,
	  "leave out the printable sheet and the pictures", 0, 0, false },
	{ "letter", 'L', CLI_FLAG, &opt.is_letter, NULL, "use US Letter instead of A4", 0, 0, false },
	{ "embed", 0, CLI_FLAG, &opt.embeds, NULL,
	  "put an archive of up to 10 MB inside the page, so that it works alone", 0, 0, false },
	{ "hall", 0, CLI_TEXT, &opt.hall, "ADDRESS", "the address of a hall's public page", 0, 0,
	  false },
	{ "hall-folder", 0, CLI_TEXT, &opt.hall_folder, "DIR",
	  "with --hall: also write the pages and tables for that address there", 0, 0, false },
	{ "logo", 0, CLI_TEXT, &opt.logo, "FILE", "the PNG file of the election's logo", 0, 0, false },
	{ "colour", 0, CLI_TEXT, &opt.colour, "RGB", "the organisation's colour, like #1a6b4f", 0, 0,
	  false },
	{ "one-operator", 'O', CLI_FLAG, &opt.has_one_operator, NULL,
	  "say that one operator made the codes and ran all the servers", 0, 0, false },
	{ "trustee-page", 'T', CLI_TEXT, &opt.trustee_page, "ADDRESS",
	  "say that the trustees were invited to use the page at this address", 0, 0, false },
	{ "unreached", 'U', CLI_NUMBER, &opt.unreached, "N",
	  "say that N members never got a voting code", 0, UINT32_MAX, false },
	OPT_STATED,
	OPT_END
};

static const struct cli_option SERVE[] = {
	OPT_PRINT(false),
	{ "port", 'p', CLI_NUMBER, &opt.port, "NUMBER", "port to use (default: any free port)",
	  0, 65535, false },
	OPT_END
};

static const struct cli_option CARD[] = {
	{ "code", 'c', CLI_TEXT, &opt.file, "FILE", "read the code from a file instead of asking",
	  0, 0, false },
	OPT_END
};

static const struct cli_option UNUSED[] = {
	{ "codes", 'c', CLI_TEXT, &opt.file, "FILE",
	  "read the codes from a file, one per line, instead of asking", 0, 0, false },
	OPT_PRINT(false), OPT_END
};

static const struct cli_operand A_PAGE[] = {
	{ "PAGE", CLI_TEXT, &opt.archive, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_FOLDER[] = {
	{ "FILE", CLI_TEXT, &opt.archive, 0, 0, false },
	{ "DIR", CLI_TEXT, &opt.out, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand BOTH[] = {
	{ "FILE", CLI_TEXT, &opt.both[0], 0, 0, false },
	{ "OTHER", CLI_TEXT, &opt.both[1], 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand PAPERS[] = {
	{ "FILE", CLI_TEXT, &opt.archive, 0, 0, false },
	{ "WORDS", CLI_LIST, &opt.files, 1, REPORT_FILES_MAX, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand ARCHIVES[] = {
	{ "FILE", CLI_LIST, &opt.files, 1, ARCHIVES_MAX, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand AN_ARCHIVE[] = {
	{ "FILE", CLI_TEXT, &opt.archive, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand BALLOTS[] = {
	{ "FILE", CLI_TEXT, &opt.file, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand HAND_COUNT[] = { { "FILE", CLI_TEXT, &opt.archive, 0, 0, false },
	                                             { "SPREADSHEET", CLI_TEXT, &opt.file, 0, 0, true },
	                                             { NULL, CLI_TEXT, NULL, 0, 0, false } };

static const struct cli_operand A_RECEIPT[] = {
	{ "RECEIPT", CLI_TEXT, &opt.file, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_NUMBER[] = {
	{ "NUMBER", CLI_TEXT, &opt.number, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand A_PIECE[] = {
	{ "EVIDENCE", CLI_TEXT, &opt.file, 0, 0, false },
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_operand AN_OPENING[] = {
	{ "OPENING", CLI_TEXT, &opt.file, 0, 0, true },   /* not with --card */
	{ NULL, CLI_TEXT, NULL, 0, 0, false }
};

static const struct cli_command COMMANDS[] = {
	{ "verify", "check a whole election and show who won",
	  "Exit code 0: all checks passed. 1: a check failed; the last lines say why (usually the "
	  "copy was changed). 3: cannot tell, because the election is not over, a signature is "
	  "missing or no fingerprint was given. 65: the file is not an archive, or has foreign data "
	  "after its blocks.\n"
	  "If --gamma is the number of nodes, one honest node is enough to rule out a second "
	  "result.\n"
	  "FILE may be a Belenios archive (.bel). If it has parts that cannot be checked, such as "
	  "shuffles, the exit code is 3.\n"
	  "Several files are treated as one election held on several chains: their common contests "
	  "are added up, and there is one verdict.",
	  VERIFY, ARCHIVES, run_verify },
	{ "compare", "check that two archives of one election agree",
	  "Both archives are verified. Exit code 0: they have the same blocks, or one continues the "
	  "other. 1: they differ, and a quorum of nodes signed both. 3: they differ, and only one "
	  "is signed.",
	  PLAIN, BOTH, run_compare },
	{ "history", "show what happened when, and who signed it", "The archive is verified first.",
	  PLAIN, AN_ARCHIVE, run_history },
	{ "chain", "list the blocks of the public record, or open one",
	  "The archive is verified first. Without --fingerprint, the exit code is 3.", CHAIN,
	  AN_ARCHIVE, run_chain },
	{ "receipt", "check that the ballot on a receipt counts",
	  "RECEIPT may also be a file written by --counted-proof.", RECEIPT, A_RECEIPT, run_receipt },
	{ "find", "check that the ballot with the number on a slip counts",
	  "For a test ballot, it shows the choices that the machine had recorded.", AGAINST, A_NUMBER,
	  run_find },
	{ "card", "show which ballot counts for a voting card",
	  "Asks for the card's code; do not let anyone else see it. If the card was used in several "
	  "votes, give all their archives.",
	  CARD, ARCHIVES, run_card },
	{ "unused", "check that nobody voted with an uncollected card",
	  "Reads the leftover cards after voting has ended. No code is stored.\n"
	  "Exit code 0: none was used. 1: some were used, and they are listed. 3: a card was read "
	  "twice or belongs to no voter.",
	  UNUSED, AN_ARCHIVE, run_unused },
	{ "tested", "open a ballot that was used to audit a kiosk", NULL, TESTED, AN_OPENING,
	  run_tested },
	{ "evidence", "show what a piece of evidence proves",
	  "Exit code 1: it proves to anyone that the named party broke the rules.\n"
	  "3: it is only a claim, or cannot be judged without --fingerprint or --archive.\n"
	  "65: it proves nothing; the reason is shown.",
	  EVIDENCE, A_PIECE, run_evidence },
	{ "export", "write a Belenios archive for belenios-tool",
	  "FILE is the archive of an election that uses a Belenios suite and has been opened. Both "
	  "FILE and the new archive are verified. A later export only appends to an earlier one.",
	  EXPORT, AN_ARCHIVE, run_export },
	{ "results", "write the result as a table for a spreadsheet",
	  "The archive is checked first, and nothing is written unless every check passes. Exit "
	  "codes are the same as for verify.\n"
	  "The table has one row per contest, group of units, option and way of counting. --format "
	  "nist writes a report for other programs, with names in every language.",
	  RESULTS, AN_ARCHIVE, run_results },
	{ "count", "count ranked ballots from a file, without verifying them",
	  "FILE is a BLT file, a PrefLib file, or a spreadsheet with one ballot in each row. That has "
	  "ranks under the candidates' names, names under \"Choice 1\", \"Choice 2\" and so on, or a "
	  "whole ranking in one cell, such as \"Ada;Ben\". The output starts with how the file was "
	  "read.\n"
	  "A BLT file starts with the numbers of candidates and seats. A line such as \"5 3 1 0\" "
	  "means five ballots that rank candidate 3 and then candidate 1. After the ballots come a "
	  "line with 0, the names and a title.",
	  COUNT_OPTIONS, BALLOTS, run_count },
	{ "hand-count", "count the paper record by hand, and compare it with the result",
	  "FILE is the archive. Without SPREADSHEET, it writes tally sheets and a spreadsheet for the "
	  "tellers. With the filled spreadsheet, it compares each question's outcome, and writes a "
	  "sheet to sign.\n"
	  "Exit code 0: the papers that were counted agree. 1: they differ. 3: they are too close to "
	  "compare, or agree but not for certain. 65: the spreadsheet has mistakes.",
	  HAND_COUNT_OPTIONS, HAND_COUNT, run_hand_count },
	{ "sheet", "write a result sheet to sign and put up",
	  "The archive is checked first, and nothing is written unless every check passes. Exit "
	  "codes are the same as for verify.",
	  SHEET, AN_ARCHIVE, run_sheet },
	{ "publish", "write the result page for a web server or USB stick",
	  "Writes DIR/index.html, which works offline and without scripts, and copies the archive "
	  "next to it. Exit codes are the same as for verify. If a check fails, the page says so.",
	  PUBLISH, A_FOLDER, run_publish },
	{ "serve", "show the result page in a browser on this computer",
	  "PAGE is a folder written by publish, or an archive. For an archive, a temporary page is "
	  "made. Other computers cannot connect.",
	  SERVE, A_PAGE, run_serve },
	{ "attach", "add the text of reports to an archive",
	  "From format 2 on, the chain holds only a hash of each report. WORDS are the .words files "
	  "that were written with the reports. The chain is copied unchanged.",
	  ATTACH, PAPERS, run_attach },
	{ NULL, NULL, NULL, NULL, NULL, NULL }
};

int main(int argc, char **argv)
{
	const struct cli_program program = {
		.name = "voter-observer", .commands = COMMANDS, .for_files = "verify",
		.summary = "Checks an election offline, using only its archive and fingerprint.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	words_use_locale();
	return cli_main(&program, argc, argv);
}
