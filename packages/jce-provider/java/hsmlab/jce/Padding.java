package hsmlab.jce;

import java.util.Arrays;
import javax.crypto.BadPaddingException;

/** The padding of PKCS#5 for mechanisms that have none. */
final class Padding {
  private Padding() {}

  static byte[] add(byte[] data, int blockSize) {
    int count = blockSize - data.length % blockSize;
    byte[] padded = Arrays.copyOf(data, data.length + count);
    Arrays.fill(padded, data.length, padded.length, (byte) count);
    return padded;
  }

  static byte[] remove(byte[] padded, int blockSize) throws BadPaddingException {
    int count = padded.length == 0 ? 0 : padded[padded.length - 1];
    boolean isGood = count >= 1 && count <= blockSize && count <= padded.length;
    for (int i = 1; isGood && i <= count; i++) isGood = padded[padded.length - i] == count;
    if (!isGood) throw new BadPaddingException("The decrypted data has no padding. Is it whole, and are key and IV the right ones?");
    return Arrays.copyOf(padded, padded.length - count);
  }
}
