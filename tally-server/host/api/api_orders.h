/*
 * api_orders.h: the API's orders.  online/actions.h and online/reissue.h decide on them.
 */
#ifndef KALPIS_HOST_API_API_ORDERS_H
#define KALPIS_HOST_API_API_ORDERS_H

#include "tally-server/host/api/api.h"

api_handler api_orders_give;

#endif
