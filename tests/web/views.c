/*
 * views.c: prints the views of a counted election that no command makes from an archive alone.
 *
 *	views ARCHIVE FOLDER
 *
 * It writes manifest.json, mail.txt (the result mail), consent.txt (the ballot, as a trustee's page
 * gets it), paper.pdf, outcome.json (the console's result) and watch.txt (that of `kalpis watch`)
 * to FOLDER, and prints the result as the guided workflows show it.
 */
#include "common/audit/audit.h"
#include "common/desk/review/pages.h"
#include "common/office/consent.h"
#include "common/view/describe.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/online/service/api_result.h"
#include "tally-server/hosted/election/online/service/personal.h"
#include "tally-server/officer/papers/papers.h"
#include "tests/unit/lib/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static FILE *consent_file;

static void save(const char *name, const void *bytes, size_t len)
{
	FILE *f = fopen(name, "wb");

	must(f != NULL && fwrite(bytes, 1, len, f) == len && fclose(f) == 0);
}

static void put_consent(enum consent_kind kind, const char *label, const char *text)
{
	(void)fprintf(consent_file, "%d%s\t%s\n", (int)kind, label, text);
}

static void save_ballots(const struct manifest *m)
{
	const struct print_paper paper = { m, "", "", "The office", .deadline = 29000000 };
	struct fault fault = { 0 };
	uint8_t *pdf;
	size_t len;

	save("manifest.json", m->bytes, m->len);
	must((consent_file = fopen("consent.txt", "w")) != NULL);
	(void)fprintf(consent_file, "L%s\t%s\n", m->languages[0], m->title.in[0]);
	consent_ballot(&(struct consent){ put_consent, m, "en", .omits_descriptions = true });
	must(fclose(consent_file) == 0);
	must_ok(print_paper_ballot(&pdf, &len, &paper, &fault));
	save("paper.pdf", pdf, len);
	free(pdf);
}

/* The server's folder is empty, so it has no events to report. */
static void save_mail(struct election *e)
{
	static struct online o = { .language = "en", .dir.work.path = "no-such-folder" };
	static char text[PERSONAL_RESULT_BYTES];

	o.conductor.chain.election = e;
	(void)snprintf(o.answer[ANSWER_ADDRESS], sizeof o.answer[0], "https://vote.example.org");
	personal_describe_result(text, &o);
	save("mail.txt", text, strlen(text));
}

static void save_console(const struct election *e)
{
	static const struct election_dir DIR = { .home.path = ".",
		                                     .result.path = ".",
		                                     .work.path = "no-such-folder" };
	struct fault fault = { 0 };

	must_ok(api_result_save(&DIR, e, &(struct stated){ .gaps = 0 }, &fault));
}

static void save_watch(const struct audit *a)
{
	static struct watcher w;
	struct pane pane = { 0 };
	FILE *f = fopen("watch.txt", "w");

	must(f != NULL);
	w = (struct watcher){ .m = a->manifest,
		                  .election = a->election,
		                  .progress.summary.phase = election_phase(a->election) };
	describe_totals(&w, &pane);
	for (size_t i = 0; i < pane.count; i++)
		(void)fprintf(f, "%s\n", pane.line[i].text);
	pane_clear(&pane);
	must(fclose(f) == 0);
}

int main(int argc, char **argv)
{
	FILE *f = argc == 3 ? fopen(argv[1], "rb") : NULL;
	struct audit a;

	must(f != NULL && chdir(argv[2]) == 0);
	must_ok(crypto_init());
	must_ok(audit_run(&a, f, &(struct audit_options){ .jobs = 1 }));
	save_ballots(a.manifest);
	save_mail(a.election);
	save_console(a.election);
	save_watch(&a);
	pages_result(a.election);
	audit_free(&a);
	return fclose(f) != 0;
}
