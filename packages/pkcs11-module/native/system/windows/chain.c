#include "chain.h"

enum { CHAIN_MAX = 10 };

#define PROXY_CERT_INFO "1.3.6.1.5.5.7.1.14"

/* The extensions that the checks below handle, or that are irrelevant to a client that does not verify host names. */
static const char *const KNOWN_EXTENSIONS[] = { szOID_BASIC_CONSTRAINTS2, szOID_KEY_USAGE, szOID_ENHANCED_KEY_USAGE,
                                                szOID_SUBJECT_ALT_NAME2, szOID_CERT_POLICIES, PROXY_CERT_INFO, NULL };
static const char *const WEAK_SIGNATURES[] = { szOID_RSA_MD2RSA, szOID_RSA_MD4RSA, szOID_RSA_MD5RSA, szOID_RSA_SHA1RSA,
                                               szOID_OIWSEC_sha1RSASign, szOID_ECDSA_SHA1, NULL };

static bool is_among(const char *id, const char *const *ids) {
  while (*ids != NULL && strcmp(*ids, id) != 0) ids++;
  return *ids != NULL;
}

static const CERT_EXTENSION *extension_of(const CERT_CONTEXT *certificate, const char *id) {
  return CertFindExtension(id, certificate->pCertInfo->cExtension, certificate->pCertInfo->rgExtension);
}

/* The caller frees the result with LocalFree. NULL if the extension is invalid. */
static void *decode(const CERT_EXTENSION *extension, const char *structure) {
  void *decoded = NULL;
  DWORD length;
  bool is_read = CryptDecodeObjectEx(X509_ASN_ENCODING, structure, extension->Value.pbData, extension->Value.cbData,
                                     CRYPT_DECODE_ALLOC_FLAG, NULL, &decoded, &length);
  return is_read ? decoded : NULL;
}

/* Without the key usage extension, every usage is allowed. */
static bool may_be_used(const CERT_CONTEXT *certificate, BYTE usage) {
  const CERT_EXTENSION *extension = extension_of(certificate, szOID_KEY_USAGE);
  CRYPT_BIT_BLOB *bits = extension == NULL ? NULL : decode(extension, X509_KEY_USAGE);
  bool may = extension == NULL || (bits != NULL && bits->cbData > 0 && (bits->pbData[0] & usage) != 0);
  LocalFree(bits);
  return may;
}

static bool is_for_servers(const CERT_CONTEXT *certificate) {
  const CERT_EXTENSION *extension = extension_of(certificate, szOID_ENHANCED_KEY_USAGE);
  CERT_ENHKEY_USAGE *purposes = extension == NULL ? NULL : decode(extension, X509_ENHANCED_KEY_USAGE);
  bool is = extension == NULL;
  for (DWORD i = 0; purposes != NULL && i < purposes->cUsageIdentifier; i++) {
    is |= strcmp(purposes->rgpszUsageIdentifier[i], szOID_PKIX_KP_SERVER_AUTH) == 0;
  }
  LocalFree(purposes);
  return is;
}

static bool names_as_issuer(const CERT_CONTEXT *certificate, const CERT_CONTEXT *issuer) {
  return CertCompareCertificateName(X509_ASN_ENCODING, &certificate->pCertInfo->Issuer, &issuer->pCertInfo->Subject);
}

/* `below` is the number of CAs between `issuer` and the server's certificate. */
static const char *why_no_ca(const CERT_CONTEXT *issuer, bool is_anchor, DWORD below) {
  const CERT_EXTENSION *extension = extension_of(issuer, szOID_BASIC_CONSTRAINTS2);
  if (!may_be_used(issuer, CERT_KEY_CERT_SIGN_KEY_USAGE)) return "key usage does not include certificate signing";
  if (extension == NULL) {
    /* Version 1 root certificates have no extension that identifies them as CAs. */
    bool is_old_root = issuer->pCertInfo->dwVersion == CERT_V1 && names_as_issuer(issuer, issuer);
    return is_anchor && (is_old_root || extension_of(issuer, szOID_KEY_USAGE) != NULL) ? NULL : "invalid CA certificate";
  }
  CERT_BASIC_CONSTRAINTS2_INFO *limits = decode(extension, X509_BASIC_CONSTRAINTS2);
  const char *why = NULL;
  if (limits == NULL || !limits->fCA) why = "invalid CA certificate";
  else if (limits->fPathLenConstraint && below > limits->dwPathLenConstraint) why = "path length constraint exceeded";
  LocalFree(limits);
  return why;
}

static const char *why_invalid(const CERT_CONTEXT *certificate, bool is_anchor) {
  CERT_INFO *info = certificate->pCertInfo;
  LONG time = CertVerifyTimeValidity(NULL, info);
  if (time != 0) return time < 0 ? "certificate is not yet valid" : "certificate has expired";
  if (!is_for_servers(certificate)) return "unsupported certificate purpose";
  if (is_anchor) return NULL;
  if (is_among(info->SignatureAlgorithm.pszObjId, WEAK_SIGNATURES)) return "CA signature digest algorithm too weak";
  for (const CERT_EXTENSION *each = info->rgExtension; each < info->rgExtension + info->cExtension; each++) {
    if (each->fCritical && !is_among(each->pszObjId, KNOWN_EXTENSIONS)) return "unhandled critical extension";
  }
  return NULL;
}

static bool is_issued_by(const CERT_CONTEXT *certificate, const CERT_CONTEXT *issuer) {
  return names_as_issuer(certificate, issuer) &&
         CryptVerifyCertificateSignatureEx(0, X509_ASN_ENCODING, CRYPT_VERIFY_CERT_SIGN_SUBJECT_CERT, (void *)certificate,
                                           CRYPT_VERIFY_CERT_SIGN_ISSUER_CERT, (void *)issuer, 0, NULL);
}

static bool is_same(const CERT_CONTEXT *one, const CERT_CONTEXT *other) {
  return one->cbCertEncoded == other->cbCertEncoded && memcmp(one->pbCertEncoded, other->pbCertEncoded, one->cbCertEncoded) == 0;
}

/* Finds a certificate that `fits`, which the caller frees. Prefers one that is valid now, because a CA file may include a renewal. */
static const CERT_CONTEXT *find(HCERTSTORE store, const CERT_CONTEXT *certificate,
                                bool (*fits)(const CERT_CONTEXT *, const CERT_CONTEXT *)) {
  for (int takes_any = 0; takes_any < 2; takes_any++) {
    for (const CERT_CONTEXT *each = NULL; (each = CertEnumCertificatesInStore(store, each)) != NULL;) {
      if ((takes_any || CertVerifyTimeValidity(NULL, each->pCertInfo) == 0) && fits(certificate, each)) return each;
    }
  }
  return NULL;
}

static bool is_in(HCERTSTORE store, const CERT_CONTEXT *certificate) {
  const CERT_CONTEXT *found = find(store, certificate, is_same);
  if (found != NULL) CertFreeCertificateContext(found);
  return found != NULL;
}

/* `depth` is the number of certificates below this one in the chain. `cas` is the number of CAs, including this one. */
static const char *verify_issuers(const CERT_CONTEXT *certificate, HCERTSTORE sent, HCERTSTORE anchors, DWORD depth, DWORD cas) {
  /* The file may contain the cluster's own certificate (from DescribeClusters) instead of the CA's. */
  bool is_anchor = is_in(anchors, certificate);
  const char *why = why_invalid(certificate, is_anchor);
  if (why != NULL || is_anchor) return why;
  if (depth == CHAIN_MAX) return "certificate chain too long";
  /* The cluster's certificate is a server certificate, so it certifies the TLS listener with a proxy certificate. */
  bool is_proxy = extension_of(certificate, PROXY_CERT_INFO) != NULL;
  if (is_proxy && depth > 0) return "proxy path length constraint exceeded";
  const CERT_CONTEXT *issuer = find(anchors, certificate, is_issued_by);
  bool is_by_anchor = issuer != NULL;
  if (!is_by_anchor) issuer = find(sent, certificate, is_issued_by);
  if (issuer == NULL) return "unable to get local issuer certificate";
  if (is_same(issuer, certificate)) why = "self-signed certificate";
  else if (!is_proxy) why = why_no_ca(issuer, is_by_anchor, cas);
  else if (!may_be_used(issuer, CERT_DIGITAL_SIGNATURE_KEY_USAGE)) why = "key usage does not include digital signature";
  if (why == NULL) why = verify_issuers(issuer, sent, anchors, depth + 1, is_proxy ? 0 : cas + 1);
  CertFreeCertificateContext(issuer);
  return why;
}

const char *why_untrusted(const CERT_CONTEXT *server, HCERTSTORE anchors) {
  if (!may_be_used(server, CERT_DIGITAL_SIGNATURE_KEY_USAGE)) return "unsupported certificate purpose";
  return verify_issuers(server, server->hCertStore, anchors, 0, 0);
}
