/* a.h: is in a middle layer. */
int a(void);
