/*
 * pdf_size.c: the paper size of the user's region, from the name of the locale, which need not be
 * installed.
 */
#include "common/paper/pdf.h"

#include <stdlib.h>
#include <string.h>

enum pdf_size pdf_local_size(void)
{
	static const char *const NAMES[] = { "LC_ALL", "LC_PAPER", "LANG" };
	static const char LETTER[] = "_CA_CL_CO_CR_GT_MX_NI_PA_PH_PR_SV_US_VE";
	const char *locale = NULL, *region;

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (locale == NULL || locale[0] == '\0')
			locale = getenv(NAMES[i]);
	region = locale == NULL ? NULL : strchr(locale, '_');
	return region != NULL && strcspn(region, ".@") == 3 &&
	               memmem(LETTER, sizeof(LETTER), region, 3) != NULL ?
	           PDF_LETTER :
	           PDF_A4;
}
