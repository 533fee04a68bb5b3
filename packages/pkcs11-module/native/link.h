/*
 * A link is a connection together with its sessions. A process has one link per cluster over the network, or a single link to a local
 * instance. Links reconnect on demand: after a fork, and after the instance has stopped.
 */
#ifndef HSMLAB_LINK_H
#define HSMLAB_LINK_H

#include "connection.h"
#include "pkcs11.h"
#include "session.h"

typedef struct {
  /* Unique within this process. */
  uint64_t serial;
  /* The index of the cluster in the settings. */
  size_t cluster;
  connection_t *connection;
  /* Inherited from the previous link, if there was one and the instance was not reset since. */
  sessions_t *sessions;
  /* Incremented by every change that may affect which Init calls succeed, or the calls of an active search. */
  _Atomic uint64_t changes;
  /* The calls of searches that were answered locally, and that the server has not counted yet. */
  _Atomic unsigned local_calls;
  /* Whether the cluster had a slot at the last query. Used only with several clusters. */
  _Atomic bool has_slot;
  _Atomic unsigned users;
} link_t;

/* The number of clusters, as determined by C_Initialize. */
size_t link_count(void);

/*
 * Takes a reference to a cluster's link. Requires C_Initialize in this process or its parent. With CKR_DEVICE_ERROR, `link` is the broken
 * link, if any, which still holds the program's sessions.
 */
CK_RV link_take(size_t cluster, link_t **link);
/* Like `link_take`, for calls that visit all clusters. Backs off after a failed connection attempt. */
CK_RV link_look(size_t cluster, link_t **link);
/* Finds out whether a session has survived the resets of the instance. It reconnects if necessary, and fails like `link_take`. */
CK_RV link_check_session(CK_SESSION_HANDLE session, bool *exists);
void link_share(link_t *link);
void link_return(link_t *link);

/* Opens the log if C_Initialize has not done so. A call may be refused before C_Initialize. */
void link_open_log(void);
/*
 * Reports a locally refused call to the server, if there is a connection or the instance is on this host. Returns the code of the
 * response, or `code` if there is none within `seconds`.
 */
CK_RV link_report(const char *function, CK_RV code, const char *reason, int seconds);
/* Whether the server answered the latest connection attempt, but did not admit the program. */
bool link_was_refused(void);

CK_RV link_initialize(void);
/* Closes all links. Calls `end_there` for each connected cluster first, to notify its server. */
CK_RV link_finalize(void (*end_there)(size_t cluster));

#endif
