# kalpis-join: `kalpis new`, `kalpis join` and `kalpis status`.
JOIN_SRC := $(filter-out %/main.c,$(wildcard tally-server/join/*.c tally-server/join/*/*.c))
$(eval $(call program,kalpis-join,tally-server/join/main.c $(JOIN_SRC),$(LIBPAPER) $(ONLINE_AR),$(ONLINE_LIBS) $(CURSES_LIBS) -lfribidi $(QR_LIBS)))
