# Constant-time tests: tests/ct/ct_*.c mark secrets as undefined, and valgrind reports any branch or
# address that depends on them.
comma := ,
# Debian 12's valgrind cannot read clang's debug information, so only the symbol names are kept.
CT_STRIP := $(if $(findstring clang,$(CC)),-Wl$(comma)--strip-debug)
CT := $(patsubst %.c,$(BUILD)/%,$(wildcard tests/ct/*.c))

$(CT): $(BUILD)/tests/ct/%: $(BUILD)/obj/tests/ct/%.o $(LIBCOMMON) $(LIBCRYPTO)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) $(CT_STRIP) -o $@ $(LINKED) $(CT_LIBS) $(CRYPTO_LIBS)

# These tests need an election fixture.
CT_TOWN := $(addprefix $(BUILD)/tests/ct/,ct_kiosk ct_ballot_text ct_mix)
$(CT_TOWN): $(LIBTEST)
$(CT_TOWN): CT_LIBS := $(COMMON_LIBS) -lcmocka

# sample.c calls these programs as functions.
CT_SAMPLE := $(patsubst %,$(BUILD)/obj/tests/ct/ct_%.renamed.o,ballotproof ceremony credential)
$(CT_SAMPLE): %.renamed.o: %.o
	$(Q)objcopy --redefine-sym main=$(notdir $*) $< $@
$(BUILD)/tests/ct/sample: $(CT_SAMPLE)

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
