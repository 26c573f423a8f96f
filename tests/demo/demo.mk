# A whole election on this machine.  VOTERS, TRUSTEES, THRESHOLD, DEFINITION, ENGINE and SEED may be
# given:
#     make demo VOTERS=200 TRUSTEES=7 THRESHOLD=4 SEED=7
#     make demo ENGINE=cometbft
# It runs the tests' programs in build/cheap/, which protect its throwaway key files with a lower
# Argon2id cost.  At full cost, unlocking them would take half of the time.
.PHONY: demo demo-web demo-partners
demo:   ## a whole election on this machine, from keys to the observer's verdict
	$(Q).ci/deps.sh install core fonts demo
	$(Q)+$(SUBMAKE) $(if $(V),,-s) $(DEMO_DEPS) $(BUILD)/kalpis $(BUILD)/voter-observer
	$(Q)BUILD=$(BUILD)/cheap FOLDER=$(BUILD)/demo python3 -B tests/demo/demo.py

demo-web:   ## a whole server on localhost: hold an election in your browser, with simulated voters
	$(Q).ci/deps.sh install $(SERVER_GROUPS)
	$(Q)+$(SUBMAKE) $(if $(V),,-s) server-deps
	$(Q)BUILD=$(BUILD) python3 -B tests/demo/web.py

demo-partners:   ## four servers on localhost hold an election and lose one; LOSE=1 to 4 says which
	$(Q).ci/deps.sh install $(SERVER_GROUPS)
	$(Q)+$(SUBMAKE) $(if $(V),,-s) server-deps
	$(Q)BUILD=$(BUILD) python3 -B tests/demo/partners.py

# What an election at polling places runs.
DEMO_DEPS = $(WORDS_MO) $(addprefix $(BUILD)/cheap/,kalpis voter-client voter-observer tally-server \
                          tally-signer tally-officer tally-trustee)

# What tests/testlib/servers/server_harness.py runs. The simulated voters take their logic from the
# committed voting page, so they need no npm.
SERVER_GROUPS := core server kalpis-signin fonts demo web
SERVER_PROGRAMS := kalpis-server kalpis-console kalpis-host voter-gateway kalpis-signin \
                   voter-observer tally-server tally-signer tally-officer tally-trustee
.PHONY: server-deps
server-deps: $(WORDS_MO) $(BUILD)/tests/e2e/shifted.so \
             $(addprefix $(BUILD)/cheap/,$(filter-out $(LEFT_OUT),$(SERVER_PROGRAMS)))
demo-web demo-partners bench-server: export VOTING_PAGE := $(abspath $(WEB)/built/vote.html)
# People type into the demos, so a truncated text is only logged (tests/testlib/truncation.c).
demo demo-web demo-partners: export TRUNCATIONS := $(abspath $(BUILD))/truncations

.PHONY: bench-server
bench-server:   ## the server's figures with their goals; PARTS="start idle search console meeting partners signin paper" selects
	$(Q).ci/deps.sh install $(SERVER_GROUPS) >&2
	$(Q)+$(SUBMAKE) server-deps >&2
	$(Q)BUILD=$(BUILD) tests/bench/server $(PARTS)
