/*
 * files.h: the names of a meeting's files. Later releases continue stored meetings, so the names
 * must not change. layout.h has the files of each round's election.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_FILES_H
#define KALPIS_HOST_MEETING_LOGIC_FILES_H

/* In the meeting's folder. The process that runs the meeting writes them. */
#define MEETING_CODES              "codes"               /* one voting code for each card */
#define MEETING_RESERVE_CODES      "reserve-codes"       /* the codes of all reserve cards */
#define MEETING_BLOCKED_CODES      "codes-blocked"       /* random codes for absent members */
#define MEETING_LOCK               "lock"                /* locked while that process runs */
#define MEETING_ROUND              "round-%u"            /* a folder: one secret ballot */
#define MEETING_PLACEHOLDER        "waiting-%u"          /* a folder: a placeholder election */

/* In a round's folder, written while the round opens. */
#define MEETING_KIOSK              "machine"             /* a folder: the kiosk's keys */
#define MEETING_KIOSK_PUBLIC_KEY   "machine/kiosk.pub"   /* what the officer admits */
#define MEETING_KIOSK_TX           "machine.tx"          /* that admission */
#define MEETING_KIOSK_SETTINGS     "machine.ini"         /* the kiosk's configuration */
#define MEETING_KIOSK_INPUT        "keys"                /* what a made-up member types */
#define MEETING_GATEWAY_KEY        "gateway/gateway.key" /* the gateway's signing key */
#define MEETING_GATEWAY_PUBLIC_KEY "gateway/gateway.pub" /* what the officer admits */
#define MEETING_GATEWAY_TX         "gateway.tx"          /* that admission */
#define MEETING_TURNOUT            "turnout"             /* later: the last known turnout */
#define MEETING_FETCHED            "fetched.json"        /* the manifest, from the public address */

/* Documents for people (documents.c). */
#define MEETING_SIGN_IN            "sign-in.pdf"         /* the sign-in sheet */
#define MEETING_TAKE_HOME          "take-home.pdf"       /* all results on one page */
#define MEETING_VOTE_SHEET         "vote-%u.pdf"         /* a round's result sheet */
#define MEETING_VOTE_ARCHIVE       "vote-%u.kalpis"      /* a round's archive */

#endif
