/*
 * device.c: builds and signs the transaction that admits a kiosk or gateway to the election.
 */
#include "tally-server/officer/operations/device.h"

#include "common/text/plain.h"
#include "common/text/text.h"

#include <stdlib.h>
#include <string.h>

static enum status read_kiosk(struct pubfile *pub, const char *path, struct fault *fault)
{
	uint8_t *text;
	size_t len;
	enum status st = office_read(&text, &len, path, PUBFILE_TEXT_MAX, fault);

	if (st != ST_OK)
		return st;
	st = pubfile_parse(pub, (const char *)text, len);
	free(text);
	if (st == ST_OK && pub->is_kiosk)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "%s does not contain a kiosk's public keys", path);
	fault_next(fault, "Make them on the kiosk: voter-client keygen");
	return ST_FORMAT;
}

/* Normalises the label to NFC, as the nodes require.  The caller frees *out. */
static enum status read_label(char **out, const char *label, struct fault *fault)
{
	enum text_flaw flaw = TEXT_NOT_UTF8;
	size_t len;
	enum status st = plain_copy(out, &len, label, strlen(label), PLAIN_COMPOSED);

	if (st == ST_OK && (flaw = text_flaw(*out, len, NULL)) == TEXT_FINE && len <= TX_LABEL_BYTES)
		return ST_OK;
	free(*out);
	*out = NULL;
	if (flaw == TEXT_FINE)
		return fault_set(fault, ST_LIMIT, "the label is too long");
	(void)fault_set(fault, st == ST_OK ? ST_FORMAT : st, "the label %s",
	                fault_word(text_flaw_phrase(flaw)));
	fault_why(fault, "The label is public, and the nodes would reject this one.");
	fault_next(fault, "Use --label to describe the kiosk's location in plain text.");
	return fault->st;
}

enum status device_make(const struct election_params *params, const struct keyfile *k,
                        const struct device *d, uint8_t tx[static DEVICE_BYTES], size_t *len,
                        struct fault *fault)
{
	struct sign_secret secret;
	uint8_t key[SIGN_KEY_BYTES];
	struct writer w;
	char *label;
	enum status st = read_label(&label, d->label, fault);

	if (label == NULL)
		return st;
	if (manifest_device_kind(params->manifest, label, strlen(label)) == DEVICE_UNLISTED) {
		(void)fault_set(fault, ST_ELECTION, "\"%s\" is not a gateway address of this election",
		                label);
		fault_next(fault, "A gateway's label is its address, exactly as \"remote\" in the manifest "
		           "has it.");
		free(label);
		return ST_ELECTION;
	}
	writer_init(&w, tx, DEVICE_BYTES);
	tx_begin(&w, TX_DEVICE);
	tx_device_body(&w, d->number, d->keys.signing, d->keys.transport, label);
	free(label);
	sign_from_seed(&secret, key, k->sign_seed);
	if ((st = writer_end(&w, len)) == ST_OK)
		st = act_sign(params, tx, len, DEVICE_BYTES, &secret);
	sign_secret_wipe(&secret);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the label is too long");
}

static enum status check_admission(const struct election *e, uint16_t number, struct fault *fault)
{
	const struct manifest *m = election_manifest(e);
	struct params_device known;

	if (!check_is_of_phase(m, TX_DEVICE, election_phase(e))) {
		(void)fault_set(fault, ST_PHASE, "kiosks can only be admitted from enrolment until %s",
		                manifest_has_finish(m) ? "the polls close" : "the end");
		fault_why(fault, "The election's current phase is \"%s\".",
		          election_phase_name(election_phase(e)));
		return ST_PHASE;
	}
	if (election_device(e, number, &known) != ST_OK)
		return ST_OK;
	(void)fault_set(fault, ST_EXISTS, "kiosk %u has already been admitted", number);
	fault_next(fault, "Choose another number for this kiosk.");
	return ST_EXISTS;
}

enum status device_admit(const struct election *e, uint16_t number, const char *keys,
                         const char *label, const struct key_source *officer, const char *out,
                         struct fault *fault)
{
	const struct election_params *params;
	struct device d = { .number = number, .label = label };
	uint8_t tx[DEVICE_BYTES];
	struct keyfile *k;
	size_t len = 0;
	enum status st;

	if ((st = check_admission(e, number, fault)) != ST_OK ||
	    (st = read_kiosk(&d.keys, keys, fault)) != ST_OK ||
	    (st = office_key(&k, officer->path, KEYFILE_OFFICER, officer->passphrase_file, fault)) !=
	    ST_OK)
		return st;
	params = election_params(e);
	st = device_make(params, k, &d, tx, &len, fault);
	params_unref(params);
	office_forget(k);
	return st == ST_OK ? office_write(out, tx, len, fault) : st;
}
