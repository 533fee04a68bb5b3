/* Connections to an instance on another host or in another container. */
#ifndef HSMLAB_NETWORK_H
#define HSMLAB_NETWORK_H

#include "wire.h"

/* Connects to the first server that authenticates as the cluster. Prints an error for each server that fails. */
bool connect_to_remote(remote_t *remote, wire_t *wire);

/* Marks the servers as simulated that lie in the subnets of the instance with this data folder. It need not be running. */
void ask_data_folder(remote_t *remote, const char *data);

#endif
