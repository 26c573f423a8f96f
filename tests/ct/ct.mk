# Constant-time tests: tests/ct/ct_*.c mark secrets as undefined, and valgrind reports any branch or
# address that depends on them.
comma := ,
# Debian 12's valgrind cannot read clang's debug information, so only the symbol names are kept.
CT_STRIP := $(if $(findstring clang,$(CC)),-Wl$(comma)--strip-debug)
CT := $(patsubst %.c,$(BUILD)/%,$(wildcard tests/ct/*.c))

$(CT): $(BUILD)/tests/ct/%: $(BUILD)/obj/tests/ct/%.o $(LIBCOMMON) $(LIBCRYPTO)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) $(CT_STRIP) $(CT_WRAP) -o $@ $< $(CT_AR) $(LIBCOMMON) $(LIBCRYPTO) $(CT_LIBS) $(CRYPTO_LIBS)

# The wrappers of these functions mark values as public for memcheck, at the point where the
# protocol publishes them (ct_ceremony.c).
wrap = $(patsubst %,-Wl$(comma)--wrap=%,$(1))
$(BUILD)/tests/ct/ct_ceremony $(BUILD)/tests/ct/sample: \
	CT_WRAP := $(call wrap,pok_verify dleq_prove dleq_verify sign_is_sound)
$(BUILD)/tests/ct/ct_belenios: CT_WRAP := $(call wrap,decimal_element_write_var rng_scalar)
$(BUILD)/tests/ct/ct_ballot_text: CT_WRAP := $(call wrap,decimal_element_write_var rng_scalar \
	belenios_ballot_sign bel_vote_encode_unsigned)
$(BUILD)/tests/ct/ct_mix: CT_WRAP := $(call wrap,mix_order mix_digest mix_challenge)
# These tests need an election fixture.
CT_TOWN := $(addprefix $(BUILD)/tests/ct/,ct_kiosk ct_ballot_text ct_mix)
$(CT_TOWN): $(LIBTEST)
$(CT_TOWN): CT_AR := $(LIBTEST)
$(CT_TOWN): CT_LIBS := $(COMMON_LIBS) -lcmocka

# sample.c calls these programs as functions.
CT_SAMPLE := $(patsubst %,$(BUILD)/obj/tests/ct/ct_%.renamed.o,ballotproof ceremony credential)
$(CT_SAMPLE): %.renamed.o: %.o
	$(Q)objcopy --redefine-sym main=$(notdir $*) $< $@
$(BUILD)/tests/ct/sample: $(CT_SAMPLE)
$(BUILD)/tests/ct/sample: CT_AR := $(CT_SAMPLE)

.PHONY: ct
ct: $(TRUSTEE_OUT)/named.wasm $(TRUSTEE_OUT)/core.mjs $(TRUSTEE_VERIFIER) \
    $(BUILD)/tests/e2e/trustee_visits
ct: $(CT) $(WEB_OUT)/core.mjs | $(BUILD)/.has-test   ## constant time: no branch and no address depends on a secret
	$(Q)BUILD=$(BUILD) EVERY=1 tests/ct/test_constant_time
	$(Q)BUILD=$(BUILD) EVERY=1 tests/ct/test_prover_trace
	$(Q)BUILD=$(BUILD) node tests/ct/trustee_trace.mjs

# Valgrind cannot run programs built with sanitizers.
ifndef SAN
test-build: $(CT)
endif
