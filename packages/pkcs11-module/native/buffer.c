#include "buffer.h"

#include <string.h>

#include "mechanism.h"

void put_input(call_t *call, const char *what, const CK_BYTE *bytes, CK_ULONG length) {
  refuse_unless(call, bytes != NULL || length == 0, CKR_ARGUMENTS_BAD, "The pointer to %s is null, but the length is %lu",
                what, length);
  refuse_unless(call, length <= BODY_MAX, CKR_DATA_LEN_RANGE,
                "The length of %s is %lu bytes, and one call carries at most %d", what, length, BODY_MAX);
  put_u8(&call->request, 1);
  put_string(&call->request, bytes, call->code == CKR_OK ? length : 0);
}

uint32_t room_of(const void *buffer, uint64_t length) {
  if (buffer == NULL) return 0;
  if (length == 0) return EMPTY_BUFFER;
  return length < EMPTY_BUFFER ? (uint32_t)length : EMPTY_BUFFER - 1;
}

void put_room(call_t *call, const CK_BYTE *buffer, const CK_ULONG *room) {
  refuse_null(call, room, "the length of the output");
  put_u32(&call->request, room == NULL ? 0 : room_of(buffer, *room));
}

bool get_output(call_t *call, CK_BYTE *buffer, CK_ULONG *room) {
  const uint8_t *bytes;
  size_t length;
  if (get_u8(&call->answer) == 0) {
    *room = get_u32(&call->answer);
    if (buffer != NULL) call->code = CKR_BUFFER_TOO_SMALL;
    return false;
  }
  if (!get_string(&call->answer, &bytes, &length) || length > (buffer == NULL ? 0 : *room)) {
    call->answer.malformed = true;
    return true;
  }
  if (length > 0) memcpy(buffer, bytes, length);
  *room = length;
  return true;
}

void get_new_iv(call_t *call, CK_BYTE *iv) {
  const uint8_t *bytes;
  size_t length;
  if (!get_string(&call->answer, &bytes, &length)) return;
  if (iv != NULL && length == NEW_IV_LENGTH) memcpy(iv, bytes, length);
  else call->answer.malformed = true;
}
