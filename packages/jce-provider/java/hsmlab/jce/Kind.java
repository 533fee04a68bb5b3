package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyType;
import com.amazonaws.cloudhsm.jce.provider.attributes.ObjectClassType;
import hsmlab.client.Template;
import java.util.Arrays;

/** The kinds of keys, and the operations that each kind allows by default. */
enum Kind {
  AES(KeyType.AES, CKK_AES, CKO_SECRET_KEY, CKA_ENCRYPT, CKA_DECRYPT, CKA_SIGN, CKA_VERIFY, CKA_WRAP, CKA_UNWRAP),
  DESEDE(KeyType.DESEDE, CKK_DES3, CKO_SECRET_KEY, CKA_ENCRYPT, CKA_DECRYPT, CKA_SIGN, CKA_VERIFY, CKA_WRAP, CKA_UNWRAP),
  GENERIC_SECRET(KeyType.GENERIC_SECRET, CKK_GENERIC_SECRET, CKO_SECRET_KEY, CKA_SIGN, CKA_VERIFY),
  RSA_PUBLIC(KeyType.RSA, CKK_RSA, CKO_PUBLIC_KEY, CKA_ENCRYPT, CKA_VERIFY, CKA_WRAP),
  RSA_PRIVATE(KeyType.RSA, CKK_RSA, CKO_PRIVATE_KEY, CKA_DECRYPT, CKA_SIGN, CKA_UNWRAP),
  EC_PUBLIC(KeyType.EC, CKK_EC, CKO_PUBLIC_KEY, CKA_VERIFY),
  EC_PRIVATE(KeyType.EC, CKK_EC, CKO_PRIVATE_KEY, CKA_SIGN),
  MLDSA_PUBLIC(KeyType.MLDSA, CKK_CLOUDHSM_ML_DSA, CKO_PUBLIC_KEY, CKA_VERIFY),
  MLDSA_PRIVATE(KeyType.MLDSA, CKK_CLOUDHSM_ML_DSA, CKO_PRIVATE_KEY, CKA_SIGN),
  /** In the HSMs these are EC keys with a curve of their own. */
  ED25519_PUBLIC(KeyType.EC, CKK_EC, CKO_PUBLIC_KEY, CKA_VERIFY),
  ED25519_PRIVATE(KeyType.EC, CKK_EC, CKO_PRIVATE_KEY, CKA_SIGN);

  /** id-Ed25519 in DER (RFC 8410 §3), as CKA_EC_PARAMS. */
  static final byte[] ED25519 = {6, 3, 0x2b, 0x65, 0x70};

  final KeyType type;
  final long keyType;
  final long objectClass;
  private final long[] abilities;

  Kind(KeyType type, long keyType, long objectClass, long... abilities) {
    this.type = type;
    this.keyType = keyType;
    this.objectClass = objectClass;
    this.abilities = abilities;
  }

  ObjectClassType classType() {
    return objectClass == CKO_PUBLIC_KEY
        ? ObjectClassType.PUBLIC_KEY
        : objectClass == CKO_PRIVATE_KEY ? ObjectClassType.PRIVATE_KEY : ObjectClassType.SECRET_KEY;
  }

  /** The defaults are permissive, as in CloudHSM's provider: session keys that allow every operation of their kind. */
  Template defaults() {
    Template template = new Template().set(CKA_CLASS, objectClass).set(CKA_KEY_TYPE, keyType).set(CKA_TOKEN, false);
    for (long ability : abilities) template.set(ability, true);
    return objectClass == CKO_PUBLIC_KEY ? template : template.set(CKA_EXTRACTABLE, true);
  }

  /** The kind of an EC key with this curve. */
  Kind onCurve(byte[] parameters) {
    if (!Arrays.equals(parameters, ED25519)) return this;
    return this == EC_PUBLIC ? ED25519_PUBLIC : ED25519_PRIVATE;
  }

  /** Returns `null` for an unsupported kind. */
  static Kind of(long objectClass, long keyType) {
    for (Kind kind : values()) if (kind.objectClass == objectClass && kind.keyType == keyType) return kind;
    return null;
  }
}
