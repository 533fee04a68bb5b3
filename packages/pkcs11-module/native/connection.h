/*
 * One socket to the server, shared by all threads of a process. Each thread sends its request and waits for the matching response, which
 * may arrive out of order. One of the waiting threads reads the socket for all of them.
 */
#ifndef HSMLAB_CONNECTION_H
#define HSMLAB_CONNECTION_H

#include "message.h"
#include "wire.h"

typedef struct connection connection_t;

/* UNSENT: the connection was already closed, so the server never saw the request. LOST: the outcome is unknown. */
typedef enum { ANSWERED, UNSENT, LOST } outcome_t;

/* Takes ownership of a connected wire. Returns NULL if memory is short or the greeting cannot be sent. */
connection_t *connection_open(wire_t wire);
/* Marks the connection as broken and wakes all waiting threads. */
void connection_break(connection_t *connection);
bool connection_is_broken(connection_t *connection);
/* Like the opposite of `connection_is_broken`, but it also asks the system whether the server has closed the socket. */
bool connection_is_open(connection_t *connection);
/* The id of the instance's latest reset, or 0 if there was none. The server sends it before its first response. */
uint64_t connection_reset_id(connection_t *connection);
/* How often the server has announced a loss of sessions, login or handles. It does so only after a search. */
uint64_t connection_losses(connection_t *connection);
/* Call only when no thread uses the connection any more. */
void connection_free(connection_t *connection);
/* Closes only the socket. For a forked child, in which the threads that used the connection do not exist. */
void connection_abandon(connection_t *connection);

/* A request starts with FRAME_HEADER reserved bytes, which the connection fills in. */
enum { FRAME_HEADER = 12, BODY_MAX = 16 * 1024 * 1024 };

/* Sends a request, waits up to `seconds_max`, and stores the response body in `answer`. */
outcome_t connection_exchange(connection_t *connection, message_t *request, message_t *answer, int seconds_max);

#endif
