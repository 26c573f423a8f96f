/*
 * lost_link.c: serves the pages on which a member asks for a new voting link. Each request or
 * confirmation is passed to the election service as an empty file in the inbox, whose name holds
 * the data.
 *
 *     GET /lost          a form with the field `address`
 *     POST /lost         up to 1,024 bytes; creates inbox/lost-HASH, the SHA-256 of the address
 *                        in ASCII lower case; 503 while the inbox has 1,000 files
 *     GET /lost/TOKEN    a page with a button; 404 unless public/renew-HASH exists for its hash
 *     POST /lost/TOKEN   creates inbox/renew-TOKEN, which the service checks again; 404 likewise
 *
 * The service writes the pages, which need no script. Unless voting is open, they redirect to
 * /status/. The gateway has no list of members; those who share an address get their tokens in one
 * mail.
 */
#include "voter-client/gateway/lost_link.h"

#include "common/base/file.h"
#include "common/text/hex.h"
#include "crypto/hash.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char PATH[] = "/lost", FIELD[] = "address=";

bool lost_link_has_path(const struct inbox *in, const char *path)
{
	return in->public_folder[0] != '\0' && strncmp(path, PATH, strlen(PATH)) == 0 &&
	       (path[strlen(PATH)] == '\0' || path[strlen(PATH)] == '/');
}

static bool has_file(const char *folder, const char *prefix, const char *rest)
{
	char path[LIMIT_PATH_BYTES];

	(void)snprintf(path, sizeof(path), "%s/%s%s", folder, prefix, rest);
	return file_is_there(path);
}

static void hash_text(char out[static 2 * HASH256_BYTES + 1], const char *text, size_t len)
{
	uint8_t digest[HASH256_BYTES];

	hash256(digest, text, len);
	hex_encode(out, digest, sizeof(digest));
}

static void decode_form_value(char *text)
{
	char *out = text;

	for (; *text != '\0'; text++, out++)
		if (text[0] == '%' && isxdigit((unsigned char)text[1]) &&
		    isxdigit((unsigned char)text[2]) && hex_decode_typed(out, 1, text + 1, 2) == ST_OK)
			text += 2;
		else
			*out = (char)(*text == '+' ? ' ' : *text);
	*out = '\0';
}

/* Records a request as the empty file "lost-HASH", with the hash of the email address. The file is
 * not synced, because anybody can send a request, and ballots must not wait for the disk on that
 * account. */
static bool store_request(const struct inbox *in, const uint8_t *body, size_t len)
{
	char form[LOST_LINK_BODY_BYTES + 1] = "", id[2 * HASH256_BYTES + 1], path[LIMIT_PATH_BYTES];
	char *address = form + strlen(FIELD);
	struct file_names waiting;
	int fd;

	if (len > strlen(FIELD) && memcmp(body, FIELD, strlen(FIELD)) == 0)
		memcpy(form, body, len);
	address[strcspn(address, "&")] = '\0';
	decode_form_value(address);
	address += strspn(address, " \t");
	for (len = strlen(address); len > 0 && isspace((unsigned char)address[len - 1]);)
		len--;
	for (size_t i = 0; i < len; i++)
		address[i] = (char)tolower((unsigned char)address[i]);
	hash_text(id, address, len);
	if (file_list(&waiting, in->folder, LOST_LINK_WAITING_MAX - 1) != ST_OK)
		return false;
	file_names_free(&waiting);
	(void)snprintf(path, sizeof(path), "%s/lost-%s", in->folder, id);
	fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	return fd >= 0 && close(fd) == 0;
}

static struct lost_link_reply answer_token(const struct inbox *in, const char *token, bool is_post)
{
	char id[2 * HASH256_BYTES + 1], path[LIMIT_PATH_BYTES];

	hash_text(id, token, strlen(token));
	/* The service removes the public file first, so in this order a used link is always noticed. */
	if (has_file(in->folder, "renew-", token) || !has_file(in->public_folder, "renew-", id))
		return (struct lost_link_reply){ 404, "lost-expired.html" };
	if (!is_post)
		return (struct lost_link_reply){ 200, "lost-confirm.html" };
	(void)snprintf(path, sizeof(path), "%s/renew-%s", in->folder, token);
	if (file_write(path, "", 0, FILE_SAME, FILE_PRIVATE) != ST_OK)
		return (struct lost_link_reply){ 503, "lost-busy.html" };
	return (struct lost_link_reply){ 200, "lost-confirmed.html" };
}

struct lost_link_reply lost_link_answer(const struct inbox *in, const char *path, bool is_post,
                                        const uint8_t *body, size_t len)
{
	const char *token = path + strlen(PATH) + (path[strlen(PATH)] == '/');

	if (!has_file(in->public_folder, "lost.html", ""))
		return (struct lost_link_reply){ 303, NULL };
	if (token[0] != '\0')
		return answer_token(in, token, is_post);
	if (!is_post)
		return (struct lost_link_reply){ 200, "lost.html" };
	if (!store_request(in, body, len))
		return (struct lost_link_reply){ 503, "lost-busy.html" };
	return (struct lost_link_reply){ 200, "lost-asked.html" };
}
