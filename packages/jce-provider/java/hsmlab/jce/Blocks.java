package hsmlab.jce;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import javax.crypto.BadPaddingException;
import javax.crypto.IllegalBlockSizeException;

/**
 * The state of a partly processed message in ECB, CBC or CTR mode. Each call to the HSMs is a complete operation, so a message holds no
 * session and survives the loss of an HSM.
 *
 * @param iv for the next block; `null` in ECB mode
 * @param rest bytes that have not been sent to the HSMs yet
 */
record Blocks(CipherScheme scheme, boolean isSealing, Call call, byte[] iv, byte[] rest) {
  /** Encrypts or decrypts in the HSMs. */
  interface Call {
    byte[] run(byte[] iv, byte[] part);
  }

  /** The output of a step, and the state after it. */
  record Step(byte[] output, Blocks next) {}

  /** One call accepts about 16 KB. This value is a multiple of all block sizes. */
  static final int PART = 16_000;

  /** The output size of `update` for `length` more input bytes. The last block is held back while it may be padding. */
  int updateSize(int length) {
    int known = rest.length + length - (scheme.pads() && !isSealing ? 1 : 0);
    return Math.max(0, known - known % scheme.blockSize());
  }

  /** The maximum output size of `finish` for `length` more input bytes. */
  int finalSize(int length) {
    int all = rest.length + length;
    return scheme.pads() && isSealing ? all - all % scheme.blockSize() + scheme.blockSize() : all;
  }

  private byte[] with(byte[] more) {
    byte[] all = Arrays.copyOf(rest, rest.length + more.length);
    System.arraycopy(more, 0, all, rest.length, more.length);
    return all;
  }

  private byte[] nextIv(byte[] before, byte[] input, byte[] output) {
    int size = scheme.blockSize();
    if (scheme.mode() == CipherScheme.Mode.ECB) return null;
    if (scheme.mode() == CipherScheme.Mode.IV) return Arrays.copyOfRange(isSealing ? output : input, input.length - size, input.length);
    BigInteger counter = Numbers.of(before).add(BigInteger.valueOf(input.length / size));
    return Numbers.padded(counter.clearBit(8 * size), size);
  }

  /** Sends the first `length` bytes. */
  private Step send(byte[] all, int length) {
    ByteArrayOutputStream output = new ByteArrayOutputStream(length);
    byte[] next = iv;
    for (int from = 0; from < length; from += PART) {
      byte[] part = Arrays.copyOfRange(all, from, Math.min(from + PART, length));
      byte[] made = call.run(next, part);
      output.writeBytes(made);
      next = nextIv(next, part, made);
    }
    return new Step(output.toByteArray(), new Blocks(scheme, isSealing, call, next, Arrays.copyOfRange(all, length, all.length)));
  }

  Step update(byte[] more) {
    return send(with(more), updateSize(more.length));
  }

  byte[] finish(byte[] more) throws IllegalBlockSizeException, BadPaddingException {
    int size = scheme.blockSize();
    byte[] all = scheme.pads() && isSealing ? Padding.add(with(more), size) : with(more);
    if (all.length % size != 0 && scheme.mode() != CipherScheme.Mode.CTR) {
      throw new IllegalBlockSizeException("The length of the data is not a multiple of " + size + " bytes. Pad it, or use PKCS5Padding.");
    }
    byte[] output = send(all, all.length).output();
    return scheme.pads() && !isSealing ? Padding.remove(output, size) : output;
  }
}
