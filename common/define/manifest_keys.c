/*
 * manifest_keys.c: the required and optional JSON keys of a manifest and its contests, for each
 * format (formats-files.md §2).  The key lists of older formats appear only here.
 */
#include "common/define/manifest_load.h"

static const char *const ROOT[] = {
	"archive_days", "archive_readers", "batch_min", "batch_wait_ms", "card_changes", "contests",
	"dkg_min_minutes", "engine", "finish_minutes", "format", "languages", "officer", "publish_min",
	"registrar", "rehearsal", "revote", "styles", "suite", "tests_per_kiosk", "threshold", "title",
	"trustees", "units", "weights_reveal", NULL
};
static const char *const ROOT_OPTIONAL[] = {
	"belenios", "closes", "logo", "officer_deputy", "opens", "registrar_deputy",
	FORMAT5_ELECTION_KEYS, NULL
};
static const char *const CONTEST_OPTIONAL[] = {
	"count", "needed", "needed_of", "no_further_places", "order", "quorum", "quorum_weight",
	"reopen", "seats", "tie", "too_small", "weight_decimals", "weight_name", NULL
};

static const char *const FORMAT2_CONTEST_OPTIONAL[] = {
	"count", "too_small", "weight_decimals", "weight_name", NULL
};
static const char *const FORMAT1_ROOT[] = {
	"batch_min", "batch_wait_ms", "contests", "dkg_min_minutes", "format", "languages",
	"officer", "publish_min", "registrar", "rehearsal", "revote", "styles", "suite",
	"tests_per_kiosk", "threshold", "title", "trustees", "units", "weights_reveal", NULL
};
static const char *const FORMAT1_ROOT_OPTIONAL[] = { "belenios", NULL };

struct manifest_keys load_keys(enum manifest_format format)
{
	switch (format) {
	case MANIFEST_FORMAT_1:
		return (struct manifest_keys){ FORMAT1_ROOT, FORMAT1_ROOT_OPTIONAL, JNODE_NO_KEYS };
	case MANIFEST_FORMAT_2:
		return (struct manifest_keys){ ROOT, ROOT_OPTIONAL, FORMAT2_CONTEST_OPTIONAL };
	case MANIFEST_FORMAT_3:
	case MANIFEST_FORMAT_4:   /* its additional keys are in manifest_format4.c */
	case MANIFEST_FORMAT_5:   /* load_format5_allowed refuses its keys in earlier formats */
	case MANIFEST_FORMAT_6:   /* and so does load_require_format */
	case MANIFEST_FORMAT_7:
		break;
	}
	return (struct manifest_keys){ ROOT, ROOT_OPTIONAL, CONTEST_OPTIONAL };
}
