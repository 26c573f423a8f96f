/*
 * office_judge.h: whether an official's program may rely on an audited archive (office.c).
 */
#ifndef KALPIS_OFFICE_OFFICE_JUDGE_H
#define KALPIS_OFFICE_OFFICE_JUDGE_H

#include "common/audit/audit.h"

/* ST_OK if no check failed, all trustees signed the manifest, and the last block is final. */
MUST_USE enum status office_judge(const struct audit *a, const char *path, struct fault *fault);

#endif
