/*
 * documents.h: the organiser's downloads about nominations. Each handler fills the response's body.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_DOCUMENTS_H
#define KALPIS_HOST_API_NOMINATIONS_DOCUMENTS_H

#include "tally-server/host/api/api.h"

/* A CSV file with a row for each nomination. */
api_handler documents_list_nominations;
/* A PDF with a letter for each member without an email address, while the call is open. */
api_handler documents_print_call;

#endif
