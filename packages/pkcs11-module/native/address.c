#define _GNU_SOURCE
#include "address.h"

#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "component.h"
#include "json.h"
#include "network.h"
#include "reason.h"

_Static_assert(PATH_ROOM >= PATH_MAX, "realpath and getcwd write so much");

/* `path` is that of a socket, or of a configuration with servers on the network. */
typedef enum { NOWHERE, SOCKET, NETWORK } place_t;

static bool join(char path[PATH_ROOM], const char *folder, const char *name) {
  int length = snprintf(path, PATH_ROOM, "%s/%s", folder, name);
  return length > 0 && length < PATH_ROOM;
}

static bool exists_in(const char *folder, const char *name) {
  char path[PATH_ROOM];
  return join(path, folder, name) && access(path, F_OK) == 0;
}

/* The last `/` ends the path. */
static bool to_parent(char *path) {
  char *slash = strrchr(path, '/');
  if (slash == NULL) return false;
  *slash = '\0';
  return true;
}

/* `<data>/instance.json` says where the product listens: not in the folder when its path is too long for a socket. */
static place_t place_of_product(const char *data, char path[PATH_ROOM]) {
  char text[2 * PATH_ROOM];
  if (join(path, data, "instance.json") && read_text(path, text, sizeof text) &&
      json_text(json_member(json_start(text), "pkcs11Socket"), path, PATH_ROOM)) {
    return SOCKET;
  }
  return join(path, data, "pkcs11.sock") && access(path, F_OK) == 0 ? SOCKET : NOWHERE;
}

static bool names_servers(const char *configuration) {
  remote_t *remote = malloc(sizeof *remote);
  bool named = remote != NULL && read_remote(configuration, 0, remote);
  free(remote);
  return named;
}

/* The addresses in a product's own folder are those of its HSMs, where nothing listens. */
static bool is_product(const char *data) {
  return exists_in(data, "keys") || exists_in(data, "instance.json") || exists_in(data, "pkcs11.sock");
}

/* The data folder in which a settings file lies. Links lead there too. */
static bool find_product_of(const char *settings, char data[PATH_ROOM]) {
  return realpath(settings, data) != NULL && to_parent(data) && to_parent(data) && is_product(data);
}

/* AWS's library lies in `lib`, its configuration in the `etc` beside that. */
static bool configuration_beside(const char *library, char configuration[PATH_ROOM]) {
  char folder[PATH_ROOM];
  if (strlen(library) >= PATH_ROOM) return false;
  strcpy(folder, library);
  return to_parent(folder) && join(configuration, folder, "../etc/" SETTINGS_NAME);
}

/* OpenSSL finds its engines and providers by links to that library. */
static bool configuration_beside_module(char configuration[PATH_ROOM]) {
  Dl_info module;
  char library[PATH_ROOM];
  if (dladdr((void *)connect_to_product, &module) == 0) return false;
  if (configuration_beside(module.dli_fname, configuration) && access(configuration, F_OK) == 0) return true;
  return realpath(module.dli_fname, library) != NULL && configuration_beside(library, configuration);
}

/* `.hsmlab` in the working folder or a parent. */
static bool find_data_here(char data[PATH_ROOM]) {
  char folder[PATH_ROOM];
  if (getcwd(folder, sizeof folder) == NULL) return false;
  do {
    if (join(data, folder, ".hsmlab") && access(data, F_OK) == 0) return true;
  } while (to_parent(folder));
  return false;
}

/* Programs that gained rights do not take paths from the user who starts them. */
static const char *path_in(const char *variable, char expanded[PATH_ROOM]) {
  const char *path = secure_getenv(variable);
  if (path == NULL || *path == '\0') return NULL;
  return with_home(path, expanded) ? expanded : path;
}

static bool is_data_named(void) {
  char path[PATH_ROOM];
  return path_in("HSMLAB_DATA", path) != NULL;
}

static bool copy(char path[PATH_ROOM], const char *from) {
  return strlen(from) < PATH_ROOM && strcpy(path, from) != NULL;
}

static bool find_data(char data[PATH_ROOM]) {
  char expanded[PATH_ROOM];
  const char *named = path_in("HSMLAB_DATA", expanded);
  return named == NULL ? find_data_here(data) : copy(data, named);
}

/* The path of a file without links and `..` in its folders. The file may be a link, as those of Kubernetes are. */
static bool settle(char path[PATH_ROOM], const char *file) {
  char folder[PATH_ROOM], real[PATH_ROOM];
  const char *slash = strrchr(file, '/'), *name = slash == NULL ? file : slash + 1;
  snprintf(folder, sizeof folder, "%.*s.", (int)(name - file), file);
  return realpath(folder, real) == NULL ? copy(path, file) : join(path, real, name);
}

/* docs/client.md has the rule. A file that is named need not exist. */
static bool find_settings(char path[PATH_ROOM]) {
  char other[PATH_ROOM], in_data[PATH_ROOM];
  const char *named = path_in("CLOUDHSM_CONFIG_FILENAME", other);
  if (named != NULL) return settle(path, named);
  bool is_in_data = find_data(other) && join(in_data, other, "etc/" SETTINGS_NAME) && access(in_data, R_OK) == 0;
  bool is_installed = configuration_beside_module(other) && access(other, F_OK) == 0 && settle(path, other);
  if (is_installed && !(is_in_data && is_data_named() && is_unconfigured(path))) return true;
  return is_in_data && settle(path, in_data);
}

static place_t find_place(char path[PATH_ROOM]) {
  char named[PATH_ROOM], data[PATH_ROOM], beside[PATH_ROOM];
  bool has_settings = find_settings(path);
  if (has_settings && access(path, R_OK) != 0) return NOWHERE;
  const char *socket = path_in("HSMLAB_PKCS11_SOCKET", named);
  if (socket != NULL) return copy(path, socket) ? SOCKET : NOWHERE;
  bool has_data = find_data(data);
  /* A folder with settings and no product is that of a client on another host. */
  bool is_chosen = has_data && is_data_named() && (is_product(data) || !exists_in(data, "etc/" SETTINGS_NAME));
  if (!is_chosen && has_settings) {
    if (find_product_of(path, beside)) return place_of_product(beside, path);
    if (names_servers(path)) return NETWORK;
  }
  return has_data ? place_of_product(data, path) : NOWHERE;
}

/* The product applies cloudhsm-pkcs11.cfg of its folder by itself, because programs with p11-kit's library send nothing. */
bool find_own_settings(char path[PATH_ROOM]) {
  char data[PATH_ROOM], real[PATH_ROOM], of_product[PATH_ROOM];
  if (!find_settings(path) || realpath(path, real) == NULL) return false;
  if (strcmp(COMPONENT, "pkcs11") != 0 || !find_product_of(path, data)) return true;
  return !join(of_product, data, "etc/" SETTINGS_NAME) || strcmp(of_product, real) != 0;
}

/* What `errno` says of a path. */
static void tell_problem(const char *path) {
  char text[PATH_ROOM + 100];
  int length = snprintf(text, sizeof text, "%s: %s", path, strerror(errno));
  if (length > 0) tell(text, (size_t)length < sizeof text ? (size_t)length : sizeof text - 1);
}

static int open_socket(const char *path) {
  struct sockaddr_un address = { .sun_family = AF_UNIX };
  if (strlen(path) >= sizeof address.sun_path) return -1;
  strcpy(address.sun_path, path);
  /* No program that is executed inherits it. */
  int made = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0), connected = -1;
  if (made < 0) return -1;
  struct timeval second = { .tv_sec = 1 };
  setsockopt(made, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second);
  setsockopt(made, SOL_SOCKET, SO_SNDTIMEO, &second, sizeof second);
  do connected = connect(made, (struct sockaddr *)&address, sizeof address);
  while (connected != 0 && errno == EINTR);
  if (connected == 0) return made;
  tell_problem(path);
  close(made);
  return -1;
}

static bool open_network(const char *configuration, size_t cluster, wire_t *wire) {
  remote_t *remote = malloc(sizeof *remote);
  bool connected = remote != NULL && read_remote(configuration, cluster, remote) && connect_to_remote(remote, wire);
  free(remote);
  return connected;
}

static atomic_bool is_remote;

bool is_product_remote(void) { return atomic_load(&is_remote); }

bool is_product_here(void) {
  char path[PATH_ROOM];
  return find_place(path) == SOCKET;
}

size_t count_clusters(void) {
  char path[PATH_ROOM];
  return find_place(path) == NETWORK ? count_remotes(path) : 1;
}

bool connect_to_product(size_t cluster, wire_t *wire) {
  char path[PATH_ROOM];
  errno = 0;
  place_t place = find_place(path);
  atomic_store(&is_remote, place == NETWORK);
  if (place == NETWORK) return open_network(path, cluster, wire);
  if (place == NOWHERE && errno == EACCES) tell_problem(path);
  *wire = (wire_t){ place == SOCKET ? open_socket(path) : -1, NULL };
  return wire->socket >= 0;
}

void prepare_to_connect(void) {
  char path[PATH_ROOM];
  if (find_place(path) == NETWORK) tls_load();
}

void tell_no_product(void) {
  static const char nobody[] = "no hsmlab answers; is it up, and HSMLAB_DATA set?";
  char path[PATH_ROOM], text[PATH_ROOM + 200];
  bool has_settings = find_settings(path);
  if (has_settings && access(path, R_OK) != 0) return tell_problem(path);
  bool is_local = path_in("HSMLAB_PKCS11_SOCKET", text) != NULL || find_data(text);
  if (is_local || !has_settings || find_product_of(path, text)) return tell(nobody, sizeof nobody - 1);
  int length = snprintf(text, sizeof text, "%s %s. Set a server with: " CONFIGURE_TOOL " -a ADDRESS", path, why_no_remote(path));
  tell(text, (size_t)length);
}
