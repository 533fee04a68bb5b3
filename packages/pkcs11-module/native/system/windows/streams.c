/* Sockets are non-blocking and use `select`, because Windows forbids using a socket after its own timeout has expired. */
#include "win32.h"

#include <winsock2.h>
#include <ws2tcpip.h>
#include <mstcpip.h>
#include <stdio.h>
#include <string.h>

#include "pipe.h"

typedef enum { TO_RECEIVE, TO_SEND } wish_t;

/* Returns true if the socket is ready or has failed. `select` reports a refused connection as an exception. */
static bool wait_for(SOCKET socket, wish_t wish, long seconds) {
  fd_set wanted = { 1, { socket } }, failed = { 1, { socket } };
  return select(0, wish == TO_RECEIVE ? &wanted : NULL, wish == TO_SEND ? &wanted : NULL, &failed, &(TIMEVAL){ seconds, 0 }) != 0;
}

static bool would_block(void) { return WSAGetLastError() == WSAEWOULDBLOCK; }

static void set(SOCKET socket, int level, int option, DWORD value) {
  setsockopt(socket, level, option, (const char *)&value, sizeof value);
}

static problem_t connect_to(SOCKET socket, const ADDRINFOW *address) {
  int problem = 0;
  if (ioctlsocket(socket, FIONBIO, &(u_long){ 1 }) != 0) return WSAGetLastError();
  if (connect(socket, address->ai_addr, (int)address->ai_addrlen) == 0) return 0;
  if (!would_block()) return WSAGetLastError();
  if (!wait_for(socket, TO_SEND, CONNECT_SECONDS_MAX)) return WSAETIMEDOUT;
  return getsockopt(socket, SOL_SOCKET, SO_ERROR, (char *)&problem, &(int){ sizeof problem }) == 0 ? problem : WSAGetLastError();
}

/* The numbers of TCP_MAXRT and TCP_KEEPCNT in ws2ipdef.h, which older releases of mingw-w64 lack. */
enum { RETRANSMIT_SECONDS_OPTION = 5, PROBES_OPTION = 16 };

static void watch_peer(SOCKET socket) {
  struct tcp_keepalive probes = { 1, PROBE_SECONDS * 1000, PROBE_SECONDS * 1000 };
  WSAIoctl(socket, SIO_KEEPALIVE_VALS, &probes, sizeof probes, NULL, 0, &(DWORD){ 0 }, NULL, NULL);
  set(socket, IPPROTO_TCP, PROBES_OPTION, PROBES_MAX);
  set(socket, IPPROTO_TCP, RETRANSMIT_SECONDS_OPTION, SILENT_SECONDS_MAX);
}

static connected_t open_socket(const char *host, const char *port, SOCKET *made, problem_t *problem) {
  WCHAR wide_host[256], wide_port[16];
  ADDRINFOW hints = { .ai_socktype = SOCK_STREAM }, *found = NULL;
  bool fit = to_wide(host, wide_host, ARRAYSIZE(wide_host)) && to_wide(port, wide_port, ARRAYSIZE(wide_port));
  *problem = fit ? GetAddrInfoW(wide_host, wide_port, &hints, &found) : WSAHOST_NOT_FOUND;
  if (*problem != 0) return UNKNOWN_HOST;
  *problem = WSAEHOSTUNREACH;
  for (const ADDRINFOW *each = found; each != NULL && *problem != 0; each = each->ai_next) {
    *made = WSASocketW(each->ai_family, SOCK_STREAM, 0, NULL, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    *problem = *made == INVALID_SOCKET ? WSAGetLastError() : connect_to(*made, each);
    if (*problem != 0 && *made != INVALID_SOCKET) closesocket(*made);
  }
  FreeAddrInfoW(found);
  return *problem == 0 ? CONNECTED : NOT_CONNECTED;
}

bool is_own_address(const uint8_t address[4]) {
  WSADATA winsock;
  if (WSAStartup(MAKEWORD(2, 2), &winsock) != 0) return false;
  struct sockaddr_in own = { .sin_family = AF_INET };
  memcpy(&own.sin_addr, address, 4);
  SOCKET made = WSASocketW(AF_INET, SOCK_STREAM, 0, NULL, 0, WSA_FLAG_NO_HANDLE_INHERIT);
  bool is_own = made != INVALID_SOCKET && bind(made, (const struct sockaddr *)&own, sizeof own) == 0;
  if (made != INVALID_SOCKET) closesocket(made);
  WSACleanup();
  return is_own;
}

/* Winsock is reference-counted. Each socket holds a reference, so no cleanup is needed under the loader lock. */
connected_t stream_open_to(const char *host, const char *port, stream_t *stream, char *why, size_t room) {
  char text[EXPLANATION_ROOM];
  WSADATA winsock;
  SOCKET made = INVALID_SOCKET;
  problem_t problem = WSAStartup(MAKEWORD(2, 2), &winsock);
  bool is_started = problem == 0;
  connected_t connected = is_started ? open_socket(host, port, &made, &problem) : NOT_CONNECTED;
  if (connected != CONNECTED) {
    snprintf(why, room, "%s", explain_problem(problem, text));
    if (is_started) WSACleanup();
    return connected;
  }
  set(made, IPPROTO_TCP, TCP_NODELAY, 1);
  watch_peer(made);
  *stream = (stream_t){ .socket = made };
  return CONNECTED;
}

size_t stream_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos) {
  if (stream->pipe != NULL) return pipe_send(stream, bytes, length, deadline_nanos);
  size_t sent = 0;
  while (sent < length) {
    int written = send(stream->socket, (const char *)bytes + sent, (int)(length - sent), 0);
    if (written > 0) sent += (size_t)written;
    else if (would_block() && now_nanos() < deadline_nanos) wait_for(stream->socket, TO_SEND, 1);
    else break;
  }
  return sent;
}

ptrdiff_t stream_receive(const stream_t *stream, void *bytes, size_t room) {
  if (stream->pipe != NULL) return pipe_receive(stream, bytes, room);
  wait_for(stream->socket, TO_RECEIVE, 1);
  int got = recv(stream->socket, bytes, (int)room, 0);
  return got > 0 ? got : got < 0 && would_block() ? 0 : -1;
}

bool stream_is_readable(const stream_t *stream) {
  DWORD waiting = 0;
  if (stream->pipe != NULL) return !PeekNamedPipe(stream->pipe, NULL, 0, NULL, &waiting, NULL) || waiting > 0;
  return wait_for(stream->socket, TO_RECEIVE, 0);
}

void stream_break(const stream_t *stream) {
  if (stream->pipe != NULL) pipe_break(stream);
  else shutdown(stream->socket, SD_BOTH);
}

void stream_close(const stream_t *stream) {
  if (stream->pipe != NULL) return pipe_close(stream);
  closesocket(stream->socket);
  WSACleanup();
}
