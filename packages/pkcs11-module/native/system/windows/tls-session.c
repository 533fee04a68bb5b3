/* TLS 1.2 using SChannel. Windows 10 supports no later version. */
#include "../../tls-session.h"

#include "chain.h"

#define SECURITY_WIN32
#include <schannel.h>
#include <security.h>
#include <stdio.h>
#include <stdlib.h>

/* SCH_CRED_CACHE_ONLY_URL_RETRIEVAL_ON_CREATE, which mingw-w64 lacks. It prevents downloading the client certificate's issuers. */
enum { FETCHES_NO_ISSUERS = 0x20000 };

/* With ISC_REQ_USE_SUPPLIED_CREDS, a client without a certificate continues when the server requests one. */
static const ULONG WANTED = ISC_REQ_STREAM | ISC_REQ_CONFIDENTIALITY | ISC_REQ_REPLAY_DETECT | ISC_REQ_SEQUENCE_DETECT |
                            ISC_REQ_ALLOCATE_MEMORY | ISC_REQ_MANUAL_CRED_VALIDATION | ISC_REQ_USE_SUPPLIED_CREDS;

struct tls_session {
  HCERTSTORE anchors;
  identity_t identity;
  CredHandle credentials;
  CtxtHandle context;
  bool has_credentials, has_context;
  /* The server name, by which an instance with several clusters selects the certificate. Empty means any cluster. */
  WCHAR server_name[64];
  SecPkgContext_StreamSizes sizes;
  /* Received bytes that are not processed yet. A handshake message may span several records. */
  uint8_t arrived[4 * SEALED_MAX];
  size_t arrived_length;
  /* Decrypted bytes that have not been returned yet. */
  uint8_t plain[SEALED_MAX];
  size_t from, to;
};

void tls_load(void) {}

static void explain_status(SECURITY_STATUS status, char *why, size_t room) {
  char text[EXPLANATION_ROOM];
  snprintf(why, room, "TLS: %s", explain_problem(status, text));
}

static bool acquire_credentials(tls_session_t *session, char *why, size_t room) {
  SCHANNEL_CRED wanted = {
    .dwVersion = SCHANNEL_CRED_VERSION,
    .cCreds = session->identity.certificate == NULL ? 0 : 1,
    .paCred = session->identity.certificate == NULL ? NULL : &session->identity.certificate,
    .grbitEnabledProtocols = SP_PROT_TLS1_2_CLIENT,
    /* chain.c verifies the server. Certificates from the user's own store are never sent. */
    .dwFlags = SCH_CRED_MANUAL_CRED_VALIDATION | SCH_CRED_NO_DEFAULT_CREDS | SCH_USE_STRONG_CRYPTO | FETCHES_NO_ISSUERS,
  };
  SECURITY_STATUS status = AcquireCredentialsHandleW(NULL, UNISP_NAME_W, SECPKG_CRED_OUTBOUND, NULL, &wanted, NULL, NULL,
                                                     &session->credentials, NULL);
  session->has_credentials = status == SEC_E_OK;
  if (status != SEC_E_OK) explain_status(status, why, room);
  return session->has_credentials;
}

tls_session_t *tls_session_new(const remote_t *remote, char *why, size_t room) {
  tls_session_t *session = calloc(1, sizeof *session);
  if (session == NULL) return NULL;
  to_wide(remote->server_name, session->server_name, ARRAYSIZE(session->server_name));
  session->anchors = read_certificates(remote->ca, NULL, why, room);
  bool has_files = session->anchors != NULL && identity_open(remote, &session->identity, why, room);
  if (has_files && acquire_credentials(session, why, room)) return session;
  tls_session_free(session);
  return NULL;
}

void tls_session_free(tls_session_t *session) {
  if (session->has_context) DeleteSecurityContext(&session->context);
  if (session->has_credentials) FreeCredentialsHandle(&session->credentials);
  if (session->anchors != NULL) CertCloseStore(session->anchors, 0);
  identity_close(&session->identity);
  wipe(session, sizeof *session);
  free(session);
}

static bool take(tls_session_t *session, const uint8_t *arrived, size_t length) {
  if (length > sizeof session->arrived - session->arrived_length) return false;
  memcpy(session->arrived + session->arrived_length, arrived, length);
  session->arrived_length += length;
  return true;
}

static const SecBuffer *buffer_of(const SecBufferDesc *all, ULONG type) {
  for (ULONG i = 0; i < all->cBuffers; i++) if (all->pBuffers[i].BufferType == type) return &all->pBuffers[i];
  return NULL;
}

/* Keeps the trailing bytes that SChannel did not consume. It reports their count, but not always their address. */
static void keep_unread(tls_session_t *session, const SecBufferDesc *buffers) {
  const SecBuffer *extra = buffer_of(buffers, SECBUFFER_EXTRA);
  size_t unread = extra == NULL ? 0 : extra->cbBuffer;
  memmove(session->arrived, session->arrived + session->arrived_length - unread, unread);
  session->arrived_length = unread;
}

static SECURITY_STATUS step(tls_session_t *session, message_t *to_send) {
  SecBuffer given[] = { { (ULONG)session->arrived_length, SECBUFFER_TOKEN, session->arrived }, { 0, SECBUFFER_EMPTY, NULL } };
  SecBuffer made = { 0, SECBUFFER_TOKEN, NULL };
  SecBufferDesc input = { SECBUFFER_VERSION, ARRAYSIZE(given), given }, output = { SECBUFFER_VERSION, 1, &made };
  bool is_first = !session->has_context;
  ULONG granted;
  SECURITY_STATUS status = InitializeSecurityContextW(
      &session->credentials, is_first ? NULL : &session->context, *session->server_name == L'\0' ? NULL : session->server_name,
      WANTED, 0, 0, is_first ? NULL : &input, 0, &session->context, &output, &granted, NULL);
  if (!FAILED(status)) session->has_context = true;
  if (made.pvBuffer != NULL) {
    put_bytes(to_send, made.pvBuffer, made.cbBuffer);
    FreeContextBuffer(made.pvBuffer);
  }
  if (status == SEC_E_OK || status == SEC_I_CONTINUE_NEEDED) keep_unread(session, &input);
  return status;
}

static bool finish_handshake(tls_session_t *session, char *why, size_t room) {
  const CERT_CONTEXT *server = NULL;
  identity_close(&session->identity);
  SECURITY_STATUS status = QueryContextAttributesW(&session->context, SECPKG_ATTR_STREAM_SIZES, &session->sizes);
  if (status == SEC_E_OK) status = QueryContextAttributesW(&session->context, SECPKG_ATTR_REMOTE_CERT_CONTEXT, &server);
  if (status != SEC_E_OK || server == NULL) {
    explain_status(status == SEC_E_OK ? SEC_E_CERT_UNKNOWN : status, why, room);
    return false;
  }
  const char *refusal = why_untrusted(server, session->anchors);
  CertFreeCertificateContext(server);
  if (refusal != NULL) snprintf(why, room, "its certificate is refused: %s", refusal);
  return refusal == NULL;
}

handshake_t tls_session_shake(tls_session_t *session, const uint8_t *arrived, size_t length, message_t *to_send, char *why,
                              size_t room) {
  SECURITY_STATUS status = take(session, arrived, length) ? step(session, to_send) : SEC_E_INSUFFICIENT_MEMORY;
  for (bool has_repeated = false;; status = step(session, to_send)) {
    /* The server requested a certificate. Repeating the call continues with the supplied credentials. */
    if (status == SEC_I_INCOMPLETE_CREDENTIALS && !has_repeated) has_repeated = true;
    else if (status != SEC_I_CONTINUE_NEEDED || session->arrived_length == 0) break;
  }
  if (status == SEC_I_CONTINUE_NEEDED || status == SEC_E_INCOMPLETE_MESSAGE) return HANDSHAKE_WAITS;
  if (status == SEC_E_OK) return finish_handshake(session, why, room) ? HANDSHAKE_DONE : HANDSHAKE_FAILED;
  explain_status(status, why, room);
  return HANDSHAKE_FAILED;
}

size_t tls_session_seal(tls_session_t *session, const void *bytes, size_t length, uint8_t sealed[SEALED_MAX]) {
  ULONG header = session->sizes.cbHeader, trailer = session->sizes.cbTrailer;
  if (length > session->sizes.cbMaximumMessage || header + length + trailer > SEALED_MAX) return 0;
  SecBuffer parts[] = { { header, SECBUFFER_STREAM_HEADER, sealed },
                        { (ULONG)length, SECBUFFER_DATA, memcpy(sealed + header, bytes, length) },
                        { trailer, SECBUFFER_STREAM_TRAILER, sealed + header + length },
                        { 0, SECBUFFER_EMPTY, NULL } };
  if (EncryptMessage(&session->context, 0, &(SecBufferDesc){ SECBUFFER_VERSION, ARRAYSIZE(parts), parts }, 0) == SEC_E_OK) {
    return parts[0].cbBuffer + parts[1].cbBuffer + parts[2].cbBuffer;
  }
  wipe(sealed, SEALED_MAX);
  return 0;
}

/* SChannel decrypts in place. */
static SECURITY_STATUS unseal_record(tls_session_t *session) {
  SecBuffer parts[4] = { { (ULONG)session->arrived_length, SECBUFFER_DATA, session->arrived } };
  SecBufferDesc all = { SECBUFFER_VERSION, ARRAYSIZE(parts), parts };
  SECURITY_STATUS status = DecryptMessage(&session->context, &all, 0, NULL);
  if (status != SEC_E_OK) return status;
  const SecBuffer *plain = buffer_of(&all, SECBUFFER_DATA);
  if (plain != NULL && plain->cbBuffer > sizeof session->plain) return SEC_E_ILLEGAL_MESSAGE;
  session->from = 0;
  session->to = plain == NULL ? 0 : plain->cbBuffer;
  if (session->to > 0) memcpy(session->plain, plain->pvBuffer, session->to), wipe(plain->pvBuffer, session->to);
  keep_unread(session, &all);
  return SEC_E_OK;
}

ptrdiff_t tls_session_unseal(tls_session_t *session, const uint8_t *arrived, size_t length, void *bytes, size_t room) {
  if (!take(session, arrived, length)) return -1;
  while (session->from == session->to) {
    SECURITY_STATUS status = session->arrived_length == 0 ? SEC_E_INCOMPLETE_MESSAGE : unseal_record(session);
    if (status != SEC_E_OK) return status == SEC_E_INCOMPLETE_MESSAGE ? 0 : -1;
  }
  size_t count = session->to - session->from < room ? session->to - session->from : room;
  memcpy(bytes, session->plain + session->from, count);
  wipe(session->plain + session->from, count);
  session->from += count;
  return (ptrdiff_t)count;
}
