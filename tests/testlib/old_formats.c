/*
 * old_formats.c: lets the programs in build/cheap/ make elections with outdated counting rules, if
 * a test's definition names such a format. Stored elections have them, so they must stay tested.
 */
#include "common/define/definition.h"

bool __wrap_definition_is_outdated(const struct manifest *m);

bool __wrap_definition_is_outdated(const struct manifest *m)
{
	(void)m;
	return false;
}
