/* Where the product listens. */
#ifndef HSMLAB_ADDRESS_H
#define HSMLAB_ADDRESS_H

#include <stdbool.h>

#include "wire.h"

/* How many connections lead to all clusters: one for each in settings that lead to the network, else one. */
size_t count_clusters(void);

/*
 * Connects `wire`. It leads to the product's socket or pipe, or to the servers of `cluster` in the settings: docs/client.md has
 * the rule.
 */
bool connect_to_product(size_t cluster, wire_t *wire);

/* The settings file of this program, if there is one that the product does not read by itself. */
bool find_own_settings(char path[PATH_ROOM]);

/* Whether `connect_to_product` would lead to a socket of this host. */
bool is_product_here(void);

/* Loads what a connection over the network needs. To be called without a lock. */
void prepare_to_connect(void);
/* Whether the last look for the product led to the network. Its reasons have then been told. */
bool is_product_remote(void);

/* Why there is no place to connect to, and the cure. */
void tell_no_product(void);

#endif
