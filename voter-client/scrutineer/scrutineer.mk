# The scrutineer's page, built/scrutineer.html. It is a file of the release, and no program embeds
# or serves it, because the scrutineer must not take it from the server that is being checked.
SCRUTINEER := voter-client/scrutineer
SCRUTINEER_OUT := $(BUILD)/scrutineer
SCRUTINEER_TS := $(sort $(wildcard $(SCRUTINEER)/src/*.ts))
SCRUTINEER_SRC := $(SCRUTINEER_TS) $(SCRUTINEER)/build.js $(WEB_SRC) common/table/headings.c
SCRUTINEER_PO := $(WEB_PO:$(WEB_OUT)/%=$(SCRUTINEER_OUT)/%)
# What the tests use.
PAGE_BUILT += $(SCRUTINEER_OUT)/core.mjs $(SCRUTINEER_OUT)/scrutineer.html

$(SCRUTINEER)/node_modules: | $(PAGE_TOOLS)
	$(Q)ln -sfn ../observer/page/node_modules $@
lint: | $(SCRUTINEER)/node_modules

$(SCRUTINEER_OUT)/words.pot: $(SCRUTINEER_TS) $(WEB)/src/language_menu.ts $(WEB)/src/browser.ts \
                             | $(BUILD)/.has-core
	@mkdir -p $(@D)
	$(Q)xgettext --output=$@ $(WORDS_SCRIPT) $^

$(SCRUTINEER_PO): $(SCRUTINEER_OUT)/%.po: $(BUILD)/$(WORDS_IN)/%.mo $(SCRUTINEER_OUT)/words.pot
	$(Q)$(PAGE_CATALOGUE)

$(SCRUTINEER_OUT)/scrutineer.html: $(SCRUTINEER_SRC) voter-client/observer/site/style.css \
                                   $(SCRUTINEER)/style.css $(BUILD)/page/whole.wasm $(SCRUTINEER_PO) \
                                   | $(WEB_TOOLS) $(SCRUTINEER)/node_modules
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(SCRUTINEER)/build.js page $@ $(BUILD)/page/whole.wasm $(SCRUTINEER_PO)

$(SCRUTINEER_OUT)/core.mjs: $(SCRUTINEER_SRC) | $(WEB_TOOLS) $(SCRUTINEER)/node_modules
	@mkdir -p $(@D)
	$(Q)node $(SCRUTINEER)/build.js core $@

.PHONY: scrutineer-page
page: scrutineer-page
scrutineer-page: $(SCRUTINEER_OUT)/scrutineer.html   ## after changing the scrutineer's page or its translations: rebuild scrutineer.html
	$(Q)install -D -m 0644 $< $(SCRUTINEER)/built/scrutineer.html
