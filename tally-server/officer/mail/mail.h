/*
 * mail.h: tally-officer mail, with which the registrar sends voting codes and reminders.
 *
 * The command needs no signing key and links no network library: a sendmail program delivers the
 * messages.
 */
#ifndef KALPIS_OFFICER_MAIL_H
#define KALPIS_OFFICER_MAIL_H

#include <stdbool.h>
#include <stdint.h>

/* The options of this command; officer.h has the common ones. */
struct mail_options {
	const char *column;      /* the register's column of addresses */
	const char *from;
	const char *journal;     /* path of the record of sent mail (journal.h) */
	const char *sendmail;    /* the program that delivers the mail */
	uint64_t per_minute;     /* 0: no limit */
	uint64_t reminder;       /* the reminder's number; 0: send the codes */
	bool is_code_apart;      /* leave the voting code out of the link */
	bool is_sample;          /* --sample: a message with a placeholder for the code */
	bool same_addresses;     /* also send to an address that several voters share */
};
extern struct mail_options mail_opt;

int run_mail(void);

#endif
