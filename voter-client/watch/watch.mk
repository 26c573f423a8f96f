# `kalpis watch`, and `kalpis try`, which runs it to follow an election of its own.
WATCH_SRC := $(filter-out %/main.c,$(wildcard voter-client/watch/*.c)) \
	$(wildcard $(addprefix voter-client/observer/,sighting/*.c follow/lookout*.c)) \
	$(addprefix voter-client/observer/follow/,copy.c heads.c node_addresses.c reports.c vault.c)
TRY_SRC := $(filter-out %/main.c,$(wildcard tally-server/try/*.c))
$(eval $(call program,voter-watch,voter-client/watch/main.c $(WATCH_SRC),$(ONLINE_AR),$(ONLINE_LIBS) $(KIOSK_LIBS)))
$(eval $(call program,kalpis-try,tally-server/try/main.c $(TRY_SRC),$(LIBHOST) $(LIBOFFICER) $(LIBPAPER) $(OFFLINE_AR),$(OFFLINE_LIBS) $(KIOSK_LIBS) $(TABLE_LIBS) $(QR_LIBS)))

.PHONY: try-deps demo-kiosk animation bench-watch
try-deps: $(WORDS_MO) $(addprefix $(BUILD)/,kalpis kalpis-try voter-watch voter-client \
                        voter-observer voter-follow voter-page tally-server tally-signer \
                        tally-trustee)

# Exit code 3 means that the user stopped early.
demo-kiosk:   ## `kalpis try`: your own election, with the kiosk and a live view of the chain
	$(Q).ci/deps.sh install core server fonts
	$(Q)+$(SUBMAKE) $(if $(V),,-s) try-deps
	$(Q)cd $(BUILD) && { ./kalpis try || [ $$? = 3 ]; }

animation:   ## record the README's animation from a real run of `kalpis try`
	$(Q).ci/deps.sh install build test
	$(Q)+$(SUBMAKE) try-deps
	$(Q)KALPIS=$(abspath $(BUILD))/kalpis /usr/bin/python3 -B tests/demo/animation.py \
		docs/run/screens/try.gif

bench-watch:   ## only the figures of `kalpis try` and `kalpis watch`
	$(Q).ci/deps.sh install build test >&2
	$(Q)+$(SUBMAKE) try-deps $(BUILD)/voter-follow $(CHEAP) $(addprefix $(BUILD)/tests/e2e/,cast lengthen) >&2
	$(Q)BUILD=$(BUILD) tests/bench/watch
