/* Attributes that a program passes in or gets back. */
#ifndef HSMLAB_TEMPLATE_H
#define HSMLAB_TEMPLATE_H

#include "call.h"
#include "pkcs11.h"

/* A null template is CKR_ARGUMENTS_BAD. A null value is CKR_ATTRIBUTE_VALUE_INVALID. */
void put_template(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count);

/* Writes the attribute types and buffer sizes for C_GetAttributeValue. */
void put_rooms(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count);
/* Fills the program's template. Returns the return value that follows the attributes in the response. */
CK_RV get_attributes(reader_t *reader, CK_ATTRIBUTE *template, CK_ULONG count);

#endif
