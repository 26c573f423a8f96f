/*
 * link.h: what a run-off knows about the election whose seats it fills (docs/spec/run-off.md §1).
 *
 * The link is {title, url, fingerprint, members, posts}. Each post has `question`, its index in
 * that election, `id`, the `usual` question of the draft, and the `options` that can still win, as
 * {option, id, name}. Posts are matched by their text, and candidates by their name. Before format
 * 10, a link has no posts.
 */
#ifndef KALPIS_HOST_API_RUN_OFF_LINK_H
#define KALPIS_HOST_API_RUN_OFF_LINK_H

#include "common/define/plan.h"
#include "tally-server/hosted/election/api/api.h"

/* In the first election: a new link, and a post for it. `counted` is the question in the result. */
json_t *run_off_link_new(const struct api *a);
void run_off_link_add(json_t *link, size_t question, const json_t *counted, json_t *usual);

/* In the run-off, once it has its list of members. */
MUST_USE enum status run_off_link_save(struct api *a, json_t *link, struct fault *fault);
/* Gives the posts and candidates the ids that they had in the first election. */
void run_off_link_name(struct plan *p, const struct api *a);
/* Adds `run_off` and `run_off_changes` to the definition, and a problem for whatever could not be
 * recorded in the first election. Does nothing unless this is a run-off. */
MUST_USE enum status run_off_link_define(char **definition, struct api *a, struct fault *fault);
/* Returns the API's `run_off_of`, or NULL. `result` may be NULL. */
json_t *run_off_link_describe(const struct api *a, const json_t *result);

#endif
