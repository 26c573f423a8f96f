/*
 * unplugged.c: an LD_PRELOAD library that simulates a sound card with a headphone jack. The card is
 * unplugged at once, so polling its descriptor reports an error. With PLUGGED, it has three sockets
 * instead, and a plug in the one that this variable names.
 */
#include <alsa/asoundlib.h>

#include <errno.h>
#include <poll.h>
#include <unistd.h>

static const char *const SOCKETS[] = { "Headphone Jack", "Dock Headphone Jack",
	                                   "Headphone Phantom Jack" };

int snd_ctl_open(snd_ctl_t **control, const char *name, int mode)
{
	(void)name;
	(void)mode;
	*control = NULL;
	return 0;
}

int snd_ctl_elem_list(snd_ctl_t *control, snd_ctl_elem_list_t *list)
{
	(void)control;
	(void)list;
	return 0;
}

int snd_ctl_elem_list_alloc_space(snd_ctl_elem_list_t *list, unsigned int entries)
{
	(void)list;
	(void)entries;
	return 0;
}

unsigned int snd_ctl_elem_list_get_used(const snd_ctl_elem_list_t *list)
{
	(void)list;
	return getenv("PLUGGED") == NULL ? 1 : 3;
}

const char *snd_ctl_elem_list_get_name(const snd_ctl_elem_list_t *list, unsigned int i)
{
	(void)list;
	return SOCKETS[i];
}

unsigned int snd_ctl_elem_list_get_numid(const snd_ctl_elem_list_t *list, unsigned int i)
{
	(void)list;
	return i;
}

int snd_ctl_subscribe_events(snd_ctl_t *control, int subscribe)
{
	(void)control;
	(void)subscribe;
	return 0;
}

int snd_ctl_poll_descriptors(snd_ctl_t *control, struct pollfd *pfds, unsigned int space)
{
	int ends[2];

	(void)control;
	(void)space;
	if (pipe(ends) != 0)
		return 0;
	if (getenv("PLUGGED") == NULL)
		(void)close(ends[0]);
	*pfds = (struct pollfd){ .fd = ends[1], .events = POLLIN };
	return 1;
}

int snd_ctl_read(snd_ctl_t *control, snd_ctl_event_t *event)
{
	(void)control;
	(void)event;
	return -ENODEV;
}

int snd_ctl_elem_read(snd_ctl_t *control, snd_ctl_elem_value_t *value)
{
	const char *plugged = getenv("PLUGGED");

	(void)control;
	if (plugged == NULL)
		return -ENODEV;
	snd_ctl_elem_value_set_boolean(
		value, 0, strcmp(SOCKETS[snd_ctl_elem_value_get_numid(value)], plugged) == 0);
	return 0;
}

int snd_ctl_close(snd_ctl_t *control)
{
	(void)control;
	return 0;
}
