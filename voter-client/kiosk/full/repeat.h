/*
 * repeat.h: sets the keyboard's auto-repeat rate on the Linux console.
 *
 * pace.h recognises a held key by its repeats, so they must start soon and follow quickly.  The
 * rate can be set only on the console, and only with CAP_SYS_TTY_CONFIG.
 */
#ifndef KALPIS_FULL_REPEAT_H
#define KALPIS_FULL_REPEAT_H

/* Sets a fast repeat rate. Does nothing without that capability, or outside the Linux console. */
void repeat_start(void);
/* Restores the previous rate. */
void repeat_stop(void);

#endif
