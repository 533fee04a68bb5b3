/* Finds the address of the hsmlab instance. */
#ifndef HSMLAB_ADDRESS_H
#define HSMLAB_ADDRESS_H

#include <stdbool.h>

#include "wire.h"

/* The number of connections needed: one per cluster if the settings list network servers, otherwise one. */
size_t count_clusters(void);

/*
 * Connects `wire` to the local instance's socket or pipe, or to the servers of `cluster` in the settings.
 * docs/connect/settings.md gives the lookup order.
 */
bool connect_to_instance(size_t cluster, wire_t *wire);

/* Finds this program's settings file. False if there is none, or if the instance reads that file itself. */
bool find_own_settings(char path[PATH_ROOM]);

/* Whether `connect_to_instance` would use a local socket. */
bool is_instance_here(void);

/* Loads the TLS library if the connection will need it. Must be called without holding a lock. */
void prepare_to_connect(void);
/* Whether the last connection attempt used the network. If so, its errors have already been printed. */
bool is_instance_remote(void);

/* Prints why no address was found, and how to fix that. */
void report_no_instance(void);

#endif
