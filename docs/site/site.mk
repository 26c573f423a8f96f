# The manual as a website. Debian has no package of Mermaid, which draws the diagrams.
MERMAID        := 11.12.0
MERMAID_SHA256 := 93492e4d609be83653a41c435f4cbd7e74419f7fa6b4fc90a8c983195f64af82
MERMAID_TGZ    := $(BUILD)/mermaid-$(MERMAID).tgz

.PHONY: site
site:   ## build the manual as a website with search: build/site/index.html
	$(Q).ci/deps.sh install site
	$(Q)mkdir -p $(BUILD)
	$(Q)[ -f $(MERMAID_TGZ) ] || (cd $(BUILD) && npm pack --loglevel=error mermaid@$(MERMAID))
	$(Q)echo "$(MERMAID_SHA256)  $(MERMAID_TGZ)" | sha256sum --check --quiet || \
		{ rm $(MERMAID_TGZ); exit 1; }
	$(Q)/usr/bin/python3 -B docs/site/build_site.py $(MERMAID_TGZ) $(BUILD)/site
