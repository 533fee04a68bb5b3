#include "eni.h"

#include <stdio.h>

enum { GROUPS = 8, DEFAULT_VPC = 0x0a000000 };

/* The readers return the position after their value, or NULL. */
static const char *read_number(const char *text, unsigned radix, uint64_t *number) {
  const char *end = text + strspn(text, radix == 16 ? "0123456789abcdefABCDEF" : "0123456789");
  *number = 0;
  for (const char *at = text; at < end && *number <= UINT32_MAX; at++) {
    *number = *number * radix + (unsigned)(*at <= '9' ? *at - '0' : (*at | 0x20) - 'a' + 10);
  }
  return end == text ? NULL : end;
}

/* Resolvers also accept hexadecimal parts, and a last part that stands for several octets. Leading zeros are ignored, as in Java. */
static const char *read_ipv4(const char *at, uint32_t *address) {
  *address = 0;
  for (unsigned bits = 32;; bits -= 8, at++) {
    uint64_t part;
    at = at[0] == '0' && (at[1] | 0x20) == 'x' ? read_number(at + 2, 16, &part) : read_number(at, 10, &part);
    if (at == NULL || part >> (*at == '.' ? 8 : bits) != 0) return NULL;
    *address |= (uint32_t)(*at == '.' ? part << (bits - 8) : part);
    if (*at != '.' || bits == 8) return at;
  }
}

static bool is_end(const char *at) { return at != NULL && (*at == '%' || at[strspn(at, "] \t\r\n")] == '\0'); }

/* RFC 4291 §2.2. `groups` must be zeroed. */
static bool read_ipv6(const char *at, uint16_t groups[GROUPS]) {
  size_t count = 0, gap = GROUPS;
  while (!is_end(at)) {
    if (count == GROUPS) return false;
    if (at[0] == ':' && at[1] == ':' && gap == GROUPS) gap = count, at += 2;
    else if (count > 0 && *at++ != ':') return false;
    uint64_t group;
    uint32_t embedded;
    const char *end = read_number(at, 16, &group);
    if (end == NULL || group > UINT16_MAX) return false;
    if (*end == '.') {
      if (count > GROUPS - 2 || (end = read_ipv4(at, &embedded)) == NULL) return false;
      groups[count++] = (uint16_t)(embedded >> 16);
      group = embedded;
    }
    groups[count++] = (uint16_t)group;
    at = end;
  }
  if (gap == GROUPS) return count == GROUPS;
  memmove(groups + GROUPS - (count - gap), groups + gap, (count - gap) * sizeof *groups);
  memset(groups + gap, 0, (GROUPS - count) * sizeof *groups);
  return true;
}

/* The fourth group has the third octet in decimal digits. */
static bool read_eni_ipv6(const uint16_t groups[GROUPS], eni_t *eni) {
  if (groups[0] != 0xfd00 || (groups[1] | groups[2] | groups[4] | groups[5] | groups[6]) != 0 || groups[7] > UINT8_MAX) return false;
  char digits[8];
  uint64_t third;
  snprintf(digits, sizeof digits, "%x", (unsigned)groups[3]);
  if (!is_end(read_number(digits, 10, &third)) || third > UINT8_MAX) return false;
  *eni = (eni_t){ DEFAULT_VPC | (uint32_t)third << 8 | groups[7], true };
  return true;
}

bool read_eni(const char *name, eni_t *eni) {
  static const uint16_t mapped[] = { 0, 0, 0, 0, 0, 0xffff };
  uint32_t number;
  name += strspn(name, "[ \t\r\n");
  if (!is_end(read_ipv4(name, &number))) {
    uint16_t groups[GROUPS] = { 0 };
    if (!read_ipv6(name, groups)) return false;
    if (memcmp(groups, mapped, sizeof mapped) != 0) return read_eni_ipv6(groups, eni);
    number = (uint32_t)groups[6] << 16 | groups[7];
  }
  *eni = (eni_t){ number, false };
  const uint8_t octets[] = { (uint8_t)(number >> 24), (uint8_t)(number >> 16), (uint8_t)(number >> 8), (uint8_t)number };
  return octets[0] != 0 && octets[0] != 127 && !is_own_address(octets);
}

void write_eni(eni_t eni, char *name, size_t room) {
  unsigned number = eni.number;
  if (eni.is_ipv6) snprintf(name, room, "fd00:0:0:%u::%x", number >> 8 & 255, number & 255);
  else snprintf(name, room, "%u.%u.%u.%u", number >> 24, number >> 16 & 255, number >> 8 & 255, number & 255);
}

/* AWS reserves the first four addresses of a subnet, and the last one. */
static bool is_in_subnet(eni_t eni, uint32_t base, uint64_t prefix_length) {
  uint64_t host = (eni.number - base) & (eni.is_ipv6 ? UINT16_MAX : UINT32_MAX);
  return prefix_length <= 32 && host >= 4 && host + 2 <= UINT64_C(1) << (32 - prefix_length);
}

bool is_hsm_address(eni_t eni, const char *subnets) {
  for (uint32_t zone = 1; zone <= 15; zone++) if (is_in_subnet(eni, DEFAULT_VPC | zone << 8, 24)) return true;
  for (const char *line = subnets; line != NULL; line = strchr(line, '\n')) {
    uint32_t base;
    uint64_t length;
    line += strspn(line, "\n");
    const char *slash = read_ipv4(line, &base);
    if (slash != NULL && *slash == '/' && read_number(slash + 1, 10, &length) != NULL && is_in_subnet(eni, base, length)) return true;
  }
  return false;
}
