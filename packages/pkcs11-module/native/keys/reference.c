#include "reference.h"

#include <string.h>

bool reference_read(const uint8_t *bytes, size_t length, reference_t *reference) {
  if (length != REFERENCE_BYTES || memcmp(bytes, REFERENCE_MARK, MARK_BYTES) != 0) return false;
  *reference = (reference_t){ 0 };
  for (size_t i = 0; i < HANDLE_BYTES; i++) reference->handle = reference->handle << 8 | bytes[MARK_BYTES + i];
  memcpy(reference->check, bytes + MARK_BYTES + HANDLE_BYTES, CHECK_BYTES);
  return true;
}

void reference_write(const reference_t *reference, uint8_t bytes[REFERENCE_BYTES]) {
  memcpy(bytes, REFERENCE_MARK, MARK_BYTES);
  for (size_t i = 0; i < HANDLE_BYTES; i++) bytes[MARK_BYTES + i] = (uint8_t)(reference->handle >> (8 * (HANDLE_BYTES - 1 - i)));
  memcpy(bytes + MARK_BYTES + HANDLE_BYTES, reference->check, CHECK_BYTES);
}
