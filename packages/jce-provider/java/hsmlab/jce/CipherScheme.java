package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyType;

import hsmlab.client.Hash;

/**
 * The PKCS#11 equivalent of a Java cipher transformation.
 *
 * @param blockSize in bytes; 0 for RSA
 * @param pads whether the provider adds PKCS#5 padding itself
 * @param hash the hash for OAEP padding
 */
record CipherScheme(Mode mode, long mechanism, int blockSize, boolean pads, Hash hash) {
  /** Determines which parameters the mechanism needs besides the key. */
  enum Mode { PLAIN, ECB, IV, CTR, GCM, OAEP, RSA_AES_WRAP }

  static final int AES_BLOCK = 16;
  static final int DES_BLOCK = 8;

  static CipherScheme of(int blockSize, Mode mode, long mechanism) {
    return new CipherScheme(mode, mechanism, blockSize, false, null);
  }

  static CipherScheme padded(int blockSize, Mode mode, long mechanism) {
    return new CipherScheme(mode, mechanism, blockSize, true, null);
  }

  static CipherScheme rsa(Mode mode, long mechanism, Hash hash) {
    return new CipherScheme(mode, mechanism, 0, false, hash);
  }

  /** Whether the data can go to the HSMs block by block. */
  boolean hasBlocks() {
    return mode == Mode.ECB || mode == Mode.IV || mode == Mode.CTR;
  }

  KeyType keyType() {
    return isRsa() ? KeyType.RSA : blockSize == DES_BLOCK ? KeyType.DESEDE : KeyType.AES;
  }

  boolean isRsa() {
    return blockSize == 0;
  }
}
