/* a.c: spells a state file's name again. */
#define ENVELOPES "paper-envelopes"
