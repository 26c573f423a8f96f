/*
 * state_files.h: the state files of an online election that several modules share. A file that only
 * one module uses is named there, and the conductor's files are in layout.h.
 *
 * Names are relative to the working folder unless noted. "time" marks a file that holds minutes
 * since 1970 (dir_mark). Later releases continue stored elections, so no name may change.
 */
#ifndef KALPIS_HOST_STATE_FILES_H
#define KALPIS_HOST_STATE_FILES_H

/* Written by the setup, at the terminal or in the console. */
#define STATE_ANSWERS     "answers"        /* a folder: one file for each setting */
#define STATE_PORT_ANSWER "answers/port"   /* the first setting that is saved */
#define STATE_AGREED      "agreed"         /* time: the organiser agreed to trust the operator */
#define STATE_TITLE       "title"          /* the election's title */
#define STATE_LANGUAGE    "language"       /* its first language */
#define STATE_MEMBERS     "members"        /* the member list; later commands change it */
#define STATE_LISTED      "listed"         /* the number of members on that list */
#define STATE_VACANT      "vacant"         /* the number of places for members added later */
#define STATE_STARTED     "started"        /* time: the service took over the election */
#define STATE_REOPENED    "reopened"       /* time: the election went back to the setup */
#define STATE_UPLOADED_LIST "console/list"   /* the member list as it was uploaded */
#define STATE_LETTERS "console/letters.pdf"   /* codes to print; erased after the download */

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
#define STATE_CLOSE_NOW "close-now"   /* time: a rehearsal was told to close */
#define STATE_DELETE_NOW "delete-now"   /* time: early deletion was requested */
#define STATE_AMENDMENTS "amendments"   /* withdrawals and lots not yet on the chain */
#define STATE_NOTES_DUE "notes-due"   /* time: a note for the report is not on the chain yet */
#define STATE_ORDERS "orders"   /* a folder for orders that need no file of their own name */
#define STATE_ORDER "orders/%s"
#define STATE_CHANGES "changes"   /* a folder: changes to members' cards */
#define STATE_CHANGE "changes/%u"   /* one requested change, by its number */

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
#define STATE_OUTBOX "outbox"   /* a folder: mail that waits to be sent */
#define STATE_QUEUED "queued"   /* a folder: marks that prevent duplicate mail */
#define STATE_REFUSALS "refusals"   /* refused mail that has yet to be reported */
#define STATE_LAST_REFUSAL "last-refusal"   /* the mail server's last reason for a refusal */

/* Written by backups and restores, the service's or the supervisor's. */
#define STATE_BACKUP_KEY "backup-key.pub"   /* the key for which backups are encrypted */
#define STATE_PACKED "packed"   /* time: the last backup was begun */
#define STATE_BACKED_UP "backed-up"   /* time: the last backup that succeeded */
#define STATE_OPENING_BACKED_UP "opening-backed-up"   /* time: a backup has the opening of voting */
#define STATE_RESTORED "restored"   /* time of a restored backup, until it is reported */
#define STATE_RESTORES "restores"   /* one line for each restore */

/* Written by the operator's commands. */
#define STATE_WAS_STOPPED "was-stopped"   /* time: a stop that interrupted voting was lifted */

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
#define API_RESULT "outcome.json"   /* the result as the console shows it */

#endif
