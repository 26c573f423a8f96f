/*
 * message.h: the mail that brings a voting code, a reminder or a notice (RFC 5322).
 *
 * Invariant: titles and other texts of the manifest are encoded, so they cannot add a header; an
 * address is used only after mail_any_address has accepted it.
 */
#ifndef KALPIS_OFFICER_MAIL_MESSAGE_H
#define KALPIS_OFFICER_MAIL_MESSAGE_H

#include "common/base/writer.h"
#include "common/office/brand.h"
#include "common/office/key_holders.h"
#include "common/text/wordlist.h"
#include "tally-server/officer/mail/mime.h"
#include "tally-server/officer/papers/papers.h"

enum { MAIL_ADDRESS_BYTES = 255, MAIL_MESSAGE_BYTES = 128 << 10 };

enum mail_kind {
	MAIL_CARD,           /* brings a voting code */
	MAIL_SAMPLE,         /* like MAIL_CARD, but with a placeholder for the code */
	MAIL_REMINDER,       /* a reminder to vote, without the voting code */
	MAIL_NOTICE          /* any subject and text */
};

/* What lets a member notice a false list of voters, or a look-alike election. */
struct mail_roll {
	uint32_t voters;
	char words[WORDLIST_TEXT];          /* the fingerprint's six words; "": not known yet */
};

struct mail_message {
	const struct manifest *m;           /* must allow remote voting; optional for MAIL_NOTICE */
	enum mail_kind kind;
	const char *from;                   /* as for mail_any_address; a display name is kept */
	const char *to;                     /* a bare address; NULL in a preview */
	const char *sender_name;            /* replaces the display name, unless NULL or "" */
	const char *id;                     /* by which a bounce names the message, or NULL */
	const char *reply_to;               /* a bare address, or NULL */
	const char *origin;                 /* the election's address; NULL: there is no HTML part */
	const char *language, *button;      /* of a MAIL_NOTICE's HTML part; button may be NULL */
	struct mail_roll roll;              /* only with is_online */
	const struct print_card *card;      /* the voter's code; only for MAIL_CARD */
	const char *subject, *text;         /* only for MAIL_NOTICE */
	const char *heading, *caption;      /* of its HTML part; NULL: the subject, and nothing */
	const char *reminder;               /* with is_online: to whom this repeat of the invitation
	                                     * goes, in English.  It needs a subject.  NULL: none */
	const char *holder;                 /* whose code it is; NULL or "": omitted */
	const char *organisation;           /* NULL or "": omitted */
	const struct brand *brand;          /* its logo and colour, or NULL */
	const char *note;                   /* the greeting, with is_online; NULL or "": none */
	struct mime_file csv;               /* an attachment */
	bool is_replacement;                /* the voter had another code before */
	bool is_test;                       /* the code is for the organiser's test ballot */
	bool is_online;                     /* the election has no voting cards on paper */
	bool is_code_apart;                 /* the voting code is left out of the link */
	uint64_t closes;                    /* extended close in Unix minutes; 0: the manifest's */
	uint64_t unix_s;                    /* the message's date */
};

/* A message that is ready to be sent.  The addresses have their domains in Punycode. */
struct mail_envelope {
	char from[MAIL_ADDRESS_BYTES], to[MAIL_ADDRESS_BYTES];
	size_t len;
	uint8_t bytes[MAIL_MESSAGE_BYTES];
};

/*
 * Extracts the email address from a spreadsheet cell: "a@example.org", "Ann <a@example.org>" or
 * "mailto:a@example.org".  Invisible characters, enclosing quotes and a trailing comma or semicolon
 * are removed.  Returns false unless there is exactly one address, if a mail server could take it
 * for a file or a program, or if its domain has no dot.
 */
bool mail_address(char out[static MAIL_ADDRESS_BYTES], const char *cell);
/* Like mail_address, but also accepts a domain without a dot, as in root@localhost.  Use it for
 * addresses that are verified by a test mail, and for addresses that are already stored. */
bool mail_any_address(char out[static MAIL_ADDRESS_BYTES], const char *cell);

/* In a mail's text, these lines underline its title and the heading of a section. */
#define MAIL_TITLE   "========================"
#define MAIL_HEADING "------------------------"

#define MAIL_OTHER_SERVER \
	WORDS("Whoever runs the address that you open could read your code and your vote.")
#define MAIL_FINGERPRINT_USE \
	WORDS("You never type the fingerprint. The voting page shows it to confirm your code.")
/* remote.md 4.5, in at most 40 words. A false voting page would rewrite its own instructions. */
#define MAIL_CHECK_STEPS \
	WORDS("After voting, write down your ballot number. Later, find it in the result.\n" \
	      "Optional check: open your link on another device and press Start. It must show that " \
	      "number. Only then request the first device's check code. Report any problem.")

enum { MAIL_TRUST_TEXT = KEY_HOLDERS_TEXT + 2048 };
/* Writes the paragraph of an invitation or letter that says whom the member has to trust. */
const char *mail_trust_text(char out[static MAIL_TRUST_TEXT], const struct manifest *m,
                            const struct mail_roll *roll, const char *tag);  /* tag: the language */

/* Writes the headers and the body, with LF line ends as sendmail expects.  The output may contain a
 * secret voting code. */
void mail_message_write(struct writer *w, const struct mail_message *message);
/* The subject and the body of a MAIL_CARD, MAIL_SAMPLE or MAIL_REMINDER as its reader sees them.
 * With `origin`, the body of the HTML part instead. */
void mail_message_preview(struct writer *w, const struct mail_message *message);

/* Composes the message into a new envelope.  Call mail_envelope_free afterwards, also after a
 * failure; it wipes the message from memory. */
MUST_USE enum status mail_envelope_new(struct mail_envelope **out,
                                       const struct mail_message *message, struct fault *fault);
void mail_envelope_free(struct mail_envelope *e);

#endif
