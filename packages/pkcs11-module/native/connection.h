/*
 * One socket to the product, for all threads of a process: each sends its request and waits for the answer to it, in
 * whatever order answers come. One waiting thread reads for all.
 */
#ifndef HSMLAB_CONNECTION_H
#define HSMLAB_CONNECTION_H

#include "message.h"
#include "wire.h"

typedef struct connection connection_t;

/* UNSENT: the connection had ended before, and nobody has seen the request. LOST: nobody knows what became of it. */
typedef enum { ANSWERED, UNSENT, LOST } outcome_t;

/* Takes over a connected wire; NULL when nothing can be said on it. */
connection_t *connection_open(wire_t wire);
/* Wakes everybody who waits. */
void connection_break(connection_t *connection);
bool connection_is_broken(connection_t *connection);
/* When nobody uses it any more. */
void connection_free(connection_t *connection);
/* In a child process, where the threads that used it are not. */
void connection_abandon(connection_t *connection);

/* A request begins with room for this much, which the connection fills in. */
enum { FRAME_HEADER = 12, BODY_MAX = 16 * 1024 * 1024 };

/* Sends a request, waits for so long, and puts the body of its answer into `answer`. */
outcome_t connection_exchange(connection_t *connection, message_t *request, message_t *answer, int seconds_max);

#endif
