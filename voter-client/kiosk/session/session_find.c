/*
 * session_find.c: searches a long list of options by initial letter (session.h).
 *
 * The order of family and given names varies between countries, so every word of a name is
 * searched.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "common/text/text.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

enum { FIND_LEAST = 12 };   /* shorter lists need no search */

static const char *name_of(const struct session *s, uint16_t option)
{
	return votes_contest(s, s->place)->options[option].name.in[s->set.language];
}

/* Returns the next word at *at, sets its length and advances *at.  NULL at the end. */
static const char *next_word(const char **at, size_t *len)
{
	const char *word = *at + strspn(*at, " -");

	*len = strcspn(word, " -");
	*at = word + *len;
	return *len == 0 ? NULL : word;
}

bool session_has_letter(const struct session *s, uint16_t option, uint32_t letter)
{
	const char *at = name_of(s, option), *word;
	size_t len;

	while ((word = next_word(&at, &len)) != NULL)
		if (text_initial(word, len) == letter)
			return true;
	return false;
}

/* Inserts a letter into a sorted set.  Returns false if the set is full. */
static bool add(uint32_t *out, size_t *len, uint32_t letter)
{
	size_t i = 0;

	while (i < *len && out[i] < letter)
		i++;
	if (letter == 0 || (i < *len && out[i] == letter))
		return true;
	if (*len == SESSION_LETTERS_MAX)
		return false;
	memmove(out + i + 1, out + i, (*len - i) * sizeof(*out));
	out[i] = letter;
	++*len;
	return true;
}

size_t session_letters(const struct session *s, uint32_t out[static SESSION_LETTERS_MAX])
{
	const struct manifest_contest *c = votes_contest(s, s->place);
	size_t letters = 0;

	if (manifest_named(c) < FIND_LEAST)   /* options, without placeholders */
		return 0;
	for (uint16_t i = 0; i < manifest_named(c); i++) {
		const char *at = name_of(s, i), *word;
		size_t len;

		while ((word = next_word(&at, &len)) != NULL)
			if (!add(out, &letters, text_initial(word, len)))
				return 0;
	}
	return letters;
}

/* --- jumping to a result ---------------------------------------------------------------------- */

/* Options come first in the menu, so an option's position is its menu index. */
void session_go_to_name(struct session *s, uint32_t option)
{
	session_overlay(s, OVER_NONE);   /* over: the overlay */
	session_set_focus(s, votes_position(s, s->place, (uint16_t)option), false);
}

void session_go_to_letter(struct session *s)
{
	uint16_t options = manifest_named(votes_contest(s, s->place)), found = 0, last = 0;

	for (uint16_t i = 0; i < options; i++)
		if (session_has_letter(s, i, s->letter)) {
			last = i;
			found++;
		}
	if (found == 1)
		session_go_to_name(s, last);
	else if (found > 1)
		session_overlay(s, OVER_FOUND);
}

void session_look_for_letter(struct session *s, uint32_t c)
{
	struct menu m;

	session_menu(s, &m);
	if (c >= 'a' && c <= 'z')
		c = c - 'a' + 'A';
	for (uint16_t i = 0; i < m.len; i++)
		if (m.item[i].kind == MENU_KEY && m.item[i].slot == c) {
			session_set_focus(s, i, false);
			session_go_to_letter(s);
			return;
		}
}
