#include "network.h"

#include <stdio.h>
#include <string.h>

#include "component.h"
#include "reason.h"

enum { WHY_ROOM = 512 };

static bool connect_to(const remote_t *remote, const server_t *server, wire_t *wire, char why[WHY_ROOM]) {
  if (server->is_simulated) {
    strcpy(why, "this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or name the address of hsmlab up "
                "--listen with: " CONFIGURE_TOOL " -a ADDRESS. If hsmlab does listen there, add --listener");
    return false;
  }
  connected_t connected = stream_open_to(server->name, server->port, &wire->stream, why, EXPLANATION_ROOM);
  if (connected == NOT_CONNECTED) strcat(why, ". Does hsmlab up --listen run there?");
  if (connected != CONNECTED) return false;
  wire->tls = tls_open(&wire->stream, remote, why, WHY_ROOM);
  if (wire->tls == NULL) stream_close(&wire->stream);
  return wire->tls != NULL;
}

static void tell_problem(const remote_t *remote, const server_t *server, const char *why) {
  char text[sizeof *server + sizeof remote->cluster_id + WHY_ROOM + 32];
  if (strstr(server->name, "%%") != NULL) {
    /* AWS's library prints this message before it is configured. */
    snprintf(text, sizeof text, "Config key hostname has invalid value %.255s. Set it with: " CONFIGURE_TOOL " -a ADDRESS",
             server->name);
  } else {
    const char *id = remote->cluster_id;
    snprintf(text, sizeof text, "%.63s%s%.255s port %.7s: %.511s", id, *id == '\0' ? "" : " at ", server->name, server->port,
             why);
  }
  tell(text, strlen(text));
}

bool connect_to_remote(const remote_t *remote, wire_t *wire) {
  for (const server_t *server = remote->servers; server < remote->servers + remote->server_count; server++) {
    char why[WHY_ROOM] = "";
    if (strstr(server->name, "%%") == NULL && connect_to(remote, server, wire, why)) return true;
    tell_problem(remote, server, why);
  }
  return false;
}
