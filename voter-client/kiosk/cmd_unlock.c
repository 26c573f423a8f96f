/*
 * cmd_unlock.c: the command `unlock`, with which a poll worker returns to the menu of the bootable
 * image (common/desk/image.h).  The secret words also count, because they can set a new PIN.
 */
#include "voter-client/kiosk/kiosk.h"

#include "common/base/clock.h"
#include "common/base/secret.h"
#include "common/desk/image.h"
#include "common/desk/talk.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/kiosk_conf.h"
#include "voter-client/kiosk/staff/pin.h"

struct secrets {
	struct passphrase typed, words;
	struct keyfile key;
};

/* `pin` is NULL if its file is damaged. */
static bool is_right(struct secrets *s, struct pin *pin, const char *key)
{
	const uint32_t wait_s = pin == NULL ? 0 : pin_wait_s(pin, clock_mono_ms());
	struct secret_line line;

	if (secret_read(&s->words, &line, &s->typed)) {
		if (keyfile_load(&s->key, key, KEYFILE_KIOSK, &s->words) == ST_OK)
			return true;
	} else if (wait_s > 0) {
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "That was not checked, because of earlier wrong attempts. Wait %u "
		                     "second, or type the five secret words.",
		                     "That was not checked, because of earlier wrong attempts. Wait %u "
		                     "seconds, or type the five secret words.",
		                     wait_s),
		         wait_s);
		return false;
	} else if (pin != NULL &&
	           pin_try(pin, clock_mono_ms(), s->typed.text, s->typed.len) == PIN_GOOD) {
		return true;
	}
	talk_say(TALK_WAIT, "Wrong. Try again.");
	return false;
}

static enum status ask(struct secrets *s, const struct conf *conf)
{
	struct pin *pin;
	enum status st;

	(void)!pin_open(&pin, conf_path(conf, "kiosk", "staff_pin"), clock_mono_ms(), NULL);
	do
		st = talk_ask_hidden(&s->typed, talk_word("Poll worker: type the PIN, or this machine's "
		                                          "five secret words"));
	while (st == ST_AGAIN || (st == ST_OK && !is_right(s, pin, conf_path(conf, "kiosk", "key"))));
	pin_close(pin);
	return st;
}

int run_unlock(void)
{
	struct secrets *s = mem_secret_alloc(sizeof(*s));
	char config[LIMIT_PATH_BYTES];
	struct fault fault = { 0 };
	struct conf conf;
	enum status st;

	conf_init(&conf, kiosk_keys);
	if (s == NULL)
		st = fault_set(&fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	else if ((st = image_locked_config(config, &fault)) == ST_OK &&
	         (st = conf_load(&conf, config, &fault)) == ST_OK && (st = ask(s, &conf)) == ST_OK)
		st = image_unlock(&fault);
	conf_free(&conf);
	mem_secret_free(s);
	if (fault.what[0] != '\0')
		talk_fault(&fault);
	return cli_done(cli_exit_code(st));
}
