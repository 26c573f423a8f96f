/*
 * nonstring.h: NONSTRING marks a char array that its initialiser fills without a terminating NUL,
 * such as a file's magic number. Newer compilers warn of any other.
 */
#ifndef KALPIS_BASE_NONSTRING_H
#define KALPIS_BASE_NONSTRING_H

#if __has_attribute(nonstring)
#define NONSTRING __attribute__((nonstring))
#else
#define NONSTRING
#endif

#endif
