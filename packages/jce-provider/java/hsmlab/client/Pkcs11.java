package hsmlab.client;

/** The constants from PKCS#11 and CloudHSM's vendor header that this client uses. A test compares them with hsmlab's. */
public final class Pkcs11 {
  public static final long CKS_RW_USER_FUNCTIONS = 3;
  public static final long CKU_USER = 1;
  /** An hsmlab extension: a login that ends with the connection to the cluster. */
  public static final long CKU_EXPLICIT_USER = 0x80485301L;
  public static final long CKF_RW_SESSION = 2;
  public static final long CKF_SERIAL_SESSION = 4;

  public static final long CKO_PUBLIC_KEY = 2;
  public static final long CKO_PRIVATE_KEY = 3;
  public static final long CKO_SECRET_KEY = 4;

  public static final long CKK_RSA = 0;
  public static final long CKK_EC = 3;
  public static final long CKK_GENERIC_SECRET = 0x10;
  public static final long CKK_DES3 = 0x15;
  public static final long CKK_AES = 0x1f;
  public static final long CKK_CLOUDHSM_ML_DSA = 0x80485301L;

  public static final long CKA_CLASS = 0;
  public static final long CKA_TOKEN = 1;
  public static final long CKA_PRIVATE = 2;
  public static final long CKA_LABEL = 3;
  public static final long CKA_VALUE = 0x11;
  public static final long CKA_KEY_TYPE = 0x100;
  public static final long CKA_ID = 0x102;
  public static final long CKA_ENCRYPT = 0x104;
  public static final long CKA_DECRYPT = 0x105;
  public static final long CKA_WRAP = 0x106;
  public static final long CKA_UNWRAP = 0x107;
  public static final long CKA_SIGN = 0x108;
  public static final long CKA_VERIFY = 0x10a;
  public static final long CKA_DERIVE = 0x10c;
  public static final long CKA_MODULUS = 0x120;
  public static final long CKA_MODULUS_BITS = 0x121;
  public static final long CKA_PUBLIC_EXPONENT = 0x122;
  public static final long CKA_PRIVATE_EXPONENT = 0x123;
  public static final long CKA_PRIME_1 = 0x124;
  public static final long CKA_PRIME_2 = 0x125;
  public static final long CKA_EXPONENT_1 = 0x126;
  public static final long CKA_EXPONENT_2 = 0x127;
  public static final long CKA_COEFFICIENT = 0x128;
  public static final long CKA_VALUE_LEN = 0x161;
  public static final long CKA_EXTRACTABLE = 0x162;
  public static final long CKA_LOCAL = 0x163;
  public static final long CKA_EC_PARAMS = 0x180;
  public static final long CKA_EC_POINT = 0x181;
  public static final long CKA_WRAP_WITH_TRUSTED = 0x210;
  public static final long CKA_CLOUDHSM_PARAMETER_SET = 0x80485301L;
  /** An hsmlab extension, for searches only: CloudHSM CLI's key reference. */
  public static final long CKA_HSMLAB_KEY_REFERENCE = 0x80485302L;
  /** An hsmlab extension: the X.509 encoding of a public key. */
  public static final long CKA_HSMLAB_PUBLIC_KEY_INFO = 0x80485303L;
  /** An hsmlab extension, for searches only: the search itself runs the key availability check. */
  public static final long CKA_HSMLAB_AVAILABLE = 0x80485304L;

  public static final long CKM_RSA_PKCS_KEY_PAIR_GEN = 0;
  public static final long CKM_RSA_PKCS = 1;
  public static final long CKM_RSA_X_509 = 3;
  public static final long CKM_RSA_PKCS_OAEP = 9;
  public static final long CKM_RSA_PKCS_PSS = 0xd;
  public static final long CKM_DES3_KEY_GEN = 0x131;
  public static final long CKM_DES3_ECB = 0x132;
  public static final long CKM_DES3_CBC = 0x133;
  public static final long CKM_GENERIC_SECRET_KEY_GEN = 0x350;
  public static final long CKM_SP800_108_COUNTER_KDF = 0x3ac;
  public static final long CKM_EC_KEY_PAIR_GEN = 0x1040;
  public static final long CKM_ECDSA = 0x1041;
  public static final long CKM_ECDH1_DERIVE = 0x1050;
  public static final long CKM_RSA_AES_KEY_WRAP = 0x1054;
  public static final long CKM_AES_KEY_GEN = 0x1080;
  public static final long CKM_AES_ECB = 0x1081;
  public static final long CKM_AES_CBC = 0x1082;
  public static final long CKM_AES_CTR = 0x1086;
  public static final long CKM_AES_GCM = 0x1087;
  public static final long CKM_AES_CMAC = 0x108a;
  public static final long CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN = 0x8000001cL;
  public static final long CKM_CLOUDHSM_ML_DSA = 0x8000001dL;
  public static final long CKM_CLOUDHSM_EXT_MU_ML_DSA = 0x8000001eL;
  public static final long CKM_CLOUDHSM_EDDSA = 0x80001057L;
  public static final long CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD = 0x80002109L;
  public static final long CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD = 0x8000210aL;
  public static final long CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD = 0x8000216fL;
  public static final long CKM_SHA_1 = 0x220;
  public static final long CKM_SHA224 = 0x255;
  public static final long CKM_SHA256 = 0x250;
  public static final long CKM_SHA384 = 0x260;
  public static final long CKM_SHA512 = 0x270;
  public static final long CKM_SHA_1_HMAC = 0x221;
  public static final long CKM_SHA224_HMAC = 0x256;
  public static final long CKM_SHA256_HMAC = 0x251;
  public static final long CKM_SHA384_HMAC = 0x261;
  public static final long CKM_SHA512_HMAC = 0x271;
  public static final long CKM_SHA1_RSA_PKCS = 6;
  public static final long CKM_SHA224_RSA_PKCS = 0x46;
  public static final long CKM_SHA256_RSA_PKCS = 0x40;
  public static final long CKM_SHA384_RSA_PKCS = 0x41;
  public static final long CKM_SHA512_RSA_PKCS = 0x42;
  public static final long CKM_SHA1_RSA_PKCS_PSS = 0xe;
  public static final long CKM_SHA224_RSA_PKCS_PSS = 0x47;
  public static final long CKM_SHA256_RSA_PKCS_PSS = 0x43;
  public static final long CKM_SHA384_RSA_PKCS_PSS = 0x44;
  public static final long CKM_SHA512_RSA_PKCS_PSS = 0x45;
  public static final long CKM_ECDSA_SHA1 = 0x1042;
  public static final long CKM_ECDSA_SHA224 = 0x1043;
  public static final long CKM_ECDSA_SHA256 = 0x1044;
  public static final long CKM_ECDSA_SHA384 = 0x1045;
  public static final long CKM_ECDSA_SHA512 = 0x1046;

  public static final long CKG_MGF1_SHA1 = 1;
  public static final long CKG_MGF1_SHA224 = 5;
  public static final long CKG_MGF1_SHA256 = 2;
  public static final long CKG_MGF1_SHA384 = 3;
  public static final long CKG_MGF1_SHA512 = 4;
  public static final long CKD_SHA1_KDF = 2;
  public static final long CKD_SHA224_KDF = 5;
  public static final long CKD_SHA256_KDF = 6;
  public static final long CKD_SHA384_KDF = 7;
  public static final long CKD_SHA512_KDF = 8;
  public static final long CKD_NULL = 1;
  public static final long CKZ_DATA_SPECIFIED = 1;
  public static final long CKP_CLOUDHSM_ML_DSA_44 = 1;
  public static final long CKP_CLOUDHSM_ML_DSA_65 = 2;
  public static final long CKP_CLOUDHSM_ML_DSA_87 = 3;
  public static final int NULL_MECHANISM = 0xffffffff;

  private Pkcs11() {}
}
