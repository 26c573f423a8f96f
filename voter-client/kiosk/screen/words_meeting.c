/*
 * words_meeting.c: the wording of a kiosk at a meeting, which has a chair and no poll workers.
 *
 * A meeting runs on one computer, whose operator could see the votes, so the kiosk does not promise
 * secrecy there.  It has no printer, and its cards have no fingerprint, so the sentences about
 * those never appear.
 */
#include "voter-client/kiosk/screen/screen_impl.h"

static const struct rewording SENTENCES[] = {
	{ "Your ballot is in the public record, in sealed form.",
	  WORDS("Your ballot is encrypted and recorded.") },
	{ "This card has already been used. It can be used only once.",
	  WORDS("This card has already been used for this vote.") },
	{ "If that was not you, tell a poll worker now.",
	  WORDS("If that was not you, tell the chair now.") },
	{ "This code is not for this election. Ask a poll worker.",
	  WORDS("This card cannot take part in this vote. Ask the chair.") },
	{ "This card is no longer valid. Please ask a poll worker.",
	  WORDS("This card cannot take part in this vote. Ask the chair.") },
	{ "Raise your hand, and show this screen to a poll worker.",
	  WORDS("Raise your hand, and show this screen to the chair.") },
	{ "Call a poll worker", WORDS("Ask for help") },
	{ "Please call a poll worker", WORDS("Please tell the chair") },
	{ "Please call a poll worker.", WORDS("Please tell the chair.") },
	{ "A poll worker will come to you. Your choices stay hidden.",
	  WORDS("Somebody will come to help you. Your choices stay hidden.") },
	{ "A poll worker will come to you.", WORDS("Somebody will come to help you.") },
	{ "Press any key to see your ballot's number again. If you do not answer, we will call a poll "
	  "worker.",
	  WORDS("Press any key to see your ballot's number again.") },
	{ "If not, we will call a poll worker.", WORDS("Press any key to continue.") },
	{ "Write the number down and tell a poll worker now.",
	  WORDS("Write the number down and tell the chair now.") },
	{ "Keep the number and tell a poll worker now. You locked your ballot in time, so it can still "
	  "count.",
	  WORDS("Write the number down and tell the chair now.") },
	{ "This machine has stored your ballot, and will send it as soon as it can. Keep the "
	  "number.\n\nIf you have not voted here, tell a poll worker now.",
	  WORDS("If that was not you, tell the chair now.") },
	{ "The election's servers have not confirmed your ballot yet. This machine has stored it, and "
	  "keeps sending it.\n\nKeep the number.",
	  WORDS("This machine will send your ballot as soon as it can. Write the number down and tell "
	        "the chair now.") },
	{ "Your choices were deleted. If you arrived in time, tell a poll worker now.",
	  WORDS("Please tell the chair.") },
	{ "You have not voted. Tell a poll worker.", WORDS("Please tell the chair.") },
	{ "It is not known yet whether your vote is recorded. Tell a poll worker now.",
	  WORDS("It is not known yet whether your vote is recorded.") },
	{ "This machine is not registered for the election. Poll worker: tell the election officer its "
	  "number.",
	  WORDS("Please tell the chair.") },
	{ "This machine cannot reach the election's servers. Please use another one. Poll worker: "
	  "check the network cable, and that this machine is registered.",
	  WORDS("This machine cannot send votes at the moment. Please tell the chair.") },
	{ "This machine has a fault. Please use another one. Poll worker: restart it. If that does not "
	  "help, call the technician.",
	  WORDS("This machine cannot send votes at the moment. Please tell the chair.") },
};

void words_meeting(struct screen *out)
{
	screen_reword(out, SENTENCES, sizeof(SENTENCES) / sizeof(SENTENCES[0]));
}
