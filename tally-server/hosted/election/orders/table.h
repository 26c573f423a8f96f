/*
 * table.h: every order of an online election, for the API and the terminal. Columns:
 *
 *	name       in the schema Order of docs/spec/openapi.yaml
 *	handler    in this folder. The row declares it, HANDLER_check and HANDLER_step. With
 *	           order_in_terminal, the dialogue does the work.
 *	dialogue   in online/terminal/orders.c, or NULL
 *	roles      who may give the order
 *	stages     when
 *	...        optional fields of struct order (order.h)
 */
#ifndef KALPIS_HOST_ORDERS_TABLE_H
#define KALPIS_HOST_ORDERS_TABLE_H

/* Organisers and tellers use the API. BY_TERMINAL is whoever runs `kalpis online`. */
enum order_role { BY_ORGANISER = 1, BY_TERMINAL = 2, BY_TELLER = 4 };

#define BY_BOTH      (BY_ORGANISER | BY_TERMINAL)
#define IN(stage)    (1U << STAGE_##stage)
#define AFTER_START  (~IN(DRAFT))
#define UNTIL_CLOSE  (IN(PREPARING) | IN(VOTING))
#define WHILE_TYPING (IN(VOTING) | IN(TYPING))

#define ORDER_TABLE(ORDER) \
	ORDER("test", order_test, NULL, BY_ORGANISER, IN(DRAFT), .access = ORDER_UNLOCKED) \
	ORDER("start", order_start, NULL, BY_ORGANISER, IN(DRAFT), .access = ORDER_UNLOCKED) \
	ORDER("call-nominations", order_call_nominations, NULL, BY_ORGANISER, IN(DRAFT), \
	      .needs = { "closes" }) \
	ORDER("resend-call", order_resend_call, NULL, BY_ORGANISER, IN(DRAFT)) \
	ORDER("close-nominations", order_close_nominations, NULL, BY_ORGANISER, IN(DRAFT)) \
	ORDER("request-statement", order_request_statement, NULL, BY_ORGANISER, IN(DRAFT), \
	      .needs = { "question", "option", "address" }) \
	ORDER("decide-nomination", order_decide_nomination, NULL, BY_ORGANISER, IN(DRAFT), \
	      .needs = { "nomination", "version", "decision" }) \
	ORDER("replace-partner", order_replace_partner, NULL, BY_ORGANISER, IN(PREPARING), \
	      .needs = { "partner", "with" }, .check = order_replace_partner_check) \
	ORDER("replace-trustee", order_replace_trustee, NULL, BY_ORGANISER, IN(PREPARING), \
	      .needs = { "trustee", "name", "address" }) \
	ORDER("add", order_add, &ADD, BY_BOTH, UNTIL_CLOSE, .access = ORDER_MEMBERS) \
	ORDER("resend", order_resend, &RESEND, BY_BOTH, UNTIL_CLOSE, .access = ORDER_MEMBERS, \
	      .needs = { "member" }, .waits = PENDING_CODE) \
	ORDER("resend-by-letter", order_resend_by_letter, NULL, BY_ORGANISER, IN(VOTING), \
	      .access = ORDER_MEMBERS, .needs = { "member" }, .waits = PENDING_CODE) \
	ORDER("remove", order_remove, &REMOVE, BY_BOTH, UNTIL_CLOSE, .access = ORDER_MEMBERS, \
	      .needs = { "member" }, .waits = PENDING_REMOVAL) \
	ORDER("rename", order_rename, NULL, BY_ORGANISER, UNTIL_CLOSE, .access = ORDER_MEMBERS, \
	      .needs = { "member" }) \
	ORDER("readdress", order_readdress, NULL, BY_ORGANISER, UNTIL_CLOSE, .access = ORDER_MEMBERS, \
	      .needs = { "postal", "member" }) \
	ORDER("letters", order_letters, &LETTERS, BY_BOTH, UNTIL_CLOSE, .access = ORDER_MEMBERS) \
	ORDER("remind", order_remind, &REMIND, BY_BOTH, IN(VOTING), .waits = PENDING_REMINDER, \
	      .check = order_remind_check) \
	ORDER("remind-trustee", order_remind_trustee, &INVITE, BY_BOTH, AFTER_START, \
	      .needs = { "trustee" }) \
	ORDER("ask-to-count", order_ask_to_count, NULL, BY_ORGANISER, IN(COUNTING), \
	      .needs = { "trustee" }) \
	ORDER("extend", order_extend, &EXTEND, BY_BOTH, IN(VOTING), .waits = PENDING_EXTENSION, \
	      .check = order_extend_check) \
	ORDER("extend-typing", order_extend_typing, NULL, BY_ORGANISER, WHILE_TYPING, \
	      .access = ORDER_PILE, .waits = PENDING_EXTENSION) \
	ORDER("find-members", order_find_members, NULL, BY_ORGANISER | BY_TELLER, AFTER_START, \
	      .access = ORDER_UNLOCKED, .needs = { "lines" }) \
	ORDER("check-in", order_check_in, NULL, BY_ORGANISER | BY_TELLER, WHILE_TYPING, \
	      .access = ORDER_PILE, .needs = { "members" }) \
	ORDER("mistaken-check-in", order_mistaken_check_in, NULL, BY_ORGANISER, WHILE_TYPING, \
	      .access = ORDER_PILE, .needs = { "member" }) \
	ORDER("confirm-papers", order_confirm_papers, NULL, BY_ORGANISER, WHILE_TYPING, \
	      .access = ORDER_PILE, .needs = { "entered", "spoiled" }) \
	ORDER("withdraw", order_withdraw, &WITHDRAW, BY_BOTH, IN(VOTING), .access = ORDER_CHAIN, \
	      .needs = { "question", "option" }, .waits = PENDING_NOTICE, \
	      .check = order_withdraw_check) \
	ORDER("correct", order_correct, NULL, BY_ORGANISER, IN(VOTING), .access = ORDER_CHAIN, \
	      .needs = { "question", "text" }, .waits = PENDING_NOTICE, .check = order_correct_check) \
	ORDER("note", order_note, NULL, BY_ORGANISER, AFTER_START & ~IN(PREPARING), \
	      .needs = { "name", "text" }, .waits = PENDING_NOTE, .step = order_note_step, \
	      .check = order_note_check) \
	ORDER("lot", order_lot, &LOT, BY_BOTH, IN(PUBLISHED), .access = ORDER_CHAIN, \
	      .needs = { "question" }, .waits = PENDING_LOT, .check = order_lot_check) \
	ORDER("run-off", order_lot, NULL, BY_ORGANISER, IN(PUBLISHED), .access = ORDER_CHAIN, \
	      .needs = { "question" }, .waits = PENDING_LOT, .check = order_lot_check) \
	ORDER("decline", order_decline, NULL, BY_ORGANISER, IN(PUBLISHED), .access = ORDER_CHAIN, \
	      .needs = { "question", "option" }, .check = order_withdraw_check) \
	ORDER("cancel", order_cancel, &CANCEL, BY_BOTH, UNTIL_CLOSE | IN(TYPING) | IN(COUNTING), \
	      .waits = PENDING_CANCELLATION, .check = order_cancel_check) \
	ORDER("announce", order_announce, NULL, BY_ORGANISER, IN(HELD)) \
	ORDER("delete", order_delete, &DELETE, BY_BOTH, IN(PUBLISHED) | IN(CANCELLED), \
	      .waits = PENDING_DELETION) \
	ORDER("members", order_in_terminal, &MEMBERS, BY_TERMINAL, AFTER_START) \
	ORDER("approve", order_in_terminal, &APPROVE, BY_TERMINAL, AFTER_START) \
	ORDER("mail", order_in_terminal, &MAIL, BY_TERMINAL, AFTER_START) \
	ORDER("password", order_in_terminal, &PASSWORD, BY_TERMINAL, AFTER_START)

#endif
