/*
 * session_set.c: changes the voter's display and audio settings (session.h).
 *
 * Invariant: no setting changes a choice, the focus or typed text.
 */
#include "voter-client/kiosk/session/session_impl.h"

static void cycle(uint8_t *setting, unsigned int count, bool is_supported)
{
	if (is_supported)
		*setting = (uint8_t)((*setting + 1u) % count);
}

static void raise(uint8_t *setting, unsigned int count)
{
	if (*setting + 1u < count)
		++*setting;
}

static void lower(uint8_t *setting)
{
	if (*setting > 0)
		--*setting;
}

static bool change_audio(struct session *s, enum session_command command)
{
	struct session_settings *set = &s->set;

	if (command == CMD_VOICE) {
		set->speaks = !set->speaks;
		set->is_hidden = set->is_hidden && set->speaks; /* a blank screen requires audio */
	} else if (command == CMD_HIDE) {
		set->is_hidden = !set->is_hidden && set->speaks;
	} else if (command == CMD_SLOWER || command == CMD_QUIETER) {
		lower(command == CMD_SLOWER ? &set->speed : &set->volume);
	} else if (command == CMD_FASTER) {
		raise(&set->speed, SETTING_SPEEDS);
	} else if (command == CMD_LOUDER) {
		raise(&set->volume, SETTING_VOLUMES);
	} else if (command == CMD_MUTE) { /* if audio is off, the same key turns it on */
		set->is_muted = set->speaks && !set->is_muted;
		set->speaks = true;
		set->is_hidden = set->is_hidden && !set->is_muted;
	} else if (command == CMD_PAUSE) {
		set->is_paused = !set->is_paused;
	} else if (command == CMD_REPEAT) {
		s->repeats++;
	} else if (command == CMD_SPELL) {
		s->spells++;
	} else {
		return false;
	}
	return true;
}

bool session_change_setting(struct session *s, enum session_command command)
{
	if (command == CMD_LANGUAGE)
		s->set.language = (uint16_t)((s->set.language + 1) % s->c.manifest->languages_len);
	else if (command == CMD_SIZE)
		cycle(&s->set.size, SIZE_COUNT, s->c.can.sizes);
	else if (command == CMD_COLOURS)
		cycle(&s->set.colours, COLOURS_COUNT, s->c.can.colours);
	else if (command == CMD_SCAN)
		cycle(&s->set.scan, SETTING_SCANS, true);
	else
		return s->c.can.voice && change_audio(s, command);
	return true;
}
