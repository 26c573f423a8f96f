/*
 * api_orders.h: the handler of POST /orders, by which the web console sends the organiser's
 * commands, such as start, remind or cancel.
 */
#ifndef KALPIS_HOST_API_API_ORDERS_H
#define KALPIS_HOST_API_API_ORDERS_H

#include "tally-server/host/api/api.h"

api_handler api_orders_give;

#endif
