/*
 * interventions.c: words, queues and counts the notices about the organiser's acts on codes.
 */
#include "tally-server/hosted/election/online/members/interventions.h"

#include "common/words/words.h"

#include <string.h>

/* A key that names the member's present card, so that a repeated step counts only once. */
static const char *card_key(char out[static FORMAT_BYTES], const struct online *o, const char *act,
                            size_t member)
{
	char card[32];
	const bool is_new = dir_get(&o->dir.work, card, sizeof(card),
	                            FORMAT(STATE_MEMBER_CARD, member));

	return format_into(out, "%s-%zu-%s", act, member, is_new ? card : "first");
}

static enum status record(const struct online *o, const char *key, const char *to, const char *text,
                          struct fault *fault)
{
	return to[0] == '\0' ? queue_key_mark(&o->dir, key, fault) :
	                       queue_notice(&o->dir, key, to, text, fault);
}

enum status interventions_print(const struct online *o, size_t member, const struct member *who,
                                struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser has printed the voting "
	               "code of %s for a letter, so it will not come by email. Anyone who sees the "
	               "letter can use the code.\n\nIf you did not expect a letter, write to %s at "
	               "once. You can also ask for a new link here, which cancels the printed "
	               "code:\n\n%s/lost"), members_name(who), o->answer[ANSWER_ORGANISER],
	               o->answer[ANSWER_ADDRESS]);
	return record(o, card_key(FORMAT_BUFFER, o, "printed", member), who->address, text, fault);
}

bool interventions_listed_address(char out[static MAIL_ADDRESS_BYTES], const struct online *o,
                                  size_t member)
{
	return dir_get(&o->dir.work, out, MAIL_ADDRESS_BYTES, FORMAT(STATE_ADDRESS, member));
}

enum status interventions_redirect(const struct online *o, size_t member, const struct member *who,
                                   struct fault *fault)
{
	char text[ONLINE_TEXT], key[64];
	unsigned int number = 1;
	enum status st = ST_OK;

	if (who->address[0] != '\0' && !dir_has(&o->dir.work, FORMAT(STATE_ADDRESS, member)))
		st = dir_put(&o->dir.work, fault, FORMAT(STATE_ADDRESS, member), "%s", who->address);
	do
		(void)snprintf(key, sizeof(key), "moved-%zu-%u", member, number++);
	while (queue_key_time(&o->dir, key) != 0);
	(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser of this election has "
	               "changed the email address of %s. The voting code goes to the new address, and "
	               "a code that was sent here will stop working. If this is a mistake, write to %s "
	               "at once."), members_name(who), o->answer[ANSWER_ORGANISER]);
	return st == ST_OK ? record(o, key, who->address, text, fault) : st;
}

enum status interventions_remove(const struct online *o, size_t member, const struct member *who,
                                 struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser has removed %s from "
	               "the list of voters, and the voting code no longer works. If this is a mistake, "
	               "write to %s at once."), members_name(who), o->answer[ANSWER_ORGANISER]);
	return record(o, FORMAT("removed-%zu", member), who->address, text, fault);
}

enum status interventions_order_block(const struct online *o, size_t member, struct fault *fault)
{
	return queue_key_mark(&o->dir, card_key(FORMAT_BUFFER, o, "blocking", member), fault);
}

/* No mail is needed if an address change or a new sign-in invitation has told the member. */
enum status interventions_block(const struct online *o, size_t member, const struct member *who,
                                struct fault *fault)
{
	const bool is_told = members_signs_in(who) ||
	                     dir_has(&o->dir.work, FORMAT(STATE_ADDRESS, member));
	char text[ONLINE_TEXT];

	if (queue_key_time(&o->dir, card_key(FORMAT_BUFFER, o, "blocking", member)) == 0)
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The organiser has replaced the "
	               "voting link of %s, and the old one no longer works. The new link comes in a "
	               "separate message. If it does not arrive, write to %s."), members_name(who),
	               o->answer[ANSWER_ORGANISER]);
	return record(o, card_key(FORMAT_BUFFER, o, "blocked", member), is_told ? "" : who->address,
	              text, fault);
}

static bool is_key(const char *name, const char *prefix)
{
	return strncmp(name, prefix, strlen(prefix)) == 0 && strchr(name, '.') == NULL;
}

void interventions_count(struct stated *s, const struct online *o)
{
	struct file_names keys;

	if (dir_list(&o->dir.work, STATE_QUEUED, &keys, ONLINE_FILES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < keys.count; i++) {
		s->count[STATED_PRINTED] += is_key(keys.name[i], "printed-");
		s->count[STATED_REDIRECTED] += is_key(keys.name[i], "moved-");
		s->count[STATED_BLOCKED] += is_key(keys.name[i], "blocked-");
	}
	file_names_free(&keys);
}
