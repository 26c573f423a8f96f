/*
 * trust.c: what the operator of an online election could have done, and which safeguards were used.
 *
 * Invariant: what the archive cannot show is attributed to the publisher, in a paragraph of the
 * class "stated".
 */
#include "voter-client/observer/site/site.h"

#include "common/office/key_holders.h"
#include "common/office/sign_in_name.h"
#include "common/words/words.h"

#include <string.h>

static void begin_item(const struct site *s, const char *title, const char *risk)
{
	html_fill(s, "<li><h3>%s</h3>\n", title);
	html_paragraph(s, NULL, risk);
}

static void begin_recorded(const struct site *s)
{
	html_fill(s, "<p class=\"recorded\"><b>%s</b> ",
	          words_in(s->tag, "What the signed record shows:"));
}

static void begin_stated(const struct site *s)
{
	html_fill(s, "<p class=\"stated\"><b>%s</b> ",
	          words_in(s->tag, "What the publisher says (not checked):"));
}

static void end_item(const struct site *s, const char *of_one_operator)
{
	html(s, "</p>\n");
	if (s->publisher.has_one_operator && of_one_operator != NULL) {
		begin_stated(s);
		html_fill(s, "%s</p>\n", of_one_operator);
	}
	html(s, "</li>\n");
}

static void holders(const struct site *s)
{
	char text[KEY_HOLDERS_TEXT];

	begin_recorded(s);
	html_fact(s, "holders", "%s", key_holders_sentence(text, s->m, s->tag));
}

static void server_key(const struct site *s)
{
	begin_item(s, words_in(s->tag, "The key"),
	           words_in(s->tag, "Somebody with a copy of the key could read each vote, even years "
	                    "later. The server should erase the key after the count, but nobody else "
	                    "can check that. The safeguard is to let several people hold the key."));
	holders(s);
	end_item(s, NULL);
}

static void shared_key(const struct site *s)
{
	begin_item(s, words_in(s->tag, "The key"),
	           words_in(s->tag, "If enough servers worked together, or somebody copied their parts "
	                    "of the key, each vote could be read, even years later. The servers should "
	                    "erase them after the count, but nobody else can check that."));
	holders(s);
	html_fill(s, " %s",
	          words_in(s->tag, "It does not show who runs them. One person can own several of "
	                           "these names."));
	end_item(s, NULL);
}

/* An item whose whole text is a fact, because it names a host. */
static void named_risk(const struct site *s, const char *title, const char *fact, const char *risk)
{
	html_fill(s, "<li><h3>%s</h3>\n<p>", title);
	html_fact(s, fact, "%s", risk);
	end_item(s, NULL);
}

static void keys(const struct site *s)
{
	const char *page = s->publisher.trustee_page;

	begin_item(s, words_in(s->tag, "The trustees’ keys"),
	           words_in(s->tag, "Whoever supplied the trustees’ page or program could have stolen "
	                    "their keys and read each vote. The safeguard is to get it from somebody "
	                    "other than the operator."));
	holders(s);
	html_fill(s, " %s",
	          words_in(s->tag, "It does not show who really held these keys, or which page or "
	                           "program they used."));
	if (page != NULL) {
		html(s, "</p>\n");
		begin_stated(s);
		html_say(s, words_in(s->tag, "The trustees were invited to use the page at %s. Ask them "
		                     "whether they did, and who runs that website."),
		         bidi_isolate(page).text);
	}
	end_item(s, page != NULL ? NULL :
	         words_in(s->tag, "The trustees were invited to use the operator’s own page. Ask them "
	                  "whether they used a copy from elsewhere instead."));
}

static void codes(const struct site *s)
{
	begin_item(s, words_in(s->tag, "The voting codes"),
	           words_in(s->tag, "Whoever made the codes could have invented voters, voted for "
	                    "people who did not vote, and seen who voted. The safeguard is to give "
	                    "this job to an independent person."));
	begin_recorded(s);
	html_text(s, words_in(s->tag, "The number of voters, but not who they are or who really made "
	                      "their codes."));
	end_item(s, words_in(s->tag, "This safeguard was not used. The operator made and sent the "
	                     "codes. The organiser chose the voters, and could print or redirect their "
	                     "codes."));
}

static void website(const struct site *s)
{
	const unsigned int count = s->m->remote.gateways_len;

	begin_item(s, words_in(s->tag, "The voting page"),
	           words_in(s->tag, "Whoever ran a voting website could have served a page that reads "
	                    "or changes votes. Voters can detect a changed vote if they check it on "
	                    "a second website that somebody else runs."));
	begin_recorded(s);
	if (count == 1)
		html_text(s, words_in(s->tag, "There was only one voting website."));
	else
		html_fact(s, "websites", words_in(s->tag, "The rules name %u voting websites, but not who "
		                                  "ran them."), count);
	end_item(s, words_in(s->tag, "This safeguard was not used."));
}

unsigned int site_hosts(const struct manifest *m)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < m->trustees_len; i++) {
		unsigned int first = 0;

		while (strcmp(m->trustees[first].address.host, m->trustees[i].address.host) != 0)
			first++;
		count += first == i;
	}
	return count;
}

static void servers(const struct site *s)
{
	const unsigned int count = site_hosts(s->m);

	begin_item(s, words_in(s->tag, "The ballot box"),
	           words_in(s->tag, "Somebody who ran all the servers that store the ballots could "
	                    "have dropped ballots, accepted late ones, or shown people different "
	                    "records. The safeguard is for each trustee to run one of the servers."));
	begin_recorded(s);
	if (count == 1)
		html_text(s, words_in(s->tag, "All these servers had the same network address."));
	else
		html_fact(s, "hosts", words_in(s->tag, "The rules name %u network addresses for these "
		                               "servers, but not who ran them."), count);
	end_item(s, words_in(s->tag, "This safeguard was not used. The operator ran all the servers."));
}

static void partner_servers(const struct site *s)
{
	const trustee_set cosigners = s->a->cosigned[COSIGNED_RESULT - 1];
	char text[KEY_HOLDERS_TEXT];

	begin_item(s, words_in(s->tag, "The ballot box"),
	           words_in(s->tag, "Each server kept a copy of the ballots. A server could have lost "
	                    "a ballot before its voter got a receipt. Dropping a ballot with a receipt "
	                    "takes several servers."));
	begin_recorded(s);
	if (cosigners == 0)
		html_text(s, words_in(s->tag, "This copy has no cosignatures of the result. They are "
		                      "optional."));
	else
		html_fact(s, "cosigners", "%s",
		          key_holders_cosigners_sentence(text, s->m, cosigners, s->tag));
	end_item(s, NULL);
}

void site_trust(const struct site *s)
{
	const bool has_partners = key_holders_are_partners(s->m);
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);
	char text[KEY_HOLDERS_TEXT];

	if (s->m->remote.gateways_len == 0)
		return;
	html_section(s, "trust");
	html_fill(s, "%s</h2>\n", words_in(s->tag, "Whom you have to trust in an online election"));
	result_explain_remote(&sentences, s->result, site_locale(s));
	html_paragraph(s, NULL, has_partners ?
	               words_in(s->tag, "Anybody can check the count. But those who run the servers "
	                        "could cheat in these ways and still pass the checks. This list does "
	                        "not mean that anybody did.") :
	               words_in(s->tag, "Anybody can check the count. But an operator who runs the "
	                        "whole election alone could cheat in these ways and still pass the "
	                        "checks. This list does not mean that anybody did."));
	html(s, "</header>\n<ol class=\"doubts\">\n");
	if (key_holders_on_one_server(s->m) >= s->m->threshold)
		server_key(s);
	else if (has_partners)
		shared_key(s);
	else
		keys(s);
	if (has_partners)
		named_risk(s, words_in(s->tag, "The voting codes"), "home",
		           key_holders_home_sentence(text, s->m, s->tag));
	else
		codes(s);
	if (sign_in_name_sentence(text, s->m, s->tag) != NULL)
		named_risk(s, words_in(s->tag, "Signing in"), "sign-in", text);
	website(s);
	if (has_partners)
		partner_servers(s);
	else
		servers(s);
	html(s, "</ol></section>\n");
}
