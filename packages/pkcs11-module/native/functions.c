/* The function list, and the stubs for unsupported functions. */
#include <string.h>

#include "component.h" /* This file is compiled for each library: see PKCS11_HIDDEN. */
#include "refusal.h"

#pragma GCC diagnostic ignored "-Wunused-parameter"

/* For some unsupported functions, a hint that names the alternative on CloudHSM. */
static const struct { const char *function, *hint; } HINTS[] = {
  { "C_InitToken", ". A cluster is initialized through the AWS API" },
  { "C_InitPIN", ". An admin creates a user with: cloudhsm-cli user create --username USER --role crypto-user" },
  { "C_SetPIN", ". Change a password with: cloudhsm-cli user change-password --username USER --role crypto-user" },
  { "C_SeedRandom", ". The HSMs seed their generator themselves" },
};

static CK_RV not_supported(const char *function) {
  const char *hint = "";
  for (size_t i = 0; i < sizeof HINTS / sizeof *HINTS; i++) if (strcmp(HINTS[i].function, function) == 0) hint = HINTS[i].hint;
  CK_RV code = refusal(CKR_FUNCTION_NOT_SUPPORTED, "CloudHSM's PKCS#11 library does not have %s%s", function, hint);
  /* Not reported, because programs poll this function to detect new tokens. */
  return strcmp(function, "C_WaitForSlotEvent") == 0 ? code : reported(function, code);
}

#define SERVED(name, arguments)
#define NOT_SUPPORTED(name, arguments)                                                                                 \
  CK_RV name arguments { return not_supported(#name); }
PKCS11_FUNCTIONS(SERVED, NOT_SUPPORTED)

#define LISTED(name, arguments) .name = name,
static CK_FUNCTION_LIST functions = { .version = { 2, 40 }, PKCS11_FUNCTIONS(LISTED, LISTED) };

/* The only function that may be called before C_Initialize. */
CK_RV C_GetFunctionList(CK_FUNCTION_LIST **list) {
  if (list == NULL) return reported(__func__, refusal(CKR_ARGUMENTS_BAD, "The pointer that is to receive the list is null"));
  *list = &functions;
  return CKR_OK;
}
