/* e.c: tests another state file. */
int e = dir_has(work, STATE_TIED);
