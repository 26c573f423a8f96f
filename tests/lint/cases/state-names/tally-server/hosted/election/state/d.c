/* d.c: may do both. */
#define ENVELOPES "paper-envelopes"
int d = dir_has(work, STATE_OPENED);
