/*
 * message.h: the plain-text mail that brings a voting code, a reminder or a notice (RFC 5322).
 *
 * Invariant: titles and other texts of the manifest are encoded, so they cannot add a header; an
 * address is used only after mail_address accepted it.
 */
#ifndef KALPIS_OFFICER_MAIL_MESSAGE_H
#define KALPIS_OFFICER_MAIL_MESSAGE_H

#include "common/base/writer.h"
#include "tally-server/officer/papers/papers.h"

enum { MAIL_ADDRESS_BYTES = 255, MAIL_MESSAGE_BYTES = 128 << 10 };

enum mail_kind {
	MAIL_CARD,
	MAIL_SAMPLE,         /* what voters get, with a code that cannot vote */
	MAIL_REMINDER,       /* no code */
	MAIL_NOTICE          /* any subject and text */
};

struct mail_message {
	const struct manifest *m;           /* has `remote`; not needed for MAIL_NOTICE */
	enum mail_kind kind;
	const char *from;                   /* as mail_address takes it; a display name is kept */
	const char *to;                     /* a bare address */
	const struct print_card *card;      /* of MAIL_CARD */
	const char *subject, *text;         /* of MAIL_NOTICE */
	const char *holder;                 /* whose code it is; NULL or "": omitted */
	const char *organisation;           /* NULL or "": omitted */
	const char *note;                   /* lines above the instructions; NULL or "": none */
	bool is_replacement;                /* the voter had another code before */
	bool is_online;                     /* the election has no voting cards on paper */
	bool is_code_apart;                 /* the link has no code */
	uint64_t closes;                    /* in minutes, after `extend`; 0: the manifest's time */
	uint64_t unix_s;
};

/* A message that is ready to be sent.  The addresses have their domains in Punycode. */
struct mail_envelope {
	char from[MAIL_ADDRESS_BYTES], to[MAIL_ADDRESS_BYTES];
	size_t len;
	uint8_t bytes[MAIL_MESSAGE_BYTES];
};

/*
 * The one address in a cell: "a@example.org", "Ann <a@example.org>" or "mailto:a@example.org".
 * Invisible characters, enclosing quotes and a trailing comma or semicolon are removed.  False:
 * there is not exactly one, it could be taken for something else, or its domain has no dot.
 */
bool mail_address(char out[static MAIL_ADDRESS_BYTES], const char *cell);
/* Also accepts a domain without a dot, as in root@localhost.  For addresses that a test mail
 * checks, and for stored ones. */
bool mail_any_address(char out[static MAIL_ADDRESS_BYTES], const char *cell);

/* Headers and body, with LF line ends as sendmail takes them.  The output may contain a code. */
void mail_message_write(struct writer *w, const struct mail_message *message);
/* The subject and the body of a MAIL_CARD, MAIL_SAMPLE or MAIL_REMINDER as its reader sees them. */
void mail_message_preview(struct writer *w, const struct mail_message *message);

/* Call mail_envelope_free afterwards, also after a failure.  It wipes the message. */
MUST_USE enum status mail_envelope_new(struct mail_envelope **out,
                                       const struct mail_message *message, struct fault *fault);
void mail_envelope_free(struct mail_envelope *e);

#endif
