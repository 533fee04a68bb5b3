/*
 * The process's connections to its clusters: one for each cluster of its settings on the network, a single one to the product
 * on this host. Each is made anew when it is needed: after a fork, and after the product's end.
 */
#ifndef HSMLAB_LINK_H
#define HSMLAB_LINK_H

#include "connection.h"
#include "pkcs11.h"
#include "session.h"

typedef struct {
  /* No other link of this process has it. */
  uint64_t serial;
  /* Which cluster of the settings it leads to. */
  size_t cluster;
  connection_t *connection;
  /* Those of the link before it, if there was one. */
  sessions_t *sessions;
  /* Rises with all that may change which operations can begin. */
  _Atomic uint64_t changes;
  /* Whether the cluster had a slot when it was asked last. Of interest where there are several clusters. */
  _Atomic bool has_slot;
  _Atomic unsigned users;
} link_t;

/* How many clusters there are, since C_Initialize. */
size_t link_count(void);

/*
 * Between C_Initialize and C_Finalize, the parent process's included. With CKR_DEVICE_ERROR it is the one that broke, if there
 * was one: it still has the program's sessions.
 */
CK_RV link_take(size_t cluster, link_t **link);
/* The same for a call to all clusters: after a long search in vain, it does not search again for a while. */
CK_RV link_look(size_t cluster, link_t **link);
void link_share(link_t *link);
void link_return(link_t *link);

/* Opens the log, unless C_Initialize has: a call may be refused before it. */
void link_open_log(void);
/* Tells the product of a call that the module has refused, if there is a connection or the product is on this host. */
void link_report(const char *function, CK_RV code, const char *reason);

CK_RV link_initialize(void);
/* `end_there` tells the other side of each; it is not called where nothing was begun. */
CK_RV link_finalize(void (*end_there)(size_t cluster));

#endif
