/*
 * overview.h: the nominations as the organiser sees them, and what keeps the draft from starting.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_OVERVIEW_H
#define KALPIS_HOST_API_NOMINATIONS_OVERVIEW_H

#include "tally-server/hosted/election/api/nominations/candidates.h"

api_handler overview_get, overview_get_pictures;
/* These fill the response's body (documents.c): a CSV file with a row for each nomination, and,
 * while the call is open, a PDF with a letter for each member without an email address. */
api_handler overview_list_nominations, overview_print_call;

/* Adds the nominations' problems to a->problems, and `nominations` to the Election object. */
void overview_describe(struct api *a, json_t *election);
/* Returns the API's Candidacy: the part of an entry that its candidate sees too. */
json_t *overview_candidacy(const struct api *a, const struct nominations *n, const json_t *entry);
/* Returns the Candidacy's `lacks`, as only the organiser may see them. */
json_t *overview_lacks(const struct api *a, const struct nominations *n, const json_t *entry);
/* Returns the API's NominationCall, or NULL if there is none. */
json_t *overview_call(const struct api *a, const struct nominations *n);
/* Add a picture, or those of an entry and of its option, to the API's Pictures. */
void overview_put_picture(json_t *pictures, const struct picture *p);
void overview_put_pictures(json_t *pictures, const struct api *a, const json_t *entry);

#endif
