/*
 * broker.h: lets a confined process use some files of a folder that Landlock denies it.
 *
 * Landlock cannot allow a folder except for some names in it. So another process, the broker, keeps
 * the right to the folder, checks each path, and makes the system call. The functions of file.h use
 * the broker by themselves.
 */
#ifndef KALPIS_BASE_BROKER_H
#define KALPIS_BASE_BROKER_H

#include <stdbool.h>
#include <stdio.h>

/* The confined process inherits its end of a SOCK_SEQPACKET pair as this descriptor. */
enum { BROKER_SOCKET = 3 };

/* From now on, asks the broker whenever the kernel denies one of the calls below. Does nothing if
 * the process has inherited no broker. Only one thread may then make these calls. */
void broker_attach(void);

/* Like open, fopen for reading, renameat2 and mkdir. What they create is private, and descriptors
 * are closed on exec. */
int broker_open(const char *path, int flags);
FILE *broker_fopen(const char *path);
int broker_rename(const char *from, const char *to, unsigned int flags);
int broker_mkdir(const char *path);

/* May the path be used? is_change: the call would write, create or rename it. */
typedef bool broker_policy(const char *path, bool is_change, const void *context);
/* Answers requests until the other end closes the socket. A request with a path that the policy
 * does not allow fails with EACCES, and so does renaming a folder. */
void broker_serve(int socket, broker_policy *allows, const void *context);

#endif
