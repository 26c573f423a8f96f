# kalpis-server: the supervisor, the launcher of web processes, and the operator's commands.
SUPERVISOR := tally-server/hosted/supervisor
SUPERVISOR_SRC := $(SUPERVISOR)/main.c \
	$(filter-out %/main.c,$(wildcard $(SUPERVISOR)/*.c $(SUPERVISOR)/*/*.c))
$(eval $(call program,kalpis-server,$(SUPERVISOR_SRC),$(LIBHOST) $(LIBOFFICER) $(LIBPAPER) $(OFFLINE_AR),$(OFFLINE_LIBS) $(TABLE_LIBS) $(QR_LIBS)))
