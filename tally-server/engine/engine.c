/*
 * engine.c: dispatches the calls of engine.h to the engine that was opened (kind.h).
 */
#include "tally-server/engine/kind.h"

#include <string.h>

static const struct engine_kind *const KINDS[] = { &engine_kalpis, &engine_cometbft };

enum status engine_open(struct engine **out, const struct engine_config *cfg, struct fault *fault)
{
	*out = NULL;
	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++)
		if (strcmp(KINDS[i]->name, cfg->kind) == 0)
			return KINDS[i]->open(out, cfg, fault);
	return fault_set(fault, ST_VERSION, "the consensus engine \"%s\" is not supported", cfg->kind);
}

void engine_close(struct engine *e)
{
	if (e != NULL)
		e->kind->close(e);
}

enum status engine_start(struct engine *e)
{
	return e->kind->start(e);
}

enum status engine_tick(struct engine *e)
{
	return e->kind->tick(e);
}

enum status engine_peer_up(struct engine *e, uint8_t peer)
{
	return e->kind->peer_up(e, peer);
}

enum status engine_message(struct engine *e, enum status *use, uint8_t peer, const uint8_t *bytes,
                           size_t len)
{
	return e->kind->message(e, use, peer, bytes, len);
}

uint64_t engine_deadline(const struct engine *e)
{
	return e->kind->deadline(e);
}

int engine_fd(const struct engine *e)
{
	return e->kind->fd == NULL ? -1 : e->kind->fd(e);
}

enum status engine_tidy(struct engine *e, bool anew)
{
	return e->kind->tidy(e, anew);
}

void engine_info(const struct engine *e, struct engine_info *out)
{
	e->kind->info(e, out);
}

enum status engine_certificate(const struct engine *e, struct certificate *out,
                               enum vote_type type, uint64_t view)
{
	return e->kind->certificate == NULL ? ST_NOT_FOUND : e->kind->certificate(e, out, type, view);
}
