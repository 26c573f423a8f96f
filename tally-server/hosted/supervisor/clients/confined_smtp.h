/*
 * confined_smtp.h: talks to the mail server from a process that can open none of the server's files
 * (tally-server/hosted/election/base/network_client.h).
 */
#ifndef KALPIS_SUPERVISOR_CONFINED_SMTP_H
#define KALPIS_SUPERVISOR_CONFINED_SMTP_H

#include "tally-server/hosted/election/base/network_client.h"
#include "tally-server/hosted/election/mail/smtp.h"

/* Like smtp_send, on a connection of its own. */
void confined_smtp_send(const struct smtp_account *account, struct smtp_result *out,
                        const struct mail_envelope *e);
/* Starts smtp_check. network_client_finish returns its outcome. */
void confined_smtp_check(struct network_client *c, const struct smtp_account *account);

#endif
