/* a.h: a header of this layer. */
extern int a;
