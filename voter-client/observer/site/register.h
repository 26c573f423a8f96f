/*
 * register.h: the register's count on the result page. The parts must stay in this order, in which
 * the page's script expects their sentences. They draw nothing without a result from a hall.
 */
#ifndef KALPIS_SITE_REGISTER_H
#define KALPIS_SITE_REGISTER_H

struct site;

/* Above the verdict: a surplus, and which outcomes it leaves in doubt. */
void site_register_warning(const struct site *s);
/* Below the verdict: the numbers, if there are only a few districts. */
void site_register_numbers(const struct site *s);
/* At the head of the accounting: the numbers, if there are many. */
void site_register_districts(const struct site *s);
/* For the projector, which has no script: the surplus, and the numbers in brief. */
void site_register_wall(const struct site *s);

#endif
