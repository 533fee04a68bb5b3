#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "../../system.h"

static void set(int socket, int level, int option, int value) { setsockopt(socket, level, option, &value, sizeof value); }

/* Creates a socket whose calls time out after one second. */
static int new_socket(int family) {
#ifdef HAS_LINUX_CALLS
  int made = socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
#else
  int made = socket(family, SOCK_STREAM, 0);
  if (made >= 0) fcntl(made, F_SETFD, FD_CLOEXEC);
#endif
  if (made < 0) return -1;
  struct timeval second = { .tv_sec = 1 };
  setsockopt(made, SOL_SOCKET, SO_RCVTIMEO, &second, sizeof second);
  setsockopt(made, SOL_SOCKET, SO_SNDTIMEO, &second, sizeof second);
#ifdef __APPLE__
  set(made, SOL_SOCKET, SO_NOSIGPIPE, 1);
#endif
  return made;
}

#ifdef __APPLE__
enum { WITHOUT_SIGNAL = 0 };
#else
enum { WITHOUT_SIGNAL = MSG_NOSIGNAL };
#endif

static problem_t connect_here(int socket, const char *path) {
  struct sockaddr_un address = { .sun_family = AF_UNIX };
  if (strlen(path) >= sizeof address.sun_path) return ENAMETOOLONG;
  strcpy(address.sun_path, path);
  while (connect(socket, (struct sockaddr *)&address, sizeof address) != 0) if (errno != EINTR) return errno;
  return 0;
}

bool stream_open_here(const char *path, stream_t *stream, char *why, size_t room) {
  stream->socket = new_socket(AF_UNIX);
  problem_t problem = stream->socket < 0 ? errno : connect_here(stream->socket, path);
  if (problem == 0) return true;
  if (stream->socket >= 0) close(stream->socket);
  snprintf(why, room, "%s", strerror(problem));
  return false;
}

static problem_t wait_until_connected(int socket) {
  int64_t deadline = now_nanos() + CONNECT_SECONDS_MAX * SECOND_NANOS;
  for (int64_t left; (left = deadline - now_nanos()) > 0;) {
    struct pollfd wanted = { .fd = socket, .events = POLLOUT };
    int ready = poll(&wanted, 1, (int)(left / 1000000) + 1), problem = 0;
    if (ready < 0 && errno != EINTR) return errno;
    if (ready > 0) return getsockopt(socket, SOL_SOCKET, SO_ERROR, &problem, &(socklen_t){ sizeof problem }) == 0 ? problem : errno;
  }
  return ETIMEDOUT;
}

/* Only Linux applies the socket's timeout to `connect`. */
static problem_t connect_to(int socket, const struct addrinfo *address) {
  int flags = fcntl(socket, F_GETFL);
  fcntl(socket, F_SETFL, flags | O_NONBLOCK);
  problem_t problem = connect(socket, address->ai_addr, address->ai_addrlen) == 0 ? 0 : errno;
  if (problem == EINPROGRESS || problem == EINTR) problem = wait_until_connected(socket);
  fcntl(socket, F_SETFL, flags);
  return problem;
}

static void watch_peer(int socket) {
#ifdef __APPLE__
  set(socket, IPPROTO_TCP, TCP_RXT_CONNDROPTIME, SILENT_SECONDS_MAX);
  set(socket, IPPROTO_TCP, TCP_KEEPALIVE, PROBE_SECONDS);
#else
  set(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, SILENT_SECONDS_MAX * 1000);
  set(socket, IPPROTO_TCP, TCP_KEEPIDLE, PROBE_SECONDS);
#endif
  set(socket, IPPROTO_TCP, TCP_KEEPINTVL, PROBE_SECONDS);
  set(socket, IPPROTO_TCP, TCP_KEEPCNT, PROBES_MAX);
  set(socket, SOL_SOCKET, SO_KEEPALIVE, 1);
}

connected_t stream_open_to(const char *host, const char *port, stream_t *stream, char *why, size_t room) {
  struct addrinfo hints = { .ai_socktype = SOCK_STREAM }, *found = NULL;
  int unknown = getaddrinfo(host, port, &hints, &found);
  if (unknown != 0) {
    snprintf(why, room, "%s", gai_strerror(unknown));
    return UNKNOWN_HOST;
  }
  problem_t problem = EHOSTUNREACH;
  for (const struct addrinfo *each = found; each != NULL && problem != 0; each = each->ai_next) {
    stream->socket = new_socket(each->ai_family);
    problem = stream->socket < 0 ? errno : connect_to(stream->socket, each);
    if (problem != 0 && stream->socket >= 0) close(stream->socket);
  }
  freeaddrinfo(found);
  if (problem != 0) {
    snprintf(why, room, "%s", strerror(problem));
    return NOT_CONNECTED;
  }
  set(stream->socket, IPPROTO_TCP, TCP_NODELAY, 1);
  watch_peer(stream->socket);
  return CONNECTED;
}

/* A trial `bind` would not do: Linux accepts any address while no interface is up, or with ip_nonlocal_bind. */
bool is_own_address(const uint8_t address[4]) {
  struct ifaddrs *all = NULL;
  if (getifaddrs(&all) != 0) return false;
  bool is_own = false;
  for (const struct ifaddrs *each = all; each != NULL && !is_own; each = each->ifa_next) {
    const struct sockaddr_in *own = (const void *)each->ifa_addr;
    is_own = own != NULL && own->sin_family == AF_INET && memcmp(&own->sin_addr, address, 4) == 0;
  }
  freeifaddrs(all);
  return is_own;
}

static bool may_go_on(void) { return errno == EAGAIN || errno == EINTR; }

size_t stream_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos) {
  size_t sent = 0;
  while (sent < length) {
    ssize_t written = send(stream->socket, (const char *)bytes + sent, length - sent, WITHOUT_SIGNAL);
    if (written > 0) sent += (size_t)written;
    else if (!may_go_on() || now_nanos() >= deadline_nanos) break;
  }
  return sent;
}

ptrdiff_t stream_receive(const stream_t *stream, void *bytes, size_t room) {
  ssize_t got = recv(stream->socket, bytes, room, 0);
  return got > 0 ? got : got < 0 && may_go_on() ? 0 : -1;
}

bool stream_is_readable(const stream_t *stream) {
  return poll(&(struct pollfd){ .fd = stream->socket, .events = POLLIN }, 1, 0) > 0;
}

void stream_break(const stream_t *stream) { shutdown(stream->socket, SHUT_RDWR); }

void stream_close(const stream_t *stream) { close(stream->socket); }
