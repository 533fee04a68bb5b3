#include "address.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "component.h"
#include "json.h"
#include "network.h"
#include "path.h"
#include "reason.h"

/* With SOCKET, `path` is the socket. With NETWORK, it is a settings file that lists servers. */
typedef enum { NOWHERE, SOCKET, NETWORK } place_t;

static bool exists_in(const char *folder, const char *name) {
  ON_HEAP(char, path, PATH_ROOM, false);
  return join(path, folder, name) && exists(path);
}

/* Reads the socket's path from `<data>/instance.json`. The socket is outside the data folder if that path would be too long. */
static place_t place_of_instance(const char *data, char path[PATH_ROOM]) {
  ON_HEAP(char, text, 2 * PATH_ROOM, NOWHERE);
  if (join(path, data, "instance.json") && read_text(path, text, 2 * PATH_ROOM) &&
      json_text(json_member(json_start(text), "pkcs11Socket"), path, PATH_ROOM)) {
    return SOCKET;
  }
  return join(path, data, "pkcs11.sock") && exists(path) ? SOCKET : NOWHERE;
}

/* With the data folder of an `instance`, the addresses of simulated HSMs do not count, because that instance resolves them. */
static bool names_servers(const char *configuration, const char *instance) {
  remote_t *remote = malloc(sizeof *remote);
  bool named = false;
  for (size_t cluster = 0; remote != NULL && !named && cluster < count_remotes(configuration); cluster++) {
    if (!read_remote(configuration, cluster, remote)) break;
    if (instance != NULL) ask_data_folder(remote, instance);
    for (size_t i = 0; i < remote->server_count; i++) named = named || instance == NULL || !remote->servers[i].is_simulated;
  }
  free(remote);
  return named;
}

/* Whether `data` is the data folder of an instance. The settings there list the HSMs' addresses, on which nothing listens. */
static bool is_instance(const char *data) {
  return exists_in(data, "keys") || exists_in(data, "instance.json") || exists_in(data, "pkcs11.sock");
}

/* Finds the data folder that contains a settings file. Follows symbolic links. */
static bool find_instance_of(const char *settings, char data[PATH_ROOM]) {
  return find_real_path(settings, data) && to_parent(data) && to_parent(data) && is_instance(data);
}

/* AWS's library is in `lib`, and its settings file is in the sibling folder `etc`. Under Compose, `etc` may be empty. */
static bool configuration_beside(const char *library, char configuration[PATH_ROOM]) {
  ON_HEAP(char, folder, PATH_ROOM, false);
  if (!copy_path(folder, library) || !to_parent(folder) || !join(configuration, folder, "../etc/" SETTINGS_NAME)) return false;
  return exists(configuration) || join(configuration, folder, "../lib/" SETTINGS_NAME);
}

/* On Windows the settings are in a separate folder. They apply only to a library that has AWS's file name. */
static bool configuration_of_client(const char *library, char configuration[PATH_ROOM]) {
  ON_HEAP(char, data, PATH_ROOM, false);
  return strncasecmp(name_in(library), "cloudhsm_", strlen("cloudhsm_")) == 0 && find_client_data(data) &&
         join(configuration, data, "data/" SETTINGS_NAME);
}

/* Also tries the library's real path, because OpenSSL loads engines and providers through symbolic links. */
static bool find_installed_configuration(char configuration[PATH_ROOM]) {
  ON_HEAP(char, library, PATH_ROOM, false);
  ON_HEAP(char, real, PATH_ROOM, false);
  if (!find_this_library(library)) return false;
  if (configuration_beside(library, configuration) && exists(configuration)) return true;
  if (find_real_path(library, real) && configuration_beside(real, configuration) && exists(configuration)) return true;
  return configuration_of_client(library, configuration) && exists(configuration);
}

/* Looks for `.hsmlab` in the working folder and its parents. */
static bool find_data_here(char data[PATH_ROOM]) {
  ON_HEAP(char, folder, PATH_ROOM, false);
  if (!find_working_folder(folder)) return false;
  do {
    if (join(data, folder, ".hsmlab") && exists(data)) return true;
  } while (to_parent(folder));
  return false;
}

static const char *path_in(const char *variable, char expanded[PATH_ROOM]) {
  ON_HEAP(char, path, PATH_ROOM, NULL);
  return read_variable(variable, path) && (with_home(path, expanded) || copy_path(expanded, path)) ? expanded : NULL;
}

/* A copy of this library in `<data>/bound` uses that instance. It serves programs that cannot change their environment, such as a JVM. */
static bool find_bound_data(char data[PATH_ROOM]) {
  return find_this_library(data) && to_parent(data) && strcmp(name_in(data), "bound") == 0 && to_parent(data) && is_instance(data);
}

static const char *named_data(char data[PATH_ROOM]) { return find_bound_data(data) ? data : path_in("HSMLAB_DATA", data); }

static bool is_data_named(void) {
  ON_HEAP(char, path, PATH_ROOM, false);
  return named_data(path) != NULL;
}

static bool find_data(char data[PATH_ROOM]) {
  ON_HEAP(char, expanded, PATH_ROOM, false);
  const char *named = named_data(expanded);
  return named == NULL ? find_data_here(data) : copy_path(data, named);
}

/* Resolves links and `..` in the folders of a path. The file itself may remain a link, as files mounted by Kubernetes are. */
static bool settle(char path[PATH_ROOM], const char *file) {
  ON_HEAP(char, folder, PATH_ROOM, false);
  ON_HEAP(char, real, PATH_ROOM, false);
  const char *name = name_in(file);
  snprintf(folder, PATH_ROOM, "%.*s.", (int)(name - file), file);
  return find_real_path(folder, real) ? join(path, real, name) : copy_path(path, file);
}

/* docs/connect/settings.md gives the lookup order. A file named by CLOUDHSM_CONFIG_FILENAME is chosen even if it does not exist. */
static bool find_settings(char path[PATH_ROOM]) {
  ON_HEAP(char, other, PATH_ROOM, false);
  ON_HEAP(char, in_data, PATH_ROOM, false);
  const char *named = path_in("CLOUDHSM_CONFIG_FILENAME", other);
  if (named != NULL) return settle(path, named);
  bool is_in_data = find_data(other) && join(in_data, other, "etc/" SETTINGS_NAME) && check_readable(in_data) == 0;
  bool is_installed = find_installed_configuration(other) && settle(path, other);
  if (is_installed && !(is_in_data && is_data_named() && is_unconfigured(path))) return true;
  return is_in_data && settle(path, in_data);
}

static place_t find_place(char path[PATH_ROOM]) {
  ON_HEAP(char, named, PATH_ROOM, NOWHERE);
  ON_HEAP(char, data, PATH_ROOM, NOWHERE);
  ON_HEAP(char, beside, PATH_ROOM, NOWHERE);
  bool has_settings = find_settings(path);
  if (has_settings && check_readable(path) != 0) return NOWHERE;
  const char *socket = find_bound_data(data) ? NULL : path_in("HSMLAB_PKCS11_SOCKET", named);
  if (socket != NULL) return copy_path(path, socket) ? SOCKET : NOWHERE;
  bool has_data = find_data(data);
  /* A folder that has settings but no instance belongs to a client on another host. */
  bool is_chosen = has_data && is_data_named() && (is_instance(data) || !exists_in(data, "etc/" SETTINGS_NAME));
  if (!is_chosen && has_settings) {
    if (find_instance_of(path, beside)) return place_of_instance(beside, path);
    if (names_servers(path, has_data && is_instance(data) ? data : NULL)) return NETWORK;
  }
  return has_data ? place_of_instance(data, path) : NOWHERE;
}

/* An instance reads the cloudhsm-pkcs11.cfg in its data folder itself, because p11-kit's library sends no settings. */
bool find_own_settings(char path[PATH_ROOM]) {
  ON_HEAP(char, data, PATH_ROOM, false);
  ON_HEAP(char, real, PATH_ROOM, false);
  ON_HEAP(char, of_instance, PATH_ROOM, false);
  if (!find_settings(path) || !find_real_path(path, real)) return false;
  if (strcmp(COMPONENT, "pkcs11") != 0 || !find_instance_of(path, data)) return true;
  return !join(of_instance, data, "etc/" SETTINGS_NAME) || strcmp(of_instance, real) != 0;
}

static void tell_about(const char *path, const char *why) {
  ON_HEAP(char, text, PATH_ROOM + EXPLANATION_ROOM + 2);
  snprintf(text, PATH_ROOM + EXPLANATION_ROOM + 2, "%s: %s", path, why);
  tell(text, strlen(text));
}

static void tell_problem(const char *path, problem_t problem) {
  char text[EXPLANATION_ROOM];
  tell_about(path, explain_problem(problem, text));
}

static bool open_here(const char *path, wire_t *wire) {
  char why[EXPLANATION_ROOM];
  wire->tls = NULL;
  if (stream_open_here(path, &wire->stream, why, sizeof why)) return true;
  tell_about(path, why);
  return false;
}

static bool open_network(const char *configuration, size_t cluster, wire_t *wire) {
  ON_HEAP(remote_t, remote, 1, false);
  ON_HEAP(char, data, PATH_ROOM, false);
  if (!read_remote(configuration, cluster, remote)) return false;
  if (find_data(data)) ask_data_folder(remote, data);
  return connect_to_remote(remote, wire);
}

static atomic_bool is_remote;

bool is_instance_remote(void) { return atomic_load(&is_remote); }

bool is_instance_here(void) {
  ON_HEAP(char, path, PATH_ROOM, false);
  return find_place(path) == SOCKET;
}

size_t count_clusters(void) {
  ON_HEAP(char, path, PATH_ROOM, 1);
  return find_place(path) == NETWORK ? count_remotes(path) : 1;
}

bool connect_to_instance(size_t cluster, wire_t *wire) {
  ON_HEAP(char, path, PATH_ROOM, false);
  place_t place = find_place(path);
  atomic_store(&is_remote, place == NETWORK);
  if (place == NETWORK) return open_network(path, cluster, wire);
  if (place == SOCKET) return open_here(path, wire);
  problem_t problem = check_readable(path);
  if (is_denied(problem)) tell_problem(path, problem);
  return false;
}

void prepare_to_connect(void) {
  ON_HEAP(char, path, PATH_ROOM);
  if (find_place(path) == NETWORK) tls_load();
}

void report_no_instance(void) {
  static const char nobody[] = "no hsmlab answers; is it up, and HSMLAB_DATA set?";
  ON_HEAP(char, path, PATH_ROOM);
  ON_HEAP(char, text, PATH_ROOM + 200);
  bool has_settings = find_settings(path);
  problem_t problem = has_settings ? check_readable(path) : 0;
  if (problem != 0) return tell_problem(path, problem);
  bool is_local = path_in("HSMLAB_PKCS11_SOCKET", text) != NULL || find_data(text);
  if (is_local || !has_settings || find_instance_of(path, text)) return tell(nobody, sizeof nobody - 1);
  int length = snprintf(text, PATH_ROOM + 200, "%s %s. Set a server with: " CONFIGURE_TOOL " -a ADDRESS", path, why_no_remote(path));
  tell(text, (size_t)length);
}
