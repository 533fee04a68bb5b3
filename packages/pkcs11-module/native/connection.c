#include "connection.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

/* The byte that both sides send first: hsmlab's dialect of p11-kit's RPC protocol. */
enum { GREETING = 0x48, FIRST_ROOM = 16 * 1024 };

/*
 * The code of a frame that is not a response. Its body is the code of a call that an injected fault holds, or the id of the latest reset.
 * An empty body means that the program has lost its sessions, login or handles.
 */
enum { NOTICE = 0, LOSS_SIZE = 0, HELD_SIZE = 4, RESET_SIZE = 8 };

typedef struct waiter {
  uint32_t code;
  bool held;
  enum { WAITING, DELIVERED, FORGOTTEN } state;
  message_t *answer;
  condition_t wake;
  struct waiter *next;
} waiter_t;

struct connection {
  wire_t wire;
  /* Held while a request is written, so that requests do not interleave. */
  mutex_t sending;
  /* Protects the fields below. It is released while a thread waits for data. */
  mutex_t lock;
  atomic_bool broken;
  _Atomic uint64_t reset_id, losses;
  bool greeted, reading;
  uint32_t last_code;
  waiter_t *waiting;
  /* Received bytes that have not been delivered yet. Only the reading thread uses them. */
  uint8_t *received;
  size_t from, to, room;
};

connection_t *connection_open(wire_t wire) {
  connection_t *connection = calloc(1, sizeof *connection);
  uint8_t *received = malloc(FIRST_ROOM), greeting = GREETING;
  if (connection == NULL || received == NULL || wire_send(&wire, &greeting, 1, now_nanos() + SECOND_NANOS) != 1) {
    wire_close(&wire);
    free(received);
    free(connection);
    return NULL;
  }
  connection->wire = wire;
  connection->received = received;
  connection->room = FIRST_ROOM;
  mutex_init(&connection->sending);
  mutex_init(&connection->lock);
  return connection;
}

bool connection_is_broken(connection_t *connection) { return atomic_load(&connection->broken); }

uint64_t connection_reset_id(connection_t *connection) { return atomic_load(&connection->reset_id); }

uint64_t connection_losses(connection_t *connection) { return atomic_load(&connection->losses); }

/* Fails all pending calls. The socket stays open, because a thread may still be reading from it. */
static void break_locked(connection_t *connection) {
  atomic_store(&connection->broken, true);
  stream_break(&connection->wire.stream);
  for (waiter_t *each = connection->waiting; each != NULL; each = each->next) {
    each->state = FORGOTTEN;
    condition_signal(&each->wake);
  }
  connection->waiting = NULL;
}

void connection_break(connection_t *connection) {
  mutex_lock(&connection->lock);
  break_locked(connection);
  mutex_unlock(&connection->lock);
}

void connection_free(connection_t *connection) {
  wire_close(&connection->wire);
  wipe(connection->received, connection->room);
  free(connection->received);
  free(connection);
}

void connection_abandon(connection_t *connection) { stream_close(&connection->wire.stream); }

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

/* Delivers each complete response to its waiting thread. False if the stream violates the protocol. */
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
    if (code == NOTICE) {
      reader_t notice = { start + FRAME_HEADER, start + FRAME_HEADER + body, false };
      if (body == LOSS_SIZE) atomic_fetch_add(&connection->losses, 1);
      if (body == RESET_SIZE) atomic_store(&connection->reset_id, get_u64(&notice));
      waiter_t *held = body == HELD_SIZE ? find(connection, get_u32(&notice)) : NULL;
      if (held != NULL) held->held = true;
      continue;
    }
    waiter_t *waiter = find(connection, code);
    if (waiter == NULL) continue; /* The caller has already timed out. */
    put_bytes(waiter->answer, start + FRAME_HEADER, body);
    waiter->state = DELIVERED;
    forget(connection, waiter);
    condition_signal(&waiter->wake);
  }
  return true;
}

/* Waits up to one second for data. False if the connection has closed or failed. */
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
  ptrdiff_t got = wire_receive(&connection->wire, connection->received + kept, connection->room - kept);
  if (got > 0) connection->to += (size_t)got;
  return got >= 0;
}

/* Must be called with the lock held. Releases it during the read. */
static void read_for_all(connection_t *connection) {
  connection->reading = true;
  mutex_unlock(&connection->lock);
  bool goes_on = receive(connection);
  mutex_lock(&connection->lock);
  connection->reading = false;
  if (!goes_on || !deliver(connection)) break_locked(connection);
}

static void wake_next_reader(connection_t *connection) {
  if (!connection->reading && connection->waiting != NULL) condition_signal(&connection->waiting->wake);
}

static bool is_late(const waiter_t *self, int64_t deadline) { return !self->held && now_nanos() >= deadline; }

/* Reads responses for all threads unless another thread already does. Wakes the next reader when its own response has arrived. */
static void wait_for_answer(connection_t *connection, waiter_t *self, int64_t deadline) {
  mutex_lock(&connection->lock);
  while (self->state == WAITING) {
    if (connection->reading) {
      if (is_late(self, deadline)) break;
      condition_wait(&self->wake, &connection->lock, self->held ? now_nanos() + SECOND_NANOS : deadline);
      continue;
    }
    read_for_all(connection);
    if (is_late(self, deadline)) break;
  }
  if (self->state == WAITING) forget(connection, self);
  wake_next_reader(connection);
  mutex_unlock(&connection->lock);
}

/* If other threads are waiting, one of them detects a close at once. */
static bool is_open_locked(connection_t *connection, bool (*should_read)(const wire_t *)) {
  while (connection->waiting == NULL && !connection->reading && !connection_is_broken(connection) &&
         should_read(&connection->wire)) {
    read_for_all(connection);
    wake_next_reader(connection);
  }
  return !connection_is_broken(connection);
}

bool connection_is_open(connection_t *connection) {
  mutex_lock(&connection->lock);
  bool open = is_open_locked(connection, wire_is_readable);
  mutex_unlock(&connection->lock);
  return open;
}

static bool begin_waiting(connection_t *connection, waiter_t *self) {
  mutex_lock(&connection->lock);
  bool open = is_open_locked(connection, wire_has_news);
  if (open) {
    self->code = connection->last_code = connection->last_code == UINT32_MAX ? 1 : connection->last_code + 1;
    self->next = connection->waiting;
    connection->waiting = self;
  }
  mutex_unlock(&connection->lock);
  return open;
}

/* Fills in the frame header. The caller has already written the length of the options. */
static void write_header(message_t *request, uint32_t code) {
  reader_t given = { request->bytes + 4, request->bytes + FRAME_HEADER, false };
  uint32_t options = get_u32(&given);
  uint32_t fields[] = { code, options, (uint32_t)(request->length - FRAME_HEADER) - options };
  for (size_t i = 0; i < FRAME_HEADER; i++) request->bytes[i] = (uint8_t)(fields[i / 4] >> (24 - i % 4 * 8));
}

outcome_t connection_exchange(connection_t *connection, message_t *request, message_t *answer, int seconds_max) {
  int64_t deadline = now_nanos() + seconds_max * SECOND_NANOS;
  waiter_t self = { .state = WAITING, .answer = answer };
  condition_init(&self.wake);
  outcome_t outcome = UNSENT;
  if (begin_waiting(connection, &self)) {
    write_header(request, self.code);
    mutex_lock(&connection->sending);
    size_t sent = wire_send(&connection->wire, request->bytes, request->length, deadline);
    mutex_unlock(&connection->sending);
    if (sent < request->length) connection_break(connection);
    if (sent > 0) {
      wait_for_answer(connection, &self, deadline);
      outcome = self.state == DELIVERED && !answer->failed ? ANSWERED : LOST;
    }
  }
  condition_destroy(&self.wake);
  return outcome;
}
