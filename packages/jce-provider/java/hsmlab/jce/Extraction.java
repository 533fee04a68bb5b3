package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.HsmException;
import hsmlab.client.Mechanism;
import hsmlab.client.Session.Sealed;
import hsmlab.client.Template;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Extracts keys from the HSMs if the settings allow it (`configure-jce --enable-clear-key-extraction-in-software`) and the key is
 * extractable. The HSMs wrap the key with an AES key that this program has generated.
 */
final class Extraction {
  static final String STAYS =
      "The key stays in the HSMs. Its value needs: configure-jce --enable-clear-key-extraction-in-software,"
          + " and a key with EXTRACTABLE and without WRAP_WITH_TRUSTED.";
  private static final String OPTION = "enable_clear_key_extraction_in_software";
  private static final String ENCODED_IS_NULL = "getEncoded() is null. " + STAYS;
  private static final int KEY_SIZE = 32;
  private static final int IV_SIZE = 12;
  private static final int TAG_BITS = 128;

  private Extraction() {}

  static boolean isAllowed(HsmKey key) {
    return key.hsm.has(OPTION) && key.has(CKA_EXTRACTABLE) && !key.has(CKA_WRAP_WITH_TRUSTED);
  }

  /** The value of a secret key, or a private key in PKCS#8. Returns `null` if the key cannot be extracted. */
  static byte[] valueOf(HsmKey key) {
    if (isAllowed(key)) return extract(key);
    key.hsm.log().hint(ENCODED_IS_NULL);
    return null;
  }

  /** Like `valueOf`, but ignores the settings. */
  static byte[] extract(HsmKey key) {
    byte[] secret = new byte[KEY_SIZE];
    try {
      SecureRandom.getInstance("DRBG", "SUN").nextBytes(secret);
      Sealed sealed = key.hsm.call(session -> {
        Template template = Kind.AES.defaults().set(CKA_VALUE, secret);
        long wrapping = session.createObject(template);
        try {
          return session.wrapKey(Mechanism.gcm(CKM_AES_GCM, new byte[IV_SIZE], new byte[0], TAG_BITS), wrapping, key.handle);
        } finally {
          session.destroyObject(wrapping);
        }
      });
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
      cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, sealed.iv()));
      return cipher.doFinal(sealed.bytes());
    } catch (HsmException cause) {
      throw Failures.of(cause);
    } catch (GeneralSecurityException cause) {
      throw new java.security.ProviderException(cause);
    }
  }
}
