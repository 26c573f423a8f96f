/*
 * confined_smtp.c: the confined child's jobs. It can write only the locks that limit connections.
 */
#include "tally-server/hosted/supervisor/clients/confined_smtp.h"

#include "common/base/subprocess.h"
#include "common/text/text.h"

#include <string.h>

struct delivery {
	const struct smtp_account *account;
	const struct mail_envelope *e;
};

static enum status deliver(void *result, const void *argument, struct fault *fault)
{
	const struct delivery *d = argument;
	struct smtp *smtp = smtp_new(d->account);

	if (smtp == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	smtp_send(smtp, result, d->e);
	smtp_free(smtp);
	return ST_OK;
}

void confined_smtp_send(const struct smtp_account *account, struct smtp_result *out,
                        const struct mail_envelope *e)
{
	struct fault fault = { 0 };

	if (network_client_run(&(struct network_job){
		.work = deliver, .argument = &(struct delivery){ account, e }, .answer_size = sizeof(*out),
		.write = ARGV(account->lock_folder),
	}, out, &fault) != ST_OK || (unsigned int)out->verdict > SMTP_BAD_ADDRESS) {
		*out = (struct smtp_result){ .verdict = SMTP_UNAVAILABLE };
		memcpy(out->reason, fault.what, sizeof(out->reason));
	}
	out->reason[sizeof(out->reason) - 1] = '\0';
	text_mask(out->reason);
}

static enum status check(void *unused, const void *account, struct fault *fault)
{
	(void)unused;
	return smtp_check(account, fault);
}

void confined_smtp_check(struct network_client *c, const struct smtp_account *account)
{
	network_client_start(c, &(struct network_job){ .work = check, .argument = account,
	                                               .write = ARGV(account->lock_folder) });
}
