#include "template.h"

#include <string.h>

#include "buffer.h"

/* The server's limits for nesting depth and number of attributes. */
enum { DEPTH_MAX = 8, ATTRIBUTES_MAX = 4096 };

/* On the wire a CK_ULONG has 8 bytes (little-endian), and a CK_ATTRIBUTE counts as three of them. */
enum { NUMBER_SIZE = 8, ATTRIBUTE_SIZE = 3 * NUMBER_SIZE, WIDENING = NUMBER_SIZE / sizeof(CK_ULONG) };

#define VALUE_OF(name, value) value,
static const CK_ATTRIBUTE_TYPE OF_NUMBERS[] = { ATTRIBUTES_OF_NUMBERS(VALUE_OF) };

static uint32_t type_of(const CK_ATTRIBUTE *attribute) { return at_most_u32(attribute->type); }

static bool has_numbers(const CK_ATTRIBUTE *attribute) {
  for (size_t i = 0; i < sizeof OF_NUMBERS / sizeof *OF_NUMBERS; i++) if (OF_NUMBERS[i] == attribute->type) return true;
  return false;
}

/* The ratio of an attribute's wire size to its size in the program. Scaling keeps an invalid length invalid on the server. */
static uint64_t widening_of(const CK_ATTRIBUTE *attribute) { return has_numbers(attribute) ? WIDENING : 1; }

static void put_numbers(message_t *message, const CK_BYTE *numbers, size_t length) {
  put_u32(message, (uint32_t)(length * WIDENING));
  for (size_t at = 0; at < length; at += sizeof(CK_ULONG)) {
    CK_ULONG number = 0;
    size_t size = length - at < sizeof number ? length - at : sizeof number;
    memcpy(&number, numbers + at, size);
    for (size_t i = 0; i < size * WIDENING; i++) put_u8(message, (uint8_t)(widened(number) >> 8 * i));
  }
}

static void take_numbers(CK_BYTE *numbers, const uint8_t *bytes, size_t length) {
  for (size_t place = 0; place < length / NUMBER_SIZE; place++) {
    uint64_t number = 0;
    for (size_t i = 0; i < NUMBER_SIZE; i++) number |= (uint64_t)bytes[place * NUMBER_SIZE + i] << 8 * i;
    memcpy(numbers + place * sizeof(CK_ULONG), &(CK_ULONG){ narrowed(number) }, sizeof(CK_ULONG));
  }
}

static bool is_template(CK_ATTRIBUTE_TYPE type) {
  return type == CKA_WRAP_TEMPLATE || type == CKA_UNWRAP_TEMPLATE || type == CKA_DERIVE_TEMPLATE;
}

/* Writes and returns the number of attributes, which is 0 if the call has been refused. */
static uint32_t put_count(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count) {
  refuse_unless(call, template != NULL || count == 0, CKR_ARGUMENTS_BAD,
                "The pointer to a template is null, but its count is %lu", count);
  refuse_unless(call, count <= ATTRIBUTES_MAX, CKR_ARGUMENTS_BAD, "A template has a count of %lu, and the limit is %d", count,
                ATTRIBUTES_MAX);
  if (call->code != CKR_OK) return 0;
  put_u32(&call->request, (uint32_t)count);
  return (uint32_t)count;
}

static void check_value(call_t *call, const CK_ATTRIBUTE *attribute, int depth) {
  const CK_ULONG type = attribute->type, length = attribute->ulValueLen;
  refuse_unless(call, attribute->pValue != NULL || length == 0, CKR_ATTRIBUTE_VALUE_INVALID,
                "pValue of attribute 0x%lx is null, but its ulValueLen is %lu", type, length);
  refuse_unless(call, length <= BODY_MAX, CKR_ATTRIBUTE_VALUE_INVALID,
                "ulValueLen of attribute 0x%lx is %lu, and one call carries at most %d bytes", type, length, BODY_MAX);
  if (!is_template(type)) return;
  refuse_unless(call, length % sizeof *attribute == 0 && length / sizeof *attribute <= ATTRIBUTES_MAX,
                CKR_ATTRIBUTE_VALUE_INVALID,
                "Attribute 0x%lx is a template, and its ulValueLen is %lu. Give the size in bytes of at most %d CK_ATTRIBUTE",
                type, length, ATTRIBUTES_MAX);
  refuse_unless(call, depth < DEPTH_MAX, CKR_ATTRIBUTE_VALUE_INVALID,
                "Attribute 0x%lx nests templates more than %d deep", type, DEPTH_MAX);
}

static void put_attributes(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG given, int depth) {
  message_t *message = &call->request;
  uint32_t count = put_count(call, template, given);
  for (uint32_t i = 0; i < count && !message->failed; i++) {
    const CK_ATTRIBUTE *each = &template[i];
    check_value(call, each, depth);
    if (call->code != CKR_OK) return;
    put_u32(message, type_of(each));
    put_u8(message, 1);
    if (is_template(each->type)) {
      put_u32(message, (uint32_t)(each->ulValueLen / sizeof *each * ATTRIBUTE_SIZE));
      put_attributes(call, each->pValue, each->ulValueLen / sizeof *each, depth + 1);
      continue;
    }
    put_u32(message, (uint32_t)(each->ulValueLen * widening_of(each)));
    if (has_numbers(each)) put_numbers(message, each->pValue, each->ulValueLen);
    else put_string(message, each->pValue, each->ulValueLen);
  }
}

void put_template(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count) { put_attributes(call, template, count, 1); }

void put_rooms(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count) {
  uint32_t asked = put_count(call, template, count);
  for (uint32_t i = 0; i < asked && !call->request.failed; i++) {
    uint32_t room = room_of(template[i].pValue, template[i].ulValueLen * widening_of(&template[i]));
    put_u32(&call->request, type_of(&template[i]));
    /* An empty buffer cannot be expressed here. Request one byte, and refuse the value when it arrives. */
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
  uint32_t stated_length = get_u32(reader);
  if (!get_string(reader, &value, &length)) {
    if (attribute->pValue == NULL && !reader->malformed) attribute->ulValueLen = stated_length / widening_of(attribute);
    return true;
  }
  if (length / widening_of(attribute) > room) return false;
  if (has_numbers(attribute)) take_numbers(attribute->pValue, value, length);
  else if (length > 0) memcpy(attribute->pValue, value, length);
  attribute->ulValueLen = length / widening_of(attribute);
  return true;
}

CK_RV get_attributes(reader_t *reader, CK_ATTRIBUTE *template, CK_ULONG count) {
  bool fit = true;
  if (get_u32(reader) != count) reader->malformed = true;
  for (CK_ULONG i = 0; i < count; i++) fit &= get_attribute(reader, &template[i]);
  CK_RV code = get_ulong(reader);
  return code == CKR_OK && !fit ? CKR_BUFFER_TOO_SMALL : code;
}
