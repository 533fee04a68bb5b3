package hsmlab.jce;

import java.math.BigInteger;
import java.util.Arrays;

/** Big integers in PKCS#11's format: unsigned and big-endian. */
final class Numbers {
  private Numbers() {}

  /** Without leading zeros. */
  static byte[] unsigned(BigInteger number) {
    byte[] bytes = number.toByteArray();
    return bytes.length > 1 && bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes;
  }

  /** With leading zeros up to `length` bytes. */
  static byte[] padded(BigInteger number, int length) {
    byte[] bytes = unsigned(number);
    byte[] all = new byte[length];
    System.arraycopy(bytes, 0, all, length - bytes.length, bytes.length);
    return all;
  }

  static BigInteger of(byte[] bytes) {
    return new BigInteger(1, bytes);
  }
}
