#include "link.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "address.h"
#include "call.h"
#include "component.h"
#include "log.h"
#include "path.h"
#include "reason.h"
#include "script.h"

typedef struct {
  /* Held while this cluster's link connects. Calls to other clusters are not blocked. */
  mutex_t lock;
  link_t *current;
  /* The end of the reconnect back-off, on the monotonic clock. */
  int64_t look_again_at_nanos;
  /* The server answered the latest attempt, but did not admit the program. */
  bool is_refused;
} line_t;

static line_t lines[CLUSTERS_MAX] = { [0 ... CLUSTERS_MAX - 1] = { .lock = MUTEX_INITIALIZER } };
static atomic_size_t line_count = 1;

/* Held by C_Initialize and C_Finalize. */
static mutex_t lock = MUTEX_INITIALIZER;
static atomic_bool initialized;
/* The parent process called C_Initialize. The child may call it again (PKCS#11 v2.40, "Applications and processes") or skip it. */
static bool inherited;
/* The server derives this process's object handles from the seed, so the handles stay valid on a new connection. */
static uint8_t object_seed[16];

/* All threads that use a cluster wait while one connects. */
enum { GREETING_SECONDS_MAX = 10 };

/* After a failed connection attempt, back off for this multiple of the time that the attempt took. */
enum { PAUSE_FACTOR = 5 };

/* p11-kit's protocol requires this string as the first argument of C_Initialize. */
static const char HANDSHAKE[] = "PRIVATE-GNOME-KEYRING-PKCS11-PROTOCOL-V-1";

/* The longest file name on Linux. */
enum { NAME_LENGTH_MAX = 255 };

/* A Java class path can be long. */
enum { ARGUMENTS_MAX = 64 * 1024 };

/* Larger than any real settings file. */
enum { SETTINGS_MAX = 256 * 1024 };

/* Writes the seed. If the program has its own settings for the server to apply, their text, the component and the path follow. */
static bool put_seed_and_settings(message_t *request, size_t cluster) {
  ON_HEAP(char, path, PATH_ROOM, false);
  ON_HEAP(char, settings, SETTINGS_MAX, false);
  static const char whose[] = "\0" COMPONENT;
  message_t whole;
  message_start(&whole);
  put_bytes(&whole, object_seed, sizeof object_seed);
  if (find_own_settings(path)) {
    size_t length = link_count() == 1 ? read_text(path, settings, SETTINGS_MAX)
                                      : read_settings_of(path, cluster, settings, SETTINGS_MAX);
    put_settings_with_cas(&whole, path, settings, length);
    put_bytes(&whole, whose, sizeof whose);
    put_bytes(&whole, path, strlen(path));
  }
  bool is_complete = !whole.failed;
  put_string(request, whole.bytes, whole.length);
  message_end(&whole);
  return is_complete;
}

/* Writes a frame header with the program's file name, the component and the script. Key uses are counted under the file name. */
static bool put_header_and_program(message_t *request, bool is_resumed) {
  const char *option = is_resumed ? "resumed program " : "program ";
  ON_HEAP(char, path, PATH_ROOM, false);
  const char *name = find_program(path) ? name_in(path) : "";
  size_t name_length = strlen(name) < NAME_LENGTH_MAX ? strlen(name) : NAME_LENGTH_MAX;
  static const char whose[] = "\0" COMPONENT;
  ON_HEAP(char, arguments, ARGUMENTS_MAX + 1, false);
  const char *script = script_in(name, arguments, read_file("/proc/self/cmdline", (unsigned char *)arguments, ARGUMENTS_MAX));
  size_t script_length = strlen(script) <= NAME_LENGTH_MAX ? strlen(script) : 0;
  put_u32(request, 0);
  put_u32(request, (uint32_t)(strlen(option) + name_length + sizeof whose + script_length));
  put_u32(request, 0);
  put_bytes(request, option, strlen(option));
  put_bytes(request, name, name_length);
  put_bytes(request, whose, sizeof whose);
  put_bytes(request, script, script_length);
  return true;
}

/* `is_resumed`: the program had a connection before, so the server does not treat this one as a start. */
static bool greet(connection_t *connection, size_t cluster, bool is_resumed) {
  message_t request, answer;
  message_start(&request);
  message_start(&answer);
  bool is_whole = put_header_and_program(&request, is_resumed);
  put_u32(&request, INITIALIZE);
  put_u8(&request, 1);
  put_string(&request, HANDSHAKE, sizeof HANDSHAKE - 1);
  put_u8(&request, 1); /* This module supports the WATCHED flag. */
  put_u8(&request, 1);
  is_whole = is_whole && put_seed_and_settings(&request, cluster) && !request.failed;
  bool answered = is_whole && connection_exchange(connection, &request, &answer, GREETING_SECONDS_MAX) == ANSWERED;
  reader_t reader = { answer.bytes, answer.bytes + answer.length, false };
  uint32_t number = answered ? get_u32(&reader) : UINT32_MAX;
  bool welcome = number == INITIALIZE && reader.at == reader.end;
  lines[cluster].is_refused = number == 0 && get_u64(&reader) == CKR_GENERAL_ERROR;
  if (lines[cluster].is_refused) tell_reason(&reader);
  message_end(&request);
  message_end(&answer);
  return welcome;
}

static void link_free(link_t *link) {
  if (link->connection != NULL) connection_free(link->connection);
  if (link->sessions != NULL) sessions_return(link->sessions);
  free(link);
}

static bool was_reset(const link_t *link, const link_t *broken) {
  uint64_t id = connection_reset_id(link->connection);
  return id != 0 && id != connection_reset_id(broken->connection);
}

/* Connects a new link, which takes over the sessions of `broken` unless a reset has ended them. Returns NULL if no server responds. */
static link_t *link_new(size_t cluster, const link_t *broken) {
  static _Atomic uint64_t serial;
  link_t *link = calloc(1, sizeof *link);
  if (link == NULL) return NULL;
  link->serial = atomic_fetch_add(&serial, 1) + 1;
  link->cluster = cluster;
  atomic_store(&link->changes, link->serial << 32);
  wire_t wire;
  if (connect_to_instance(cluster, &wire)) link->connection = connection_open(wire);
  if (link->connection != NULL && greet(link->connection, cluster, broken != NULL)) {
    bool inherits = broken != NULL && !was_reset(link, broken);
    link->sessions = inherits ? broken->sessions : sessions_new(cluster);
    if (inherits) sessions_share(broken->sessions);
  }
  if (link->sessions != NULL) {
    atomic_store(&link->users, 1); /* The reference held by `current`. */
    return link;
  }
  link_free(link);
  return NULL;
}

void link_share(link_t *link) { atomic_fetch_add(&link->users, 1); }

void link_return(link_t *link) {
  if (atomic_fetch_sub(&link->users, 1) == 1) link_free(link);
}

static void drop_current(line_t *line) {
  if (line->current == NULL) return;
  connection_break(line->current->connection);
  link_return(line->current);
  line->current = NULL;
}

/* Must be called with `line->lock` held. */
static CK_RV connect_line(line_t *line) {
  int64_t begin = now_nanos();
  keep_reason("", 0);
  line->is_refused = false;
  link_t *next = link_new((size_t)(line - lines), line->current);
  if (next == NULL) {
    int64_t end = now_nanos();
    line->look_again_at_nanos = end + (end - begin) * PAUSE_FACTOR;
    const char *why = *last_reason() != '\0' ? last_reason() : "it does not answer. See whether it runs: hsmlab status";
    return refusal(CKR_DEVICE_ERROR, "%s%s", line->is_refused ? "" : "There is no connection to hsmlab: ", why);
  }
  drop_current(line);
  line->current = next;
  return CKR_OK;
}

static CK_RV check_initialized(void) {
  if (atomic_load(&initialized)) return CKR_OK;
  return refusal(CKR_CRYPTOKI_NOT_INITIALIZED, "C_Initialize was not called, or has failed, or C_Finalize was called since");
}

static CK_RV reconnect(line_t *line, bool backs_off) {
  if (!backs_off || now_nanos() >= line->look_again_at_nanos) return connect_line(line);
  return refusal(CKR_DEVICE_ERROR, "The cluster did not answer a moment ago, and is not asked again so soon");
}

static CK_RV take(line_t *line, link_t **link, bool backs_off) {
  *link = NULL;
  mutex_lock(&line->lock);
  CK_RV code = check_initialized();
  if (code == CKR_OK) {
    bool connected = line->current != NULL && !connection_is_broken(line->current->connection);
    if (!connected) code = reconnect(line, backs_off);
    *link = line->current;
    if (*link != NULL) link_share(*link);
  }
  mutex_unlock(&line->lock);
  return code;
}

size_t link_count(void) { return atomic_load(&line_count); }

CK_RV link_take(size_t cluster, link_t **link) { return take(&lines[cluster], link, false); }

CK_RV link_look(size_t cluster, link_t **link) { return take(&lines[cluster], link, link_count() > 1); }

CK_RV link_check_session(CK_SESSION_HANDLE session, bool *exists) {
  link_t *link;
  size_t cluster = sessions_cluster(session) < link_count() ? sessions_cluster(session) : 0;
  CK_RV code = link_take(cluster, &link);
  if (code == CKR_OK && !connection_is_open(link->connection)) {
    link_return(link);
    code = link_take(cluster, &link);
  }
  *exists = link != NULL && sessions_find(link->sessions, session) != NULL;
  if (link != NULL) link_return(link);
  return code;
}

/*
 * Runs in a forked child, where the threads that held locks no longer exist. The sockets belong to the parent. A link that another thread
 * was using may be inconsistent, so it is not freed.
 */
static void in_child(void) {
  mutex_init(&lock);
  for (line_t *line = lines; line < lines + CLUSTERS_MAX; line++) {
    mutex_init(&line->lock);
    if (line->current != NULL && atomic_load(&line->current->users) == 1) link_free(line->current);
    else if (line->current != NULL) connection_abandon(line->current->connection);
    line->current = NULL;
  }
  inherited = atomic_load(&initialized);
}

/* Succeeds if at least one cluster is reachable. The others have printed their errors, and are retried later. */
static bool connect_all(void) {
  bool connected = false;
  atomic_store(&line_count, count_clusters());
  for (line_t *line = lines; line < lines + link_count(); line++) {
    mutex_lock(&line->lock);
    if (line->current != NULL || connect_line(line) == CKR_OK) connected = true;
    mutex_unlock(&line->lock);
  }
  return connected;
}

static bool is_any_connected(void) {
  bool connected = false;
  for (line_t *line = lines; line < lines + CLUSTERS_MAX && !connected; line++) {
    mutex_lock(&line->lock);
    connected = line->current != NULL;
    mutex_unlock(&line->lock);
  }
  return connected;
}

static atomic_bool is_log_open;

static void open_log(void) {
  after_fork(in_child);
  ON_HEAP(char, settings, PATH_ROOM);
  mutex_lock(&lock);
  log_open(find_own_settings(settings) ? settings : NULL);
  atomic_store(&is_log_open, true);
  mutex_unlock(&lock);
}

void link_open_log(void) {
  if (!atomic_load(&is_log_open)) open_log();
}

/* C_Initialize in AWS's library also returns CKR_GENERAL_ERROR when no HSM responds. */
static CK_RV begin_links(void) {
  char text[EXPLANATION_ROOM];
  problem_t problem = draw_random(object_seed, sizeof object_seed);
  if (problem != 0) return refusal(CKR_GENERAL_ERROR, "The system gives no random bytes: %s", explain_problem(problem, text));
  if (connect_all()) return CKR_OK;
  if (!is_instance_remote() && !lines[0].is_refused) report_no_instance();
  return refusal(CKR_GENERAL_ERROR, "%s", last_reason());
}

CK_RV link_initialize(void) {
  prepare_to_connect();
  open_log();
  mutex_lock(&lock);
  CK_RV code = atomic_load(&initialized) && !inherited ? CKR_CRYPTOKI_ALREADY_INITIALIZED : CKR_OK;
  if (code == CKR_OK && !is_any_connected()) code = begin_links();
  if (code == CKR_OK) {
    atomic_store(&initialized, true);
    inherited = false;
  }
  mutex_unlock(&lock);
  return code;
}

/* Returns a new reference to the line's link, or NULL if it is not connected. */
static link_t *share_connected(line_t *line) {
  mutex_lock(&line->lock);
  link_t *link = line->current != NULL && !connection_is_broken(line->current->connection) ? line->current : NULL;
  if (link != NULL) link_share(link);
  mutex_unlock(&line->lock);
  return link;
}

static CK_RV send_report(connection_t *connection, const char *function, CK_RV code, const char *reason, int seconds) {
  message_t request, answer;
  message_start(&request);
  message_start(&answer);
  put_bytes(&request, (uint8_t[FRAME_HEADER]){ 0 }, FRAME_HEADER);
  put_u32(&request, REPORT);
  put_string(&request, function, strlen(function));
  put_u64(&request, code);
  put_string(&request, reason, strlen(reason));
  bool answered = !request.failed && connection_exchange(connection, &request, &answer, seconds) == ANSWERED;
  reader_t reader = { answer.bytes, answer.bytes + answer.length, false };
  if (answered && get_u32(&reader) == 0) code = (CK_RV)get_u64(&reader);
  message_end(&request);
  message_end(&answer);
  return code;
}

CK_RV link_report(const char *function, CK_RV code, const char *reason, int seconds) {
  link_t *link = NULL;
  for (size_t cluster = 0; cluster < link_count() && link == NULL; cluster++) link = share_connected(&lines[cluster]);
  if (link != NULL) {
    code = send_report(link->connection, function, code, reason, seconds);
    link_return(link);
    return code;
  }
  /* Connect only to a local instance: a network connection could block the program for seconds. */
  wire_t wire;
  connection_t *connection = is_instance_here() && connect_to_instance(0, &wire) ? connection_open(wire) : NULL;
  if (connection == NULL) return code;
  code = send_report(connection, function, code, reason, seconds);
  connection_free(connection);
  return code;
}

bool link_was_refused(void) {
  mutex_lock(&lines[0].lock);
  bool is_refused = lines[0].is_refused;
  mutex_unlock(&lines[0].lock);
  return is_refused;
}

CK_RV link_finalize(void (*end_there)(size_t cluster)) {
  CK_RV code = check_initialized();
  if (code != CKR_OK) return code;
  for (size_t cluster = 0; cluster < link_count(); cluster++) {
    link_t *link = share_connected(&lines[cluster]);
    if (link == NULL) continue;
    link_return(link);
    end_there(cluster);
  }
  mutex_lock(&lock);
  atomic_store(&initialized, false);
  inherited = false;
  for (line_t *line = lines; line < lines + CLUSTERS_MAX; line++) {
    mutex_lock(&line->lock);
    drop_current(line);
    mutex_unlock(&line->lock);
  }
  mutex_unlock(&lock);
  return CKR_OK;
}
