package hsmlab.client;

import static hsmlab.client.Pkcs11.*;

/** A hash function: its name in Java, and its numbers in PKCS#11. */
public enum Hash {
  SHA1("SHA-1", CKM_SHA_1, CKG_MGF1_SHA1, 20),
  SHA224("SHA-224", CKM_SHA224, CKG_MGF1_SHA224, 28),
  SHA256("SHA-256", CKM_SHA256, CKG_MGF1_SHA256, 32),
  SHA384("SHA-384", CKM_SHA384, CKG_MGF1_SHA384, 48),
  SHA512("SHA-512", CKM_SHA512, CKG_MGF1_SHA512, 64);

  public final String javaName;
  public final long mechanism;
  /** The PKCS#11 constant for MGF1 with this hash. */
  public final long mgf;
  /** The digest size in bytes. */
  public final int size;

  Hash(String javaName, long mechanism, long mgf, int size) {
    this.javaName = javaName;
    this.mechanism = mechanism;
    this.mgf = mgf;
    this.size = size;
  }

  /** Returns `null` if the HSMs do not support the hash. */
  public static Hash named(String javaName) {
    String plain = javaName.replace("-", "");
    for (Hash hash : values()) if (hash.name().equalsIgnoreCase(plain)) return hash;
    return null;
  }
}
