/*
 * chair.h: how a meeting's logic talks to the chair, without knowing whether the chair uses a
 * terminal or a browser.
 *
 * A view collects data, such as a question or the figures of a show of hands, and passes the
 * complete value to the logic.  The logic validates it, refuses with chair_refuse, and uses
 * chair_ask for decisions that arise during an operation.  A process has one view.
 *
 * An operation that is refused, or that the chair does not confirm, returns ST_AGAIN, and the
 * meeting continues. A refusal's reason is in the fault, which the view passes to chair_explain.
 * The terminal answers a mistyped command with a usage hint instead, and leaves the fault empty.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_CHAIR_H
#define KALPIS_HOST_MEETING_LOGIC_CHAIR_H

#include "common/desk/talk.h"

#include <stdbool.h>
#include <stdint.h>

struct meeting;

/* The chair's possible answers. CHAIR_NAME + i selects chair_choices.name[i]. */
enum { CHAIR_YES, CHAIR_NO, CHAIR_LATER, CHAIR_LOT, CHAIR_VOTE, CHAIR_NOT_PEOPLE, CHAIR_NAME };
enum { CHAIR_NAMES = 32 - CHAIR_NAME, CHAIR_YES_OR_NO = 1 << CHAIR_YES | 1 << CHAIR_NO };

/* The questions for the chair. The answers are CHAIR_YES and CHAIR_NO unless a comment names
 * others. `subject`, `number` and `name` are fields of struct chair_choices. */
enum chair_question {
	ASK_TOO_FEW,        /* Vote although there are too few for the quorum, or for secrecy? */
	ASK_CLOSE_EARLY,    /* Close the vote although some members have not voted? */
	ASK_CANCEL_UNUSED,  /* Cancel a vote in which nobody has voted? */
	ASK_COUNT,          /* Voting has ended: count?  NO, if it is offered, cancels. */
	ASK_WITHOUT_DEVICE, /* Count without a laptop or gateway that has not reported? */
	ASK_HANDS_RIGHT,    /* Are the figures of the show of hands right? */
	ASK_RUNOFF,         /* Put the run-off on the agenda?  LOT may be offered instead.  `number`
	                       * seats are already filled. */
	ASK_DRAWN,          /* Which name was drawn by lot? */
	ASK_ACCEPTANCE,     /* Do `subject` accept the election in question `number`?  Also LATER
	                       * and NOT_PEOPLE. */
	ASK_WHO_DECLINES,   /* Who declines? A name, or NO for nobody. */
	ASK_SUCCESSOR,      /* Fill `number` seats? YES: with `subject`; VOTE: by a new vote; NO:
	                       * the declined one stays empty. */
	ASK_REPLACE_CARD,   /* Cancel card `number`, which belongs to `subject`? */
	ASK_NAMESAKE,       /* Add a member although the list has a similar name? */
	ASK_CARDS_OUT,      /* Does everybody have a card?  Only YES. */
	ASK_END_MEETING,    /* End the meeting and delete the codes? */
	/* With trustees on their phones: */
	ASK_SCANNED,         /* Has the trustee name[0] scanned the link `subject`? */
	ASK_KEEP_WAITING,    /* Go on waiting for the phones?  A name shows that trustee's link. */
	ASK_MISSING_TRUSTEE, /* The trustee without whom the count starts again, or NO for nobody. */
	ASK_ABANDON          /* Give up the vote without the trustees' agreement? */
};

struct chair_choices {
	uint32_t allowed;                 /* bit n: answer n may be given */
	const char *name[CHAIR_NAMES];
	const char *subject;
	unsigned int number;
};

/* The functions that a user interface provides. They receive translated texts, and set *fault when
 * they fail. */
struct chair_view {
	/* Shows a message. An empty text separates paragraphs. */
	void (*say)(enum talk_sign sign, const char *text);
	/* Shows a path or a command, without wrapping it. */
	void (*show_verbatim)(const char *text);
	/* Shows one bar of a chart; the longest bar has 1000 permille. */
	void (*show_bar)(const char *label, unsigned int permille, const char *figure);
	/* Offers the file with the voting cards for the chair to print. */
	void (*show_cards)(const char *path);
	/* Blocks until the chair answers.  ST_DENIED: the chair left without an answer. */
	enum status (*ask)(unsigned int *answer, enum chair_question id, const struct chair_choices *c,
	                   struct fault *fault);
	/* Asks the trustees for the secret words of each meeting key that is locked. ST_AGAIN: a
	 * trustee did not give them. */
	enum status (*unlock_keys)(struct meeting *h, struct fault *fault);
	/* Optional: signals that the operation was accepted and will take a while. */
	void (*begin_wait)(void);
	/* Has the chair asked to abandon the vote? It is called during every wait, with the time since
	 * anything happened, and stays true until the view has dealt with the request. */
	bool (*wants_to_abandon)(uint64_t waited_ms);
	/* Becomes readable when the chair wants to interrupt a wait. */
	int descriptor;
};

/* Selects this process's view; call it first. The view is not copied. */
void chair_use(const struct chair_view *view);
const struct chair_view *chair_view(void);

/* Shows the chair a message, after translating the format. */
__attribute__((format(printf, 2, 3)))
void chair_say(enum talk_sign sign, const char *format, ...);
/* Puts the translated reason for a refusal into *fault, and returns ST_AGAIN. It shows nothing. */
__attribute__((format(printf, 2, 3)))
MUST_USE enum status chair_refuse(struct fault *fault, const char *format, ...);
/* Refuses a text that is empty, has more than max bytes, or cannot be shown. */
MUST_USE enum status chair_check_text(const char *text, size_t max, struct fault *fault);
/* If st is ST_AGAIN, shows the reason in *fault, if any, and clears it. Returns st. */
enum status chair_explain(enum status st, struct fault *fault);
void chair_gap(void);   /* separates paragraphs */
/* Announces a step that takes a while.  The text is already translated. */
void chair_wait(const char *text);
/* Reports a failure after which the meeting continues. */
void chair_report(const struct fault *fault);

/* Asks the chair a question. On success *answer is one of choices->allowed. */
MUST_USE enum status chair_ask(unsigned int *answer, enum chair_question id,
                               const struct chair_choices *choices, struct fault *fault);
/* These ask a yes-or-no question, with or without details. ST_OK: yes. ST_AGAIN: no. */
MUST_USE enum status chair_confirm_with(enum chair_question id, const struct chair_choices *choices,
                                        struct fault *fault);
MUST_USE enum status chair_confirm(enum chair_question id, struct fault *fault);

/* meeting_is_word accepts `word` in English or in the meeting's language. meeting_is_yes and
 * meeting_is_no also accept the German, French and Spanish words, and their first letters. */
bool meeting_is_word(const char *line, const char *word);
bool meeting_is_yes(const char *line);
bool meeting_is_no(const char *line);

/* Replaces each character that no installed font has with "?". */
void meeting_make_printable(char *text);
bool meeting_has_font(const char *text);
/* Warns the chair if the text has a character that no installed font can print. */
void meeting_check_font(const char *text);

#endif
