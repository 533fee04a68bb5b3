/* A slot has two numbers: its own, counted from 1, and that of Client SDK 5. The server lists the second in strict mode. */
#ifndef HSMLAB_SLOTS_H
#define HSMLAB_SLOTS_H

#include "pkcs11.h"

/* Converts SDK 5's number to the slot's own. Other numbers stay. */
CK_SLOT_ID own_slot(CK_SLOT_ID slot);
/* Converts a slot's own number to the one that C_GetSlotList has given to the program. Other numbers stay. */
CK_SLOT_ID listed_slot(CK_SLOT_ID slot);
/* Reports a slot's own number to a running profile, unless the program may have it from C_GetSlotList. */
void report_unlisted_slot(CK_SLOT_ID slot);

#endif
