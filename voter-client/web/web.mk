# The voting page, built/vote.html, which voter-gateway embeds.  The page and its WebAssembly prover
# are committed, so `make` needs neither Node.js nor clang.  It uses the public page's npm tools.
WEB := voter-client/web
WEB_OUT := $(BUILD)/web
WEB_TOOLS := $(WEB)/node_modules
WEB_TS := $(sort $(wildcard $(WEB)/src/*.ts))
WEB_SRC := $(WEB_TS) $(WEB)/build.js $(WEB)/bundle.js common/design/tokens.css $(PAGE_SRC) \
           $(PAGE_TOOLS)
# What the tests use.
WEB_BUILT := $(addprefix $(WEB_OUT)/,vote.html core.mjs)

$(WEB_TOOLS): | $(PAGE_TOOLS)
	$(Q)ln -sfn ../observer/page/node_modules $@
lint: | $(WEB_TOOLS)

# --- the prover ------------------------------------------------------------------------------
PROVER_SRC := $(addprefix $(WEB)/prover/,prover.c runtime.c sha2.c)
PROVER_SRC += $(patsubst %,common/%.c, \
              ballot/ballot ballot/ballot_make ballot/ballot_room ballot/ballotsetup \
              ballot/second_device base/alloc \
              base/reader base/writer define/credential ledger/transaction text/base32)
PROVER_SRC += $(patsubst %,crypto/%.c, \
              hash rng_scalar signable transcript group/elgamal group/group group/group_decaf \
              group/select_sum proof/ballotlayout proof/ballotproof proof/ballotproof_bases \
              proof/ballotproof_prepare proof/ballotproof_prove proof/nonce proof/schnorr proof/sigma)
PROVER_SRC += voter-client/core/without_belenios.c
PROVER_EXPORTS := hash_begin malloc $(addprefix prover_,card style ballot_len ballot check_code \
                  check_key seal open sign)
# The host supplies randomness.  The rest serves Belenios elections and CPU-specific arithmetic,
# which the prover never reaches; the host supplies a trap for each.
PROVER_IMPORTS := prover_random ballot_text_make ballot_text_sign fast_put_terms fast_sum \
                  $(addprefix fast_,sum_bytes sum_terms point_add point_dbl point_sub point_tags) \
                  $(addprefix fast_scalar_,add load mul mul_var sub wide)
PROVER_HEADERS := assert.h endian.h inttypes.h sodium.h stdio.h stdlib.h string.h sys/types.h

DECAF := $(WEB_OUT)/libdecaf
DECAF_SRC := $(addprefix generated/,decaf.c elligator.c f_generic.c scalar.c) \
             $(addprefix src/,utils.c curve25519/decaf_tables.c p25519/f_arithmetic.c \
                              p25519/arch_32/f_impl.c)
DECAF_INCLUDE := generated $(addprefix src/,public_include include include/arch_32 p25519 \
                                            p25519/arch_32)
PROVER_CC = clang --target=wasm32 -std=c17 -mbulk-memory -ffreestanding -D__linux__ -I. \
            $(addprefix -isystem $(DECAF)/,libc $(DECAF_INCLUDE))
PROVER_OBJ := $(PROVER_SRC:%.c=$(WEB_OUT)/obj/%.o) $(DECAF_SRC:%.c=$(DECAF)/%.o)

$(DECAF)/.ready: $(WEB)/prover/libdecaf.sh | $(BUILD)/.has-page
	$(if $(V),,@echo "  get   libdecaf's source")
	$(Q)$< $(DECAF)
	$(Q)mkdir -p $(DECAF)/libc/sys && for h in $(PROVER_HEADERS); do \
		echo '#include "$(WEB)/prover/libc.h"' >$(DECAF)/libc/$$h; done
	@touch $@

# elligator.c misdeclares a function that is never called here, and the linker would warn.
$(DECAF)/generated/elligator.o: PROVER_CC += -Ddecaf_255_deisogenize=decaf_255_deisogenize_unused

# The field arithmetic takes nearly all of the time; the rest is compiled for size.
$(DECAF)/%.o: $(DECAF)/.ready $(WEB)/web.mk
	$(call step,wasm,libdecaf/$*.c)
	$(Q)$(PROVER_CC) -w $(if $(filter %/f_impl %/f_generic,$*),-O3,-Os) -c -o $@ $(DECAF)/$*.c

$(WEB_OUT)/obj/%.o: %.c $(DECAF)/.ready $(WEB)/web.mk
	@mkdir -p $(@D)
	$(call step,wasm,$<)
	$(Q)$(PROVER_CC) -Os -MMD -MP -c -o $@ $<

$(WEB_OUT)/prover.wasm: $(PROVER_OBJ)
	$(call step,link,$@)
	$(Q)printf '%s\n' $(PROVER_IMPORTS) >$@.imports
	$(Q)wasm-ld --no-entry --stack-first -z stack-size=262144 --allow-undefined-file=$@.imports \
		$(PROVER_EXPORTS:%=--export=%) $(if $(NAMES),,--strip-all) -o $@ $^

-include $(wildcard $(PROVER_SRC:%.c=$(WEB_OUT)/obj/%.d))

# --- the page --------------------------------------------------------------------------------
WEB_PO := $(patsubst common/words/%.po,$(WEB_OUT)/%.po,$(sort $(WORDS_PO)))

$(WEB_OUT)/words.pot: $(WEB_TS) | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(Q)xgettext --output=$@ $(WORDS_SCRIPT) $(WEB_TS)

# The part of a catalogue that a page uses.
PAGE_CATALOGUE = msgunfmt $< | msgmerge --quiet --no-fuzzy-matching - $(@D)/words.pot | \
                 msgattrib --no-obsolete --translated --force-po --no-wrap --output-file=$@
$(WEB_PO): $(WEB_OUT)/%.po: $(BUILD)/$(WORDS_IN)/%.mo $(WEB_OUT)/words.pot
	$(Q)$(PAGE_CATALOGUE)

$(WEB_OUT)/vote.html: $(WEB_SRC) $(WEB)/style.css $(WEB)/built/prover.wasm $(WEB_PO) | $(WEB_TOOLS)
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(WEB)/build.js page $@ $(WEB_PO)

# The page's logic without its screens, for tests.
$(WEB_OUT)/core.mjs: $(WEB_SRC) | $(WEB_TOOLS)
	@mkdir -p $(@D)
	$(Q)node $(WEB)/build.js core $@

.PHONY: vote-prover vote-page
vote-prover: $(WEB_OUT)/prover.wasm   ## after changing the prover's C: rebuild the voting page's WebAssembly
	$(Q)cp $< $(WEB)/built/prover.wasm

vote-page: $(WEB_OUT)/vote.html   ## after changing the voting page or its translations: rebuild vote.html
	$(Q)cp $^ $(WEB)/built/

# `make page` rebuilds both.  The page contains the prover, so the prover comes first.
.PHONY: vote-all
page: vote-all
vote-all: vote-prover $(PAGE_TOOLS)
	$(Q)+$(SUBMAKE) vote-page
