/*
 * libcurl.h: the functions of libcurl that HTTPS, SMTP and IMAP need (common/base/library.h).
 *
 * The compiler does not check the values of options. Pass every number as a long.
 */
#ifndef KALPIS_HTTP_LIBCURL_H
#define KALPIS_HTTP_LIBCURL_H

#include "common/base/library.h"

#include <curl/curl.h>

#define CURL_FUNCTIONS(F) \
	F(curl_, easy_cleanup) F(curl_, easy_getinfo) F(curl_, easy_init) F(curl_, easy_perform) \
	F(curl_, easy_setopt) F(curl_, easy_strerror) F(curl_, multi_add_handle) \
	F(curl_, multi_cleanup) F(curl_, multi_info_read) F(curl_, multi_init) F(curl_, multi_perform) \
	F(curl_, multi_poll) F(curl_, multi_remove_handle) F(curl_, multi_setopt) \
	F(curl_, getdate) F(curl_, slist_append) F(curl_, slist_free_all) F(curl_, easy_recv) \
	F(curl_, easy_send)

extern LIBRARY_TABLE(curl_functions, CURL_FUNCTIONS) curl;

void libcurl_load(void);

#endif
