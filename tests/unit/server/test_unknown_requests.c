/*
 * test_unknown_requests.c: a node's responses to unknown and malformed requests.
 *
 * The responses are captured with --wrap.
 */
#include "tally-server/node/node.h"

#include "common/base/alloc.h"
#include "common/wire/message.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static uint8_t answer[256];
static size_t answer_len;

enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len);
enum status __wrap_link_reply(struct link *l, const struct link_token *token, const void *bytes,
                              size_t len)
{
	(void)l;
	(void)token;
	assert_in_range(len, 1, sizeof(answer));
	memcpy(answer, bytes, len);
	answer_len = len;
	return ST_OK;
}

/* Returns the reason for the refusal, and asserts that the response has the request's id. */
static enum status refusal_of(const void *question, size_t len, uint8_t kind)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	const struct link_event ev = { .kind = LINK_READ_REQUEST, .bytes = question, .len = len };
	struct message_response r;

	assert_non_null(n);
	n->answer = malloc(LIMIT_RESPONSE);
	assert_non_null(n->answer);
	answer_len = 0;
	door_request(n, &ev);
	free(n->answer);
	free(n);
	assert_true(answer_len > 0);
	assert_int_equal(answer[0], kind);
	answer[0] = MESSAGE_STATUS;   /* our decoder would reject the unknown kind */
	assert_int_equal(message_response_decode(&r, answer, answer_len), ST_OK);
	assert_int_equal(r.answer, ANSWER_REFUSED);
	return r.status;
}

static void an_unknown_request_is_refused_under_its_own_id(void **state)
{
	static const uint8_t later[] = { MESSAGE_CLOCKS + 1, 1, 2, 3 };

	assert_int_equal(refusal_of(later, sizeof(later), later[0]), ST_VERSION);
}

static void a_request_with_extra_fields_is_refused(void **state)
{
	static const uint8_t longer[] = { MESSAGE_HEAD, 1 };

	assert_int_equal(refusal_of(longer, sizeof(longer), MESSAGE_HEAD), ST_FORMAT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown_request_is_refused_under_its_own_id),
		cmocka_unit_test(a_request_with_extra_fields_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
