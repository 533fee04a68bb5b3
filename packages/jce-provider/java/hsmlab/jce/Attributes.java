package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.jni.MldsaAlgorithm;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyType;
import com.amazonaws.cloudhsm.jce.provider.attributes.ObjectClassType;
import hsmlab.client.Template;
import java.math.BigInteger;
import java.security.Key;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.util.EnumMap;
import java.util.Map;

/** Converts the attributes of CloudHSM's provider to PKCS#11 attributes. */
final class Attributes {
  /** In the order of `MldsaAlgorithm`. */
  private static final long[] PARAMETER_SETS = {CKP_CLOUDHSM_ML_DSA_44, CKP_CLOUDHSM_ML_DSA_65, CKP_CLOUDHSM_ML_DSA_87};
  private static final Map<KeyAttribute, Long> TYPES = new EnumMap<>(KeyAttribute.class);

  static {
    TYPES.put(KeyAttribute.LABEL, CKA_LABEL);
    TYPES.put(KeyAttribute.ID, CKA_ID);
    TYPES.put(KeyAttribute.LOCAL, CKA_LOCAL);
    TYPES.put(KeyAttribute.TOKEN, CKA_TOKEN);
    TYPES.put(KeyAttribute.EXTRACTABLE, CKA_EXTRACTABLE);
    TYPES.put(KeyAttribute.PRIVATE, CKA_PRIVATE);
    TYPES.put(KeyAttribute.ENCRYPT, CKA_ENCRYPT);
    TYPES.put(KeyAttribute.DECRYPT, CKA_DECRYPT);
    TYPES.put(KeyAttribute.SIGN, CKA_SIGN);
    TYPES.put(KeyAttribute.VERIFY, CKA_VERIFY);
    TYPES.put(KeyAttribute.WRAP, CKA_WRAP);
    TYPES.put(KeyAttribute.UNWRAP, CKA_UNWRAP);
    TYPES.put(KeyAttribute.DERIVE, CKA_DERIVE);
    TYPES.put(KeyAttribute.WRAP_WITH_TRUSTED, CKA_WRAP_WITH_TRUSTED);
    TYPES.put(KeyAttribute.MODULUS, CKA_MODULUS);
    TYPES.put(KeyAttribute.MODULUS_BITS, CKA_MODULUS_BITS);
    TYPES.put(KeyAttribute.PUBLIC_EXPONENT, CKA_PUBLIC_EXPONENT);
    TYPES.put(KeyAttribute.PRIVATE_EXPONENT, CKA_PRIVATE_EXPONENT);
    TYPES.put(KeyAttribute.PRIME_P, CKA_PRIME_1);
    TYPES.put(KeyAttribute.PRIME_Q, CKA_PRIME_2);
    TYPES.put(KeyAttribute.PRIME_EXPONENT_P, CKA_EXPONENT_1);
    TYPES.put(KeyAttribute.PRIME_EXPONENT_Q, CKA_EXPONENT_2);
    TYPES.put(KeyAttribute.CRT_COEFFICIENT, CKA_COEFFICIENT);
    TYPES.put(KeyAttribute.VALUE, CKA_VALUE);
    TYPES.put(KeyAttribute.EC_PARAMS, CKA_EC_PARAMS);
    TYPES.put(KeyAttribute.EC_POINT, CKA_EC_POINT);
    TYPES.put(KeyAttribute.MLDSA_ALGORITHM, CKA_CLOUDHSM_PARAMETER_SET);
  }

  private Attributes() {}

  /** The template for a new key of this kind: the defaults, overridden by `given`. */
  static Template ofNew(Kind kind, KeyAttributesMap given) {
    Template template = kind.defaults();
    add(template, kind, given);
    return template;
  }

  /**
   * Programs also disable operations that the kind of key does not support, such as WRAP for ML-DSA. The HSMs would reject these
   * attributes.
   */
  static void add(Template template, Kind kind, KeyAttributesMap given) {
    for (KeyAttribute attribute : KeyAttribute.values()) {
      Object value = given.get(attribute);
      boolean isOffAlready = Boolean.FALSE.equals(value) && !template.containsKey(TYPES.get(attribute));
      if (value != null && !isOffAlready) add(template, kind, attribute, value);
    }
  }

  /** The template for a key search. */
  static Template wanted(KeyAttributesMap given) {
    Template template = new Template();
    KeyType type = (KeyType) given.get(KeyAttribute.KEY_TYPE);
    ObjectClassType objectClass = (ObjectClassType) given.get(KeyAttribute.OBJECT_CLASS);
    for (Kind kind : Kind.values()) {
      if (kind.type == type) template.set(CKA_KEY_TYPE, kind.keyType);
      if (kind.classType() == objectClass) template.set(CKA_CLASS, kind.objectClass);
    }
    for (KeyAttribute attribute : KeyAttribute.values()) {
      Object value = given.get(attribute);
      if (value != null) add(template, type == KeyType.RSA ? Kind.RSA_PUBLIC : Kind.AES, attribute, value);
    }
    return template;
  }

  private static void add(Template template, Kind kind, KeyAttribute attribute, Object value) {
    Long type = TYPES.get(attribute);
    if (attribute == KeyAttribute.SIZE) {
      addSize(template, kind, (Integer) value);
    } else if (type == null) {
      // The kind determines KEY_TYPE and OBJECT_CLASS.
      return;
    } else if (value instanceof Boolean flag) {
      template.set(type, flag);
    } else if (value instanceof Integer number) {
      template.set(type, (long) number);
    } else if (value instanceof MldsaAlgorithm algorithm) {
      template.set(type, PARAMETER_SETS[algorithm.ordinal()]);
    } else if (value instanceof String text) {
      template.set(type, text);
    } else {
      template.set(type, bytes(attribute, value));
    }
  }

  private static void addSize(Template template, Kind kind, int bits) {
    if (kind == Kind.RSA_PUBLIC) template.set(CKA_MODULUS_BITS, (long) bits);
    else if (kind == Kind.AES || kind == Kind.GENERIC_SECRET) template.set(CKA_VALUE_LEN, bits / 8L);
  }

  private static byte[] bytes(KeyAttribute attribute, Object value) {
    if (value instanceof BigInteger number) return Numbers.unsigned(number);
    if (value instanceof ECParameterSpec curve) return Curves.encode(curve);
    if (value instanceof ECPoint point) return Curves.octetString(Curves.encode(point));
    if (value instanceof ECPublicKey key) return Curves.octetString(Curves.encode(key.getW(), key.getParams()));
    if (value instanceof ECPrivateKey key) return Numbers.unsigned(key.getS());
    if (value instanceof Key key) return key.getEncoded();
    byte[] bytes = (byte[]) value;
    boolean isNumber = attribute.name().matches("MODULUS|P.*EXPONENT.*|PRIME.*|CRT.*");
    return isNumber ? Numbers.unsigned(new BigInteger(1, bytes)) : bytes.clone();
  }
}
