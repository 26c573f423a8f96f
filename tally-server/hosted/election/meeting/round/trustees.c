/*
 * trustees.c: the warning that is read aloud, and the trustees' keys, each sealed with five
 * secret words.
 */
#include "tally-server/hosted/election/meeting/round/trustees.h"

#include "common/office/auto_record.h"
#include "common/office/key_holders.h"
#include "common/text/fold.h"
#include "common/text/hex.h"
#include "common/wire/keyfile.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"

#include <string.h>

/* The domain-separation tag of a sealed meeting key. Stored meetings depend on its wording. */
#define PURPOSE "key-of-the-evening"

const char *meeting_trust_sentence(const struct meeting *h, unsigned int index)
{
	static char server[KEY_HOLDERS_TEXT];
	const char *const sentences[] = {
		h->has_phone_trustees ?
		talk_word("Three trustees keep the keys on their own phones, and two of them are needed to "
		          "count. Their page comes from the server, so its operator could change the page "
		          "to get the keys.") :
		key_holders_server_sentence(server, meeting_host(FORMAT_BUFFER, h), words_user_language()),
		talk_word("The operator also supplies the page on which we vote, and could use it to read "
		          "or change votes. The operator and the chair could vote with unused cards. We "
		          "must trust them."),
		talk_word("Once a secret ballot is counted, nobody can change the result unnoticed. This "
		          "would not be safe enough for a public election."),
		talk_word("Keep your card or link to yourself: anybody who has it can vote with it for the "
		          "whole meeting."),
	};

	return index < sizeof(sentences) / sizeof(sentences[0]) ? sentences[index] : NULL;
}

void meeting_show_warning(const struct meeting *h)
{
	if (h->is_hosted)
		return;
	chair_say(TALK_PLAIN, "This meeting votes with one computer. Please read this aloud:");
	chair_gap();
	chair_say(TALK_LIST, "\"Whoever set up this computer could see or change our votes, and could "
	                     "vote with unused cards. We must trust that person. Once a secret ballot "
	                     "is counted, nobody can change the result unnoticed. This would not be "
	                     "safe enough for a public election.\"");
	if (h->origin[0] != '\0')
		chair_say(TALK_LIST, "\"We must also trust whoever runs %s. Keep your card covered: "
		          "anybody who photographs it can vote with it for the whole meeting.\"",
		          h->origin);
	if (h->has_phone_trustees && meeting_has_own_page(h))
		chair_say(TALK_LIST, "\"Three trustees keep the keys on their own phones, so the files on "
		          "this computer reveal no vote. But their page comes from this computer, so "
		          "whoever set it up could change the page to get the keys.\"");
	else if (h->has_phone_trustees)
		chair_say(TALK_LIST, "\"Three trustees keep the keys on their own phones, with a page from "
		          "%s. If somebody else controls that address, this computer cannot decrypt our "
		          "votes. It still provides the page on which we vote.\"", h->trustee_page);
	chair_gap();
}

struct chair_choices meeting_offer_trustees(const struct meeting *h, uint32_t also)
{
	struct chair_choices choices = { .allowed = ((1u << MEETING_TRUSTEES) - 1) << CHAIR_NAME |
		                                        also };

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		choices.name[i] = h->trustee[i];
	return choices;
}

enum status meeting_check_trustee_name(const char *const names[], unsigned int index,
                                       struct fault *fault)
{
	for (unsigned int i = 0; i < index; i++)
		if (fold_is_same(names[i], names[index]))
			return chair_refuse(fault, "You have named %s already.", names[index]);
	if (strncmp(names[index], KEY_HOLDERS_PREFIX, strlen(KEY_HOLDERS_PREFIX)) != 0)
		return ST_OK;
	return chair_refuse(fault, "A person's name cannot begin with \"%s\".", KEY_HOLDERS_PREFIX);
}

enum status meeting_seal_key(struct meeting *h, unsigned int trustee, struct fault *fault)
{
	const struct passphrase *words = &h->words[trustee];
	struct passphrase *key = &h->key[trustee];
	uint8_t sealed[MEETING_SEALED / 2];
	enum status st;

	passphrase_make_key(key);
	if ((st = seal_close(sealed, key->text, key->len, PURPOSE, words->text, words->len)) != ST_OK)
		return fault_set(fault, st, "there is too little memory for a key");
	hex_encode(h->sealed[trustee], sealed, seal_len(key->len));
	return ST_OK;
}

/* Release 0.1.0 had no sealed key: the words opened the trustee's key file directly. */
static enum status try_words(struct meeting *h, unsigned int trustee,
                             const struct passphrase *words)
{
	struct keyfile *k = mem_secret_alloc(sizeof(*k));
	const struct path file = dir_path(&h->dir.work, layout_name(TRUSTEE_KEY, trustee).text);
	enum status st = k == NULL ? ST_NO_MEMORY : keyfile_load(k, file.text, KEYFILE_TRUSTEE, words);

	if (st == ST_OK)
		h->key[trustee] = *words;
	mem_secret_free(k);
	return st;
}

enum status meeting_open_key(struct meeting *h, unsigned int trustee,
                             const struct passphrase *words)
{
	struct passphrase *key = &h->key[trustee];
	const char *text = h->sealed[trustee];
	size_t len = strlen(text) / 2;
	uint8_t sealed[MEETING_SEALED / 2];
	enum status st;

	if (h->is_single)
		return try_words(h, trustee, words);
	if (len > sizeof(sealed) || hex_decode(sealed, len, text, 2 * len) != ST_OK)
		return ST_SEAL;
	st = seal_open(key->text, &key->len, sealed, len, PURPOSE, words->text, words->len);
	if (st == ST_OK)
		h->words[trustee] = *words;
	else
		key->len = 0;
	return st;
}

static bool needs_approval(const struct meeting *h)
{
	return meeting_has_server_key(h) && meeting_has_shares(h);
}

/* An automatic trustee asks the operator on seeing a manifest, so a placeholder is defined. */
enum status meeting_request_approval(struct meeting *h, struct fault *fault)
{
	struct auto_question q;
	enum status st;

	if (!needs_approval(h) ||
	    auto_record_question(&q, dir_path(&h->dir.home, LAYOUT_AUTOMATIC).text))
		return ST_OK;
	st = meeting_define_placeholder(h, PLACEHOLDER_SERVER, fault);
	return st == ST_DENIED ? ST_OK : st;
}

const char *meeting_approval(const struct meeting *h)
{
	static const char *const NAMES[] = {
		[AUTO_UNANSWERED] = "waiting", [AUTO_APPROVED] = "approved", [AUTO_REFUSED] = "refused",
	};
	const struct path keys = dir_path(&h->dir.home, LAYOUT_AUTOMATIC);
	struct auto_question q;

	if (!needs_approval(h))
		return NULL;
	return NAMES[auto_record_question(&q, keys.text) ? auto_record_reply(keys.text, q.id) :
	                                                   AUTO_UNANSWERED];
}
