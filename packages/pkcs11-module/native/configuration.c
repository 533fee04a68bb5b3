#include "configuration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "component.h"
#include "json.h"
#include "path.h"
#include "pem.h"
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
  ON_HEAP(char, folder, PATH_ROOM);
  find_base(configuration, folder);
  if (!(is_absolute(path) ? copy_path(resolved, path) : join(resolved, folder, path))) *resolved = '\0';
}

/* Whether the settings file is in the data folder of AWS's Windows client, which is separate from the library. */
static bool is_in_client_data(const char *configuration) {
  ON_HEAP(char, folder, PATH_ROOM, false);
  ON_HEAP(char, data, PATH_ROOM, false);
  ON_HEAP(char, real, PATH_ROOM, false);
  find_base(configuration, folder);
  return find_client_data(data) && find_real_path(data, real) && strcmp(folder, real) == 0;
}

bool is_unconfigured(const char *path) {
  enum { INSTALLED_MAX = 1024 };
  ON_HEAP(char, original, PATH_ROOM, false);
  ON_HEAP(char, library, PATH_ROOM, false);
  ON_HEAP(unsigned char, found, INSTALLED_MAX, false);
  ON_HEAP(unsigned char, installed, INSTALLED_MAX, false);
  resolve(path, "lib/hsmlab/unconfigured.cfg", original);
  if (!exists(original) && is_in_client_data(path) && find_this_library(library)) {
    resolve(library, "lib/hsmlab/unconfigured.cfg", original);
  }
  size_t length = read_file(original, installed, INSTALLED_MAX);
  return length > 0 && read_file(path, found, INSTALLED_MAX) == length && memcmp(found, installed, length) == 0;
}

static void read_path(const char *configuration, const char *value, const char *otherwise, char resolved[PATH_ROOM]) {
  ON_HEAP(char, named, PATH_ROOM);
  ON_HEAP(char, path, PATH_ROOM);
  if (json_text(value, named, PATH_ROOM)) resolve(configuration, with_home(named, path) ? path : named, resolved);
  else if (otherwise != NULL) resolve(configuration, otherwise, resolved);
  else *resolved = '\0';
}

bool read_host(const char *variable, server_t *server) {
  ON_HEAP(char, value, PATH_ROOM, false);
  *server->name = *server->port = '\0';
  if (!read_variable(variable, value)) return false;
  const char *slashes = strstr(value, "//"), *host = slashes == NULL ? value : slashes + 2;
  bool has_brackets = *host == '[';
  if (has_brackets) host++;
  size_t length = strcspn(host, has_brackets ? "]" : ":/");
  if (length >= sizeof server->name) return false;
  memcpy(server->name, host, length);
  server->name[length] = '\0';
  const char *rest = host + length + (host[length] == ']' ? 1 : 0);
  if (*rest == ':') snprintf(server->port, sizeof server->port, "%.7s", rest + 1);
  server->port[strspn(server->port, "0123456789")] = '\0';
  return length > 0;
}

/* Returns true if HSMLAB_LISTENER names the listener. Otherwise it is on the host of the AWS endpoint, except in docker-compose.yml. */
static bool read_listener(server_t *listener) {
  if (read_host("HSMLAB_LISTENER", listener)) return true;
  if (read_host("AWS_ENDPOINT_URL", listener) && strcmp(listener->name, "region") == 0) strcpy(listener->name, "client-proxy");
  *listener->port = '\0';
  return false;
}

static void read_servers(const char *servers, remote_t *remote) {
  bool is_listener_named = read_listener(&remote->listener);
  for (const char *each = json_first(servers); each != NULL; each = json_next(each)) {
    server_t *server = &remote->servers[remote->server_count];
    if (remote->server_count == SERVERS_MAX) return;
    if (json_is_false(json_member(each, "enable"))) continue;
    if (!json_text(json_member(each, "hostname"), server->name, sizeof server->name)) continue;
    if (!json_text(json_member(each, "port"), server->port, sizeof server->port)) strcpy(server->port, "2223");
    /* Drops a decimal fraction, because spreadsheets write the port as 2223.0. */
    server->port[strcspn(server->port, ".")] = '\0';
    const char *mark = json_member(each, "listener");
    bool is_listener = (mark != NULL && !json_is_false(mark) && *mark != 'n') || strcmp(server->name, remote->listener.name) == 0;
    server->may_be_hsm = !is_listener && read_eni(server->name, &server->eni);
    server->is_simulated = server->may_be_hsm && (is_listener_named || is_hsm_address(server->eni, ""));
    /* The resolver could read another spelling as another address. */
    if (server->may_be_hsm) write_eni(server->eni, server->name, sizeof server->name);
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

static void read_ca_path(const char *path, const char *cluster, char ca[PATH_ROOM]) {
  read_path(path, json_member(cluster, "hsm_ca_file"), is_in_client_data(path) ? "customerCA.crt" : "etc/customerCA.crt", ca);
}

/* Writes the inside of a JSON string, which is empty if the file has no certificate. */
static void put_ca(message_t *out, const char *path, const char *cluster) {
  ON_HEAP(char, ca, PATH_ROOM);
  ON_HEAP(char, why, PATH_ROOM);
  message_t pem;
  message_start(&pem);
  read_ca_path(path, cluster, ca);
  size_t length = read_pem(ca, "certificate", &pem, why, PATH_ROOM) == 0 ? 0 : pem.length;
  for (const uint8_t *at = pem.bytes; at < pem.bytes + length; at++) {
    if (*at == '\n') put_bytes(out, "\\n", 2);
    else if (*at >= ' ' && *at <= '~' && *at != '"' && *at != '\\') put_u8(out, *at);
  }
  message_end(&pem);
}

/* Writes the JSON member that lists the tools whose files were changed, if `path` belongs to an installed client. */
static void put_configured_tools(message_t *out, const char *path) {
  static const char *const tools[] = { "pkcs11", "cli", "jce", "dyn", "openssl-provider", "ksp" };
  ON_HEAP(char, file, PATH_ROOM);
  char text[64];
  bool has_any = false;
  resolve(path, "lib/hsmlab/unconfigured.cfg", file);
  if (!exists(file)) return;
  for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
    snprintf(text, sizeof text, "%s/cloudhsm-%s.cfg", is_in_client_data(path) ? "data" : "etc", tools[i]);
    resolve(path, text, file);
    if (!exists(file) || is_unconfigured(file)) continue;
    snprintf(text, sizeof text, "%s\"%s\"", has_any ? "," : "\"configured_tools\":[", tools[i]);
    put_bytes(out, text, strlen(text));
    has_any = true;
  }
  if (has_any) put_bytes(out, "],", 2);
}

void put_settings_with_cas(message_t *out, const char *path, const char *text, size_t length) {
  static const char member[] = "\"hsm_ca_certificates\":[\"";
  /* Parsing changes the text, and hsmlab reports errors in the original. */
  char *copy = calloc(length + 1, 1);
  const char *root = copy == NULL ? NULL : json_start(memcpy(copy, text, length)), *each = json_first(json_member(root, "clusters"));
  size_t head = each == NULL ? 0 : (size_t)(root - copy) + 1;
  put_bytes(out, text, head);
  if (each != NULL) put_configured_tools(out, path);
  if (each != NULL) put_bytes(out, member, sizeof member - 1);
  while (each != NULL) {
    put_ca(out, path, json_member(each, "cluster"));
    each = json_next(each);
    put_bytes(out, each == NULL ? "\"]," : "\",\"", 3);
  }
  put_bytes(out, text + head, length - head);
  free(copy);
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
    read_ca_path(path, cluster, remote->ca);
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
