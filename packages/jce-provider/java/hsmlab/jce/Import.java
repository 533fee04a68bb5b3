package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Template;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import javax.crypto.SecretKey;

/** Imports keys from other providers into the HSMs, as session keys unless `template` specifies otherwise. */
final class Import {
  static final String UNREADABLE =
      "The key's value is not readable, so it cannot be imported. Wrap it with its provider, and unwrap it here.";

  private Import() {}

  /** Converts a key to the form of Java's own providers. Keys from other providers may not implement Java's interfaces. */
  private static Key readable(Key key) {
    byte[] encoded = key instanceof SecretKey ? null : key.getEncoded();
    if (encoded == null) return key;
    for (String algorithm : List.of("RSA", "EC", "Ed25519")) {
      Key decoded = Software.decode(algorithm, key instanceof PrivateKey, encoded);
      if (decoded != null) return decoded;
    }
    return key;
  }

  /** The kind that a key has in the HSMs. */
  static Kind kindOf(Hsm hsm, Key given) throws InvalidKeyException {
    if (given instanceof HsmKey own) return own.kind;
    Key key = readable(given);
    if (key instanceof EdECKey edwards && !edwards.getParams().getName().equalsIgnoreCase("Ed25519")) {
      throw hsm.logged(new InvalidKeyException("The HSMs do not have the curve " + edwards.getParams().getName() + ". Use Ed25519."));
    }
    if (key instanceof RSAPrivateCrtKey) return Kind.RSA_PRIVATE;
    if (key instanceof RSAPublicKey) return Kind.RSA_PUBLIC;
    if (key instanceof ECPrivateKey) return Kind.EC_PRIVATE;
    if (key instanceof ECPublicKey) return Kind.EC_PUBLIC;
    if (key instanceof EdECPrivateKey) return Kind.ED25519_PRIVATE;
    if (key instanceof EdECPublicKey) return Kind.ED25519_PUBLIC;
    if (!(key instanceof SecretKey)) {
      throw hsm.logged(
          new InvalidKeyException("The HSMs import secret keys, RSA keys with their primes, EC and Ed25519, not: " + key.getAlgorithm()));
    }
    return key.getAlgorithm().equalsIgnoreCase("AES")
        ? Kind.AES
        : key.getAlgorithm().equalsIgnoreCase("DESede") ? Kind.DESEDE : Kind.GENERIC_SECRET;
  }

  /** Adds the attributes that hold the key itself. */
  static void addValue(Hsm hsm, Template template, Key given) throws InvalidKeyException {
    Key key = readable(given);
    boolean isHidden = key instanceof HsmKey && key.getEncoded() == null;
    if (isHidden) {
      throw hsm.logged(
          new InvalidKeyException("The key belongs to another provider, and stays in its HSMs. Wrap it there, and unwrap it here."));
    }
    if (key instanceof RSAPrivateCrtKey rsa) {
      template.set(CKA_MODULUS, Numbers.unsigned(rsa.getModulus()));
      template.set(CKA_PUBLIC_EXPONENT, Numbers.unsigned(rsa.getPublicExponent()));
      template.set(CKA_PRIVATE_EXPONENT, Numbers.unsigned(rsa.getPrivateExponent()));
      template.set(CKA_PRIME_1, Numbers.unsigned(rsa.getPrimeP()));
      template.set(CKA_PRIME_2, Numbers.unsigned(rsa.getPrimeQ()));
      template.set(CKA_EXPONENT_1, Numbers.unsigned(rsa.getPrimeExponentP()));
      template.set(CKA_EXPONENT_2, Numbers.unsigned(rsa.getPrimeExponentQ()));
      template.set(CKA_COEFFICIENT, Numbers.unsigned(rsa.getCrtCoefficient()));
    } else if (key instanceof RSAPublicKey rsa) {
      template.set(CKA_MODULUS, Numbers.unsigned(rsa.getModulus()));
      template.set(CKA_PUBLIC_EXPONENT, Numbers.unsigned(rsa.getPublicExponent()));
    } else if (key instanceof ECPrivateKey ec) {
      template.set(CKA_EC_PARAMS, Curves.encode(ec.getParams()));
      template.set(CKA_VALUE, Numbers.padded(ec.getS(), Curves.fieldSize(ec.getParams())));
    } else if (key instanceof ECPublicKey ec) {
      template.set(CKA_EC_PARAMS, Curves.encode(ec.getParams()));
      template.set(CKA_EC_POINT, Curves.octetString(Curves.encode(ec.getW(), ec.getParams())));
    } else if (key instanceof EdECPrivateKey ed) {
      template.set(CKA_EC_PARAMS, Kind.ED25519);
      template.set(CKA_VALUE, ed.getBytes().orElseThrow(() -> hsm.logged(new InvalidKeyException(UNREADABLE))));
    } else if (key instanceof EdECPublicKey) {
      template.set(CKA_EC_PARAMS, Kind.ED25519);
      template.set(CKA_EC_POINT, key.getEncoded());
    } else {
      byte[] value = key.getEncoded();
      if (value == null) throw hsm.logged(new InvalidKeyException(UNREADABLE));
      template.set(CKA_VALUE, value);
    }
  }

  /** Creates the object from a template that contains the key's value. */
  static HsmKey create(Hsm hsm, Kind kind, Template template, String algorithm) throws InvalidKeyException {
    // The HSMs take the length from the value.
    template.remove(CKA_VALUE_LEN);
    template.remove(CKA_MODULUS_BITS);
    try {
      return Keys.of(hsm, hsm.call(session -> session.createObject(template)), kind, algorithm);
    } catch (HsmException cause) {
      throw Failures.checked(cause, "The HSMs refuse the key", InvalidKeyException::new);
    }
  }

  static HsmKey of(Hsm hsm, Key key, String label) throws InvalidKeyException {
    if (key instanceof HsmKey own && own.hsm == hsm) return own;
    Kind kind = kindOf(hsm, key);
    Template template = kind.defaults();
    if (label != null) template.set(CKA_LABEL, label);
    addValue(hsm, template, key);
    return create(hsm, kind, template, key.getAlgorithm());
  }
}
