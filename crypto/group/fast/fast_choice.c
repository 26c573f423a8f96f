/*
 * fast_choice.c: holds the arithmetic backend (fast.h) that fast_trial.c has selected.
 */
#include "crypto/group/fast/fast.h"

#include "crypto/group/group.h"

static const struct fast_backend *chosen;
static const struct fast_secret *secret;
static const void *base;

void fast_choose(const struct fast_backend *backend, const struct fast_secret *ops,
                 const void *table)
{
	chosen = backend;
	secret = ops;
	base = table;
}

const struct fast_backend *fast_chosen(void)
{
	return chosen;
}

const void *fast_base(void)
{
	return base;
}

const struct fast_secret *fast_secret(void)
{
	return secret;
}

const char *group_arithmetic(void)
{
	return chosen == NULL ? "library" : chosen->name;
}
