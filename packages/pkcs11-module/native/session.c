#include "session.h"

#include <limits.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

/* The table is large, but zeroed pages cost nothing until they are used. */
sessions_t *sessions_new(size_t cluster) {
  sessions_t *sessions = calloc(1, sizeof *sessions);
  if (sessions == NULL) return NULL;
  sessions->cluster = cluster;
  mutex_init(&sessions->lock);
  sessions_share(sessions);
  return sessions;
}

void sessions_share(sessions_t *sessions) { atomic_fetch_add(&sessions->users, 1); }

void sessions_return(sessions_t *sessions) {
  if (atomic_fetch_sub(&sessions->users, 1) != 1) return;
  wipe(sessions->slots, sizeof sessions->slots);
  free(sessions);
}

slot_t *sessions_slot(sessions_t *sessions, CK_SLOT_ID id) {
  for (slot_t *slot = sessions->slots; slot < sessions->slots + SLOTS_MAX; slot++) {
    if (slot->open > 0 && slot->id == id) return slot;
  }
  return NULL;
}

/* Returns the entry that counts a slot's sessions, or NULL if there are too many slots. */
static slot_t *slot_for(sessions_t *sessions, CK_SLOT_ID id, uint64_t link) {
  slot_t *slot = sessions_slot(sessions, id);
  for (size_t place = 0; place < SLOTS_MAX && slot == NULL; place++) {
    if (sessions->slots[place].open > 0) continue;
    slot = &sessions->slots[place];
    slot->id = id;
    atomic_store(&slot->link, link);
  }
  return slot;
}

/* A handle encodes a serial number, the cluster and, in its lowest digits, the session's index in the table. */
CK_SESSION_HANDLE sessions_add(sessions_t *sessions, CK_SLOT_ID id, CK_FLAGS flags, uint64_t remote, uint64_t link) {
  static const uint64_t serials = LONG_MAX / (CLUSTERS_MAX * SESSIONS_MAX);
  static _Atomic uint64_t serial;
  CK_SESSION_HANDLE handle = 0;
  mutex_lock(&sessions->lock);
  slot_t *slot = slot_for(sessions, id, link);
  for (size_t place = 0; place < SESSIONS_MAX && handle == 0 && slot != NULL; place++) {
    session_t *session = &sessions->all[place];
    if (atomic_load(&session->handle) != 0) continue;
    if (place == sessions->places) mutex_init(&sessions->turns[sessions->places++]);
    memset(session, 0, sizeof *session);
    session->remote = remote;
    session->link = link;
    session->slot = slot;
    session->flags = flags;
    slot->open++;
    handle = ((atomic_fetch_add(&serial, 1) % serials + 1) * CLUSTERS_MAX + sessions->cluster) * SESSIONS_MAX + place;
    atomic_store(&session->handle, handle);
  }
  mutex_unlock(&sessions->lock);
  return handle;
}

size_t sessions_cluster(CK_SESSION_HANDLE handle) { return handle / SESSIONS_MAX % CLUSTERS_MAX; }

session_t *sessions_find(sessions_t *sessions, CK_SESSION_HANDLE handle) {
  session_t *session = &sessions->all[handle % SESSIONS_MAX];
  return handle != 0 && atomic_load(&session->handle) == handle ? session : NULL;
}

mutex_t *sessions_turn(sessions_t *sessions, const session_t *session) {
  return &sessions->turns[session - sessions->all];
}

static void remove_locked(session_t *session) {
  if (atomic_exchange(&session->handle, 0) == 0) return;
  if (--session->slot->open == 0) wipe(session->slot, sizeof *session->slot);
}

void sessions_remove(sessions_t *sessions, session_t *session) {
  mutex_lock(&sessions->lock);
  remove_locked(session);
  mutex_unlock(&sessions->lock);
}

void sessions_remove_all(sessions_t *sessions, CK_SLOT_ID id) {
  mutex_lock(&sessions->lock);
  const slot_t *slot = sessions_slot(sessions, id);
  for (size_t place = 0; place < SESSIONS_MAX && slot != NULL; place++) {
    if (sessions->all[place].slot == slot) remove_locked(&sessions->all[place]);
  }
  mutex_unlock(&sessions->lock);
}

void sessions_log_in(sessions_t *sessions, slot_t *slot, CK_USER_TYPE user, const CK_BYTE *pin, CK_ULONG length) {
  mutex_lock(&sessions->lock);
  slot->user = user;
  /* Another thread may have closed the last session, which also ends the login. */
  slot->pin_length = slot->open > 0 && length <= PIN_MAX ? length : 0;
  if (slot->pin_length > 0) memcpy(slot->pin, pin, length);
  mutex_unlock(&sessions->lock);
}

void sessions_log_out(sessions_t *sessions, slot_t *slot) {
  mutex_lock(&sessions->lock);
  wipe(slot->pin, sizeof slot->pin);
  slot->pin_length = 0;
  mutex_unlock(&sessions->lock);
  for (size_t place = 0; place < SESSIONS_MAX; place++) {
    session_t *session = &sessions->all[place];
    if (atomic_load(&session->handle) == 0 || session->slot != slot) continue;
    for (kind_t kind = 0; kind < KINDS; kind++) atomic_store(&session->operations[kind].progress, IDLE);
  }
}

bool session_has_accepted(const session_t *session, uint64_t beginning) {
  for (unsigned i = 0; i < ACCEPTED_MAX; i++) if (session->accepted[i] == beginning) return true;
  return false;
}

void session_accept(session_t *session, uint64_t beginning) {
  session->accepted[session->accepted_count++ % ACCEPTED_MAX] = beginning;
}
