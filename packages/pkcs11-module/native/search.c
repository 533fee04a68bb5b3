/*
 * Searches. A search normally takes three round trips or more: C_FindObjectsInit, each C_FindObjects, and C_FindObjectsFinal. The module
 * asks the server to add the first objects to its response to the Init call, and then answers the other calls locally.
 *
 * The module never refuses a call because of the search's state. The search stays active on the server, and calls go there again as soon
 * as anything may have changed their result: a logout, a fault or a lost connection. If the program has ended a search locally, the
 * session's next search call tells the server.
 */
#include <stdatomic.h>

#include "log.h"
#include "template.h"

/* Changes whenever the server might answer a call of a search differently. */
static uint64_t version_of(link_t *link) { return atomic_load(&link->changes) + connection_losses(link->connection); }

/* Returns the session's search, or NULL if the call has failed. */
static search_t *begin_search_call(call_t *call, uint32_t number, CK_SESSION_HANDLE session) {
  begin_in_session(call, number, session);
  take_turn(call, session);
  if (call->code != CKR_OK) return NULL;
  call->follows_search = call->session->search.state == ENDED;
  return &call->session->search;
}

static bool perform_search_call(call_t *call, search_t *search) {
  bool succeeded = perform(call);
  if (call->sent && search->state == ENDED) search->state = NOT_HELD;
  return succeeded;
}

static bool can_answer(call_t *call, const search_t *search) {
  return call->code == CKR_OK && search->state == HELD && connection_is_open(call->link->connection) &&
         search->version == version_of(call->link);
}

static CK_RV answer_locally(call_t *call, const char *function) {
  atomic_fetch_add(&call->link->local_calls, 1);
  log_success(function);
  return end(call);
}

static CK_ULONG get_objects(reader_t *answer, CK_OBJECT_HANDLE *objects, CK_ULONG room) {
  bool present = get_u8(answer) != 0;
  CK_ULONG count = get_u32(answer);
  if (count > room || (!present && count > 0)) {
    answer->malformed = true;
    return 0;
  }
  for (CK_ULONG i = 0; i < count; i++) objects[i] = get_object(answer);
  return count;
}

CK_RV C_FindObjectsInit(CK_SESSION_HANDLE session, CK_ATTRIBUTE *template, CK_ULONG count) {
  call_t call;
  search_t *search = begin_search_call(&call, FIND_OBJECTS_INIT, session);
  if (search == NULL) return end(&call);
  const uint64_t version = version_of(call.link);
  call.wants_objects = true;
  put_template(&call, template, count);
  if (perform_search_call(&call, search)) {
    /* The response has no objects if the server watches calls. */
    bool has_objects = call.answer.at < call.answer.end;
    *search = (search_t){ .version = version };
    if (has_objects) search->count = get_objects(&call.answer, search->objects, HELD_OBJECTS_MAX);
    if (has_objects && !call.answer.malformed) search->state = HELD;
  }
  return end(&call);
}

/*
 * PKCS#11 has no length query for C_FindObjects, so a null buffer is a bad argument. However, AWS's sample unwrap_with_template passes a
 * null buffer of this size and expects CKR_OK. That call returns no objects. In both cases the search stays active.
 */
enum { ROOM_OF_AWS_SAMPLE = 2 };

CK_RV C_FindObjects(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE *objects, CK_ULONG room, CK_ULONG *count) {
  call_t call;
  search_t *search = begin_search_call(&call, FIND_OBJECTS, session);
  refuse_null(&call, count, "the number of objects");
  refuse_unless(&call, objects != NULL || room == ROOM_OF_AWS_SAMPLE, CKR_ARGUMENTS_BAD,
                "The pointer that is to receive the objects is null. C_FindObjects does not count objects: give it a buffer, "
                "and call it until it finds none");
  if (call.code != CKR_OK) return end(&call);
  if (objects == NULL) room = 0;
  CK_ULONG held = search->state == HELD ? search->count - search->next : 0, further = 0;
  if (held > room) held = room;
  bool is_local = (held == room || search->count < HELD_OBJECTS_MAX) && can_answer(&call, search);
  if (!is_local) {
    put_u32(&call.request, at_most_u32(room - held));
    if (!perform_search_call(&call, search)) return end(&call);
    further = get_objects(&call.answer, room == 0 ? NULL : objects + held, room - held);
  }
  for (CK_ULONG i = 0; i < held; i++) objects[i] = search->objects[search->next++];
  *count = held + further;
  return is_local ? answer_locally(&call, __func__) : end(&call);
}

CK_RV C_FindObjectsFinal(CK_SESSION_HANDLE session) {
  call_t call;
  search_t *search = begin_search_call(&call, FIND_OBJECTS_FINAL, session);
  if (search == NULL) return end(&call);
  /* A longer result is ended on the server at once, to free its memory. */
  if (search->count < HELD_OBJECTS_MAX && can_answer(&call, search)) {
    search->state = ENDED;
    return answer_locally(&call, __func__);
  }
  perform(&call);
  if (call.sent) search->state = NOT_HELD;
  return end(&call);
}
