# The model-based test of an election's life on a server (docs/develop/testing.md).
.PHONY: test-lifecycle
test-lifecycle:   ## drawn elections with orders, crashes and restores, checked against a model; ELECTIONS=300 SEED=1
	$(Q).ci/deps.sh install build test
	$(Q)+$(SUBMAKE) $(CHEAP) $(LATE) $(WORDS_MO) $(WEB_BUILT) $(PAGE_BUILT)
	$(Q)BUILD=$(BUILD) tests/lifecycle/full_lifecycle
	$(Q)[ -n "$(PLANS)" ] || BUILD=$(BUILD) tests/lifecycle/full_accident_walk
