#include "network.h"

#include <stdio.h>
#include <string.h>

#include "component.h"
#include "path.h"
#include "reason.h"

enum { WHY_ROOM = 512, SUBNETS_ROOM = 64 * 1024 };

static const char CA_HINT[] = ". The client needs this cluster's customerCA.crt. Under Compose, use /opt/cloudhsm/customerCA.crt "
                              "in place of a mounted or built-in CA: docs/chaos/containers.md#mounted-files";

/* Whether a server may be either an HSM or a listener. */
static bool is_undecided(const remote_t *remote) {
  for (size_t i = 0; i < remote->server_count; i++) if (remote->servers[i].may_be_hsm && !remote->servers[i].is_simulated) return true;
  return false;
}

static void mark_simulated(remote_t *remote, const char *subnets) {
  for (server_t *server = remote->servers; server < remote->servers + remote->server_count; server++) {
    if (server->may_be_hsm && is_hsm_address(server->eni, subnets)) server->is_simulated = true;
  }
}

void ask_data_folder(remote_t *remote, const char *data) {
  if (!is_undecided(remote)) return;
  ON_HEAP(char, path, PATH_ROOM);
  ON_HEAP(char, subnets, SUBNETS_ROOM);
  if (join(path, data, "clusters/hsm-subnets") && read_text(path, subnets, SUBNETS_ROOM) > 0) mark_simulated(remote, subnets);
}

/* The endpoint may be down, or another emulator. No line of the response is a CIDR block then. */
static void ask_endpoint(remote_t *remote) {
  static const char request[] = "GET /_hsmlab/hsm-subnets HTTP/1.0\r\nHost: localhost\r\n\r\n";
  ON_HEAP(char, text, SUBNETS_ROOM);
  server_t endpoint;
  stream_t stream;
  if (!read_variable("AWS_ENDPOINT_URL", text) || strncmp(text, "http://", 7) != 0 || !read_host("AWS_ENDPOINT_URL", &endpoint)) return;
  if (stream_open_to(endpoint.name, *endpoint.port == '\0' ? "80" : endpoint.port, &stream, text, SUBNETS_ROOM) != CONNECTED) return;
  int64_t deadline = now_nanos() + CONNECT_SECONDS_MAX * SECOND_NANOS;
  size_t length = 0;
  stream_send(&stream, request, sizeof request - 1, deadline);
  while (length < SUBNETS_ROOM - 1 && now_nanos() < deadline) {
    ptrdiff_t received = stream_receive(&stream, text + length, SUBNETS_ROOM - 1 - length);
    if (received < 0) break;
    length += (size_t)received;
  }
  stream_close(&stream);
  text[length] = '\0';
  mark_simulated(remote, text);
}

/* The label `hsm-10-0-1-10` tells the listener that it stands for this HSM. */
static void set_server_name(remote_t *remote, const server_t *server) {
  char *name = remote->server_name;
  memcpy(name, remote->cluster_id, sizeof remote->server_name);
  if (!server->is_simulated) return;
  char label[32];
  snprintf(label, sizeof label, "hsm-%.27s", server->name);
  for (char *at = label; *at != '\0'; at++) if (*at == '.' || *at == ':') *at = '-';
  name[sizeof remote->server_name - sizeof label - 1] = '\0';
  if (*name != '\0') strcat(name, ".");
  strcat(name, label);
}

/* Sets `is_listener_down` if the listener of the environment cannot be reached, so that the other HSMs need not wait for it again. */
static bool connect_to(remote_t *remote, const server_t *server, wire_t *wire, char why[WHY_ROOM], bool *is_listener_down) {
  const server_t *target = server->is_simulated ? &remote->listener : server;
  if (server->is_simulated && *target->name == '\0') {
    strcpy(why, "this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or set HSMLAB_LISTENER or "
                "AWS_ENDPOINT_URL to the host of hsmlab up --listen. If hsmlab does listen at this address, run: " CONFIGURE_TOOL
                " -a ADDRESS --listener");
    return false;
  }
  const char *port = *target->port == '\0' ? server->port : target->port;
  if (server->is_simulated) snprintf(why, WHY_ROOM, "resolved at %.100s port %.7s: ", target->name, port);
  size_t used = strlen(why);
  connected_t connected = stream_open_to(target->name, port, &wire->stream, why + used, EXPLANATION_ROOM);
  if (connected == NOT_CONNECTED) strcat(why, ". Does hsmlab up --listen run there?");
  if (connected != CONNECTED) {
    if (server->is_simulated) *is_listener_down = true;
    if (server->may_be_hsm) strcat(why, " (HSMLAB_LISTENER=HOST[:PORT] says where HSM addresses are resolved)");
    return false;
  }
  set_server_name(remote, server);
  wire->tls = tls_open(&wire->stream, remote, why + used, WHY_ROOM - used);
  if (wire->tls == NULL) stream_close(&wire->stream);
  return wire->tls != NULL;
}

/* Whether the CA file is unusable, or is not that of the server. */
static bool is_about_ca(const remote_t *remote, const char *why) {
  return strstr(why, "its certificate is refused") != NULL || (*remote->ca != '\0' && strstr(why, remote->ca) != NULL);
}

static void tell_problem(const remote_t *remote, const server_t *server, const char *why) {
  char text[sizeof *server + sizeof remote->cluster_id + WHY_ROOM + sizeof CA_HINT + 32];
  if (strstr(server->name, "%%") != NULL) {
    /* AWS's library prints this message before it is configured. */
    snprintf(text, sizeof text, "Config key hostname has invalid value %.255s. Set it with: " CONFIGURE_TOOL " -a ADDRESS",
             server->name);
  } else {
    const char *id = remote->cluster_id;
    snprintf(text, sizeof text, "%.63s%s%.255s port %.7s: %.511s%s", id, *id == '\0' ? "" : " at ", server->name, server->port,
             why, is_about_ca(remote, why) ? CA_HINT : "");
  }
  tell(text, strlen(text));
}

bool connect_to_remote(remote_t *remote, wire_t *wire) {
  if (is_undecided(remote)) ask_endpoint(remote);
  bool is_listener_down = false;
  for (const server_t *server = remote->servers; server < remote->servers + remote->server_count; server++) {
    if (server->is_simulated && is_listener_down) continue;
    char why[WHY_ROOM] = "";
    if (strstr(server->name, "%%") == NULL && connect_to(remote, server, wire, why, &is_listener_down)) return true;
    tell_problem(remote, server, why);
  }
  return false;
}
