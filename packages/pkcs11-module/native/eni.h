/* Recognizes the addresses of simulated HSMs, by the rule of all clients (internals/decisions/0039-each-program-is-admitted-on-its-own.md). */
#ifndef HSMLAB_ENI_H
#define HSMLAB_ENI_H

#include "system.h"

/* An EniIpV6 contains only the last two octets of the HSM's IPv4 address: fd00:0:0:1::a has the number of 10.0.1.10. */
typedef struct {
  uint32_t number;
  bool is_ipv6;
} eni_t;

/* Reads an address in any spelling. False for a host name, and for an address that no HSM can have, such as one of this machine. */
bool read_eni(const char *name, eni_t *eni);

/* Spells the address as the API does. */
void write_eni(eni_t eni, char *name, size_t room);

/* Whether an HSM can have the address: in a default subnet, or in a CIDR block of `subnets`, which has one on each line. */
bool is_hsm_address(eni_t eni, const char *subnets);

#endif
