/*
 * collation.c: wraps ICU's collator (collation.h).
 */
#include "tally-server/officer/papers/collation.h"

#include "common/base/library.h"

#include <unicode/ucol.h>

#define ICU_FUNCTIONS(F) F(ucol_, close) F(ucol_, open) F(ucol_, setAttribute) F(ucol_, strcollUTF8)
/* ICU's headers add its version to every function's name. */
#define QUOTED(name) #name,
#define EXPANDED(name) QUOTED(name)
#define ICU_SYMBOL(prefix, name) EXPANDED(prefix##name)

static LIBRARY_TABLE(icu_functions, ICU_FUNCTIONS) icu;

struct collation *collation_open(const char *language)
{
	UErrorCode error = U_ZERO_ERROR;
	UCollator *collator;

	library_load(&icu, sizeof(icu), (const char *const[]){ ICU_FUNCTIONS(ICU_SYMBOL) NULL },
	             (const char *const[]){ "libicui18n.so." U_ICU_VERSION_SHORT, NULL });
	if ((collator = icu.open(language, &error)) == NULL)
		return NULL;
	icu.setAttribute(collator, UCOL_STRENGTH, UCOL_SECONDARY, &error);
	icu.setAttribute(collator, UCOL_NUMERIC_COLLATION, UCOL_ON, &error);
	return (struct collation *)collator;
}

int collation_compare(const struct collation *c, const char *one, const char *other)
{
	UErrorCode error = U_ZERO_ERROR;

	return icu.strcollUTF8((const UCollator *)c, one, -1, other, -1, &error);
}

void collation_close(struct collation *c)
{
	icu.close((UCollator *)c);
}
