#include "template.h"

#include <string.h>

#include "buffer.h"

/* Deeper than the other side reads. */
enum { DEPTH_MAX = 9 };
/* As many as it reads. */
enum { ATTRIBUTES_MAX = 4096 };

static uint32_t type_of(const CK_ATTRIBUTE *attribute) {
  return attribute->type > UINT32_MAX ? UINT32_MAX : (uint32_t)attribute->type;
}

static bool is_template(CK_ATTRIBUTE_TYPE type) {
  return type == CKA_WRAP_TEMPLATE || type == CKA_UNWRAP_TEMPLATE || type == CKA_DERIVE_TEMPLATE;
}

/* How many attributes there are to read. More than the other side reads is no count, but something else. */
static uint32_t put_count(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count, CK_RV otherwise) {
  bool readable = count <= ATTRIBUTES_MAX && (template != NULL || count == 0);
  refuse_unless(call, readable, otherwise);
  put_u32(&call->request, readable ? (uint32_t)count : 0);
  return readable ? (uint32_t)count : 0;
}

static void put_attributes(call_t *call, const CK_ATTRIBUTE *template, uint32_t count, int depth) {
  message_t *message = &call->request;
  for (uint32_t i = 0; i < count && !message->failed; i++) {
    const CK_ATTRIBUTE *each = &template[i];
    bool whole = each->ulValueLen <= BODY_MAX && (each->pValue != NULL || each->ulValueLen == 0);
    CK_ULONG length = whole ? each->ulValueLen : 0, inner = length / sizeof(CK_ATTRIBUTE);
    bool nested = is_template(each->type);
    refuse_unless(call, whole && (!nested || length % sizeof(CK_ATTRIBUTE) == 0), CKR_ATTRIBUTE_VALUE_INVALID);
    put_u32(message, type_of(each));
    put_u8(message, 1);
    put_u32(message, (uint32_t)length);
    if (!nested) put_string(message, each->pValue, length);
    else if (depth == DEPTH_MAX) put_u32(message, 0);
    else put_attributes(call, each->pValue, put_count(call, each->pValue, inner, CKR_ATTRIBUTE_VALUE_INVALID), depth + 1);
  }
}

void put_template(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count) {
  put_attributes(call, template, put_count(call, template, count, CKR_ARGUMENTS_BAD), 1);
}

void put_rooms(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count) {
  uint32_t asked = put_count(call, template, count, CKR_ARGUMENTS_BAD);
  for (uint32_t i = 0; i < asked && !call->request.failed; i++) {
    uint32_t room = room_of(template[i].pValue, template[i].ulValueLen);
    put_u32(&call->request, type_of(&template[i]));
    /* There is no word for an empty buffer here: what fits one byte is refused when it comes. */
    put_u32(&call->request, room == EMPTY_BUFFER ? 1 : room);
  }
}

/* PKCS#11 v2.40, C_GetAttributeValue: only an existing attribute has a length. Returns whether it fits. */
static bool get_attribute(reader_t *reader, CK_ATTRIBUTE *attribute) {
  const uint8_t *value = NULL;
  size_t length = 0;
  CK_ULONG room = attribute->pValue == NULL ? 0 : attribute->ulValueLen;
  if (get_u32(reader) != type_of(attribute)) reader->malformed = true;
  attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
  if (get_u8(reader) == 0) return true;
  uint32_t told = get_u32(reader);
  if (!get_string(reader, &value, &length)) {
    if (attribute->pValue == NULL && !reader->malformed) attribute->ulValueLen = told;
    return true;
  }
  if (length > room) return false;
  if (length > 0) memcpy(attribute->pValue, value, length);
  attribute->ulValueLen = length;
  return true;
}

CK_RV get_attributes(reader_t *reader, CK_ATTRIBUTE *template, CK_ULONG count) {
  bool fit = true;
  if (get_u32(reader) != count) reader->malformed = true;
  for (CK_ULONG i = 0; i < count; i++) fit &= get_attribute(reader, &template[i]);
  CK_RV code = get_u64(reader);
  return code == CKR_OK && !fit ? CKR_BUFFER_TOO_SMALL : code;
}
