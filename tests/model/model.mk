# Promela models, checked with SPIN (docs/develop/model.md).
.PHONY: model model-full
model:   ## check the models of consensus and election, and their mutants; ONLY=name selects one
	$(Q).ci/deps.sh install build test
	$(Q)BUILD=$(BUILD) tests/model/test_model --mutants --story $(ONLY)

model-full:   ## check larger models, which takes minutes and several gigabytes
	$(Q).ci/deps.sh install build test
	$(Q)BUILD=$(BUILD) tests/model/test_model --full $(ONLY)

# The protocol's symbolic models (docs/check/proofs.md).
.PHONY: proofs
proofs: | $(BUILD)/.has-core+demo   ## prove the trust table with ProVerif 2.05 from the PATH; ONLY=changed skips recorded cases
	$(Q)tests/model/proofs.py $(BUILD)/proofs $(ONLY)
