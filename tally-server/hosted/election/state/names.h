/*
 * names.h: the names of an election's or a meeting's files. files.c says what happens to each.
 *
 * Names are relative to the working folder unless noted. "time" marks a file that holds minutes
 * since 1970 (dir_mark). Later releases continue stored elections, so no name may change.
 */
#ifndef KALPIS_HOST_STATE_NAMES_H
#define KALPIS_HOST_STATE_NAMES_H

/* Paths from the home folder. */
#define IN_WORK(name)   (LAYOUT_WORK "/" name)
#define IN_PUBLIC(name) (LAYOUT_PUBLIC "/" name)

/* Subfolders of the home folder; see struct election_dir. */
#define LAYOUT_WORK         "private"        /* an online election's working folder */
#define LAYOUT_PUBLIC       "public"         /* the host writes it, and the gateway serves it */
#define LAYOUT_INBOX        "inbox"          /* the gateway writes it */
#define LAYOUT_GATEWAY      "gateway"        /* the host writes it; also in `work`, for the keys */
#define LAYOUT_GATEWAY_DATA "gateway-data"   /* the gateway's spool */
#define LAYOUT_STATUS       "status"         /* the service's status pages */
#define LAYOUT_RESULT       "result"         /* voter-observer's result page */
#define LAYOUT_RESULTS      "results"        /* a meeting's result pages */
#define LAYOUT_INDEX        "index.html"     /* the first page in `status` and in `result` */

/* Files that the host writes in election_dir.public. */
#define LAYOUT_PUBLIC_MANIFEST "manifest"       /* a copy of LAYOUT_MANIFEST */
#define LAYOUT_PUBLIC_CHAIN    "chain"          /* a copy of LAYOUT_ARCHIVE */
#define LAYOUT_PUBLIC_STATE    "state"          /* JSON: the phase and the trustees' tasks */
#define LAYOUT_TRUSTEE_PAGE    "trustee.html"   /* the trustees' page */

/* Files that the host writes for the gateway, in election_dir.gateway unless noted. */
#define LAYOUT_GATEWAY_SETTINGS   "gateway.ini"    /* its configuration */
#define LAYOUT_GATEWAY_KEY        "gateway.key"    /* its encrypted signing key */
#define LAYOUT_GATEWAY_PASSPHRASE "passphrase"     /* opens that key */
#define LAYOUT_GATEWAY_SECRET     "gateway-pass"   /* in `work`: the original of that passphrase */
#define LAYOUT_GATEWAY_LOG        "gateway.log"    /* its output, in the folder in which it runs */

/* Files in the working folder, election_dir.work. */
#define LAYOUT_DEFINITION "definition.json"
#define LAYOUT_MANIFEST   "manifest.json"
#define LAYOUT_GENESIS    "genesis.kalpis"
#define LAYOUT_ARCHIVE    "election.kalpis"   /* the last export of the chain */
#define LAYOUT_PASSPHRASE "pass"              /* opens the keys of nodes and officials */
#define LAYOUT_VOTERS     "voters.txt"
#define LAYOUT_CODES      "codes"             /* codes that the voters already have */
#define LAYOUT_ROLL       "roll"              /* a folder: the voting cards and the roll */
#define LAYOUT_CARDS      "roll/cards"        /* from the registrar: the codes, until handed out */
#define LAYOUT_ISSUED     "roll/issued.txt"   /* from the registrar: which voter has which card */
#define LAYOUT_LOG        "log"               /* the output of child programs */
#define LAYOUT_MINUTES    "minutes.txt"       /* logs steps taken despite a failed check */
#define LAYOUT_AUTOMATIC  "trustee"           /* a folder: the automatic trustees' keys */
#define LAYOUT_KEYS_MADE  "keys-made"         /* marks that nodes and officials have their keys */

/* Only with partner servers (docs/spec/partners.md). */
#define LAYOUT_AUTOMATIC_OFFER LAYOUT_AUTOMATIC "/offer"   /* common/office/auto_offer.h */
#define LAYOUT_NO_NODE    "no-node"           /* the chain is LAYOUT_ARCHIVE, and no node runs */
#define LAYOUT_HEIGHT_MIN "height-min"        /* below this height the node is still recovering */

#define LAYOUT_OFFICER_KEY    "officer.key"
#define LAYOUT_OFFICER_CARD   "officer.card"
#define LAYOUT_REGISTRAR_KEY  "registrar.key"
#define LAYOUT_REGISTRAR_CARD "registrar.card"

#define LAYOUT_PROPOSAL    "proposal"         /* the pending proposal; copied to `public` */
#define LAYOUT_PROPOSED    "proposed"         /* the time when that proposal was made */
#define LAYOUT_PROPOSAL_TX "proposal.tx"      /* the proposal combined with its approvals */
#define LAYOUT_PROPOSAL_ASKED "proposal.asked"   /* `mixers`: the members known to be present */

/* Written by the conductor, in the working folder unless noted. */
#define STATE_EMBARGO "embargo"   /* time: when it ends; written by the console */
#define STATE_HELD_RESULT "held-result"   /* a folder: the service's unpublished result page */
#define STATE_ENDED "ended.kalpis"   /* the first export after the end of voting */
#define STATE_TRUSTEE_CHAIN "trustee-chain"   /* in `public`; the gateway asks for a token */
#define COUNT_GUARD_ASKED "count-unconfirmed"   /* in `work`: the question's ID */
#define COUNT_GUARD_ANSWER COUNT_GUARD_ASKED "-%u"   /* in `work`: a trustee's last answer */
#define LAYOUT_AUTOMATIC_CLOCK LAYOUT_AUTOMATIC "/clock"
#define INVITATION_FILE "invitation-%s"   /* in the public folder: the invitation */
#define INVITATION_CARD "%s.card"   /* in the inbox: the trustee's public-key file */
#define STATE_VERDICT "verdict"   /* with partners: what the automatic trustee printed last */
#define LOCAL_TRUSTEES_STRICT "strict-minimum"   /* 1: trustees run with --strict-minimum */
#define STATE_OFFERED "offered"   /* what `tally-server submit` printed last */
#define STATE_STALLED "stalled"   /* marks that a submission did not become final */
#define STATE_REPAIR "repair"   /* what `tally-server repair` printed last */
#define STATE_UNREPAIRED "repair-failed"   /* the time of that attempt, unless it succeeded */
#define OBJECTION_FILE "objection-%u"   /* the trustee's message */
#define OBJECTION_REQUEST "objection-%u.request"   /* which request was objected to */
#define STATE_COUNT_REQUEST "count-request-%u"   /* time: this trustee is ready to mix */
#define STATE_UPLOAD "paper.tx"   /* a trustee's transaction, copied here to be submitted */
#define ONLINE_GATEWAY_KEYS "gateway/gateway.pub"   /* the gateway's public keys */
#define STATE_GATEWAY_TX "gateway.tx"   /* its admission */

/* Written by the setup. */
#define STATE_ANSWERS     "answers"        /* a folder: one file for each setting */
#define STATE_PORT_ANSWER "answers/port"   /* the first setting that is saved */
#define STATE_TITLE       "title"          /* the election's title */
#define STATE_LANGUAGE    "language"       /* its first language */
#define STATE_MEMBERS     "members"        /* the member list; later commands change it */
#define STATE_LISTED      "listed"         /* the number of members on that list */
#define STATE_VACANT      "vacant"         /* the number of places for members added later */
#define STATE_STARTED     "started"        /* time: the service took over the election */
#define API_LIST "console/list"   /* the member list as it was uploaded */
#define API_LETTERS "console/letters.pdf"   /* codes to print; erased after the download */
#define ONLINE_MESSAGE "message"   /* the organiser's personal message */
#define SETUP_TOUCHED "setup-touched"   /* time: an unfinished setup was last changed */
#define SETUP_BALLOT "ballot"   /* what was typed into that setup */
#define SETUP_FORM "ballot-form"   /* or else its election form */
#define SETUP_INVITED "invited-%u"   /* a trustee's settings from before a replacement */
#define SETUP_PROBE "probe"   /* what curl fetched from the election's own address */
#define STATE_MSMTPRC "msmtprc"   /* earlier releases wrote the mail account here */
#define LETTERS_HELP "letter-help"   /* a phone number or postal address for questions */
#define LETTERS_PAPER_ONLY "paper-only"   /* a JSON array: members whose first letter has no code */
#define STATE_THINGS "things"   /* a hexadecimal mask of the questions that are not about people */
#define STATE_PICTURES "pictures"   /* a folder: the draft's pictures, by hash */
#define STATE_BRAND "brand"
#define STATE_PHOTOGRAPHS "photographs"
#define API_FOLDER "console"   /* a folder: the draft and its uploads */
#define API_DRAFT API_FOLDER "/draft.json"
#define API_FORM API_FOLDER "/form"   /* the uploaded election form */
#define API_FORM_NAME API_FOLDER "/form-name"
#define API_FINDINGS API_FOLDER "/findings.json"   /* the result of parsing that list */
#define API_ROWS API_FOLDER "/rows"   /* its classified rows (api_rows.h) */
#define API_LETTERS_FETCHED API_FOLDER "/letters-fetched"
#define API_READER_LOCK API_FOLDER "/reader.lock"   /* held while a request parses the list */

/* Written by the organiser's commands, for the service to act on. */
#define STATE_ORDERED "ordered"   /* time: a command was given; wakes the service */
#define STATE_REQUEST "wish"   /* "extend", "extend-typing" or "cancel", then time or reason */
#define STATE_EXTEND_UNTIL "extend-until"   /* time: the requested end of voting */
#define STATE_CANCEL_REASON "cancel-reason"   /* the reason that members are told */
#define STATE_ABANDONED "abandoned"   /* time: it was cancelled without a transaction */
#define STATE_REMIND "remind"   /* time: a reminder was requested */
#define STATE_REMIND_SOME "remind-some"   /* 1: automatic reminders skip those who have voted */
#define STATE_REMIND_DIRECT "remind-direct"   /* 1: reminders repeat the voting link */
#define STATE_REMINDER_CODES "reminder-codes"   /* folder: the mailed codes, kept for that */
#define STATE_REMIND_MESSAGE "remind-message"   /* the organiser's text for that reminder */
#define STATE_RUN_OFF_HOLD "run-off-hold" /* time: a run-off postpones the deletion until then */
#define STATE_RUN_OFF_DOUBTS "run-off-doubts" /* a hexadecimal mask: stated.doubted */
#define STATE_DELETE_NOW "delete-now"   /* time: early deletion was requested */
#define STATE_AMENDMENTS "amendments"   /* withdrawals and lots not yet on the chain */
#define STATE_NOTES_DUE "notes-due"   /* time: a note for the report is not on the chain yet */
#define STATE_ORDERS "orders"   /* a folder for orders that need no file of their own name */
#define STATE_ORDER "orders/%s"
#define STATE_CHANGES "changes"   /* a folder: changes to members' cards */
#define STATE_CHANGE "changes/%u"   /* one requested change, by its number */
#define PERSONAL_NON_VOTERS "remind-non-voters"   /* 1: that reminder is only for non-voters */
#define NOTE_FILE "note-%u"   /* a note for the report */
#define NOTE_TX NOTE_FILE ".tx"
#define NOTE_WORDS NOTE_TX ".words"
/* Exists while a removed member may still be on the roll. */
#define STATE_REMOVALS "removals-due"
#define STATE_ENVELOPES "paper-envelopes"   /* a line for each struct paper_envelope */
/* {"counts": "RECEIVED ENTERED SPOILED", "invalid": N, "by": [ADDRESS]}, or {"restored": true} */
#define PILE_CONFIRMED "paper-confirmed.json"

/* Written by the service. */
#define STATE_ENROLLED "enrolled"   /* the number of members on the first roll */
#define STATE_OPENED "opened"   /* time: voting opened */
#define STATE_REMINDED "reminded"   /* time: the last reminder was queued */
#define STATE_VOTED "voted"   /* which members have voted */
#define STATE_CODES_ACCOUNTED "codes-accounted"   /* time: unsent codes were counted after voting */
#define STATE_RESULT_CURRENT "result-current"   /* time: published; remove it to publish again */
#define STATE_TIED "tied"   /* the result has a tie that is not settled */
#define STATE_KEYS_ERASED "keys-erased"   /* time: the server's decryption keys were erased */
#define STATE_OVER "over"   /* time: the result or cancellation was announced */
#define STATE_DELETING "deleting"   /* time: deletion of the personal data began */
#define STATE_STATUS_JSON "status.json"   /* the organiser's status, for programs */
#define STATE_STATUS_TEXT "status.txt"   /* the same, for the terminal */
#define STATE_CHANGES_DONE "changes-done"   /* all changes up to this number are done */
#define STATE_CHANGE_DONE "changes/done-%u"   /* time: this change was done */
#define STATE_CHANGE_RESERVE "changes/reserve-%u"   /* a folder: the cards made for this change */
#define STATE_MEMBER_CARD "changes/card-of-%zu"   /* the fingerprint of a member's newest card */
#define STATE_MEMBER_LETTER "changes/letter-%zu"   /* a member's code that goes by letter */
#define DELIVERY_BOUNCED "changes/bounced-%zu"   /* a member's invitation came back */
#define BOUNCE_INBOX "bounces"   /* a folder: the supervisor's reports of failed mail */
#define BOUNCE_RECORDS "bounced"   /* a folder: the ids that have counted, the pause and retries */
#define STATE_OUTBOX "outbox"   /* a folder: mail that waits to be sent */
#define STATE_QUEUED "queued"   /* a folder: marks that prevent duplicate mail */
#define STATE_REFUSALS "refusals"   /* refused mail that has yet to be reported */
#define STATE_LAST_REFUSAL "last-refusal"   /* the mail server's last reason for a refusal */
/* when the organiser was last told of refused mail */
#define STATE_REFUSALS_TOLD "refusals-reported"
#define STATE_PAUSED_ACCOUNT "paused-account"   /* the version of the account that last failed */
#define QUEUE_FAILED "queued/failed-%s"   /* why this mail was not delivered */
#define QUEUE_CODE_FAILED "queued/failed-code-%zu"   /* the same, for a member's code */
#define QUEUE_SEEN "queued/seen-%zu"   /* somebody may have seen this member's code */
#define THROTTLE_FILE "mail-throttle"   /* recent mail, for the sending limits */
#define STATE_LAST_DEALER "last-dealer"   /* which trustee was last to deal secret shares */
#define STATE_AWAITED "awaited-%u"   /* time: this trustee or server became due to act */
#define STATE_ADDRESS "changes/listed-%zu"   /* a member's address before it was first changed */
#define STATE_LINKS "links"   /* one file for each confirmation link that was mailed */
#define STATE_LINK_SECRET "reminder-secret"   /* the tokens in reminders are derived from it */
#define STATE_RENEWALS "queued/renewals-%zu"   /* how many new links a member has had */
#define STATE_RENEW "renew-"   /* in `public` and `inbox`: the prefix of such a link's digest */
#define STATE_PLACES_TX "places.tx"   /* the last change to places on the roll */
#define TURNOUT_LIST "voted.csv"   /* who voted, for the organiser */
#define CODE_STORE_FOLDER "signin"   /* a folder: the codes of members who sign in */
/* In the work folder, until the opening: GitHub's answers about the usernames of a draft. */
#define SIGN_IN_USERNAMES "signin/usernames"
#define PILE_SECRET "paper-secret"   /* the tellers' secret, in hexadecimal */
#define PILE_FILE "paper-pile.json"   /* each paper's state; only this records spoiled papers */
#define PILE_PUBLIC "tellers-%s"   /* its copy in `public`, by the hash of the tellers' token */
#define STATE_WATCHED "expiry-watched"   /* time: step_expire first saw this election */
#define STATE_ATTACHED "election-with-reports.kalpis"   /* the archive with the reports' texts */
#define STATE_REPORT "%s.words"   /* beside a report's transaction */
#define HOSTED_NODES_OFF "resting"   /* time: the nodes were stopped after the election */
#define PROBLEMS_FILE "problems"   /* the monitor has one too, for each election and the server */

/* Written by backups and restores, the service's or the supervisor's. */
#define STATE_BACKUP_KEY "backup-key.pub"   /* the key for which backups are encrypted */
#define STATE_PACKED "packed"   /* time: the last backup was begun */
#define STATE_BACKED_UP "backed-up"   /* time: the last backup that succeeded */
#define STATE_OPENING_BACKED_UP "opening-backed-up"   /* time: a backup has the opening of voting */
#define STATE_RESTORED "restored"   /* time of a restored backup, until it is reported */
#define STATE_RESTORES "restores"   /* one line for each restore */
#define BACKUP_FILE "kalpis-backup"   /* the encrypted backup of `kalpis online` */
#define BACKUP_TAR "backup.tar"   /* its contents */
#define BACKUP_TIME "kalpis-backup-time"   /* at its destination: STATE_BACKED_UP of that backup */
#define BACKUP_ORDERS "packed-orders"   /* election_files_orders_stamp at the last backup */
#define OFFSITE_KEY "ssh-key"   /* from ssh-keygen: logs in to the backup server */
#define OFFSITE_PUBLIC_KEY "ssh-key.pub"   /* its public half */
#define OFFSITE_KNOWN_HOSTS "known-hosts"   /* from ssh: the backup server's host key */
#define STATE_CHECKSUMS "checksums"   /* a line "SHA-256 NAME" for each fixed file */
#define RESTORE_LOG "restore-log"   /* what each restore has lost */
#define REPLAY_TX "replayed.tx"
#define REPLAY_BALLOTS "replayed-ballots"   /* a folder: ballots for replay_run, numbered from 0 */
#define MOVED_SPOOL "moved-spool"   /* the gateway's spool, for the last backup */
/* For each member who voted in both: the card's fingerprint, and the ballot number that counts. */
#define HISTORIES_DOUBLES "history-doubles"
/* For each order that was given up: its minute, its kind and any member, separated by tabs. */
#define HISTORIES_ORDERS "history-orders"
#define HISTORIES_MERGED "history-merged"   /* the numbers of saved and of invalid ballots */
#define HISTORIES_OVERRULED "history-overruled"   /* time: a stale copy was told to continue */
#define HISTORIES_ANSWERED "history-answered"     /* time: a later answer has changed the warning */
#define HISTORIES_UNCHECKED "history-unchecked"   /* time: the count went ahead without a check */
/* See backup/presence.h and backup/gaps.h. */
#define PRESENCE_FILE "presence"
#define PRESENCE_ENDED "presence-ended"  /* time: only makes the next backup take the record */
#define GAPS_PREFIX "gap-"               /* then the gap's id, a hyphen and one of the next three */
#define GAPS_CONFIRMED "confirmed"       /* the times that a host confirmed; no longer written */
#define GAPS_ANSWER "answer"             /* the times in which no machine took ballots, or "yes" */
#define GAPS_ORDER "order"               /* an enum gap_order */
#define DOUBTS_MISSING "doubt-missing"   /* time: another copy had a ballot that this one lacks */
#define DOUBTS_UNCONFIRMED "doubt-unconfirmed" /* time: a merged copy was in doubt */
#define DOUBTS_GAP "doubt-gap" /* from releases up to 0.9.0: a gap's beginning and end */

/* Written by the operator's commands. */
#define STATE_WAS_STOPPED "was-stopped"   /* time: a stop that interrupted voting was lifted */
#define LOST_TIME_FILE "lost-time"   /* when members could not vote */

/* In the home folder, written by the service unless noted. */
#define STATE_STEP_LOCK    "step.lock"      /* held by whoever changes the working folder */
#define STATE_SERVICE_LOCK "service.lock"   /* held by the service, and touched in each round */
#define STATE_TURNOUT      "turnout"        /* the number of ballots over time */
#define STATE_FINAL        "state.json"     /* the last LAYOUT_PUBLIC_STATE; survives deletion */
#define STATE_RESULT_TITLE "result.title"   /* the title of the published result */
#define STATE_TEST         "test"           /* a folder: the console's test ballots */
#define STATE_TEST_NEXT    "test/next"      /* the working folder that the console prepares */
#define STATE_TEST_CURRENT "test/current"   /* the working folder of the running test */
#define STATE_MEETING_VIEW "chair/view"     /* a meeting's state for the API, once it starts */
#define API_RECORD "election.json"   /* from the console: the started draft, minus personal data */
#define API_RUN_OFF "run-off.json"   /* in a run-off: its link (api/run_off/link.h) */
#define API_RESULT "outcome.json"   /* the result as the console shows it */
/* In an election's folder: 1 if the other copy's files were kept, and that copy's server part. */
#define MERGED_WITH "merged-with"
#define STATE_LOGO "logo.png"
/* A folder in an election's: exists from the exchange until the restore has finished. */
#define PARTS_UNFINISHED "restore-unfinished"

/* With partner servers, in the working folder unless noted. */
#define OFFER_FILE "offer"   /* its presence marks an election with partners */
#define OFFER_WITHDRAWN "withdrawn"   /* this partner's operator has withdrawn */
#define OFFER_RENEW "new-offer"   /* home must start the setup again */
#define PEER_FILE "peer"   /* this server's own document, in the public folder */
#define WANTED_FILE "wanted"   /* in the public folder */
#define WANTED_FOLDER "fetched"   /* in the election's folder */
#define PEER_APPROVED "approved.json"   /* /peer's JSON keys `approved` and `approvals` */
#define PEER_REFUSED "late-refused"   /* /peer's JSON key `refused` */
#define PARTNERS_KEY LAYOUT_AUTOMATIC "/1.key"   /* this server's one trustee key */
#define PARTNERS_SIGNED "server-0/node.key.elections"   /* the elections of the signer's key */
#define PARTNERS_CHAIN "server-0/data"   /* the node's copy of the chain */

/* In a meeting's folder. The process that runs the meeting writes them. */
#define MEETING_CODES              "codes"               /* one voting code for each card */
#define MEETING_RESERVE_CODES      "reserve-codes"       /* the codes of all reserve cards */
#define MEETING_BLOCKED_CODES      "codes-blocked"       /* random codes for absent members */
#define MEETING_LOCK               "lock"                /* locked while that process runs */
#define MEETING_ROUND              "round-%u"            /* a folder: one secret ballot */
#define MEETING_PLACEHOLDER        "waiting-%u"          /* a folder: a placeholder election */
#define MEETING_STATE "evening"   /* the agenda, the members and the outcomes */
/* This file in the meeting's folder holds a line with the open round's fingerprint, which is empty
 * if no round is open, and then the pages. */
#define MEETING_POSTED "projector"
#define WEB_FOLDER "chair"   /* a folder: the console's files */
#define WEB_DRAFT WEB_FOLDER "/draft"   /* the API's MeetingDraft */
#define WEB_ADDRESSES WEB_FOLDER "/addresses"   /* email addresses by card; "": send no mail */
#define WEB_MAILED WEB_FOLDER "/mailed"   /* one mail status character for each card */
#define WEB_PENDING WEB_FOLDER "/pending"   /* the chair's command that is in progress */
#define WEB_FINISHES WEB_FOLDER "/finishes"   /* when the meeting ends if no command comes */
#define WEB_RUNNING WEB_FOLDER "/running"   /* locked by the service */
#define WEB_TOKEN WEB_FOLDER "/token"   /* must accompany each command */
#define WEB_ABANDON WEB_FOLDER "/abandon"   /* from the API: the round to abandon, or 0 */
#define WEB_SOCKET "socket"   /* in WEB_FOLDER: the service's command socket */
#define WEB_DOCUMENTS "papers"   /* cards, sign-in sheet and minutes */

/* In a round's folder, written while the round opens. */
#define MEETING_KIOSK              "machine"             /* a folder: the kiosk's keys */
#define MEETING_KIOSK_PUBLIC_KEY   "machine/kiosk.pub"   /* what the officer admits */
#define MEETING_KIOSK_TX           "machine.tx"          /* that admission */
#define MEETING_KIOSK_SETTINGS     "machine.ini"         /* the kiosk's configuration */
#define MEETING_KIOSK_INPUT        "keys"                /* what a made-up member types */
#define MEETING_GATEWAY_KEY        "gateway/gateway.key" /* the gateway's signing key */
#define MEETING_TURNOUT            "turnout"             /* later: the last known turnout */
#define MEETING_FETCHED            "fetched.json"        /* the manifest, from the public address */

/* Documents for people (documents.c). */
#define MEETING_SIGN_IN            "sign-in.pdf"         /* the sign-in sheet */
#define MEETING_TAKE_HOME          "take-home.pdf"       /* all results on one page */
#define MEETING_VOTE_SHEET         "vote-%u.pdf"         /* a round's result sheet */
#define MEETING_VOTE_ARCHIVE       "vote-%u.kalpis"      /* a round's archive */

/* A draft's nominations (online/nominations/nominations.h, mail/mailer_state.h). */
#define STATE_NOMINATIONS "nominations"   /* a folder */
#define STATE_NOMINATION_RECORD "nominations/record.json"
#define STATE_NOMINATION_SECRET "nominations/secret"   /* members' links derive from it */
#define STATE_NOMINATION_PHOTOGRAPH "nominations/photograph-%u-%s"   /* by entry and hash */
#define STATE_NOMINATION_MAILED "nominations/mailed"   /* when the mailer must run again */
#define STATE_NOMINATION_RESTORED "nominations/restored"   /* times of a backup and its restore */

#endif
