#include "certificates.h"

#include <stdio.h>
#include <stdlib.h>

#include "../../pem.h"

/* Decodes the PEM block at `*next` and advances to the next block. The caller frees the result. NULL if the block is invalid. */
static BYTE *decode_block(const char **next, DWORD *length) {
  const char *label = strstr(*next, "-----BEGIN ") + strlen("-----BEGIN ");
  const char *body = strstr(label, "-----") + strlen("-----"), *end = strstr(body, "-----END ");
  *next = strchr(end, '\n') + 1;
  *length = (DWORD)(end - body);
  BYTE *der = *length == 0 ? NULL : malloc(*length);
  if (der != NULL && CryptStringToBinaryA(body, *length, CRYPT_STRING_BASE64, der, length, NULL, NULL)) return der;
  free(der);
  return NULL;
}

HCERTSTORE read_certificates(const char *path, const CERT_CONTEXT **first, char *why, size_t room) {
  message_t pem;
  message_start(&pem);
  size_t count = read_pem(path, "certificate", &pem, why, room);
  HCERTSTORE store = count == 0 ? NULL : CertOpenStore(CERT_STORE_PROV_MEMORY, 0, 0, 0, NULL);
  const char *next = (const char *)pem.bytes;
  for (size_t i = 0; i < count && store != NULL; i++) {
    DWORD length;
    BYTE *der = decode_block(&next, &length);
    if (der == NULL || !CertAddEncodedCertificateToStore(store, X509_ASN_ENCODING, der, length, CERT_STORE_ADD_ALWAYS,
                                                         i == 0 ? first : NULL)) {
      snprintf(why, room, "%.300s: a certificate is cut off or altered", path);
      CertCloseStore(store, 0);
      store = NULL;
    }
    free(der);
  }
  message_end(&pem);
  return store;
}

/* Consumes the next DER value and returns its content. If the tag differs, returns an empty reader and leaves `der` unchanged. */
static reader_t take_value(reader_t *der, uint8_t tag) {
  reader_t rest = *der, none = { der->end, der->end, true };
  if (get_u8(&rest) != tag) return none;
  size_t length = get_u8(&rest), digits = length < 0x80 ? 0 : length & 0x7f;
  if (digits > 0) length = 0;
  for (size_t i = 0; i < digits && i < 3; i++) length = length << 8 | get_u8(&rest);
  if (rest.malformed || digits > 3 || length > (size_t)(rest.end - rest.at)) return none;
  der->at = rest.at + length;
  return (reader_t){ rest.at, der->at, false };
}

/* Extracts the PKCS #1 key from PKCS #8, where it follows a version and an algorithm. Other input is returned unchanged. */
static reader_t without_pkcs8(reader_t der) {
  enum { INTEGER = 0x02, OCTET_STRING = 0x04, SEQUENCE = 0x30 };
  reader_t whole = der, members = take_value(&der, SEQUENCE);
  take_value(&members, INTEGER);
  return take_value(&members, SEQUENCE).malformed ? whole : take_value(&members, OCTET_STRING);
}

/* Returns a PRIVATEKEYBLOB, which the caller frees with LocalFree. */
static BYTE *read_key(const char *path, DWORD *length, char *why, size_t room) {
  message_t pem;
  message_start(&pem);
  BYTE *blob = NULL;
  if (read_pem(path, "private key", &pem, why, room) > 0) {
    const char *next = (const char *)pem.bytes;
    DWORD der_length;
    BYTE *der = decode_block(&next, &der_length);
    if (der != NULL) {
      reader_t key = without_pkcs8((reader_t){ der, der + der_length, false });
      if (!CryptDecodeObjectEx(X509_ASN_ENCODING | PKCS_7_ASN_ENCODING, PKCS_RSA_PRIVATE_KEY, key.at, (DWORD)(key.end - key.at),
                               CRYPT_DECODE_ALLOC_FLAG, NULL, &blob, length)) {
        blob = NULL;
      }
      wipe(der, der_length);
    }
    free(der);
    if (blob == NULL) snprintf(why, room, "%.300s holds no RSA key without a passphrase. On Windows the library takes no other", path);
  }
  message_end(&pem);
  return blob;
}

/* This is the only provider for such keys that signs with SHA-2. */
static bool open_container(const WCHAR *name, DWORD flags, HCRYPTPROV *provider) {
  return CryptAcquireContextW(provider, name, MS_ENH_RSA_AES_PROV_W, PROV_RSA_AES, flags);
}

static problem_t make_container(identity_t *identity, HCRYPTPROV *provider) {
  uint64_t random[2];
  char name[ARRAYSIZE(identity->container)];
  problem_t problem = draw_random(random, sizeof random);
  if (problem != 0) return problem;
  snprintf(name, sizeof name, "hsmlab-%016llx%016llx", random[0], random[1]);
  to_wide(name, identity->container, ARRAYSIZE(identity->container));
  if (open_container(identity->container, CRYPT_NEWKEYSET | CRYPT_SILENT, provider)) return 0;
  *identity->container = L'\0';
  return (problem_t)GetLastError();
}

static bool is_key_of(HCRYPTPROV provider, const CERT_CONTEXT *certificate) {
  typedef union { CERT_PUBLIC_KEY_INFO info; BYTE bytes[4096]; } public_key_t;
  ON_HEAP(public_key_t, own, 1, false);
  DWORD length = sizeof *own;
  return CryptExportPublicKeyInfo(provider, AT_KEYEXCHANGE, X509_ASN_ENCODING, &own->info, &length) &&
         CertComparePublicKeyInfo(X509_ASN_ENCODING, &own->info, &certificate->pCertInfo->SubjectPublicKeyInfo);
}

static problem_t keep_key(identity_t *identity, const BYTE *blob, DWORD length, bool *belongs) {
  HCRYPTPROV provider;
  HCRYPTKEY key;
  problem_t problem = make_container(identity, &provider);
  if (problem != 0) return problem;
  CRYPT_KEY_PROV_INFO place = { .pwszContainerName = identity->container, .pwszProvName = MS_ENH_RSA_AES_PROV_W,
                                .dwProvType = PROV_RSA_AES, .dwKeySpec = AT_KEYEXCHANGE };
  if (CertSetCertificateContextProperty(identity->certificate, CERT_KEY_PROV_INFO_PROP_ID, 0, &place) &&
      CryptImportKey(provider, blob, length, 0, 0, &key)) {
    CryptDestroyKey(key);
    *belongs = is_key_of(provider, identity->certificate);
  } else {
    problem = (problem_t)GetLastError();
  }
  CryptReleaseContext(provider, 0);
  return problem;
}

bool identity_open(const remote_t *remote, identity_t *identity, char *why, size_t room) {
  *identity = (identity_t){ 0 };
  if (*remote->certificate == '\0' || *remote->key == '\0') return true;
  HCERTSTORE store = read_certificates(remote->certificate, &identity->certificate, why, room);
  if (store == NULL) return false;
  /* The store stays alive until its certificate is freed. */
  CertCloseStore(store, 0);
  DWORD length;
  BYTE *blob = read_key(remote->key, &length, why, room);
  if (blob == NULL) return false;
  char text[EXPLANATION_ROOM];
  bool belongs = false;
  problem_t problem = keep_key(identity, blob, length, &belongs);
  wipe(blob, length);
  LocalFree(blob);
  if (problem != 0) snprintf(why, room, "Windows does not take the key %.200s: %s", remote->key, explain_problem(problem, text));
  else if (!belongs) snprintf(why, room, "the key %.200s is not that of the certificate %.200s", remote->key, remote->certificate);
  return belongs;
}

void identity_close(identity_t *identity) {
  HCRYPTPROV none;
  if (identity->certificate != NULL) CertFreeCertificateContext(identity->certificate);
  if (*identity->container != L'\0') open_container(identity->container, CRYPT_DELETEKEYSET, &none);
  *identity = (identity_t){ 0 };
}
