/*
 * identifier.c: checks a member's identifier against an identity provider's rule.
 */
#include "tally-server/hosted/election/accounts/identifier.h"

#include "common/text/text.h"
#include "tally-server/hosted/election/accounts/github_account.h"

#include <stdio.h>
#include <string.h>

bool identifier_is_among(const char *list, const char *word)
{
	for (size_t len; *(list += strspn(list, " ")) != '\0'; list += len)
		if ((len = strcspn(list, " ")) == strlen(word) && strncmp(list, word, len) == 0)
			return true;
	return false;
}

void identifier_fold(char *text)
{
	for (char *c = text; *c != '\0'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c = (char)(*c - 'A' + 'a');
}

const char *identifier_key(const struct identifier_rule *rule, const char *identifier)
{
	const char *space = rule->is_github ? strrchr(identifier, ' ') : NULL;

	return space == NULL ? identifier : space + 1;
}

static bool ignores_case(const struct identifier_rule *rule)
{
	return json_is_true(json_object_get(rule->provider, "ignores_case"));
}

enum status identifier_rule_init(struct identifier_rule *out, json_t *provider, struct fault *fault)
{
	const char *pattern = json_text(provider, "pattern");

	*out = (struct identifier_rule){
		.provider = json_incref(provider),
		.is_email = strcmp(json_text(provider, "matches"), "email") == 0,
		.is_github = strcmp(json_text(provider, "profile"), GITHUB_ACCOUNT_PROFILE) == 0
	};
	if (pattern[0] == '\0')
		return ST_OK;
	out->has_pattern = regcomp(&out->pattern, pattern,
	                           REG_EXTENDED | (ignores_case(out) ? REG_ICASE : 0)) == 0;
	return out->has_pattern ? ST_OK :
	       fault_set(fault, ST_FORMAT, "\"%s\" is not a regular expression", pattern);
}

void identifier_rule_free(struct identifier_rule *rule)
{
	if (rule->has_pattern)
		regfree(&rule->pattern);
	json_decref(rule->provider);
	*rule = (struct identifier_rule){ .provider = NULL };
}

static bool is_well_formed(const struct identifier_rule *rule, const char *text)
{
	const char *at = strchr(text, '@');
	const size_t len = strlen(text);
	regmatch_t match;

	if (len == 0 || text_check(text, len, IDENTIFIER_BYTES - 1) != ST_OK)
		return false;
	if (rule->is_email && (at == NULL || at == text || strchr(at + 1, '@') != NULL))
		return false;
	return !rule->has_pattern || (regexec(&rule->pattern, text, 1, &match, 0) == 0 &&
	                              match.rm_so == 0 && (size_t)match.rm_eo == len);
}

enum status identifier_check(char out[static IDENTIFIER_BYTES], const struct identifier_rule *rule,
                             const char *text, struct fault *fault)
{
	const char *label = json_text(rule->provider, "label");
	const char *domains = json_text(rule->provider, "domains");
	const char *example = json_text(rule->provider, "example");

	out[0] = '\0';
	if (rule->is_github)
		return github_account_check(out, rule, text, fault);
	if (!is_well_formed(rule, text))
		return example[0] == '\0' ?
		       fault_set(fault, ST_FORMAT, "\"%s\" is not an identifier at %s", text, label) :
		       fault_set(fault, ST_FORMAT, "\"%s\" is not an identifier at %s, which looks like %s",
		                 text, label, example);
	(void)snprintf(out, IDENTIFIER_BYTES, "%s", text);
	if (rule->is_email || ignores_case(rule))
		identifier_fold(out);
	if (!rule->is_email)
		return ST_OK;
	if (strcmp(domains, "*") == 0 || identifier_is_among(domains, strchr(out, '@') + 1))
		return ST_OK;
	out[0] = '\0';
	return fault_set(fault, ST_NOT_FOUND, "%s cannot sign in with %s, which is only for addresses "
	                 "at %s", text, label, domains);
}
