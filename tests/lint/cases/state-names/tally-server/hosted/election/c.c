/* c.c: tests a marker file. */
int c = dir_has(work, STATE_OPENED);
