#define _GNU_SOURCE
#include "connection.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

/* The byte that both sides send first: hsmlab's dialect of p11-kit's RPC protocol. */
enum { GREETING = 0x48, FIRST_ROOM = 16 * 1024 };

typedef struct waiter {
  uint32_t code;
  enum { WAITING, DELIVERED, FORGOTTEN } state;
  message_t *answer;
  pthread_cond_t wake;
  struct waiter *next;
} waiter_t;

struct connection {
  wire_t wire;
  pthread_condattr_t monotonic;
  /* Held while a request is written, so that requests are whole. */
  pthread_mutex_t sending;
  /* Held for all that follows, but not while somebody waits for bytes. */
  pthread_mutex_t lock;
  atomic_bool broken;
  bool greeted, reading;
  uint32_t last_code;
  waiter_t *waiting;
  /* Received bytes that are not handed out yet. Only the reading thread uses them. */
  uint8_t *received;
  size_t from, to, room;
};

connection_t *connection_open(wire_t wire) {
  connection_t *connection = calloc(1, sizeof *connection);
  uint8_t *received = malloc(FIRST_ROOM), greeting = GREETING;
  if (connection == NULL || received == NULL || wire_send(&wire, &greeting, 1) != 1) {
    wire_close(&wire);
    free(received);
    free(connection);
    return NULL;
  }
  connection->wire = wire;
  connection->received = received;
  connection->room = FIRST_ROOM;
  pthread_condattr_init(&connection->monotonic);
  pthread_condattr_setclock(&connection->monotonic, CLOCK_MONOTONIC);
  pthread_mutex_init(&connection->sending, NULL);
  pthread_mutex_init(&connection->lock, NULL);
  return connection;
}

bool connection_is_broken(connection_t *connection) { return atomic_load(&connection->broken); }

/* Nobody who waits will hear anything any more. The socket stays open while somebody may be reading from it. */
static void break_locked(connection_t *connection) {
  atomic_store(&connection->broken, true);
  shutdown(connection->wire.socket, SHUT_RDWR);
  for (waiter_t *each = connection->waiting; each != NULL; each = each->next) {
    each->state = FORGOTTEN;
    pthread_cond_signal(&each->wake);
  }
  connection->waiting = NULL;
}

void connection_break(connection_t *connection) {
  pthread_mutex_lock(&connection->lock);
  break_locked(connection);
  pthread_mutex_unlock(&connection->lock);
}

void connection_free(connection_t *connection) {
  wire_close(&connection->wire);
  explicit_bzero(connection->received, connection->room);
  free(connection->received);
  free(connection);
}

void connection_abandon(connection_t *connection) { close(connection->wire.socket); }

static struct timespec from_now(time_t seconds) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  time.tv_sec += seconds;
  return time;
}

static bool is_past(const struct timespec *deadline) {
  struct timespec now = from_now(0);
  return now.tv_sec > deadline->tv_sec || (now.tv_sec == deadline->tv_sec && now.tv_nsec >= deadline->tv_nsec);
}

/* How much of the request went out. */
static size_t send_all(connection_t *connection, const message_t *request, const struct timespec *deadline) {
  size_t sent = 0;
  while (sent < request->length) {
    ssize_t written = wire_send(&connection->wire, request->bytes + sent, request->length - sent);
    if (written > 0) sent += (size_t)written;
    else if (errno != EINTR && errno != EAGAIN) return sent;
    else if (is_past(deadline)) return sent;
  }
  return sent;
}

static void forget(connection_t *connection, waiter_t *waiter) {
  waiter_t **link = &connection->waiting;
  while (*link != NULL && *link != waiter) link = &(*link)->next;
  if (*link != NULL) *link = waiter->next;
}

static waiter_t *find(connection_t *connection, uint32_t code) {
  waiter_t *waiter = connection->waiting;
  while (waiter != NULL && waiter->code != code) waiter = waiter->next;
  return waiter;
}

/* Hands out the answers that are there as a whole; false when no such thing can follow. */
static bool deliver(connection_t *connection) {
  if (!connection->greeted && connection->from < connection->to) {
    if (connection->received[connection->from++] != GREETING) return false;
    connection->greeted = true;
  }
  while (connection->to - connection->from >= FRAME_HEADER) {
    const uint8_t *start = connection->received + connection->from;
    reader_t header = { start, start + FRAME_HEADER, false };
    uint32_t code = get_u32(&header), options = get_u32(&header), body = get_u32(&header);
    if (options != 0 || body > BODY_MAX) return false;
    if (connection->to - connection->from < FRAME_HEADER + (size_t)body) return true;
    connection->from += FRAME_HEADER + (size_t)body;
    waiter_t *waiter = find(connection, code);
    if (waiter == NULL) continue; /* It did not wait so long. */
    put_bytes(waiter->answer, start + FRAME_HEADER, body);
    waiter->state = DELIVERED;
    forget(connection, waiter);
    pthread_cond_signal(&waiter->wake);
  }
  return true;
}

/* Waits for bytes, a second at most; false when there will be none. */
static bool receive(connection_t *connection) {
  size_t kept = connection->to - connection->from;
  if (connection->from > 0) memmove(connection->received, connection->received + connection->from, kept);
  connection->from = 0;
  connection->to = kept;
  if (kept == connection->room) {
    uint8_t *grown = realloc(connection->received, connection->room * 2);
    if (grown == NULL) return false;
    connection->received = grown;
    connection->room *= 2;
  }
  ssize_t got = wire_receive(&connection->wire, connection->received + kept, connection->room - kept);
  if (got > 0) connection->to += (size_t)got;
  return got > 0 || (got < 0 && (errno == EAGAIN || errno == EINTR));
}

/* Reads for all while nobody else does, and leaves that to the next when its own answer is there. */
static void wait_for_answer(connection_t *connection, waiter_t *self, const struct timespec *deadline) {
  pthread_mutex_lock(&connection->lock);
  while (self->state == WAITING) {
    if (connection->reading) {
      if (pthread_cond_timedwait(&self->wake, &connection->lock, deadline) == ETIMEDOUT) break;
      continue;
    }
    connection->reading = true;
    pthread_mutex_unlock(&connection->lock);
    bool goes_on = receive(connection);
    pthread_mutex_lock(&connection->lock);
    connection->reading = false;
    if (!goes_on || !deliver(connection)) break_locked(connection);
    else if (self->state == WAITING && is_past(deadline)) break;
  }
  if (self->state == WAITING) forget(connection, self);
  if (!connection->reading && connection->waiting != NULL) pthread_cond_signal(&connection->waiting->wake);
  pthread_mutex_unlock(&connection->lock);
}

static bool begin_waiting(connection_t *connection, waiter_t *self) {
  pthread_mutex_lock(&connection->lock);
  bool open = !connection_is_broken(connection);
  if (open) {
    self->code = connection->last_code = connection->last_code == UINT32_MAX ? 1 : connection->last_code + 1;
    self->next = connection->waiting;
    connection->waiting = self;
  }
  pthread_mutex_unlock(&connection->lock);
  return open;
}

/* The length of the options is in its place already. */
static void write_header(message_t *request, uint32_t code) {
  reader_t given = { request->bytes + 4, request->bytes + FRAME_HEADER, false };
  uint32_t options = get_u32(&given);
  uint32_t fields[] = { code, options, (uint32_t)(request->length - FRAME_HEADER) - options };
  for (size_t i = 0; i < FRAME_HEADER; i++) request->bytes[i] = (uint8_t)(fields[i / 4] >> (24 - i % 4 * 8));
}

outcome_t connection_exchange(connection_t *connection, message_t *request, message_t *answer, int seconds_max) {
  struct timespec deadline = from_now(seconds_max);
  waiter_t self = { .state = WAITING, .answer = answer };
  pthread_cond_init(&self.wake, &connection->monotonic);
  outcome_t outcome = UNSENT;
  if (begin_waiting(connection, &self)) {
    write_header(request, self.code);
    pthread_mutex_lock(&connection->sending);
    size_t sent = send_all(connection, request, &deadline);
    pthread_mutex_unlock(&connection->sending);
    if (sent < request->length) connection_break(connection);
    if (sent > 0) {
      wait_for_answer(connection, &self, &deadline);
      outcome = self.state == DELIVERED && !answer->failed ? ANSWERED : LOST;
    }
  }
  pthread_cond_destroy(&self.wake);
  return outcome;
}
