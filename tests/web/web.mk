# Tests and benchmarks of the voting page (voter-client/web) and the trustee's page
# (tally-server/trustee/web).
KIOSK_ANSWERS := $(BUILD)/tests/web/kiosk_answers

PAGE_BUILT += $(WEB_BUILT) $(TRUSTEE_BUILT) $(KIOSK_ANSWERS)

$(KIOSK_ANSWERS): $(BUILD)/obj/tests/web/kiosk_answers.o \
                  $(BUILD)/obj/voter-client/kiosk/session/votes.o $(OFFLINE_AR)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $^ $(OFFLINE_LIBS)

VIEW_AIDS := $(addprefix $(BUILD)/tests/web/,kiosk_texts last_screen meeting_views views) \
             $(BUILD)/tests/scrutineer/organisers_reader
VIEW_AIDS += $(BUILD)/tests/desk/frames
PAGE_BUILT += $(VIEW_AIDS)
$(VIEW_AIDS): $(BUILD)/tests/%: $(BUILD)/obj/tests/%.o $(ALL_AR)
	@mkdir -p $(@D)
	$(call step,link,$@)
	$(Q)$(CC) $(LDFLAGS_ALL) -o $@ $^ $(ALL_LIBS)

.PHONY: bench-vote-page
bench-vote-page: $(WEB_BUILT) | $(BUILD)/.has-test   ## measure the voting page: its size, and one ballot in Chromium
	$(Q)BUILD=$(BUILD) tests/bench/vote_page

.PHONY: pictures
pictures: all test-build $(WEB_TOOLS)   ## make the manual's pictures again; with GALLERY=FOLDER, save every screen there instead
ifdef GALLERY
	$(Q)BUILD=$(BUILD) tests/console/full_gallery --gallery "$(GALLERY)"
else
	$(Q)BUILD=$(BUILD) tests/console/full_gallery --docs
	$(Q)BUILD=$(BUILD) /usr/bin/python3 -B tests/screens/picture.py docs/run/screens
	$(Q)BUILD=$(BUILD) /usr/bin/python3 -B tests/screens/officials.py docs/run/screens
	$(Q)BUILD=$(BUILD) /usr/bin/python3 -B tests/screens/papers.py docs/run/papers
	$(Q)+$(SUBMAKE) animation
endif

# The OpenID provider of full_sign_in_browser.
OIDC_TOOLS := tests/web/oidc/node_modules/.package-lock.json
$(OIDC_TOOLS): tests/web/oidc/package-lock.json | $(BUILD)/.has-page
	$(if $(V),,@echo "  npm   $(<D)")
	$(Q)cd $(<D) && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
