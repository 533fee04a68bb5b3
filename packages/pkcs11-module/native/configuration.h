/* Reads a cluster's network settings from cloudhsm-pkcs11.cfg, whether written by `configure-pkcs11` or by hand. */
#ifndef HSMLAB_CONFIGURATION_H
#define HSMLAB_CONFIGURATION_H

#include "eni.h"
#include "message.h"
#include "system.h"

enum { SERVERS_MAX = 28, CLUSTERS_MAX = 64 };

typedef struct {
  char name[256], port[8];
  /* The address stands for a simulated HSM. It is never dialled, because a real HSM may have it in the user's network. */
  bool is_simulated;
  /* An HSM in some subnet could have the address. */
  bool may_be_hsm;
  eni_t eni;
} server_t;

/* The files are PEM. The client's paths are empty if it has no certificate. */
typedef struct {
  size_t server_count;
  server_t servers[SERVERS_MAX];
  char ca[PATH_ROOM], certificate[PATH_ROOM], key[PATH_ROOM];
  /* Empty if the settings have no cluster id. */
  char cluster_id[64];
  /* Where the environment says that hsmlab listens. The name and the port are empty if it does not give them. */
  server_t listener;
  /* The TLS server name of the current connection attempt. It may be empty. */
  char server_name[64];
} remote_t;

/* The file's `logging` section. `is_named` is true if it sets the log file, which defaults to `run/cloudhsm-pkcs11.log`. */
typedef struct {
  bool to_terminal, is_named;
  char file[PATH_ROOM], level[16], interval[16];
} logging_t;

/* Reads a file as null-terminated UTF-8 of at most `room` - 1 bytes. Returns the length, or 0 if nothing could be read. */
size_t read_text(const char *path, char *text, size_t room);

/* Whether an installed client's settings are unchanged since `hsmlab install-client` wrote them. */
bool is_unconfigured(const char *path);

/* The number of clusters in the file, from 1 to CLUSTERS_MAX. A file without clusters counts as 1. */
size_t count_remotes(const char *path);

/*
 * Reads one cluster's settings. A cluster without servers uses those of the first cluster that has any. False if no cluster has servers.
 * Relative paths are resolved against the parent of the file's folder.
 */
bool read_remote(const char *path, size_t cluster, remote_t *remote);

/* Explains why `read_remote` failed. The text completes a sentence that starts with the path. */
const char *why_no_remote(const char *path);

/* Reads the file with all other clusters blanked out, so line numbers are preserved. Returns the length as `read_text` does. */
size_t read_settings_of(const char *path, size_t cluster, char *text, size_t room);

/* Writes the settings `text` of the file `path`, with the certificates of its CA files as one more member on the same line. */
void put_settings_with_cas(message_t *out, const char *path, const char *text, size_t length);

/* Reads `HOST`, `HOST:PORT` or a URL from a variable. An IPv6 address is in brackets. */
bool read_host(const char *variable, server_t *server);

/* Returns false if the file cannot be read. */
bool read_logging(const char *path, logging_t *logging);

#endif
