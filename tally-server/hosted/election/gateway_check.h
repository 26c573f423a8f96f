/*
 * gateway_check.h: how an election's service asks the launcher, the process that started its
 * gateway, to check that gateway.
 */
#ifndef KALPIS_HOST_GATEWAY_CHECK_H
#define KALPIS_HOST_GATEWAY_CHECK_H

/* A counter in the gateway's folder. When it changes, the launcher sends the gateway a request,
 * and restarts it if it does not answer. */
#define GATEWAY_CHECK "check"

#endif
