#include "mechanism.h"

#include <string.h>

#define NULL_MECHANISM 0xffffffffU

/* These mark structures that CloudHSM's library refuses. */
#define POINTER_TO_EMPTY_LABEL 0xffffffffU
#define NO_IV_BITS 0x48534d4cU

/* The wire format of a mechanism parameter. The order must match the server's list. */
typedef enum { NONE, IV, PSS, OAEP, CTR, GCM, RSA_AES_WRAP, ECDH, EDDSA, COUNTER_KDF } form_t;
/* The input fields of the SP 800-108 pseudo-random function. The order must match the server's list. */
typedef enum { COUNTER, DKM_LENGTH, BYTES } field_t;

/* Writes values to the request, and computes their fingerprint. */
typedef struct {
  call_t *call;
  uint64_t fingerprint;
} writer_t;

uint64_t mix(uint64_t fingerprint, uint64_t value) {
  fingerprint = (fingerprint ^ value) * 0x9e3779b97f4a7c15U;
  return fingerprint ^ fingerprint >> 32;
}

static void put_number(writer_t *writer, CK_ULONG value) {
  put_u64(&writer->call->request, widened(value));
  writer->fingerprint = mix(writer->fingerprint, value);
}

static void put_form(writer_t *writer, uint8_t form) {
  put_u8(&writer->call->request, form);
  writer->fingerprint = mix(writer->fingerprint, form);
}

/* `member` is the pointer's name in error messages. */
static void put_data(writer_t *writer, const char *member, const void *bytes, CK_ULONG length) {
  refuse_unless(writer->call, bytes != NULL || length == 0, CKR_MECHANISM_PARAM_INVALID,
                "%s of the mechanism is null, but its length is %lu", member, length);
  refuse_unless(writer->call, length <= BODY_MAX, CKR_MECHANISM_PARAM_INVALID,
                "%s of the mechanism has a length of %lu, and one call carries at most %d bytes", member, length, BODY_MAX);
  if (writer->call->code != CKR_OK) return;
  put_string(&writer->call->request, bytes, length);
  writer->fingerprint = mix(writer->fingerprint, length);
}

static void put_pss(writer_t *writer, const CK_RSA_PKCS_PSS_PARAMS *parameter) {
  put_number(writer, parameter->hashAlg);
  put_number(writer, parameter->mgf);
  put_number(writer, parameter->sLen);
}

static void put_oaep(writer_t *writer, const CK_RSA_PKCS_OAEP_PARAMS *parameter) {
  put_number(writer, parameter->hashAlg);
  put_number(writer, parameter->mgf);
  put_number(writer, parameter->source);
  if (parameter->pSourceData != NULL && parameter->ulSourceDataLen == 0) {
    put_u32(&writer->call->request, POINTER_TO_EMPTY_LABEL);
    writer->fingerprint = mix(writer->fingerprint, POINTER_TO_EMPTY_LABEL);
  } else {
    put_data(writer, "pSourceData", parameter->pSourceData, parameter->ulSourceDataLen);
  }
}

static void put_ctr(writer_t *writer, const CK_AES_CTR_PARAMS *parameter) {
  put_number(writer, parameter->ulCounterBits);
  put_data(writer, "cb", parameter->cb, sizeof parameter->cb);
}

static bool is_zero(const CK_BYTE *bytes, CK_ULONG length) {
  for (CK_ULONG i = 0; i < length; i++) if (bytes[i] != 0) return false;
  return true;
}

static CK_GCM_PARAMS gcm_of(const CK_MECHANISM *mechanism) {
  CK_GCM_PARAMS parameter = { 0 };
  if (mechanism->ulParameterLen == sizeof parameter) {
    memcpy(&parameter, mechanism->pParameter, sizeof parameter);
  } else {
    const CK_GCM_PARAMS_OF_TEXT *given = mechanism->pParameter;
    parameter = (CK_GCM_PARAMS){ given->pIv, given->ulIvLen, NO_IV_BITS, given->pAAD, given->ulAADLen, given->ulTagBits };
  }
  return parameter;
}

static bool asks_for_iv(const CK_GCM_PARAMS *parameter) {
  return parameter->pIv != NULL && parameter->ulIvLen == NEW_IV_LENGTH && is_zero(parameter->pIv, NEW_IV_LENGTH);
}

static void put_gcm(writer_t *writer, const CK_MECHANISM *mechanism) {
  CK_GCM_PARAMS parameter = gcm_of(mechanism);
  put_data(writer, "pIv", parameter.pIv, parameter.ulIvLen);
  /* An IV of zeros requests a generated IV. */
  writer->fingerprint = mix(writer->fingerprint, asks_for_iv(&parameter));
  put_number(writer, parameter.ulIvBits);
  put_data(writer, "pAAD", parameter.pAAD, parameter.ulAADLen);
  put_number(writer, parameter.ulTagBits);
}

static void put_ecdh(writer_t *writer, const CK_ECDH1_DERIVE_PARAMS *parameter) {
  put_number(writer, parameter->kdf);
  put_data(writer, "pSharedData", parameter->pSharedData, parameter->ulSharedDataLen);
  put_data(writer, "pPublicData", parameter->pPublicData, parameter->ulPublicDataLen);
}

static void put_eddsa(writer_t *writer, const CK_EDDSA_PARAMS *parameter) {
  put_form(writer, parameter->phFlag);
  put_data(writer, "pContextData", parameter->pContextData, parameter->ulContextDataLen);
}

/* Whether a data parameter points to a structure, of CloudHSM's size or of the standard's. */
static bool has_format(writer_t *writer, const CK_PRF_DATA_PARAM *given, const char *name, size_t size, size_t other_size) {
  refuse_unless(writer->call, given->pValue != NULL, CKR_MECHANISM_PARAM_INVALID,
                "pValue of the data parameter of type %lu is null. Give a %s", given->type, name);
  refuse_unless(writer->call, given->ulValueLen == size || given->ulValueLen == other_size, CKR_MECHANISM_PARAM_INVALID,
                "ulValueLen of the data parameter of type %lu is %lu. Give the size of a %s", given->type, given->ulValueLen, name);
  return writer->call->code == CKR_OK;
}

static void put_counter_field(writer_t *writer, const CK_PRF_DATA_PARAM *given) {
  const CK_CLOUDHSM_SP800_108_COUNTER_FORMAT *short_format = given->pValue;
  CK_SP800_108_COUNTER_FORMAT format = { 0 };
  if (!has_format(writer, given, "CK_SP800_108_COUNTER_FORMAT", sizeof *short_format, sizeof format)) return;
  if (given->ulValueLen == sizeof format) memcpy(&format, given->pValue, sizeof format);
  else format.ulWidthInBits = short_format->ulWidthInBits;
  put_form(writer, COUNTER);
  put_number(writer, format.ulWidthInBits);
  put_form(writer, format.bLittleEndian);
}

static void put_dkm_length_field(writer_t *writer, const CK_PRF_DATA_PARAM *given) {
  const CK_CLOUDHSM_SP800_108_DKM_LENGTH_FORMAT *short_format = given->pValue;
  CK_SP800_108_DKM_LENGTH_FORMAT format;
  if (!has_format(writer, given, "CK_SP800_108_DKM_LENGTH_FORMAT", sizeof *short_format, sizeof format)) return;
  if (given->ulValueLen == sizeof format) memcpy(&format, given->pValue, sizeof format);
  else format = (CK_SP800_108_DKM_LENGTH_FORMAT){ short_format->dkmLengthMethod, 0, short_format->ulWidthInBits };
  put_form(writer, DKM_LENGTH);
  put_number(writer, format.dkmLengthMethod);
  put_number(writer, format.ulWidthInBits);
  put_form(writer, format.bLittleEndian);
}

/* Maps the types of CK_PRF_DATA_PARAM, starting at 1, for PKCS#11 v3.0 and for CloudHSM's vendor header. */
static const field_t STANDARD_FIELDS[] = { COUNTER, COUNTER, DKM_LENGTH, BYTES };
static const field_t CLOUDHSM_FIELDS[] = { COUNTER, DKM_LENGTH, BYTES, COUNTER, BYTES, BYTES, DKM_LENGTH, BYTES };

/* The server's limit. */
enum { FIELDS_MAX = 64 };

static void put_counter_kdf(writer_t *writer, const CK_MECHANISM *mechanism) {
  /* The vendor structure is a prefix of the standard structure. */
  const CK_CLOUDHSM_SP800_108_KDF_PARAMS *parameter = mechanism->pParameter;
  bool standard = mechanism->ulParameterLen == sizeof(CK_SP800_108_KDF_PARAMS);
  const field_t *fields = standard ? STANDARD_FIELDS : CLOUDHSM_FIELDS;
  CK_ULONG types = standard ? sizeof STANDARD_FIELDS / sizeof *fields : sizeof CLOUDHSM_FIELDS / sizeof *fields;
  CK_ULONG count = parameter->ulNumberOfDataParams;
  call_t *call = writer->call;
  refuse_unless(call, parameter->pDataParams != NULL || count == 0, CKR_MECHANISM_PARAM_INVALID,
                "pDataParams of the mechanism is null, but ulNumberOfDataParams is %lu", count);
  refuse_unless(call, count <= FIELDS_MAX, CKR_MECHANISM_PARAM_INVALID, "ulNumberOfDataParams is %lu, and the limit is %d",
                count, FIELDS_MAX);
  refuse_unless(call, !standard || ((const CK_SP800_108_KDF_PARAMS *)mechanism->pParameter)->ulAdditionalDerivedKeys == 0,
                CKR_MECHANISM_PARAM_INVALID, "CloudHSM derives one key in a call. Set ulAdditionalDerivedKeys to 0");
  put_number(writer, parameter->prfType);
  put_u32(&call->request, (uint32_t)count);
  for (CK_ULONG i = 0; i < count && call->code == CKR_OK && !call->request.failed; i++) {
    const CK_PRF_DATA_PARAM *given = &parameter->pDataParams[i];
    refuse_unless(call, given->type >= 1 && given->type <= types, CKR_MECHANISM_PARAM_INVALID,
                  "A data parameter has the type %lu. Use CK_SP800_108_ITERATION_VARIABLE, CK_SP800_108_DKM_LENGTH or "
                  "CK_SP800_108_BYTE_ARRAY", given->type);
    if (call->code != CKR_OK) return;
    field_t field = fields[given->type - 1];
    if (field == COUNTER) {
      put_counter_field(writer, given);
    } else if (field == DKM_LENGTH) {
      put_dkm_length_field(writer, given);
    } else {
      put_form(writer, BYTES);
      put_data(writer, "pValue of a data parameter", given->pValue, given->ulValueLen);
    }
  }
}

/* Mechanisms that are not listed here have a byte string as their parameter, or none. */
static const struct {
  CK_MECHANISM_TYPE type;
  form_t form;
  CK_ULONG length, other_length;
} FORMS[] = {
  { CKM_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_SHA1_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_SHA224_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_SHA256_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_SHA384_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_SHA512_RSA_PKCS_PSS, PSS, sizeof(CK_RSA_PKCS_PSS_PARAMS), 0 },
  { CKM_RSA_PKCS_OAEP, OAEP, sizeof(CK_RSA_PKCS_OAEP_PARAMS), 0 },
  { CKM_RSA_AES_KEY_WRAP, RSA_AES_WRAP, sizeof(CK_RSA_AES_KEY_WRAP_PARAMS), 0 },
  { CKM_AES_CTR, CTR, sizeof(CK_AES_CTR_PARAMS), 0 },
  { CKM_AES_GCM, GCM, sizeof(CK_GCM_PARAMS), sizeof(CK_GCM_PARAMS_OF_TEXT) },
  { CKM_CLOUDHSM_AES_GCM, GCM, sizeof(CK_GCM_PARAMS), sizeof(CK_GCM_PARAMS_OF_TEXT) },
  { CKM_ECDH1_DERIVE, ECDH, sizeof(CK_ECDH1_DERIVE_PARAMS), 0 },
  { CKM_EDDSA, EDDSA, sizeof(CK_EDDSA_PARAMS), 0 },
  { CKM_CLOUDHSM_EDDSA, EDDSA, sizeof(CK_EDDSA_PARAMS), 0 },
  { CKM_SP800_108_COUNTER_KDF, COUNTER_KDF, sizeof(CK_SP800_108_KDF_PARAMS), sizeof(CK_CLOUDHSM_SP800_108_KDF_PARAMS) },
  { CKM_CLOUDHSM_SP800_108_COUNTER_KDF, COUNTER_KDF, sizeof(CK_SP800_108_KDF_PARAMS),
    sizeof(CK_CLOUDHSM_SP800_108_KDF_PARAMS) },
};

/* A structure with an unexpected size is not parsed. It is sent as raw bytes, which the server refuses. */
static form_t form_of(const CK_MECHANISM *mechanism) {
  if (mechanism->pParameter == NULL) return NONE;
  for (size_t i = 0; i < sizeof FORMS / sizeof *FORMS; i++) {
    if (FORMS[i].type != mechanism->mechanism) continue;
    bool known = mechanism->ulParameterLen == FORMS[i].length || mechanism->ulParameterLen == FORMS[i].other_length;
    return known && mechanism->ulParameterLen > 0 ? FORMS[i].form : IV;
  }
  return mechanism->ulParameterLen == 0 ? NONE : IV;
}

static void put_parameter(writer_t *writer, const CK_MECHANISM *mechanism, form_t form) {
  const CK_RSA_AES_KEY_WRAP_PARAMS *wrap = mechanism->pParameter;
  switch (form) {
    case NONE: break;
    case IV: put_data(writer, "pParameter", mechanism->pParameter, mechanism->ulParameterLen); break;
    case PSS: put_pss(writer, mechanism->pParameter); break;
    case OAEP: put_oaep(writer, mechanism->pParameter); break;
    case CTR: put_ctr(writer, mechanism->pParameter); break;
    case GCM: put_gcm(writer, mechanism); break;
    case ECDH: put_ecdh(writer, mechanism->pParameter); break;
    case EDDSA: put_eddsa(writer, mechanism->pParameter); break;
    case COUNTER_KDF: put_counter_kdf(writer, mechanism); break;
    case RSA_AES_WRAP:
      put_number(writer, wrap->ulAESKeyBits);
      refuse_unless(writer->call, wrap->pOAEPParams != NULL, CKR_MECHANISM_PARAM_INVALID,
                    "pOAEPParams of the mechanism is null. Give a CK_RSA_PKCS_OAEP_PARAMS");
      if (wrap->pOAEPParams != NULL) put_oaep(writer, wrap->pOAEPParams);
      break;
  }
}

uint64_t put_mechanism(call_t *call, const CK_MECHANISM *mechanism) {
  if (mechanism == NULL) {
    put_u32(&call->request, NULL_MECHANISM);
    return 0;
  }
  /* No valid mechanism type exceeds 32 bits. Larger types are sent as NULL_MECHANISM - 1, which is invalid too. */
  uint32_t type = mechanism->mechanism < NULL_MECHANISM ? (uint32_t)mechanism->mechanism : NULL_MECHANISM - 1;
  writer_t writer = { call, mix(1, type) };
  refuse_unless(call, mechanism->pParameter != NULL || mechanism->ulParameterLen == 0, CKR_MECHANISM_PARAM_INVALID,
                "pParameter of the mechanism is null, but its length is %lu", mechanism->ulParameterLen);
  put_u32(&call->request, type);
  form_t form = form_of(mechanism);
  put_form(&writer, (uint8_t)form);
  put_parameter(&writer, mechanism, form);
  return writer.fingerprint;
}

CK_BYTE *new_iv_of(const CK_MECHANISM *mechanism) {
  if (mechanism == NULL || mechanism->mechanism != CKM_AES_GCM || form_of(mechanism) != GCM) return NULL;
  CK_GCM_PARAMS parameter = gcm_of(mechanism);
  return asks_for_iv(&parameter) ? parameter.pIv : NULL;
}
