# test_meeting_walk replaces the programs that a meeting starts, and the people at its terminal.
MEETING_SIM := $(call obj,$(wildcard tests/unit/server/meeting_sim/*.c))
MEETING_SIM_WRAPPED := conductor_step conductor_refresh conductor_is_in conductor_start_nodes \
	conductor_stop proposal_request officials_admit nodes_status program_run program_show \
	program_show_while meeting_swap_card meeting_await_laptops programs_check \
	office_archive audit_free result_new result_free print_cards \
	print_sign_in \
	print_take_home pdf_make fgets \
	passphrase_ask_echo passphrase_show talk_is_terminal usleep file_write fsync rng_bytes
$(BUILD)/tests/unit/server/test_meeting_walk: $(MEETING_SIM)
$(BUILD)/tests/unit/server/test_meeting_walk: TEST_AR := $(MEETING_SIM_WRAPPED:%=-Wl,--wrap=%) $(MEETING_SIM) $(LIBTEST) \
	$(LIBSERVER) $(LIBPAPER) $(LIBNET) $(LIBCOMMON) $(LIBCRYPTO)
