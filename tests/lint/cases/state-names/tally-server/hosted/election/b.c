/* b.c: has a state file of its own. */
#define MINE "mine"
int b = dir_mark(&o->dir.work, fault, MINE);
