/*
 * viewer.h: opens a document so that the user can print it.
 */
#ifndef KALPIS_OFFICER_VIEWER_H
#define KALPIS_OFFICER_VIEWER_H

/* Print what the file is and its path. On a desktop, also open it in a viewer. */
void viewer_show(const char *what, const char *path);

#endif
