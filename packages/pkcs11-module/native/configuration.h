/* What cloudhsm-pkcs11.cfg says of a cluster on the network, as `configure-pkcs11` or people write it. */
#ifndef HSMLAB_CONFIGURATION_H
#define HSMLAB_CONFIGURATION_H

#include "system.h"

enum { SERVERS_MAX = 28, CLUSTERS_MAX = 64 };

typedef struct {
  char name[256], port[8];
} server_t;

/* Files are PEM; those of the client are empty where it has no certificate. */
typedef struct {
  size_t server_count;
  server_t servers[SERVERS_MAX];
  char ca[PATH_ROOM], certificate[PATH_ROOM], key[PATH_ROOM];
  /* Empty where the configuration names none. */
  char cluster_id[64];
} remote_t;

/* `logging` of the file. `is_named`: it names the log file, which is `run/cloudhsm-pkcs11.log` otherwise. */
typedef struct {
  bool to_terminal, is_named;
  char file[PATH_ROOM], level[16], interval[16];
} logging_t;

/* The text of a file in UTF-8, at most `room` - 1 bytes, and a null byte; gives its length: 0 where there is none. */
size_t read_text(const char *path, char *text, size_t room);

/* Whether the settings of an installed client are still those that `hsmlab install-client` wrote. */
bool is_unconfigured(const char *path);

/* How many clusters the file has, CLUSTERS_MAX at most; 1 where it has none. */
size_t count_remotes(const char *path);

/*
 * A cluster of the file. One without servers is looked for at those of the first that has any; false where none has.
 * Relative paths count from the folder above the file's.
 */
bool read_remote(const char *path, size_t cluster, remote_t *remote);

/* Why `read_remote` was false for a file, as the end of a sentence. */
const char *why_no_remote(const char *path);

/* The text of the file without its other clusters. All that is left keeps its line. Gives the length as `read_text` does. */
size_t read_settings_of(const char *path, size_t cluster, char *text, size_t room);

/* False where the file cannot be read. */
bool read_logging(const char *path, logging_t *logging);

#endif
