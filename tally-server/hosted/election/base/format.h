/*
 * format.h: formats short strings, such as file names and JSON pointers, on the caller's stack.
 */
#ifndef KALPIS_HOST_FORMAT_H
#define KALPIS_HOST_FORMAT_H

#include <stddef.h>

enum { FORMAT_BYTES = 256 };

/* Like snprintf, but returns `out`. A longer result is truncated, so do not use it for users'
 * texts. */
__attribute__((format(printf, 2, 3)))
const char *format_into(char out[static FORMAT_BYTES], const char *format, ...);
/* Writes `len` random bytes, at most FORMAT_BYTES, as 2 * len digits and a NUL. Leaves no copy. */
void format_random_hex(char *out, size_t len);
/* Cuts these characters off the end of the text, and returns it without those at its start. */
char *format_trim(char *text, const char *spaces);

/* A new buffer, and a string formatted in one. Both are valid until the enclosing block ends. The
 * body of an `if` or of a loop is a block even without braces. */
#define FORMAT_BUFFER ((char[FORMAT_BYTES]){ 0 })
#define FORMAT(...)   format_into(FORMAT_BUFFER, __VA_ARGS__)

#endif
