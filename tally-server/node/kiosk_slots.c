/*
 * kiosk_slots.c: checks that the node has a connection slot for every kiosk (node.md 2.2), and
 * reports refused connections.
 *
 * The number of kiosks is saved in the file `kiosks` in the data folder, so that `tally-server
 * doctor` can read it while the node is stopped.
 */
#include "tally-server/node/node.h"

#include "common/base/log.h"

#include <stdio.h>

enum { EVERY_MS = 60000 };

void places_note(struct node *n, size_t kiosks)   /* places: connection slots */
{
	char text[32];
	enum status st;

	(void)snprintf(text, sizeof(text), "%zu\n", kiosks);
	if ((st = settings_write(n->set, "kiosks", text)) != ST_OK)
		LOG_EVENT(LOG_LEVEL_WARN, "kiosks-not-noted", LOG_STATUS(st));
	if (kiosks > n->set->kiosk_connections)
		LOG_EVENT(LOG_LEVEL_WARN, "too-few-places", LOG_NUMBER("kiosks", kiosks),
		          LOG_NUMBER("places", n->set->kiosk_connections));
}

void places_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	struct link_stats stats;

	if (now_ms < n->places_ms)
		return;
	n->places_ms = now_ms + EVERY_MS;
	link_stats(n->link, &stats);
	if (stats.kiosks_turned_away > n->turned_away)
		LOG_EVENT(LOG_LEVEL_WARN, "kiosks-turned-away",
		          LOG_NUMBER("connections", stats.kiosks_turned_away - n->turned_away));
	n->turned_away = stats.kiosks_turned_away;
}
