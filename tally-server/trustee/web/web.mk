# The trustee's page, built/trustee.html.  The page and its WebAssembly module are committed, so
# `make` needs neither Node.js nor clang.  It shares its tools and libdecaf with the voting page.
TRUSTEE_WEB := tally-server/trustee/web
TRUSTEE_OUT := $(BUILD)/trustee-web
TRUSTEE_TOOLS := $(TRUSTEE_WEB)/node_modules
TRUSTEE_TS := $(sort $(wildcard $(TRUSTEE_WEB)/src/*.ts))
TRUSTEE_PAGE_SRC := $(TRUSTEE_TS) $(TRUSTEE_WEB)/build.js $(WEB_SRC)

$(TRUSTEE_TOOLS): | $(PAGE_TOOLS)
	$(Q)ln -sfn ../../../$(PAGE)/node_modules $@
lint: | $(TRUSTEE_TOOLS)

# --- the module: sources of kalpis-verify and tally-trustee ----------------------------------
# The sources of the messages that the module returns to the page.
MODULE_WORDS := $(sort $(filter common/count/%,$(CORE_SRC))) $(patsubst %,common/%.c, \
                office/consent define/consequence define/rule_sentences define/rule_words \
                define/terms words/digits)
MODULE_SRC := $(sort $(filter-out %/main.c %/poster_words.c %/audit/hall.c,$(CORE_SRC)) \
              $(wildcard $(TRUSTEE_WEB)/module/*.c) $(MODULE_WORDS) common/text/bidi.c \
              $(patsubst %,tally-server/trustee/%.c, \
              binding cmd_approve cmd_ceremony cmd_decrypt cmd_keys layers visit) \
              $(patsubst %,common/%.c, \
              audit/audit_explain base/cli_typed base/passphrase_make base/secret office/act \
              office/decrypt_policy office/draft office/due office/office rules/failure \
              define/names text/bounded text/number text/plain \
              text/wordlist_french text/wordlist_german text/wordlist_spanish wire/keyfile \
              wire/pubfile) \
              $(patsubst %,crypto/%.c, \
              group/dlog mix/mix_draw mix/mix_prove proof/nonce rng_scalar seal \
              seal_cost seal_floor))
MODULE_EXPORTS := $(addprefix module_,explain make_key unlock card read_manifest sign read_chain \
                  follow_chain describe ceremony try_key judge approve may_decrypt decrypt)
# The page supplies the first seven.  The others are never reached, and it supplies a trap for each.
MODULE_IMPORTS := $(addprefix page_,size read write random minutes progress translate) \
                  belenios_cert_make belenios_proof_encode dkg_signatures_make office_result_tx \
                  passphrase_ask_echo x25519_keygen

SODIUM := $(TRUSTEE_OUT)/libsodium/src/libsodium
SODIUM_SRC := $(addprefix crypto_pwhash/,crypto_pwhash $(addprefix argon2/,argon2 argon2-core \
              argon2-fill-block-ref blake2b-long pwhash_argon2i pwhash_argon2id)) \
              $(addprefix crypto_generichash/blake2b/ref/,blake2b-ref blake2b-compress-ref \
              generichash_blake2b) \
              crypto_secretstream/xchacha20poly1305/secretstream_xchacha20poly1305 \
              $(addprefix crypto_core/,hchacha20/core_hchacha20 ed25519/ref10/ed25519_ref10) \
              $(addprefix crypto_stream/chacha20/,stream_chacha20 ref/chacha20_ref) \
              $(addprefix crypto_onetimeauth/poly1305/,onetimeauth_poly1305 donna/poly1305_donna) \
              $(addprefix crypto_hash/,sha256/cp/hash_sha256_cp sha512/cp/hash_sha512_cp) \
              $(addprefix crypto_sign/,crypto_sign ed25519/ref10/keypair ed25519/ref10/sign) \
              crypto_verify/sodium/verify sodium/utils sodium/codecs
JANSSON := $(TRUSTEE_OUT)/jansson/src
JANSSON_SRC := dump error hashtable hashtable_seed load memory strbuffer strconv utf value

WASI := /usr/lib/wasm32-wasi
MODULE_LIBS := $(DECAF)/.ready $(SODIUM)/.ready $(JANSSON)/.ready
MODULE_CC = clang --target=wasm32-wasi -std=gnu17 -mbulk-memory -ftls-model=local-exec \
            -nostdlibinc -isystem /usr/include/wasm32-wasi -D_GNU_SOURCE -D_WASI_EMULATED_SIGNAL \
            -ffile-prefix-map=$(BUILD)/= -I. \
            $(addprefix -isystem ,$(SODIUM)/include $(JANSSON) $(DECAF_INCLUDE:%=$(DECAF)/%))
# Replaced by functions in module/host.c.
MODULE_RENAMED := -Dsodium_malloc=page_secret_alloc -Dsodium_free=page_secret_free \
                  -Dsodium_mlock=page_mlock
MODULE_OBJ := $(MODULE_SRC:%.c=$(TRUSTEE_OUT)/obj/%.o) $(DECAF_SRC:%.c=$(DECAF)/%.o) \
              $(SODIUM_SRC:%=$(SODIUM)/%.o) $(JANSSON_SRC:%=$(JANSSON)/%.o)

$(SODIUM)/.ready: | $(BUILD)/.has-page
	$(if $(V),,@echo "  get   libsodium's source")
	$(Q)$(WEB)/prover/debian_source.sh $(TRUSTEE_OUT)/libsodium libsodium_1.0.18.orig.tar.gz \
		d59323c6b712a1519a5daf710b68f5e7fde57040845ffec53850911f10a5d4f4
	$(Q)sed 's/@SODIUM_LIBRARY_MINIMAL_DEF@//; s/@VERSION@/1.0.18/; s/@[A-Z_]*@/1/' \
		$(@D)/include/sodium/version.h.in >$(@D)/include/sodium/version.h
	@touch $@

$(JANSSON)/.ready: | $(BUILD)/.has-page
	$(if $(V),,@echo "  get   Jansson's source")
	$(Q)$(WEB)/prover/debian_source.sh $(TRUSTEE_OUT)/jansson jansson_2.14.orig.tar.gz \
		c739578bf6b764aa0752db9a2fdadcfe921c78f1228c7ec0bb47fa804c55d17b
	$(Q)sed 's/@json_inline@/inline/; s/@json_have_long_long@/1/; s/@[a-z_]*@/0/' \
		$(@D)/jansson_config.h.in >$(@D)/jansson_config.h
	$(Q): >$(@D)/jansson_private_config.h
	@touch $@

$(SODIUM)/%.o: $(SODIUM)/.ready
	$(if $(V),,@echo "  wasm  libsodium/$*.c")
	$(Q)$(MODULE_CC) -w -O2 -I$(SODIUM)/include/sodium -DCONFIGURED=1 -DNATIVE_LITTLE_ENDIAN \
		-DHAVE_POSIX_MEMALIGN -c -o $@ $(SODIUM)/$*.c

$(JANSSON)/%.o: $(JANSSON)/.ready
	$(if $(V),,@echo "  wasm  jansson/$*.c")
	$(Q)$(MODULE_CC) -w -Os -DHAVE_STDINT_H -c -o $@ $(JANSSON)/$*.c

# Assertions get no line numbers, so that editing a comment leaves the module unchanged.
$(TRUSTEE_OUT)/obj/%.o: %.c $(TRUSTEE_WEB)/web.mk | $(MODULE_LIBS)
	@mkdir -p $(@D)
	$(if $(V),,@echo "  wasm  $<")
	$(Q)$(MODULE_CC) $(MODULE_RENAMED) -include $(TRUSTEE_WEB)/module/qsort_r.h -Os -MMD -MP \
		-Wno-builtin-macro-redefined -D__LINE__=0 -c -o $@ $<

# named.wasm is the same code with the names of its functions, for tests/ct and for debugging.
$(TRUSTEE_OUT)/trustee.wasm: MODULE_STRIP := --strip-all
$(TRUSTEE_OUT)/trustee.wasm $(TRUSTEE_OUT)/named.wasm: $(MODULE_OBJ)
	$(if $(V),,@echo "  link  $@")
	$(Q)printf '%s\n' $(MODULE_IMPORTS) >$@.imports
	$(Q)wasm-ld --entry=_initialize --stack-first -z stack-size=1048576 --error-limit=0 \
		--allow-undefined-file=$@.imports $(MODULE_EXPORTS:%=--export=%) \
		--fatal-warnings $(MODULE_STRIP) -o $@ $(WASI)/crt1-reactor.o $^ \
		$(WASI)/libc.a "$$(clang --target=wasm32-wasi -print-libgcc-file-name)"

-include $(wildcard $(MODULE_SRC:%.c=$(TRUSTEE_OUT)/obj/%.d))

# --- the page --------------------------------------------------------------------------------
TRUSTEE_PO := $(WEB_PO:$(WEB_OUT)/%=$(TRUSTEE_OUT)/%)
TRUSTEE_VERIFIER := $(BUILD)/page/whole.wasm
# What the tests use.
TRUSTEE_BUILT := $(TRUSTEE_OUT)/core.mjs $(TRUSTEE_OUT)/trustee.html $(TRUSTEE_VERIFIER)

$(TRUSTEE_OUT)/words.pot: $(TRUSTEE_TS) $(WEB)/src/language_menu.ts $(WEB)/src/browser.ts \
                          $(MODULE_WORDS) | $(BUILD)/.has-build
	@mkdir -p $(@D)
	$(Q)xgettext --output=$@ $(WORDS_SCRIPT) $(filter %.ts,$^)
	$(Q)xgettext --output=$@ --join-existing --language=C --from-code=UTF-8 --keyword \
		--keyword=WORDS --keyword=words_in:2 --keyword=words_count:2,3 $(MODULE_WORDS)

$(TRUSTEE_PO): $(TRUSTEE_OUT)/%.po: $(BUILD)/$(WORDS_IN)/%.mo $(TRUSTEE_OUT)/words.pot
	$(Q)$(PAGE_CATALOGUE)

$(TRUSTEE_OUT)/trustee.html: $(TRUSTEE_PAGE_SRC) $(WEB)/style.css $(TRUSTEE_WEB)/style.css \
                             $(TRUSTEE_WEB)/built/trustee.wasm $(TRUSTEE_VERIFIER) $(TRUSTEE_PO) \
                             | $(WEB_TOOLS)
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(TRUSTEE_WEB)/build.js page $@ $(TRUSTEE_VERIFIER) $(TRUSTEE_PO)

$(TRUSTEE_OUT)/core.mjs: $(TRUSTEE_PAGE_SRC) | $(WEB_TOOLS)
	@mkdir -p $(@D)
	$(Q)node $(TRUSTEE_WEB)/build.js core $@

# built/sources.sha256 lists every file of this tree that the module was compiled from, so that
# tests/binaries/test_page_built notices a stale module without downloading the libraries.
.PHONY: trustee-module trustee-page
trustee-module: $(TRUSTEE_OUT)/trustee.wasm   ## after changing the rules or tally-trustee: rebuild the trustee page's WebAssembly
	$(Q)install -m 0644 $< $(TRUSTEE_WEB)/built/trustee.wasm
	$(Q)cat $(MODULE_SRC:%.c=$(TRUSTEE_OUT)/obj/%.d) | tr ' ' '\n' | sed -n 's|^\./||; /\.[ch]$$/p' | \
		LC_ALL=C sort -u | xargs tests/binaries/code_hashes.py $(TRUSTEE_WEB)/built/trustee.wasm \
		$(TRUSTEE_WEB)/web.mk voter-client/core/core.mk >$(TRUSTEE_WEB)/built/sources.sha256

trustee-page: $(TRUSTEE_OUT)/trustee.html   ## after changing the trustee page, its module or its translations: rebuild trustee.html
	$(Q)cp $< $(TRUSTEE_WEB)/built/trustee.html
