#include "configuration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "component.h"
#include "json.h"
#include "path.h"
#include "text.h"

/* AWS's tools write less than 1 KiB per cluster. */
enum { CONFIGURATION_MAX = 256 * 1024 };

size_t read_text(const char *path, char *text, size_t room) {
  unsigned char *bytes = malloc(room);
  size_t length = bytes == NULL ? 0 : text_from(bytes, read_file(path, bytes, room - 1), text, room);
  free(bytes);
  return length;
}

/* Finds the base folder for relative paths, which is two levels above `etc/cloudhsm-pkcs11.cfg`. */
static void find_base(const char *configuration, char folder[PATH_ROOM]) {
  snprintf(folder, PATH_ROOM, "%s", configuration);
  for (int level = 0; level < 2; level++) to_parent(folder);
}

static void resolve(const char *configuration, const char *path, char resolved[PATH_ROOM]) {
  char folder[PATH_ROOM];
  find_base(configuration, folder);
  if (!(is_absolute(path) ? copy_path(resolved, path) : join(resolved, folder, path))) *resolved = '\0';
}

/* Whether the settings file is in the data folder of AWS's Windows client, which is separate from the library. */
static bool is_in_client_data(const char *configuration) {
  char folder[PATH_ROOM], data[PATH_ROOM], real[PATH_ROOM];
  find_base(configuration, folder);
  return find_client_data(data) && find_real_path(data, real) && strcmp(folder, real) == 0;
}

bool is_unconfigured(const char *path) {
  enum { INSTALLED_MAX = 1024 };
  char original[PATH_ROOM], library[PATH_ROOM];
  unsigned char found[INSTALLED_MAX], installed[INSTALLED_MAX];
  resolve(path, "lib/hsmlab/unconfigured.cfg", original);
  if (!exists(original) && is_in_client_data(path) && find_this_library(library)) {
    resolve(library, "lib/hsmlab/unconfigured.cfg", original);
  }
  size_t length = read_file(original, installed, sizeof installed);
  return length > 0 && read_file(path, found, sizeof found) == length && memcmp(found, installed, length) == 0;
}

static void read_path(const char *configuration, const char *value, const char *otherwise, char resolved[PATH_ROOM]) {
  char named[PATH_ROOM], path[PATH_ROOM];
  if (json_text(value, named, sizeof named)) resolve(configuration, with_home(named, path) ? path : named, resolved);
  else if (otherwise != NULL) resolve(configuration, otherwise, resolved);
  else *resolved = '\0';
}

/* Whether an HSM in a default subnet can have the address: 10.0.1.4 to 10.0.15.254. */
static bool read_hsm_address(const char *name, uint8_t address[4]) {
  unsigned parts[4] = { 0 };
  size_t last = 0;
  static const char mapped[] = "::ffff:";
  if (strncasecmp(name, mapped, sizeof mapped - 1) == 0) name += sizeof mapped - 1;
  for (const char *at = name; *at != '\0'; at++) {
    if (*at == '.' && last < 3) last++;
    else if (*at >= '0' && *at <= '9' && parts[last] < 100) parts[last] = parts[last] * 10 + (unsigned)(*at - '0');
    else return false;
  }
  for (size_t i = 0; i < 4; i++) address[i] = (uint8_t)parts[i];
  return parts[0] == 10 && parts[1] == 0 && parts[2] >= 1 && parts[2] <= 15 && parts[3] >= 4 && parts[3] <= 254;
}

static bool is_endpoint_host(const char *name) {
  char url[PATH_ROOM];
  const char *host = read_variable("AWS_ENDPOINT_URL", url) ? strstr(url, "//") : NULL;
  return host != NULL && strcspn(host + 2, ":/") == strlen(name) && strncmp(host + 2, name, strlen(name)) == 0;
}

/* The rule of all clients (docs/decisions/0039-each-program-is-admitted-on-its-own.md). */
static bool is_simulated(const char *name, const char *listener) {
  uint8_t address[4];
  bool is_marked = listener != NULL && !json_is_false(listener) && *listener != 'n';
  return read_hsm_address(name, address) && !is_marked && !is_endpoint_host(name) && !is_own_address(address);
}

static void read_servers(const char *servers, remote_t *remote) {
  for (const char *each = json_first(servers); each != NULL; each = json_next(each)) {
    server_t *server = &remote->servers[remote->server_count];
    if (remote->server_count == SERVERS_MAX) return;
    if (json_is_false(json_member(each, "enable"))) continue;
    if (!json_text(json_member(each, "hostname"), server->name, sizeof server->name)) continue;
    if (!json_text(json_member(each, "port"), server->port, sizeof server->port)) strcpy(server->port, "2223");
    /* Drops a decimal fraction, because spreadsheets write the port as 2223.0. */
    server->port[strcspn(server->port, ".")] = '\0';
    server->is_simulated = is_simulated(server->name, json_member(each, "listener"));
    remote->server_count++;
  }
}

static const char *first_cluster(char *text) { return json_first(json_member(json_start(text), "clusters")); }

static const char *cluster_at(char *text, size_t index) {
  const char *each = first_cluster(text);
  while (each != NULL && index-- > 0) each = json_next(each);
  return each;
}

size_t count_remotes(const char *path) {
  char *text = malloc(CONFIGURATION_MAX);
  size_t count = 0;
  if (text != NULL && read_text(path, text, CONFIGURATION_MAX) > 0) {
    for (const char *each = first_cluster(text); each != NULL && count < CLUSTERS_MAX; each = json_next(each)) count++;
  }
  free(text);
  return count == 0 ? 1 : count;
}

bool read_remote(const char *path, size_t index, remote_t *remote) {
  char *text = malloc(CONFIGURATION_MAX);
  remote->server_count = 0;
  if (text != NULL && read_text(path, text, CONFIGURATION_MAX) > 0) {
    const char *cluster = json_member(cluster_at(text, index), "cluster");
    read_servers(json_member(cluster, "servers"), remote);
    for (const char *each = first_cluster(text); each != NULL && remote->server_count == 0; each = json_next(each)) {
      read_servers(json_member(json_member(each, "cluster"), "servers"), remote);
    }
    const char *usual_ca = is_in_client_data(path) ? "customerCA.crt" : "etc/customerCA.crt";
    read_path(path, json_member(cluster, "hsm_ca_file"), usual_ca, remote->ca);
    read_path(path, json_member(cluster, "client_cert_path"), NULL, remote->certificate);
    read_path(path, json_member(cluster, "client_key_path"), NULL, remote->key);
    if (!json_text(json_member(cluster, "cluster_id"), remote->cluster_id, sizeof remote->cluster_id)) {
      *remote->cluster_id = '\0';
    }
  }
  free(text);
  return remote->server_count > 0;
}

const char *why_no_remote(const char *path) {
  char *text = malloc(CONFIGURATION_MAX);
  const char *start = text == NULL || read_text(path, text, CONFIGURATION_MAX) == 0 ? "" : json_start(text);
  char first = *start;
  bool is_whole = json_end(start) != NULL;
  free(text);
  if (first == '{' && !is_whole) return "is not JSON: a bracket or a quotation mark is missing";
  return first == '{' ? "names no server" : first == '\0' ? "is empty" : "is not JSON, which begins with { and has no comments";
}

/* Overwrites a range with spaces, but preserves line breaks. */
static void blank(char *text, const char *from, const char *to) {
  for (char *at = text + (from - text); at < to; at++) if (*at != '\r' && *at != '\n') *at = ' ';
}

size_t read_settings_of(const char *path, size_t index, char *text, size_t room) {
  size_t length = read_text(path, text, room);
  const char *own = length == 0 ? NULL : cluster_at(text, index), *after = json_end(own), *last = after;
  if (after == NULL) return length;
  for (const char *each = json_next(own); each != NULL && last != NULL; each = json_next(each)) last = json_end(each);
  if (last != NULL) blank(text, after, last);
  blank(text, first_cluster(text), own);
  return length;
}

static void read_word(const char *value, const char *otherwise, char word[16]) {
  if (!json_text(value, word, 16)) strcpy(word, otherwise);
}

bool read_logging(const char *path, logging_t *logging) {
  char *text = malloc(CONFIGURATION_MAX), type[16];
  bool read = text != NULL && read_text(path, text, CONFIGURATION_MAX) > 0;
  if (read) {
    const char *given = json_member(json_start(text), "logging"), *file = json_member(given, "log_file");
    read_word(json_member(given, "log_type"), "file", type);
    read_word(json_member(given, "log_level"), "info", logging->level);
    read_word(json_member(given, "log_interval"), "daily", logging->interval);
    read_path(path, file, "run/" LOG_NAME, logging->file);
    logging->to_terminal = strcasecmp(type, "term") == 0;
    logging->is_named = file != NULL;
  }
  free(text);
  return read;
}
