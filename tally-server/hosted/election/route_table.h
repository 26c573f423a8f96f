/*
 * route_table.h: every route of the server, with its handlers. tests/binaries/test_openapi compares
 * it with docs/spec/openapi.yaml.
 *
 * A request passes through two programs, which cannot link each other's handlers. So the rows are
 * macro calls, and each dispatcher expands only its own columns. A path that ends in "/" matches
 * everything below it.
 */
#ifndef KALPIS_HOST_ROUTE_TABLE_H
#define KALPIS_HOST_ROUTE_TABLE_H

#include <stdbool.h>

/* Columns: method, path, handler in supervisor/api/routes.c, and whether it needs no token. */
#define SERVER_ROUTES(ROUTE) \
	ROUTE("GET", "/health", check_health, true) \
	ROUTE("HEAD", "/health", check_health, true) \
	ROUTE("POST", "/offers", offers_receive, true) \
	ROUTE("POST", "/pairing", pairing_answer, true) \
	ROUTE("GET", RELAY_PATH, relay_answer, true) \
	ROUTE("POST", RELAY_PATH, relay_answer, true) \
	ROUTE("GET", "/api/v1/instance", instance_describe, true) \
	ROUTE("POST", "/api/v1/login", login_request, true) \
	ROUTE("POST", "/api/v1/session", login_open_session, true) \
	ROUTE("DELETE", "/api/v1/session", login_close_session, false) \
	ROUTE("GET", "/api/v1/nomination", nominating_answer, false) \
	ROUTE("POST", "/api/v1/nomination", nominating_answer, false) \
	ROUTE("PUT", "/api/v1/nomination/photograph", nominating_answer, false) \
	ROUTE("GET", "/api/v1/server", describe_server, false) \
	ROUTE("GET", "/api/v1/elections", elections_list, false) \
	ROUTE("POST", "/api/v1/elections", elections_create, false) \
	ROUTE("GET", "/api/v1/elections/", elections_route, false) \
	ROUTE("POST", "/api/v1/elections/", elections_route, false) \
	ROUTE("PUT", "/api/v1/elections/", elections_route, false) \
	ROUTE("DELETE", "/api/v1/elections/", elections_route, false)

enum route_use {
	ROUTE_ALWAYS,
	ROUTE_DRAFT,   /* an election refuses it after the start */
	ROUTE_LIST     /* the same, and a meeting uses the election's handler */
};

/*
 * The routes below /api/v1/elections/N. Columns:
 *
 *	method, path   MEMBER, CREATE, EXPORT and IMPORT come only from the supervisor (api_request.h)
 *	supervisor     handler in supervisor/api/elections.c; NULL passes the request to kalpis-host
 *	election       handler in api/, or NULL
 *	meeting        handler in meeting/web/web_api.c, or NULL
 *	use            enum route_use
 *	keys           of the JSON body that the election's handler gets (api/api_schema.h), or NULL
 */
#define ELECTION_ROUTES(ROUTE) \
	ROUTE("GET", "", describe, api_state_get, get_meeting, ROUTE_ALWAYS, NULL) \
	ROUTE("DELETE", "", discard, NULL, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("PUT", "/name", set_name, NULL, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("PUT", "/organisers", set_organisers, NULL, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("PUT", "/tellers", set_tellers, NULL, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("PUT", "/draft", save_draft, api_draft_put, put_draft, ROUTE_DRAFT, API_DRAFT_KEYS) \
	ROUTE("PUT", "/files/form", NULL, api_draft_put_form, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("DELETE", "/files/form", NULL, api_draft_remove_form, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("PUT", "/files/logo", decode, api_pictures_put_logo, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("PUT", "/files/photograph", decode, api_pictures_put_photograph, NULL, ROUTE_DRAFT, \
	      NULL) \
	ROUTE("GET", "/pictures/", NULL, api_pictures_get, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("GET", "/preview", NULL, api_draft_preview, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("PUT", "/files/members", look_up, api_list_upload, NULL, ROUTE_LIST, NULL) \
	ROUTE("GET", "/findings", NULL, api_list_findings, NULL, ROUTE_LIST, NULL) \
	ROUTE("PUT", "/findings", look_up, api_list_decide, NULL, ROUTE_LIST, API_DECISION_KEYS) \
	ROUTE("GET", "/rows", NULL, api_list_rows, NULL, ROUTE_LIST, NULL) \
	ROUTE("POST", "/copy-members", copy_members, NULL, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("GET", "/members", NULL, api_state_search, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("POST", "/orders", give_order, order_post, give_order, ROUTE_ALWAYS, API_ORDER_KEYS) \
	ROUTE("GET", "/downloads/", NULL, api_files_get, get_file, ROUTE_ALWAYS, NULL) \
	ROUTE("GET", "/cards/", NULL, NULL, get_card, ROUTE_ALWAYS, NULL) \
	ROUTE("GET", "/missing", NULL, NULL, get_missing, ROUTE_ALWAYS, NULL) \
	ROUTE("GET", "/nominations", NULL, overview_get, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("GET", "/nominations/", NULL, overview_get_pictures, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("MEMBER", "", NULL, visit_get, NULL, ROUTE_ALWAYS, NULL) \
	ROUTE("MEMBER", "/action", NULL, standing_act, NULL, ROUTE_DRAFT, API_NOMINATION_KEYS) \
	ROUTE("MEMBER", "/allow", NULL, standing_allow_photograph, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("MEMBER", "/encode", NULL, standing_encode_photograph, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("MEMBER", "/store", NULL, standing_store_photograph, NULL, ROUTE_DRAFT, NULL) \
	ROUTE("CREATE", "", NULL, api_copy_create, create, ROUTE_DRAFT, NULL) \
	ROUTE("EXPORT", "", NULL, api_copy_export, export, ROUTE_ALWAYS, NULL) \
	ROUTE("IMPORT", "/members", NULL, api_copy_import, NULL, ROUTE_LIST, NULL) \
	ROUTE("IMPORT", "/run-offs", NULL, run_off_hold_update, NULL, ROUTE_ALWAYS, NULL)

bool route_table_is_match(const char *pattern, const char *path);
/* Returns the index of a request's row in ELECTION_ROUTES, or -1. */
int route_table_find(const char *method, const char *path);

#endif
