/*
 * votes.h: the voter's choices in each contest, and the operations that change them.
 *
 * `place` is always a contest's index in the voter's ballot style.
 */
#ifndef KALPIS_SESSION_VOTES_H
#define KALPIS_SESSION_VOTES_H

#include "voter-client/kiosk/session/session.h"


enum votes_state {
	VOTES_FULL,        /* the maximum is reached */
	VOTES_SOME,        /* valid, and more could be chosen */
	VOTES_NONE,        /* nothing chosen, which is allowed */
	VOTES_BLANK,       /* left blank by the voter */
	VOTES_TO_BLANK,    /* nothing chosen: will count as blank */
	VOTES_TOO_FEW      /* below the minimum, so the ballot cannot be locked */
};

/* Whether the voter gives points (votes_in_points), or distinct ranks from 1 (votes_in_order). A
 * ranking with ties is entered as points. */
bool votes_in_points(const struct manifest_contest *c);
bool votes_in_order(const struct manifest_contest *c);
/* The most choices or points allowed for one option, and for the whole contest. Unnamed placeholder
 * options do not count. */
uint32_t votes_each_max(const struct manifest_contest *c);
uint32_t votes_max(const struct manifest_contest *c);

uint16_t votes_places(const struct session *s);   /* the number of contests on the ballot */
const struct manifest_contest *votes_contest(const struct session *s, uint16_t place);
/* Convert between display positions, from 0, and options.  They differ if the order is rotated. */
uint16_t votes_option_at(const struct session *s, uint16_t place, uint16_t position);
uint16_t votes_position(const struct session *s, uint16_t place, uint16_t option);
/* The contest's first index in s->value, which holds the blank flag if the contest has one. */
size_t votes_blank_slot(const struct session *s, uint16_t place);
/* The contest's selections as an audit revealed them, in the form of votes_encrypted. */
const uint32_t *votes_opened(const struct session *s, uint16_t place);
/* 1 if the option is chosen, or its points, or its rank; otherwise 0. */
uint32_t votes_of(const struct session *s, uint16_t place, uint16_t option);
/* The option with this rank, which must be in use. */
uint16_t votes_at(const struct session *s, uint16_t place, uint32_t rank);
bool votes_is_blank(const struct session *s, uint16_t place);
/* The number of choices made, or of points given, in the contest. */
uint32_t votes_total(const struct session *s, uint16_t place);
enum votes_state votes_state(const struct session *s, uint16_t place);
/* Writes the values to encrypt, starting with the blank flag if there is one, and returns their
 * number.  out needs room for LIMIT_CHOICES + 1. */
size_t votes_encrypted(const struct session *s, uint16_t place, uint32_t *out);
/* The first contest that prevents locking, or votes_places if there is none. */
uint16_t votes_first_bad(const struct session *s);

/* The voter's actions.  Each returns NOTICE_NONE, or changes nothing and returns the reason. */
enum session_notice votes_toggle(struct session *s, uint16_t place, uint16_t option,
                                 uint32_t *number);
enum session_notice votes_raise(struct session *s, uint16_t place, uint16_t option,
                                uint32_t *number);   /* *number: the limit that the notice quotes */
/* NOTICE_NO_POINTS if the option has no points. */
enum session_notice votes_lower(struct session *s, uint16_t place, uint16_t option);
/* Decodes a ranked contest's encrypted values into each option's rank, from 1, or 0 for unranked.
 * A tampered kiosk could give options the same rank. */
void votes_places_of(uint8_t out[static LIMIT_OPTIONS], const struct manifest_contest *c,
                     const uint32_t *value);
/* Moves an option one rank up or down. */
enum session_notice votes_move(struct session *s, uint16_t place, uint16_t option, bool is_down);
/* Sets an option's points. */
enum session_notice votes_set(struct session *s, uint16_t place, uint16_t option, uint32_t points,
                              uint32_t *number);
enum session_notice votes_toggle_blank(struct session *s, uint16_t place);
/* Sets the whole contest at once.  `values` has the blank flag, if there is one, and then the
 * options. */
enum session_notice votes_answer(struct session *s, uint16_t place, const uint32_t *values,
                                 size_t values_len, uint32_t *number);

#endif
