#include "wire.h"

size_t wire_send(const wire_t *wire, const void *bytes, size_t length, int64_t deadline_nanos) {
  if (wire->tls != NULL) return tls_send(wire->tls, &wire->stream, bytes, length, deadline_nanos);
  return stream_send(&wire->stream, bytes, length, deadline_nanos);
}

ptrdiff_t wire_receive(const wire_t *wire, void *bytes, size_t room) {
  if (wire->tls != NULL) return tls_receive(wire->tls, &wire->stream, bytes, room);
  return stream_receive(&wire->stream, bytes, room);
}

bool wire_has_news(const wire_t *wire) { return wire->tls != NULL && stream_is_readable(&wire->stream); }

bool wire_is_readable(const wire_t *wire) { return stream_is_readable(&wire->stream); }

void wire_close(const wire_t *wire) {
  stream_close(&wire->stream);
  if (wire->tls != NULL) tls_free(wire->tls);
}
