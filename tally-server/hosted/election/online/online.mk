# The assembler includes the page, which -MMD does not see.
$(call obj,tally-server/hosted/election/conductor/invitations.c): tally-server/trustee/web/built/trustee.html

.PHONY: install-online install-online-files
install-online:   ## only to finish an election of `kalpis online`
	$(Q)YES=1 .ci/deps.sh install build online
	$(Q)+$(SUBMAKE) install install-online-files
	$(Q)[ -n "$(DESTDIR)" ] || { systemd-sysusers && systemd-tmpfiles --create kalpis-online.conf && \
		systemctl daemon-reload; }

install-online-files:
	$(call machine,tally-server/hosted/election/online/machine)
