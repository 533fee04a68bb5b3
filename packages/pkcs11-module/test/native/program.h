/*
 * Code shared by the test programs: a PKCS#11 header and module loading. WITH_NSS_HEADER selects NSS's header, so that the module's own
 * header is not checked against itself.
 */
#include <stdio.h>
#include <stdlib.h>

/* NSS's header includes NSPR's Linux-specific header, but needs only one name from it. */
#define prtypes_h___
#define PR_CALLBACK

#ifdef PKCS11_HEADER
#include PKCS11_HEADER
#elif defined(WITH_NSS_HEADER)
#include <nss/pkcs11.h>

#include "../../native/include/pkcs11/cloudhsm_pkcs11_vendor_defs.h"

/* A header of v3.0 lacks the short structures of CloudHSM. derives.c checks those of the vendor header. */
#include <nss/pkcs11p.h>
typedef struct { CK_ULONG prfType, count; CK_PRF_DATA_PARAM *pDataParams; } CK_CLOUDHSM_SP800_108_KDF_PARAMS;
typedef struct { CK_ULONG ulWidthInBits; } CK_CLOUDHSM_SP800_108_COUNTER_FORMAT;
typedef struct { CK_ULONG dkmLengthMethod, ulWidthInBits; } CK_CLOUDHSM_SP800_108_DKM_LENGTH_FORMAT;
#include <nss/pkcs11u.h>
#define CK_GCM_PARAMS_OF_TEXT CK_NSS_GCM_PARAMS
/* NSS has its own member in place of pReserved. */
#define pReserved LibraryParameters
#else
#include "../../native/pkcs11.h"
#endif

#define ULONG_SIZE sizeof(CK_ULONG)

#ifdef _WIN32
#include <fcntl.h>
#include <io.h>

/* Declared here because windows.h defines many names that these programs use. */
__declspec(dllimport) void *LoadLibraryA(const char *path);
__declspec(dllimport) void *GetProcAddress(void *library, const char *name);
__declspec(dllimport) int FreeLibrary(void *library);
#define dlopen(path, flags) (_setmode(1, _O_BINARY), LoadLibraryA(path))
#define dlsym GetProcAddress
#define dlclose FreeLibrary
#else
#include <dlfcn.h>
#endif

static void *loaded_module;

/* Exits if `path` is not a PKCS#11 module. */
static CK_FUNCTION_LIST *load_module(const char *path) {
  CK_RV (*get_function_list)(CK_FUNCTION_LIST **) = NULL;
  CK_FUNCTION_LIST *functions;
  loaded_module = dlopen(path, RTLD_NOW | RTLD_LOCAL);
  if (loaded_module != NULL) *(void **)&get_function_list = dlsym(loaded_module, "C_GetFunctionList");
  if (get_function_list != NULL && get_function_list(&functions) == CKR_OK) return functions;
  fprintf(stderr, "%s does not load\n", path);
  exit(2);
}
