/* Connections to an instance on another host or in another container. */
#ifndef HSMLAB_NETWORK_H
#define HSMLAB_NETWORK_H

#include "wire.h"

/* Connects to the first server that authenticates as the cluster. Prints an error for each server that fails. */
bool connect_to_remote(remote_t *remote, wire_t *wire);

#endif
