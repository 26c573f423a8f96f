# The public page's in-browser verifier. npm installs its tools from the lock file in this folder,
# and clang and lld build its WebAssembly.
PAGE := voter-client/observer/page
PAGE_TOOLS := $(PAGE)/node_modules/.package-lock.json
# What the tests use.
PAGE_BUILT := $(addprefix $(BUILD)/page/,core.mjs fused.wasm whole.wasm verify.js said.c)
PAGE_SRC := $(wildcard $(PAGE)/src/*.ts $(PAGE)/src/*/*.ts) $(PAGE)/build.js $(PAGE)/wordlist.js

$(PAGE_TOOLS): $(PAGE)/package-lock.json | $(BUILD)/.has-page
	$(if $(V),,@echo "  npm   $(PAGE)")
	$(Q)cd $(PAGE) && npm ci --no-audit --no-fund --loglevel=error || { \
		echo "The tools of the public page did not come; npm says above why." >&2; \
		echo "Next: npm ping; when it answers, the same command again" >&2; exit 1; }
	@touch $@

PAGE_EXPORTS := __heap_base curve_begin curve_room curve_sum curve_derive curve_is_key \
                curve_part curve_edwards hash_begin hash_sha256 hash_sha512

# The same source is built twice: with relaxed SIMD, and with instructions that every browser has.
PAGE_FUSED := -Os -msimd128 -mrelaxed-simd
PAGE_WHOLE := -O2

# clang 14 emits a draft opcode for f64x2.relaxed_madd, which this rule corrects.
$(BUILD)/page/%.wasm: $(wildcard $(PAGE)/wasm/*.c $(PAGE)/wasm/*.h) $(PAGE)/page.mk | $(BUILD)/.has-page
	@mkdir -p $(@D)
	$(if $(V),,@echo "  wasm  $@")
	$(Q)clang --target=wasm32 -std=c17 -I. $(WARN) $(if $(filter fused,$*),$(PAGE_FUSED),$(PAGE_WHOLE)) \
		-mbulk-memory -nostdlib -Wl,--no-entry,--strip-all $(PAGE_EXPORTS:%=-Wl,--export=%) \
		-o $@.draft $(filter %.c,$^)
	$(Q)LC_ALL=C sed 's/\xfd\xcf\x01/\xfd\x87\x02/g' $@.draft > $@

$(BUILD)/page/%.gz: $(BUILD)/page/%
	$(Q)zopfli -c $< > $@

# The same modules, bundled for tests that run in Node.js.
$(BUILD)/page/core.mjs: $(PAGE_SRC) $(PAGE_TOOLS)
	@mkdir -p $(@D)
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(PAGE)/build.js core $@

# The built script that `voter-observer publish` embeds is committed, so the programs build without
# Node.js. tests/binaries/test_page_built checks that it is current.
PAGE_SCRIPT := $(PAGE)/built/verify.js

$(BUILD)/page/worker.js: $(PAGE_SRC) $(PAGE_TOOLS) $(BUILD)/page/fused.wasm.gz $(BUILD)/page/whole.wasm.gz
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(PAGE)/build.js worker $@ $(filter %.gz,$^)

$(BUILD)/page/verify.js: $(PAGE_SRC) $(PAGE_TOOLS) $(BUILD)/page/worker.js.gz
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(PAGE)/build.js page $@ $(filter %.gz,$^)

# The script's messages as C strings, so that xgettext finds them and `publish` can embed their
# translations.
PAGE_SAID := voter-client/observer/site/said.c

$(BUILD)/page/said.c: $(PAGE_SRC) $(PAGE_TOOLS)
	@mkdir -p $(@D)
	$(Q)node $(PAGE)/build.js words $@

.PHONY: page
page: $(BUILD)/page/verify.js $(BUILD)/page/said.c   ## after changing TypeScript, CSS or translations: rebuild the web pages
	$(Q)cp $(BUILD)/page/verify.js $(PAGE_SCRIPT)
	$(Q)cp $(BUILD)/page/said.c $(PAGE_SAID)
