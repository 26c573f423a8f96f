.PHONY: install-server install-server-files
install-server:   ## everything that a server needs for `kalpis server`
	$(Q)YES=1 .ci/deps.sh install build online
	$(Q)+$(SUBMAKE) install install-server-files
	$(Q)[ -n "$(DESTDIR)" ] || { systemd-sysusers && systemd-tmpfiles --create kalpis-server.conf && \
		systemctl daemon-reload; }
	@echo "Next: sudo kalpis server setup"

install-server-files:
	$(call machine,tally-server/hosted/supervisor/machine)
