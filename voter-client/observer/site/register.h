/*
 * register.h: the register's count on the result page. The parts must stay in this order, in which
 * the page's script expects their sentences. They draw nothing without a result from a hall.
 */
#ifndef KALPIS_SITE_REGISTER_H
#define KALPIS_SITE_REGISTER_H

struct site;

/* Above everything: declared_alarm. It concerns any kind of election. */
void site_alarm(const struct site *s);
/* Below the outcomes: declared_aside, the findings, and the numbers if there are few districts. */
void site_register_numbers(const struct site *s);
/* At the head of the accounting: the numbers, if there are many. */
void site_register_districts(const struct site *s);
/* For the projector, which has no script: the same in brief. */
void site_register_wall(const struct site *s);

#endif
