/*
 * headings.h: the words by which the columns of a member list are recognised, in English, Dutch,
 * French, German, Italian, Polish, Portuguese, Spanish and Swedish. The organiser's programs and
 * the scrutineer's page both use this table, so that they find the same people in a list.
 *
 * An entry is a list such as "|one|two words|", spelled as fold_words leaves a text. A stem may
 * occur anywhere in a heading.
 */
#ifndef KALPIS_TABLE_HEADINGS_H
#define KALPIS_TABLE_HEADINGS_H

enum headings {
	HEADINGS_DISTRICT,
	HEADINGS_STYLE, /* of the ballot */
	HEADINGS_WEIGHT,
	HEADINGS_NUMBER,
	HEADINGS_LEFT,     /* a date of resignation or death */
	HEADINGS_ENTITLED, /* entitled to vote: yes or no */
	HEADINGS_STREET,
	HEADINGS_OTHER, /* known, but not needed */
	HEADINGS_GIVEN_NAME,
	HEADINGS_MIDDLE_NAME,
	HEADINGS_FAMILY_NAME,
	HEADINGS_NAME,         /* the full name, or either part */
	HEADINGS_SHORT_NAME,   /* a part of a name, unless the cells have digits */
	HEADINGS_MEMBER,       /* words for whose name a column has */
	HEADINGS_PAYER,        /* words for whoever paid instead */
	HEADINGS_LINK,         /* words that link those to the name */
	HEADINGS_NUMBER_WORD,  /* words that mean "number" */
	HEADINGS_NUMBER_HINT,  /* serial numbers, notes and flats, which may identify a voter */
	HEADINGS_BARE_NUMBER,  /* they do not say what is numbered */
	HEADINGS_EMAIL,        /* words that mean "email" */
	HEADINGS_EMAIL_FILLER, /* words that add nothing to those */
	HEADINGS_EMAIL_KIND,   /* words for another address of the same member */
	HEADINGS_SURE,         /* they cannot be a name, unlike "Ward" */
	HEADINGS_YES,          /* cells of a column that says yes or no */
	HEADINGS_NO,
	HEADINGS_TOTAL,             /* how a row of totals begins */
	HEADINGS_STEM_OTHER_NUMBER, /* of a telephone, house, account or district */
	HEADINGS_STEM_OWN_NUMBER,
	HEADINGS_STEM_GROUP,         /* a number that several members may share */
	HEADINGS_STEM_WEIGHT,        /* "Vote weight", "Shares held" */
	HEADINGS_STEM_FOREIGN_EMAIL, /* somebody else's address */
	HEADINGS_STEM_STATUS,
	HEADINGS_STEM_LOGIN, /* a user name, which only some members may have */
	HEADINGS_COUNT
};

extern const char *const HEADINGS[HEADINGS_COUNT];

#endif
