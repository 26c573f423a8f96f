/*
 * jack.c: detects whether headphones are plugged in (speaker.h).
 *
 * A sound card has an ALSA control for each socket, such as "Dock Headphone Jack".  Headphones may
 * be in any of them.
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include "common/base/alloc.h"

#include <alsa/asoundlib.h>

#include <poll.h>
#include <stdlib.h>
#include <string.h>

enum { SOCKETS_MAX = 16 };

struct jack {
	snd_ctl_t *control;
	snd_ctl_elem_value_t *value;
	unsigned int socket[SOCKETS_MAX]; /* the ids of their controls */
	size_t sockets;
	int fd;
};

/* A "Phantom Jack" cannot detect a plug, and always reports one. */
static bool is_socket(const char *name)
{
	return (strstr(name, "Headphone") != NULL || strstr(name, "Headset Jack") != NULL) &&
	       strstr(name, "Jack") != NULL && strstr(name, "Phantom") == NULL;
}

static bool find_sockets(struct jack *j, const snd_ctl_elem_list_t *list)
{
	for (unsigned int i = 0; i < snd_ctl_elem_list_get_used(list) && j->sockets < SOCKETS_MAX; i++)
		if (is_socket(snd_ctl_elem_list_get_name(list, i)))
			j->socket[j->sockets++] = snd_ctl_elem_list_get_numid(list, i);
	return j->sockets > 0;
}

static bool look_for_sockets(struct jack *j)
{
	snd_ctl_elem_list_t *list;
	bool is_there = false;

	if (snd_ctl_elem_list_malloc(&list) != 0)
		return false;
	if (snd_ctl_elem_list(j->control, list) == 0 &&
	    snd_ctl_elem_list_alloc_space(list, snd_ctl_elem_list_get_count(list)) == 0) {
		is_there = snd_ctl_elem_list(j->control, list) == 0 && find_sockets(j, list);
		snd_ctl_elem_list_free_space(list);
	}
	snd_ctl_elem_list_free(list);
	return is_there;
}

static bool listen(struct jack *j)
{
	struct pollfd pfd;

	if (snd_ctl_subscribe_events(j->control, 1) != 0 ||
	    snd_ctl_poll_descriptors(j->control, &pfd, 1) != 1)
		return false;
	j->fd = pfd.fd;
	return true;
}

enum status jack_open(struct jack **out, const char *device)
{
	struct jack *j = alloc_zero(1, sizeof(*j));

	*out = NULL;
	if (j == NULL)
		return ST_NO_MEMORY;
	if (snd_ctl_open(&j->control, device, SND_CTL_NONBLOCK) != 0) {
		free(j);
		return ST_NOT_FOUND;
	}
	if (snd_ctl_elem_value_malloc(&j->value) != 0 || !look_for_sockets(j) || !listen(j)) {
		jack_free(j);
		return ST_NOT_FOUND;
	}
	*out = j;
	return ST_OK;
}

int jack_fd(struct jack *j)
{
	return j->fd;
}

/* Discards the pending events, and reads the current state. */
bool jack_is_in(struct jack *j)
{
	snd_ctl_event_t *event;

	if (snd_ctl_event_malloc(&event) == 0) {
		while (snd_ctl_read(j->control, event) > 0)
			continue;
		snd_ctl_event_free(event);
	}
	for (size_t i = 0; i < j->sockets; i++) {
		snd_ctl_elem_value_clear(j->value);
		snd_ctl_elem_value_set_numid(j->value, j->socket[i]);
		if (snd_ctl_elem_read(j->control, j->value) == 0 &&
		    snd_ctl_elem_value_get_boolean(j->value, 0) != 0)
			return true;
	}
	return false;
}

void jack_free(struct jack *j)
{
	if (j == NULL)
		return;
	snd_ctl_elem_value_free(j->value);   /* takes NULL */
	(void)snd_ctl_close(j->control);
	free(j);
}
