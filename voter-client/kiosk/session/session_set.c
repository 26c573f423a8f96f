/*
 * session_set.c: changes the voter's display and audio settings (session.h).
 *
 * Invariant: no setting changes a choice, the focus or typed text.
 */
#include "voter-client/kiosk/session/session_impl.h"

typedef void change(struct session *s);

static void cycle(uint8_t *setting, unsigned int count)
{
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

/* --- display ---------------------------------------------------------------------------------- */

static void next_language(struct session *s)
{
	s->set.language = (uint16_t)((s->set.language + 1) % s->c.manifest->languages_len);
}

static void next_size(struct session *s)
{
	if (s->c.can.sizes)
		cycle(&s->set.size, SIZE_COUNT);
}

static void next_colours(struct session *s)
{
	if (s->c.can.colours)
		cycle(&s->set.colours, COLOURS_COUNT);
}

static void next_scan(struct session *s)
{
	cycle(&s->set.scan, SETTING_SCANS);
}

/* --- audio ------------------------------------------------------------------------------------ */

static void speak(struct session *s)
{
	s->set.speaks = !s->set.speaks;
	s->set.is_hidden = s->set.is_hidden && s->set.speaks;   /* a blank screen requires audio */
}

static void hide(struct session *s)
{
	s->set.is_hidden = !s->set.is_hidden && s->set.speaks;
}

static void slower(struct session *s)
{
	lower(&s->set.speed);
}

static void faster(struct session *s)
{
	raise(&s->set.speed, SETTING_SPEEDS);
}

static void quieter(struct session *s)
{
	lower(&s->set.volume);
}

static void louder(struct session *s)
{
	raise(&s->set.volume, SETTING_VOLUMES);
}

/* Toggles muting.  If audio is off, the same key turns it on. */
static void mute(struct session *s)
{
	s->set.is_muted = s->set.speaks && !s->set.is_muted;
	s->set.speaks = true;
	s->set.is_hidden = s->set.is_hidden && !s->set.is_muted;
}

static void toggle_pause(struct session *s)
{
	s->set.is_paused = !s->set.is_paused;
}

static void repeat(struct session *s)
{
	s->repeats++;
}

static void spell(struct session *s)
{
	s->spells++;
}

/* --- dispatch --------------------------------------------------------------------------------- */

static change *const DISPLAY[CMD_COUNT] = {
	[CMD_LANGUAGE] = next_language,
	[CMD_SIZE] = next_size,
	[CMD_COLOURS] = next_colours,
	[CMD_SCAN] = next_scan,
};

static change *const AUDIO[CMD_COUNT] = {
	[CMD_VOICE] = speak,
	[CMD_HIDE] = hide,
	[CMD_SLOWER] = slower,
	[CMD_FASTER] = faster,
	[CMD_QUIETER] = quieter,
	[CMD_LOUDER] = louder,
	[CMD_MUTE] = mute,
	[CMD_PAUSE] = toggle_pause,
	[CMD_REPEAT] = repeat,
	[CMD_SPELL] = spell,
};

bool session_change_setting(struct session *s, enum session_command command)
{
	change *it = DISPLAY[command] == NULL && s->c.can.voice ? AUDIO[command] : DISPLAY[command];

	if (it != NULL)
		it(s);
	return it != NULL;
}
