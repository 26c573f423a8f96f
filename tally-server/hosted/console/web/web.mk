# The organiser's console and its translations, which kalpis-console embeds.  They are committed in
# built/, so `make` does not need Node.js.  It uses the public page's npm tools.
CONSOLE_WEB := tally-server/hosted/console/web
CONSOLE_OUT := $(BUILD)/console-web
CONSOLE_TOOLS := $(CONSOLE_WEB)/node_modules
CONSOLE_TS := $(sort $(wildcard $(addprefix $(CONSOLE_WEB)/src/,*.ts *.tsx */*.ts */*.tsx)))
CONSOLE_CSS := $(CONSOLE_WEB)/style.css $(sort $(wildcard $(CONSOLE_WEB)/src/*/*.css))
CONSOLE_PO := $(WEB_PO:$(WEB_OUT)/%=$(CONSOLE_OUT)/%)

$(CONSOLE_TOOLS): | $(PAGE_TOOLS)
	$(Q)ln -sfn ../../../../$(PAGE)/node_modules $@

# The API's types. Only tsc, ESLint and editors read them. openapi-typescript asks for TypeScript 5,
# which the tools' package.json overrides.
CONSOLE_TYPES := $(CONSOLE_WEB)/generated/openapi.ts
$(CONSOLE_TYPES): docs/spec/openapi.yaml $(PAGE_TOOLS) | $(CONSOLE_TOOLS)
	$(Q)$(CONSOLE_TOOLS)/.bin/openapi-typescript $< --output $@ --root-types \
		--root-types-no-schema-prefix --default-non-nullable=false >/dev/null
lint lint-moved $(CONSOLE_OUT)/console.html: | $(CONSOLE_TYPES)

# xgettext cannot read TSX, so texts.js finds the console's own texts.
$(CONSOLE_OUT)/own.pot: $(CONSOLE_TS) $(CONSOLE_WEB)/texts.js | $(CONSOLE_TOOLS)
	@mkdir -p $(@D)
	$(Q)node $(CONSOLE_WEB)/texts.js $@ $(CONSOLE_TS)
$(WORDS_POT): $(CONSOLE_OUT)/own.pot

# The preview shows the voting page's own screen of a question.
$(CONSOLE_OUT)/words.pot: $(CONSOLE_OUT)/own.pot \
                          $(patsubst %,$(WEB)/src/view_%.ts,points question rules text)
	$(Q)xgettext --output=$@ $(WORDS_SCRIPT) $(filter %.ts,$^)
	$(Q)xgettext --output=$@ --join-existing $<

$(CONSOLE_PO): $(CONSOLE_OUT)/%.po: $(BUILD)/$(WORDS_IN)/%.mo $(CONSOLE_OUT)/words.pot
	$(Q)$(PAGE_CATALOGUE)

$(CONSOLE_OUT)/console.html: $(CONSOLE_TS) $(CONSOLE_CSS) $(CONSOLE_WEB)/build.js $(WEB_SRC) \
                             $(WEB)/style.css $(CONSOLE_PO) | $(CONSOLE_TOOLS) $(WEB_TOOLS)
	$(if $(V),,@echo "  page  $@")
	$(Q)node $(CONSOLE_WEB)/build.js $(@D) $(CONSOLE_CSS) $(CONSOLE_PO)
PAGE_BUILT += $(CONSOLE_OUT)/console.html

.PHONY: console-page
console-page: $(CONSOLE_OUT)/console.html   ## after changing the console or its translations: rebuild console.html
	$(Q)install -D -m 0644 -t $(CONSOLE_WEB)/built $< $(<D)/catalogues.txt
page: console-page
