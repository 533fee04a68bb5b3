#include "call.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "log.h"
#include "reason.h"
#include "resume.h"
#include "slots.h"

/* The response timeout. It is long enough for a loaded HSM to generate a large RSA key. */
#ifndef ANSWER_SECONDS_MAX
#define ANSWER_SECONDS_MAX 60
#endif

/* A flag in the call number of a response: fault injection or recording is on, so Init calls must not be deferred. */
#define WATCHED 0x80000000u

static const uint8_t NOTHING[1];

/* The frame option of the calls that restore the sessions on a new connection. A profile does not count them. */
static const char REPLAYED[] = "replayed";

#define NAME_OF(name, arguments) #name,
static const char *const NAMES[] = { PKCS11_FUNCTIONS(NAME_OF, NAME_OF) };

/* Call numbers follow the order of NAMES, except that C_GetFunctionList has none, and C_InitPIN and C_SetPIN come later. */
static const char *name_of(uint32_t number) {
  if (number < GET_SLOT_LIST) return NAMES[number - 1];
  return NAMES[number >= OPEN_SESSION && number <= GET_SESSION_INFO ? number + 2 : number];
}

static void start(call_t *call) {
  memset(call, 0, offsetof(call_t, request));
  message_start(&call->request);
  message_start(&call->received);
  call->answer = (reader_t){ NOTHING, NOTHING, false };
  put_bytes(&call->request, (uint8_t[FRAME_HEADER]){ 0 }, FRAME_HEADER);
}

void begin_in_cluster(call_t *call, uint32_t number, size_t cluster) {
  start(call);
  call->code = link_look(cluster, &call->link);
  put_u32(&call->request, number);
}

void begin(call_t *call, uint32_t number) {
  begin_in_cluster(call, number, 0);
  for (size_t cluster = 1; cluster < link_count() && call->code == CKR_DEVICE_ERROR; cluster++) {
    end(call);
    begin_in_cluster(call, number, cluster);
  }
  call->function = number;
}

/* With several clusters, slot N is the Nth cluster. The server of each connection numbers its own slots from 1. */
CK_SLOT_ID begin_on_slot(call_t *call, uint32_t number, CK_SLOT_ID slot) {
  bool is_listed = listed_slot(slot) == slot;
  slot = own_slot(slot);
  size_t cluster = link_count() > 1 && slot >= 1 && slot <= link_count() ? slot - 1 : 0;
  start(call);
  call->function = number;
  call->code = link_take(cluster, &call->link);
  bool is_refused = call->code == CKR_OK && !is_listed;
  refuse_unless(call, is_listed, CKR_SLOT_ID_INVALID,
                "There is no slot %lu. CloudHSM's first slot is 0x2000000000000001. Take it from C_GetSlotList, and keep all 64 bits"
                RULE_NOTE("slot-number"), slot);
  if (is_refused) print_reason();
  put_u32(&call->request, number);
  put_u64(&call->request, slot - cluster);
  return slot - cluster;
}

void begin_on(call_t *call, link_t *link, uint32_t number) {
  start(call);
  link_share(link);
  call->link = link;
  call->bound = true;
  call->request.length = 0;
  put_u32(&call->request, 0);
  put_u32(&call->request, sizeof REPLAYED - 1);
  put_u32(&call->request, 0);
  put_bytes(&call->request, REPLAYED, sizeof REPLAYED - 1);
  put_u32(&call->request, number);
}

void begin_unnumbered(call_t *call, CK_SESSION_HANDLE session) {
  start(call);
  size_t cluster = sessions_cluster(session);
  call->code = link_take(cluster < link_count() ? cluster : 0, &call->link);
  if (call->link != NULL) call->session = sessions_find(call->link->sessions, session);
  refuse_unless(call, call->session != NULL, CKR_SESSION_HANDLE_INVALID,
                "This process has no session %lu: it was closed, or never opened, or hsmlab was reset. A child process opens its own sessions",
                session);
  if (call->code == CKR_OK) call->code = resume_session(call->link, call->session);
}

void put_session(call_t *call) {
  call->numbers[call->number_count++] = call->request.length;
  put_u64(&call->request, call->session == NULL ? 0 : call->session->remote);
}

void take_turn(call_t *call, CK_SESSION_HANDLE session) {
  if (call->session == NULL) return;
  call->turn = sessions_turn(call->link->sessions, call->session);
  mutex_lock(call->turn);
  /* While this thread waited, the session may have been closed and its table entry reused. */
  if (atomic_load(&call->session->handle) == session) return;
  call->session = NULL;
  refuse_unless(call, false, CKR_SESSION_HANDLE_INVALID, "Another thread has closed session %lu", session);
}

void begin_in_session(call_t *call, uint32_t number, CK_SESSION_HANDLE session) {
  begin_unnumbered(call, session);
  call->function = number;
  put_u32(&call->request, number);
  put_session(call);
}

void refuse_null(call_t *call, const void *pointer, const char *what) {
  refuse_unless(call, pointer != NULL, CKR_ARGUMENTS_BAD, "The pointer that is to receive %s is null", what);
}

/* Moves the call to a new connection. */
static CK_RV move(call_t *call) {
  link_t *next;
  CK_RV code = link_take(call->link->cluster, &next);
  if (code == CKR_OK && call->session != NULL && next->sessions != call->link->sessions) {
    code = refusal(CKR_SESSION_HANDLE_INVALID, "A reset of hsmlab has ended the session. Open a new one, and log in again");
  }
  if (code != CKR_OK) {
    if (next != NULL) link_return(next);
    return code;
  }
  link_return(call->link);
  call->link = next;
  if (call->session != NULL) code = resume_session(next, call->session);
  for (size_t i = 0; i < call->number_count; i++) {
    change_u64(&call->request, call->numbers[i], call->session->remote);
  }
  return code;
}

/* Sends the request and waits for the response. A request that was never sent is retried on a new connection. */
static CK_RV exchange(call_t *call) {
  outcome_t outcome = connection_exchange(call->link->connection, &call->request, &call->received, ANSWER_SECONDS_MAX);
  if (outcome == UNSENT && !call->bound) {
    CK_RV code = move(call);
    if (code != CKR_OK) return code;
    outcome = connection_exchange(call->link->connection, &call->request, &call->received, ANSWER_SECONDS_MAX);
  }
  if (outcome == ANSWERED) return CKR_OK;
  if (connection_is_broken(call->link->connection)) {
    return refusal(CKR_DEVICE_ERROR, "The connection to hsmlab ended during the call. See whether it runs: hsmlab status");
  }
  return refusal(CKR_DEVICE_ERROR, "hsmlab did not answer within %d s. See what it does: hsmlab status", ANSWER_SECONDS_MAX);
}

static void expect_form(call_t *call, bool is_proper) {
  refuse_unless(call, is_proper, CKR_DEVICE_ERROR,
                "The answer of hsmlab cannot be read. Use the library of the hsmlab that runs: hsmlab install-client");
}

/* Inserts the frame option about searches before the body, if there is anything to report. Returns its length. */
static size_t insert_search_option(call_t *call) {
  unsigned local_calls = atomic_exchange(&call->link->local_calls, 0);
  if (local_calls == 0 && !call->wants_objects && !call->follows_search) return 0;
  char option[40];
  size_t length = (size_t)snprintf(option, sizeof option, "search %u%s%s", local_calls, call->follows_search ? " ended" : "",
                                   call->wants_objects ? " objects" : "");
  message_t *request = &call->request;
  size_t body = request->length - FRAME_HEADER;
  put_bytes(request, option, length);
  if (request->failed) return 0;
  memmove(request->bytes + FRAME_HEADER + length, request->bytes + FRAME_HEADER, body);
  memcpy(request->bytes + FRAME_HEADER, option, length);
  /* The first two fields of the header: the code, which is filled in later, and the length of the options. */
  change_u64(request, 0, length);
  for (size_t i = 0; i < call->number_count; i++) call->numbers[i] += length;
  return length;
}

bool perform(call_t *call) {
  const size_t length = call->request.length - FRAME_HEADER;
  size_t options = call->bound ? sizeof REPLAYED - 1 : 0;
  if (call->code == CKR_OK && !call->bound && !call->request.failed && length <= BODY_MAX) options = insert_search_option(call);
  refuse_unless(call, !call->request.failed, CKR_HOST_MEMORY, "The program has no memory for the request");
  refuse_unless(call, length <= BODY_MAX, CKR_DATA_LEN_RANGE, "The call has %zu bytes, and one call carries at most %d", length,
                BODY_MAX);
  if (call->code != CKR_OK) return false;
  call->sent = true;
  call->code = exchange(call);
  if (call->code != CKR_OK) return false;
  call->answer = (reader_t){ call->received.bytes, call->received.bytes + call->received.length, false };
  reader_t request = { call->request.bytes + FRAME_HEADER + options, call->request.bytes + call->request.length, false };
  uint32_t number = get_u32(&call->answer);
  if (number & WATCHED) atomic_fetch_add(&call->link->changes, 1);
  number &= ~WATCHED;
  if (number == 0) {
    /* An error response has the return value and the reason. */
    CK_RV code = get_ulong(&call->answer);
    call->answered = code != CKR_OK && !call->answer.malformed;
    if (call->answered) call->code = code;
    if (call->answered) tell_reason(&call->answer);
  } else {
    call->answered = number == get_u32(&request);
    if (call->answered) log_success(name_of(number % JOINED));
  }
  expect_form(call, call->answered);
  return call->code == CKR_OK;
}

CK_RV end(call_t *call) {
  expect_form(call, !call->answer.malformed && call->answer.at == call->answer.end);
  if (call->turn != NULL) mutex_unlock(call->turn);
  if (call->link != NULL) link_return(call->link);
  message_end(&call->request);
  message_end(&call->received);
  return call->code == CKR_OK || call->function == 0 ? call->code : reported(name_of(call->function), call->code);
}

CK_RV perform_and_end(call_t *call) {
  perform(call);
  return end(call);
}
