/*
 * fuzz_mail.c: any bytes as a recipient, a subject and a text, separated by NULs.
 *
 * An address that is accepted names one mailbox.  Whatever the three are, the message has the same
 * headers, and its lines are short and in ASCII.
 */
#include "crypto/mem.h"
#include "common/base/punycode.h"
#include "tally-server/officer/mail/message.h"
#include "tests/fuzz/printable.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

enum { INPUT_MAX = 8192, LINE_COLUMNS = 78 };

static void must_be_short_and_ascii(const char *line)
{
	must(strlen(line) <= LINE_COLUMNS);
	for (; *line != '\0'; line++)
		must((*line >= ' ' && *line <= '~') || *line == '\t');
}

static void check_mail(char *rest, const char *to)
{
	static const char *const HEADERS[] = {
		"From: ", "To: ", "Date: ", "Message-ID: ", "Subject: ", "Auto-Submitted: ",
		"MIME-Version: ", "Content-Type: ", "Content-Transfer-Encoding: "
	};
	char *line = strsep(&rest, "\n");

	for (size_t i = 0; i < sizeof(HEADERS) / sizeof(HEADERS[0]); i++) {
		must(strncmp(line, HEADERS[i], strlen(HEADERS[i])) == 0);
		if (strcmp(HEADERS[i], "To: ") == 0)
			must(strcmp(line + strlen(HEADERS[i]), to) == 0);
		else
			must_be_short_and_ascii(line);
		while ((line = strsep(&rest, "\n"))[0] == ' ')
			must_be_short_and_ascii(line);
	}
	must(line[0] == '\0');
	while ((line = strsep(&rest, "\n")) != NULL)
		must_be_short_and_ascii(line);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static char input[INPUT_MAX + 3], bytes[MAIL_MESSAGE_BYTES];
	struct mail_message message = { .kind = MAIL_NOTICE, .from = "vote@example.org" };
	char to[MAIL_ADDRESS_BYTES], sent_to[MAIL_ADDRESS_BYTES];
	struct writer w;

	if (len > INPUT_MAX)
		return 0;
	must_ok(crypto_init());
	memcpy(input, data, len);
	memset(input + len, 0, 3);
	if (!mail_address(to, input))
		return 0;
	must_be_printable(to);
	must(strpbrk(to, " ,;<>") == NULL && strchr(to, '@') != NULL &&
	     strchr(to, '@') == strrchr(to, '@'));
	message.to = to;
	message.subject = input + strlen(input) + 1;
	message.text = message.subject + strlen(message.subject) + 1;
	if (!text_is_utf8(message.subject, strlen(message.subject)) ||
	    strchr(message.text, '\r') != NULL)
		return 0;   /* titles and texts are checked when they are typed */
	writer_init(&w, (uint8_t *)bytes, sizeof(bytes) - 1);
	mail_message_write(&w, &message);
	must_ok(writer_end(&w, &len));
	bytes[len] = '\0';
	must(punycode_address(sent_to, sizeof(sent_to), to));
	check_mail(bytes, sent_to);
	return 0;
}
