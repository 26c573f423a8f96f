/*
 * frame.h: how a dialogue reaches the full screen of `kalpis join`.
 *
 * One process, the window (tally-server/join/screen/window.h), owns the terminal.  The others have
 * a packet socket to it as their standard input, output and error.  They send records, and the
 * window answers their questions.  Whatever else they print becomes part of the page.  A
 * program that sends no records asks by printing a line that ends in " > " and has no line feed.
 * It then reads a line, or nothing after Escape.
 *
 * Invariant: what is typed at a hidden prompt goes from the terminal to the process that asked.
 */
#ifndef KALPIS_PROMPT_FRAME_H
#define KALPIS_PROMPT_FRAME_H

#include "common/prompt/question.h"

enum frame_kind {
	FRAME_PRINTED, /* not a record: text[0] was printed */
	FRAME_PAGE,    /* text: the title; style: 1 if its lines stay after they have been answered */
	FRAME_NAME,    /* text: the name of an election that is being set up */
	FRAME_CLEAR,
	FRAME_LINE,     /* style: a talk_sign; number: the indent */
	FRAME_SECRET,   /* new secret words, to write down */
	FRAME_CODE,     /* text: an address, to show as a QR code beside the page */
	FRAME_ITEM,     /* text: label, value, and the answer that chooses it; style: 1 if movable */
	FRAME_DETAIL,   /* a line that belongs to the last item */
	FRAME_ASK,      /* text: question, preset; style: form and FRAME_ flags; number: current */
	FRAME_ANSWERED, /* the question needs no answer any more */
	FRAME_ECHO,     /* text: what a hidden field shows; number: rows to scroll */
	FRAME_LEND,
	FRAME_RETURN,
	FRAME_VIEW /* this and higher numbers describe the election (screen/display.h) */
};

enum {
	FRAME_FORM = 0xff,
	FRAME_HAS_BACK = 0x100,
	FRAME_CONTINUES_LIST = 0x200,
	FRAME_CONFIRMS_PAGE = 0x400,
	FRAME_HAS_EARLIER = 0x800 /* REPLY_LEAVE leads to an earlier question */
};
enum { FRAME_TEXTS = 3, FRAME_PACKET_BYTES = 1 << 16 };

struct frame_record {
	enum frame_kind kind;
	int style, number;
	const char *text[FRAME_TEXTS]; /* NULL is sent as "" */
	uint32_t serial;               /* of a question, which its reply repeats */
};

enum frame_reply_kind {
	REPLY_ANSWER, /* or: the keyboard or the terminal is yours */
	REPLY_UP,     /* an answer in a form, with the direction in which to go on */
	REPLY_DOWN,
	REPLY_LEAVE, /* Escape, at a question without Back or in a form */
	REPLY_TYPING /* text: not empty while a command is half typed */
};

struct frame_reply {
	uint32_t serial;
	enum frame_reply_kind kind;
	char text[TALK_LINE];
};

/* Makes `fd` the standard streams of this process and its children. */
void frame_attach(int fd);
/* Does standard output lead to a window? */
bool frame_is_open(void);
/* A record that is too long ends the process, because nobody may sign what was cut short. */
void frame_send(const struct frame_record *r);
void frame_signal(enum frame_kind kind);
/* For the window.  *out points into the packet, which needs room for one more byte. */
void frame_decode(struct frame_record *out, char *packet, size_t len);

/* Sets FRAME_HAS_EARLIER for the following questions, and returns whether it was set. */
bool frame_set_earlier_question(bool exists);
/* Shows a question, and does not wait.  Standard input becomes readable with the reply. */
void frame_pose(const struct question *q);
/* Reads one reply.  Returns false if the window has gone, or a signal has arrived. */
bool frame_receive(struct frame_reply *out);
MUST_USE enum status frame_ask(char answer[static TALK_LINE], const struct question *q);
/* Like passphrase_ask_echo.  Escape counts as an empty answer. */
MUST_USE enum status frame_ask_hidden(struct passphrase *out, const char *prompt,
                                      passphrase_echo *echo);
/* How the last question ended. */
enum frame_reply_kind frame_last_reply(void);
bool frame_was_left(void);

/* Until frame_return_terminal or the end of this process, the standard streams are the terminal
 * again.  Without a window, these only flush the output. */
void frame_take_terminal(void);
void frame_return_terminal(void);

#endif
