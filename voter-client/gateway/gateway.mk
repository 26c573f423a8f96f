# voter-gateway: the kiosk's ballot handling, without screens, printer or audio, behind an HTTP
# server.
GATEWAY_SRC := voter-client/gateway/main.c \
	$(filter-out %/main.c,$(wildcard voter-client/gateway/*.c)) \
	$(wildcard $(addprefix voter-client/kiosk/,booth/*.c session/*.c)) \
	$(addprefix voter-client/kiosk/,device_key.c printer/printer.c printer/sheet.c) \
	voter-client/observer/serve/listener.c $(HTTPD_SRC)
$(eval $(call program,voter-gateway,$(GATEWAY_SRC),$(ONLINE_AR),$(ONLINE_LIBS) -lmicrohttpd))
$(BUILD)/tests/unit/client/test_gateway: ALL_LIBS += -lmicrohttpd

# The assembler includes the page, which -MMD does not see.
$(call obj,voter-client/gateway/vote_page.c tally-server/officer/papers/print_poster.c): \
	voter-client/web/built/vote.html

.PHONY: install-gateway
install-gateway:   ## after `make install`: add the systemd service of a gateway for ballots from browsers
	$(call machine,voter-client/gateway/machine)
	@echo "Next: systemd-sysusers && systemd-tmpfiles --create, put gateway.ini and what it names"
	@echo "  into /var/lib/kalpis-gateway, then systemctl enable --now kalpis-gateway"
