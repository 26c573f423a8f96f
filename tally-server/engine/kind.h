/*
 * kind.h: the table of functions that each consensus engine implements.
 *
 * engine.c dispatches to the engine that the manifest names: the embedded "kalpis" (engine_impl.h)
 * or "cometbft" (comet/comet.h). To add an engine, define a struct engine_kind and list it in
 * engine.c.
 *
 * Invariant: the object that open returns begins with a struct engine that points to its kind.
 */
#ifndef KALPIS_ENGINE_KIND_H
#define KALPIS_ENGINE_KIND_H

#include "tally-server/engine/engine.h"

struct engine_kind {
	const char *name;                 /* as written in the manifest */
	/* See the functions of the same names in engine.h. */
	enum status (*open)(struct engine **out, const struct engine_config *cfg, struct fault *fault);
	void (*close)(struct engine *e);
	enum status (*start)(struct engine *e);
	enum status (*tick)(struct engine *e);
	enum status (*peer_up)(struct engine *e, uint8_t peer);
	enum status (*message)(struct engine *e, enum status *use, uint8_t peer, const uint8_t *bytes,
	                       size_t len);
	uint64_t (*deadline)(const struct engine *e);
	int (*fd)(const struct engine *e); /* may be NULL, as may certificate */
	enum status (*tidy)(struct engine *e, bool anew);
	void (*info)(const struct engine *e, struct engine_info *out);
	enum status (*certificate)(const struct engine *e, struct certificate *out,
	                           enum vote_type type, uint64_t view);
};

struct engine {
	const struct engine_kind *kind;
};

/* Explains that an election's only node has lost state, and returns ST_INCOMPLETE. */
enum status engine_refuse_alone(const struct engine_config *cfg, struct fault *fault);

extern const struct engine_kind engine_kalpis;
extern const struct engine_kind engine_cometbft;

#endif
