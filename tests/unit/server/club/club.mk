# test_here replaces the programs that a meeting starts, and the people at its terminal.
CLUB := $(call obj,$(wildcard tests/unit/server/club/*.c))
CLUB_WRAPPED := host_run host_show here_swap here_await_laptops host_serve host_stop here_revive \
	host_status host_is_whole \
	office_archive audit_free result_new result_free print_cards \
	print_sign_in \
	print_take_home pdf_make fgets \
	passphrase_ask_echo passphrase_show talk_is_there usleep file_write fsync rng_bytes
$(BUILD)/tests/unit/server/test_here: $(CLUB)
$(BUILD)/tests/unit/server/test_here: TEST_AR := $(CLUB_WRAPPED:%=-Wl,--wrap=%) $(CLUB) $(LIBTEST) \
	$(LIBSERVER) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
