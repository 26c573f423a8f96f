/* a.h: a case of the lint. */
void a(void);
