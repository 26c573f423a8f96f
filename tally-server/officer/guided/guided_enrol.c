/*
 * guided_enrol.c: the registrar's step of the guided workflow, which turns the members into the
 * roll and their voting cards.
 *
 * Over a network, the roll is published only once the cards are on paper.  Trustees are offered
 * `open` as soon as there is a roll, and it cannot be corrected afterwards.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/desk/review/queue.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/guided/guided_next.h"

static unsigned int count_machines(const struct people *people)
{
	unsigned int count = 0;

	for (const struct person *p = people->list; p < people->list + people->count; p++)
		count += p->role == PERSON_MACHINE;
	return count;
}

static void say_members(const struct members *all, const struct workspace *d)
{
	const struct manifest *m = d->manifest;
	const struct voters *v = guided_holders(all);
	struct notices queue = { .count = 0 };

	talk_say(TALK_OK,
	         all->list.count == 0 ? words_count(words_locale(), "%zu member may vote.",
	                                            "%zu members may vote.", v->count) :
	                                words_count(words_locale(), "The list has %zu voter.",
	                                            "The list has %zu voters.", v->count),
	         v->count);
	for (uint16_t i = 0; m->styles_len > 1 && i < m->styles_len; i++)
		talk_say(TALK_LIST, "    %-24s %8u", m->units[m->styles[i].unit].name.in[0], all->count[i]);
	if (m->weights_reveal) /* the election has weighted votes */
		talk_say(TALK_LIST, "The total weight of all votes is %llu.",
		         (unsigned long long)guided_weights(v));
	queue_say(&queue, m, count_machines(&d->people), v->count);
	notices_flush(&queue);
	if (all->list.count > 0)
		talk_say(TALK_PLAIN, "If something is wrong, correct the list and start again.");
	talk_gap();
	talk_say(TALK_PLAIN,
	         all->has_bag ?
	             WORDS("You are about to make one card without a name for each of them.") :
	             WORDS("You are about to make one voting card for each of these people."));
}

static enum status make(struct keyring *s, const struct members *all, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	char out[LIMIT_PATH_BYTES];
	const struct enrol_request request = {
		.out = out,
		.list_name = all->path,
		.reserves = guided_reserves_wanted(d->manifest, guided_holders(all)->count, 0),
		.is_one_file = true,
		.shows_progress = true,
	};
	enum status st = guided_folder(out, d, 1);

	/* Lists from a spare drive, whose cards and roll were lost with the old computer. */
	if (st == ST_OK && file_is_there(out))
		st = guided_drop_cards(d, 1, fault);
	if (st == ST_OK && (st = guided_write_register(d, all, fault)) == ST_OK &&
	    (st = enrol_make(NULL, d->audit.election, &request, guided_holders(all), s->key, fault)) ==
	        ST_OK)
		st = guided_write_names(d, 1, all, fault);
	return st;
}

static enum status ask_and_make(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const bool offers_bag = d->transport.is_network && bag_is_possible(d->manifest);
	struct members all;
	enum status st = d->manifest->previous.number != 0 ? guided_enrol_again(s, fault) :
	                                                     ST_NOT_FOUND;

	if (st != ST_NOT_FOUND || fault->st != ST_OK)
		return st;
	st = guided_ask_members(&all, d->manifest, offers_bag ? CARDS_UNDECIDED : CARDS_NAMED, fault);
	if (st == ST_OK && (st = guided_ask_register(&all, d, fault)) == ST_OK) {
		say_members(&all, d);
		st = keyring_consent(s, fault);
	}
	if (st == ST_OK)
		st = make(s, &all, fault);
	guided_free_members(&all);
	return st;
}

enum status guided_enrol(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	char roll[LIMIT_PATH_BYTES];
	const bool is_made = guided_file(roll, d, 1, "roll-0000.tx") == ST_OK && file_is_there(roll);
	enum status st = is_made ? guided_finish_pack(d, fault) : ask_and_make(s, fault);

	if (st == ST_OK && (!d->transport.is_network || !guided_has_cards(d, 1)))
		st = guided_take_files(d, 1, WORKFLOW_FILE_TX, fault);
	if (st == ST_OK && !is_made)
		st = guided_keep_lists(s, fault);
	if (st == ST_OK)
		st = guided_cards(s, fault);
	return st == ST_OK && turn_lacks_roll(d) ? ST_AGAIN : st;
}
