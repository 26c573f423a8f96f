/*
 * api_request.h: what the supervisor and `kalpis-host api --home FOLDER --hosted SETTINGS` say to
 * each other.  SETTINGS (hosted.h) has the election's origin, and must exist for a draft too.
 *
 * The supervisor has checked the token, the ownership, the size of the body and If-Match.  It
 * writes one envelope (common/http/envelope.h) to standard input, and reads one from standard
 * output.  The process is confined to FOLDER, and must answer within REQUEST_SECONDS.  The
 * supervisor runs one change of an election at a time, but any number of reads.
 *
 * The head of a request:
 *
 *	method      GET, POST, PUT or DELETE, or one of the supervisor's own, below
 *	path        what follows /elections/N: "", "/draft", "/files/members"
 *	query       an object of strings
 *	kind        "election" or "meeting"
 *	organiser   the caller's address; "" if the supervisor asks for itself
 *	role        the caller's: "organiser" or "teller"
 *	language    of the sentences in the response: "en", "de", "fr" or "es"
 *	operator    who runs the server
 *	members_max the operator's limit
 *
 * The head of a response:
 *
 *	status      of HTTP.  After 4xx nothing may have changed, because the revision stays.
 *	type        the body's media type; "" if there is none
 *	filename    optional: the body is a download
 *	facts       with every 2xx response to a change, to CREATE and to GET "":
 *	  summary     the keys of the API's Summary from `title` on, which the supervisor stores
 *	  service     "never": a draft, or nothing is left to do;
 *	              "always": it must run, with its gateway;
 *	              "daily": it runs once a day and after each change, and needs no gateway
 *	  keeps_ports optional: the nodes have stopped but may be needed again, as after a tie
 *
 * A phase other than "draft" means that the election has started, which fixes its name for good.
 * Before the orders `start` and `test` the supervisor checks its quotas and leases the ports.  It
 * asks GET "" whenever the service has ended.
 *
 * The supervisor adds the keys of Summary before `title` to every JSON body that has a `phase`.  It
 * answers /name, /organisers and DELETE "" itself.  Its own methods, which no client can send:
 *
 *	MEMBER PATH        a request under /nomination; the query has its link's `person`.  The
 *	                   response needs no facts.  With `changes_draft`, the revision grows.
 *	                   A photograph takes three requests: "/allow" has no body, "/encode" turns
 *	                   the upload into the body of "/store", and only that holds the draft's lock.
 *	CREATE ""          the folder is new.  The body is empty, or what EXPORT gave.  Returns the
 *	                   Election.
 *	EXPORT ""          returns, in any format, what a copy needs; the query may have `run_off`
 *	IMPORT "/members"  takes only the member list from what EXPORT gave.  Returns the Findings.
 *	IMPORT "/run-offs" the head's `lookup` lists them.  Returns the Election.
 */
#ifndef KALPIS_HOST_API_REQUEST_H
#define KALPIS_HOST_API_REQUEST_H

#include "common/http/envelope.h"

enum { REQUEST_SECONDS = 150, REQUEST_BODY_BYTES = 64 << 20 };

#endif
