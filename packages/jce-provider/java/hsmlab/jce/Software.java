package hsmlab.jce;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;

/** Java's own providers. They are selected by name, because a program may have listed the HSM provider first. */
final class Software {
  private Software() {}

  static KeyFactory keyFactory(String algorithm) throws GeneralSecurityException {
    return KeyFactory.getInstance(algorithm, algorithm.equals("RSA") ? "SunRsaSign" : "SunEC");
  }

  /** @param encoded in PKCS#8 */
  static PrivateKey privateKey(String algorithm, byte[] encoded) {
    try {
      return keyFactory(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } catch (GeneralSecurityException cause) {
      throw new java.security.ProviderException(cause);
    }
  }

  /** @param encoded in X.509 */
  static PublicKey publicKey(String algorithm, byte[] encoded) {
    try {
      return keyFactory(algorithm).generatePublic(new X509EncodedKeySpec(encoded));
    } catch (GeneralSecurityException cause) {
      throw new java.security.ProviderException(cause);
    }
  }

  /** Reads the X.509 form of a public key, or the PKCS#8 form of a private one. `null`: the bytes are not such a key. */
  static Key decode(String algorithm, boolean isPrivate, byte[] encoded) {
    try {
      KeyFactory factory = keyFactory(algorithm);
      if (isPrivate) return factory.generatePrivate(new PKCS8EncodedKeySpec(encoded));
      return factory.generatePublic(new X509EncodedKeySpec(encoded));
    } catch (GeneralSecurityException other) {
      return null;
    }
  }

  static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm, "SUN");
    } catch (GeneralSecurityException impossible) {
      throw new java.security.ProviderException(impossible);
    }
  }
}
