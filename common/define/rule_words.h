/*
 * rule_words.h: describes a contest's rule for who is elected (docs/spec/formats-files.md 2.11) in
 * words, for voting machines, for the officials who sign it, and for the result.
 */
#ifndef KALPIS_DEFINE_RULE_WORDS_H
#define KALPIS_DEFINE_RULE_WORDS_H

#include "common/define/manifest.h"

enum { RULE_WORDS_TEXT = 1024, RULE_SENTENCE_TEXT = 2048 };

/* The English name of each enum outcome_needed, such as "two thirds", for words_in to translate. */
extern const char *const RULE_NEEDED_WORDS[];

/* Names the rule's majority: "more than half", "at least 3/5". Returns out. */
const char *rule_majority(char out[static RULE_WORDS_TEXT], const struct outcome_rule *rule,
                          const char *language);
/* Names what that is a share of: "of the votes cast". */
const char *rule_base(const struct outcome_rule *rule, const char *language);
/* Reduces a share: forms store 25% as 250/1000. */
struct quorum_share rule_lowest_terms(struct quorum_share s);
/* Is the share the whole? It is then called "100 %". */
bool rule_is_unanimous(struct quorum_share s);
/* Can only one answer reach this share of the votes? */
bool rule_is_over_half(struct quorum_share s);
/* Does a winner need a majority that two answers cannot both have? */
bool rule_excludes_ties(const struct manifest_contest *c);
/* Tells a voter what abstaining does. Returns "" if the contest has no majority, or if the voter
 * must choose. */
const char *rule_abstention(const struct manifest_contest *c, const char *language);
/* Describes the rule: "The rule: more than half of the votes cast. Seats: 3."  Returns "" if the
 * contest has no rule or has a budget, and only the number of seats if it has party lists;
 * rule_sentence describes budgets and lists. */
const char *rule_words(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                       const char *language);
/* Like rule_words, plus the other signed settings: the tie rule, the quorum and the order of the
 * options. */
const char *rule_words_signed(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                              const char *language);

/*
 * Writes sentence number `index`, from 0, about the contest's lists, budget, minimum of votes and
 * categories (outcomes.md).  Returns false if there are no more.  `names` selects the manifest's
 * language for names, and `tag` the language of the sentence.
 */
bool rule_sentence(char out[static RULE_SENTENCE_TEXT], const struct manifest_contest *c,
                   unsigned int index, uint16_t names, const char *tag);
/* Formats an amount with the budget's unit: "12,000 EUR". */
const char *rule_amount(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                        uint64_t amount, uint16_t names, const char *tag);
/* Do those sentences say what effect a vote has, so that voters must see them? */
bool rule_concerns_voters(const struct manifest_contest *c);
/* Lists an option's other posts, cost, list and categories, for display beside its name.  Returns
 * "" if there are none.  Items that do not fit are left out. */
const char *rule_option(char out[static RULE_SENTENCE_TEXT], const struct manifest *m,
                        const struct manifest_contest *c, uint16_t option, uint16_t names,
                        const char *tag);
/* Says why an uncontested post has no question, and how many of its seats stay vacant. */
const char *rule_uncontested(char out[static RULE_WORDS_TEXT], const struct manifest_contest *c,
                             const char *tag);

#endif
