/*
 * alerts.c: decides which problems are due to be mailed, and writes that mail.
 */
#include "tally-server/hosted/supervisor/alerts.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/operator/notice.h"

#include <stdlib.h>
#include <string.h>

enum { TELL_AFTER_MIN = 5, TELL_CLOCK_MIN = 2, HOUR_MIN = 60, DAY_MIN = 24 * HOUR_MIN };

static bool concerns(const struct alerts_audience *to, enum problem_kind kind)
{
	if (kind == PROBLEM_MAIL_SERVER)   /* this mail could arrive only after the repair */
		return false;
	if (!to->is_operator)
		return problem_has(kind, PROBLEM_MAILS_ORGANISER);
	return (problem_has(kind, PROBLEM_IS_FAILURE) || kind == PROBLEM_CERTIFICATE ||
	        kind == PROBLEM_NAMES || kind == PROBLEM_MAIL_DOMAIN) &&
	       (to->election == NULL || !problem_has(kind, PROBLEM_IS_SERVER_WIDE));
}

static bool is_due(enum problem_kind kind, uint64_t since, uint64_t told, uint64_t now)
{
	if (since == 0)
		return false;
	if (kind == PROBLEM_TIME_LOST)
		return since > told;
	return now >= since + (kind == PROBLEM_CLOCK ? TELL_CLOCK_MIN : TELL_AFTER_MIN) &&
	       now >= told + (since > told ? HOUR_MIN : DAY_MIN);
}

/* Returns true if anybody got the mail, so that one bad address does not cause repeats. */
static bool deliver(const struct settings *s, const struct alerts_audience *to, const char *text)
{
	const char *subject = FORMAT("%s: %s", to->is_operator ?
	                             words_in(to->language, "The election server needs you") :
	                             words_in(to->language, "Your election needs attention"),
	                             to->election != NULL ? to->election : s->domain);
	char *addresses = strdup(to->addresses), *rest = addresses;
	bool is_sent = false;

	for (const char *address; (address = strsep(&rest, " ")) != NULL;)
		is_sent = notice_send_to(s, address, subject, text, NULL) == ST_OK || is_sent;
	free(addresses);
	return is_sent;
}

void alerts_send(struct alerts *a, const struct settings *s, const struct alerts_audience *to,
                 const struct problems *list, uint64_t now)
{
	char text[(PROBLEM_KINDS + 1) * sizeof(struct fault)];
	struct alerts next = *a;
	bool is_any_due = false;
	size_t len = 0;

	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (concerns(to, k) && is_due(k, list->of[k].since, a->told[k], now + TELL_AFTER_MIN)) {
			const struct fault f = problem_explain(list, k, to->is_operator, to->language);

			len += (size_t)snprintf(text + len, sizeof(text) - len, "%s\n%s%s%s\n\n", f.what, f.why,
			                        f.why[0] == '\0' ? "" : "\n", f.next);
			is_any_due = is_any_due || is_due(k, list->of[k].since, a->told[k], now);
			next.told[k] = now;
		}
	if (!is_any_due || to->addresses[0] == '\0' || now - a->failed < TELL_AFTER_MIN)
		return;
	if (to->is_operator)
		(void)snprintf(text + len, sizeof(text) - len, "%s",
		               words_in(to->language, "On the server, run: sudo kalpis server status"));
	else
		(void)snprintf(text + len, sizeof(text) - len, "%s\n%s/#/elections/%llu",
		               words_in(to->language, "Manage the election here:"), s->console,
		               (unsigned long long)to->id);
	container_adapt(text, sizeof(text));
	if (deliver(s, to, text))
		*a = next;
	else
		a->failed = now;
}
