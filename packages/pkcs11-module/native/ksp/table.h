/*
 * The function table that Windows asks a key storage provider for. mingw-w64 lacks Microsoft's ncrypt_provider.h. The order was compared
 * with two public sources, which docs/recipes/windows-ksp.md names.
 */
#ifndef HSMLAB_KSP_TABLE_H
#define HSMLAB_KSP_TABLE_H

#include "../system/windows/win32.h"

#include <bcrypt.h>
#include <ncrypt.h>

#define PROVIDER_NAME L"CloudHSM Key Storage Provider"
/* The name in CloudHSM's client SDK 3, which version 5 also accepts. */
#define FORMER_PROVIDER_NAME L"Cavium Key Storage Provider"

#define OF_PROVIDER NCRYPT_PROV_HANDLE provider
#define OF_KEY NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE handle
#define OUTPUT BYTE *output, DWORD room, DWORD *written

/*
 * Each entry has the member's name and the function that programs call. YES is applied to the functions that CloudHSM's provider supports
 * ("Supported API operations Key storage provider"), with their parameters and arguments. NO is applied to the others.
 */
#define KEY_STORAGE_FUNCTIONS(YES, NO)                                                                                         \
  YES(OpenProvider, NCryptOpenStorageProvider, (NCRYPT_PROV_HANDLE *opened, LPCWSTR name, DWORD flags), (opened, name, flags)) \
  YES(OpenKey, NCryptOpenKey, (OF_PROVIDER, NCRYPT_KEY_HANDLE *opened, LPCWSTR name, DWORD legacy, DWORD flags),               \
      (provider, opened, name, legacy, flags))                                                                                 \
  YES(CreatePersistedKey, NCryptCreatePersistedKey,                                                                            \
      (OF_PROVIDER, NCRYPT_KEY_HANDLE *created, LPCWSTR algorithm, LPCWSTR name, DWORD legacy, DWORD flags),                   \
      (provider, created, algorithm, name, legacy, flags))                                                                     \
  YES(GetProviderProperty, NCryptGetProperty, (OF_PROVIDER, LPCWSTR property, OUTPUT, DWORD flags),                            \
      (provider, property, output, room, written, flags))                                                                      \
  YES(GetKeyProperty, NCryptGetProperty, (OF_KEY, LPCWSTR property, OUTPUT, DWORD flags),                                      \
      (provider, handle, property, output, room, written, flags))                                                              \
  YES(SetProviderProperty, NCryptSetProperty, (OF_PROVIDER, LPCWSTR property, BYTE *input, DWORD length, DWORD flags),         \
      (provider, property, input, length, flags))                                                                              \
  YES(SetKeyProperty, NCryptSetProperty, (OF_KEY, LPCWSTR property, BYTE *input, DWORD length, DWORD flags),                   \
      (provider, handle, property, input, length, flags))                                                                      \
  YES(FinalizeKey, NCryptFinalizeKey, (OF_KEY, DWORD flags), (provider, handle, flags))                                        \
  YES(DeleteKey, NCryptDeleteKey, (OF_KEY, DWORD flags), (provider, handle, flags))                                            \
  YES(FreeProvider, NCryptFreeObject, (OF_PROVIDER), (provider))                                                               \
  YES(FreeKey, NCryptFreeObject, (OF_KEY), (provider, handle))                                                                 \
  YES(FreeBuffer, NCryptFreeBuffer, (void *buffer), (buffer))                                                                  \
  NO(Encrypt, NCryptEncrypt)                                                                                                   \
  NO(Decrypt, NCryptDecrypt)                                                                                                   \
  YES(IsAlgSupported, NCryptIsAlgSupported, (OF_PROVIDER, LPCWSTR algorithm, DWORD flags), (provider, algorithm, flags))       \
  YES(EnumAlgorithms, NCryptEnumAlgorithms,                                                                                    \
      (OF_PROVIDER, DWORD operations, DWORD *count, NCryptAlgorithmName **list, DWORD flags),                                  \
      (provider, operations, count, list, flags))                                                                              \
  YES(EnumKeys, NCryptEnumKeys, (OF_PROVIDER, LPCWSTR scope, NCryptKeyName **next, void **state, DWORD flags),                 \
      (provider, scope, next, state, flags))                                                                                   \
  NO(ImportKey, NCryptImportKey)                                                                                               \
  YES(ExportKey, NCryptExportKey,                                                                                              \
      (OF_KEY, NCRYPT_KEY_HANDLE wrapping, LPCWSTR type, NCryptBufferDesc *parameters, OUTPUT, DWORD flags),                   \
      (provider, handle, wrapping, type, parameters, output, room, written, flags))                                            \
  YES(SignHash, NCryptSignHash, (OF_KEY, void *padding, BYTE *digest, DWORD length, OUTPUT, DWORD flags),                      \
      (provider, handle, padding, digest, length, output, room, written, flags))                                               \
  YES(VerifySignature, NCryptVerifySignature,                                                                                  \
      (OF_KEY, void *padding, BYTE *digest, DWORD length, BYTE *signature, DWORD signature_length, DWORD flags),               \
      (provider, handle, padding, digest, length, signature, signature_length, flags))                                         \
  NO(PromptUser, NCryptPromptUser)                                                                                             \
  NO(NotifyChangeKey, NCryptNotifyChangeKey)                                                                                   \
  NO(SecretAgreement, NCryptSecretAgreement)                                                                                   \
  NO(DeriveKey, NCryptDeriveKey)                                                                                               \
  NO(FreeSecret, NCryptFreeSecret)                                                                                             \
  NO(KeyDerivation, NCryptKeyDerivation)                                                                                       \
  NO(CreateClaim, NCryptCreateClaim)                                                                                           \
  NO(VerifyClaim, NCryptVerifyClaim)

/* On x64 the caller removes the arguments from the stack, so a function that reads none need not declare them. */
#define KEY_STORAGE_MEMBER(member, function, parameters, arguments) SECURITY_STATUS(WINAPI *member) parameters;
#define KEY_STORAGE_OTHER_MEMBER(member, function) SECURITY_STATUS(WINAPI *member)();

typedef struct {
  BCRYPT_INTERFACE_VERSION Version;
  KEY_STORAGE_FUNCTIONS(KEY_STORAGE_MEMBER, KEY_STORAGE_OTHER_MEMBER)
} key_storage_table_t;

typedef NTSTATUS WINAPI get_key_storage_interface_t(LPCWSTR name, const key_storage_table_t **table, DWORD flags);

#endif
