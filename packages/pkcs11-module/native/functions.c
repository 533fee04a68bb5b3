/* The list of functions, and the functions that do nothing. */
#include "pkcs11.h"

#pragma GCC diagnostic ignored "-Wunused-parameter"

#define SERVED(name, arguments)
#define NOT_SUPPORTED(name, arguments)                                                                                 \
  CK_RV name arguments { return CKR_FUNCTION_NOT_SUPPORTED; }
PKCS11_FUNCTIONS(SERVED, NOT_SUPPORTED)

#define LISTED(name, arguments) .name = name,
static CK_FUNCTION_LIST functions = { .version = { 2, 40 }, PKCS11_FUNCTIONS(LISTED, LISTED) };

/* The only one that may be called before C_Initialize. */
CK_RV C_GetFunctionList(CK_FUNCTION_LIST **list) {
  if (list == NULL) return CKR_ARGUMENTS_BAD;
  *list = &functions;
  return CKR_OK;
}
