/*
 * question_words.c: makes a menu of a question such as "To start over, type [again]. To go on,
 * press Enter" (question.h), so that it is written and translated only once.
 */
#include "common/prompt/question.h"

#include "common/prompt/frame.h"
#include "common/text/bounded.h"

#include <string.h>

enum { CHOICES_MAX = 16, CLAUSE_WORDS_MAX = 5 };

struct choices {
	char heading[QUESTION_BYTES];
	struct {
		char label[QUESTION_BYTES];
		const char *answer;
	} item[CHOICES_MAX];
	int count, by_enter;
};

static bool begins_with(const char *text, const char *part)
{
	return strncmp(text, part, strlen(part)) == 0;
}

/* A name in quotation marks may contain full stops. */
static size_t sentence_len(const char *text)
{
	static const char *const QUOTES[] = { "\"", "“", "”", "„", "«", "»" };
	bool is_quoted = false;
	size_t len = 0;

	for (; text[len] != '\0'; len++) {
		for (size_t i = 0; i < sizeof(QUOTES) / sizeof(QUOTES[0]); i++)
			is_quoted ^= begins_with(text + len, QUOTES[i]);
		if (!is_quoted && strchr(".?!", text[len]) != NULL && text[len + 1] == ' ')
			return len + 1;
	}
	return len;
}

/* Returns what follows the sentence's first word, or NULL if that is none of these. */
static const char *after_word(const char *sentence, const char *const *words)
{
	for (; *words != NULL; words++)
		if (begins_with(sentence, *words))
			return sentence + strlen(*words);
	return NULL;
}

/* Makes "Start over" of "To start over, type [again]", in the languages in which that gives a
 * command.  Any other sentence stays whole, and loses only its brackets. */
static void write_label(char out[static QUESTION_BYTES], const char *sentence, const char *key)
{
	const char *verb = after_word(sentence, (const char *[]){ "To ", "Para ", "Pour ", NULL });
	const char *at = strstr(sentence, key), *end = at + strlen(key), *comma = at;
	const int bracket = key[0] == '[';
	unsigned int words = 0;

	for (; comma > sentence && !begins_with(comma, ", "); comma--)
		words += *comma == ' ';
	if (verb != NULL && comma > verb && words <= CLAUSE_WORDS_MAX && end[strspn(end, ".")] == '\0')
		(void)bounded_printf(out, QUESTION_BYTES, "%c%.*s",
		                     *verb >= 'a' && *verb <= 'z' ? *verb - 'a' + 'A' : *verb,
		                     (int)(comma - verb - 1), verb + 1);
	else
		(void)bounded_printf(out, QUESTION_BYTES, "%.*s%.*s%s", (int)(at - sentence), sentence,
		                     (int)strlen(key) - 2 * bracket, key + bracket,
		                     strcmp(end, ".") == 0 ? "" : end);
}

const char *question_heading(char out[static QUESTION_BYTES], const char *text)
{
	static const char *const TYPE[] = { "Type ", "Tippen ", "Escriba ", "Tapez ", NULL };

	out[0] = '\0';
	for (const char *at = text; *at != '\0'; at += strspn(at, " ")) {
		const size_t len = sentence_len(at);

		if (after_word(at, TYPE) == NULL)
			bounded_append(out, QUESTION_BYTES, " ", "%.*s", (int)len, at);
		at += len;
	}
	return out[0] != '\0' ? out : text;
}

static bool add_choice(struct choices *c, const char *sentence, const char *key, const char *answer)
{
	if (c->count == CHOICES_MAX || strstr(sentence, key) == NULL)
		return false;
	write_label(c->item[c->count].label, sentence, key);
	c->item[c->count++].answer = answer;
	return true;
}

static void add_sentence(struct choices *c, const char *sentence,
                         char (*words)[QUESTION_WORD_BYTES], unsigned int count)
{
	const int before = c->count;
	char key[QUESTION_WORD_BYTES + 2], *last;

	for (unsigned int i = 0; i < count; i++)
		if (bounded_printf(key, sizeof(key), "[%s]", words[i]))
			(void)add_choice(c, sentence, key, words[i]);
	/* German has two names for the key. */
	if (c->by_enter < 0 && (add_choice(c, sentence, talk_word("Enter"), "") ||
	                        add_choice(c, sentence, "Eingabetaste", "")))
		c->by_enter = c->count - 1;
	if (c->count > before)
		return;
	last = c->count == 0 ? c->heading : c->item[c->count - 1].label;
	bounded_append(last, QUESTION_BYTES, c->count == 0 ? " " : ". ", "%s", sentence);
}

static void list_choices(const void *context)
{
	const struct choices *c = context;

	for (int i = 0; i < c->count; i++)
		frame_send(&(struct frame_record){ FRAME_ITEM,
		                                   .text = { c->item[i].label, NULL, c->item[i].answer } });
}

enum status question_ask_words(char answer[static TALK_LINE], const char *text, const char *marked,
                               char (*words)[QUESTION_WORD_BYTES], unsigned int count)
{
	static struct choices c;
	char sentence[QUESTION_BYTES];

	if (!frame_is_open())
		return question_ask(answer, &(struct question){ .text = text });
	c.heading[0] = '\0';
	c.count = 0;
	c.by_enter = -1;
	for (size_t len; *marked != '\0'; marked += len + strspn(marked + len, " ")) {
		len = sentence_len(marked);
		(void)bounded_printf(sentence, sizeof(sentence), "%.*s", (int)len, marked);
		add_sentence(&c, sentence, words, count);
	}
	if (c.by_enter < 0 && c.count < CHOICES_MAX) {
		(void)bounded_printf(c.item[c.count].label, QUESTION_BYTES, "%s", talk_word("Not now"));
		c.item[c.count].answer = "";
		c.by_enter = c.count++;
	}
	return question_ask(answer,
	                    &(struct question){ text, FORM_MENU, c.heading, .current = c.by_enter,
	                                        .list = list_choices, .context = &c });
}
