/*
 * sample.c: runs one constant-time test for each kind of secret: a vote, a trustee's key and a
 * voting code.  They share a process, because starting under valgrind takes longer than they do.
 */
#include <stdio.h>

/* The main functions of those programs, renamed by ct.mk. */
int ct_ballotproof(void);
int ct_ceremony(void);
int ct_credential(void);

static int run(const char *name, int (*test)(void))
{
	const int code = test();

	printf("[%s] %s\n", code == 0 ? "       OK " : "  FAILED  ", name);
	return code;
}

int main(void)
{
	int code = run("ct_ballotproof", ct_ballotproof);

	code |= run("ct_ceremony", ct_ceremony);
	return code | run("ct_credential", ct_credential);
}
