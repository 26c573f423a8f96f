/*
 * notices.h: the mails that the service sends on its own, and the deletion of personal data.
 */
#ifndef KALPIS_HOST_ONLINE_NOTICES_H
#define KALPIS_HOST_ONLINE_NOTICES_H

#include "tally-server/host/online/online.h"

online_step step_summon, step_remind, step_result, step_restored, step_delete;

MUST_USE enum status delete_personal_data(struct online *o, struct fault *fault);

#endif
