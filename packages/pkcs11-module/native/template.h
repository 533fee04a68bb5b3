/* Attributes that a program passes in or gets back. */
#ifndef HSMLAB_TEMPLATE_H
#define HSMLAB_TEMPLATE_H

#include "call.h"
#include "pkcs11.h"

/* CKR_ARGUMENTS_BAD for a template that is missing, CKR_ATTRIBUTE_VALUE_INVALID for a value that is. */
void put_template(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count);

/* What C_GetAttributeValue asks for. */
void put_rooms(call_t *call, const CK_ATTRIBUTE *template, CK_ULONG count);
/* Fills the program's template; gives the return value, which stands behind the attributes. */
CK_RV get_attributes(reader_t *reader, CK_ATTRIBUTE *template, CK_ULONG count);

#endif
