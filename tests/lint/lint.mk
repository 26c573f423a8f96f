# tests/lint/lint.py checks the project's own rules (docs/architecture.md; tables in
# tests/lint/rules.py). tests/lint/linters.py runs the standard linters on new files.

.PHONY: lint lint-moved
lint: $(PAGE_TOOLS) | $(BUILD)/.has-test   ## check the coding rules, and new files with the usual linters
	@mkdir -p $(BUILD)
	$(Q)+$(SUBMAKE) $(BUILD)/tally-officer $(BUILD)/tally-trustee
	$(Q)$(MAKE) --no-print-directory -n -B V=1 all >$(BUILD)/links.txt
	$(Q)python3 tests/lint/lint.py --cc "$(CC)" --cppflags "$(CPPFLAGS_ALL)" \
		--links $(BUILD)/links.txt --build $(BUILD)

lint-moved: $(PAGE_TOOLS) | $(BUILD)/.has-test   ## after renaming files: tests/lint/before.txt gets their new names
	$(Q)python3 tests/lint/linters.py
