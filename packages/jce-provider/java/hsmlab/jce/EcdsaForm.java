package hsmlab.jce;

import java.math.BigInteger;
import java.security.SignatureException;
import java.util.Arrays;

/** An ECDSA signature is two integers. PKCS#11 concatenates them, and Java encodes them as a DER sequence. */
final class EcdsaForm {
  private static final String NOT_DER = "The signature is not in DER. Java takes r and s in a sequence, not one after the other.";

  private EcdsaForm() {}

  static byte[] toDer(byte[] plain) {
    int half = plain.length / 2;
    byte[] r = Numbers.of(Arrays.copyOf(plain, half)).toByteArray();
    byte[] s = Numbers.of(Arrays.copyOfRange(plain, half, plain.length)).toByteArray();
    return Der.write(Der.SEQUENCE, Der.write(Der.INTEGER, r), Der.write(Der.INTEGER, s));
  }

  private static int read(byte[] der, int at, int tag) throws SignatureException {
    boolean isThere = at + 1 < der.length && der[at] == tag;
    if (isThere && der[at + 1] >= 0) return at + 2;
    if (isThere && der[at + 1] == (byte) 0x81 && at + 2 < der.length) return at + 3;
    throw new SignatureException(NOT_DER);
  }

  /** @param size the length of each number in bytes */
  static byte[] fromDer(byte[] der, int size) throws SignatureException {
    byte[] plain = new byte[2 * size];
    int at = read(der, 0, Der.SEQUENCE);
    for (int i = 0; i < 2; i++) {
      int from = read(der, at, Der.INTEGER);
      at = from + (der[from - 1] & 0xff);
      if (at > der.length || at == from) throw new SignatureException(NOT_DER);
      BigInteger number = Numbers.of(Arrays.copyOfRange(der, from, at));
      if (number.bitLength() > 8 * size) throw new SignatureException("The signature is too long for this key");
      System.arraycopy(Numbers.padded(number, size), 0, plain, i * size, size);
    }
    if (at != der.length) throw new SignatureException(NOT_DER);
    return plain;
  }
}
