package hsmlab.client;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The values of a response, read in order. */
public final class Answer {
  private static final int NULL_LENGTH = -1;

  private final ByteBuffer bytes;

  Answer(byte[] body) {
    bytes = ByteBuffer.wrap(body);
  }

  /** Parses the values after the call number. Throws if hsmlab responded with an error. */
  static Answer of(byte[] body) {
    Answer answer = new Answer(body);
    try {
      if (answer.u32() != 0) return answer;
      long code = answer.u64();
      throw new HsmException(code, answer.textIfAny(), answer.textIfAny(), answer.textIfAny(), answer.textIfAny());
    } catch (BufferUnderflowException cause) {
      throw new HsmException(Code.DEVICE_ERROR, "the answer of hsmlab is incomplete");
    }
  }

  public int u8() {
    return bytes.get() & 0xff;
  }

  public int u32() {
    return bytes.getInt();
  }

  public long u64() {
    return bytes.getLong();
  }

  /** `null` for a null string. */
  public byte[] string() {
    int length = u32();
    if (length == NULL_LENGTH) return null;
    if (length < 0 || length > bytes.remaining()) throw new BufferUnderflowException();
    byte[] value = new byte[length];
    bytes.get(value);
    return value;
  }

  String text() {
    byte[] value = string();
    return value == null ? "" : new String(value, StandardCharsets.UTF_8);
  }

  private String textIfAny() {
    return bytes.hasRemaining() ? text() : "";
  }

  /** Reads output bytes. The buffer size in the request was large enough for them. */
  public byte[] output() {
    if (u8() == 0) throw new HsmException(Code.BUFFER_TOO_SMALL, "The output is too long. This is a defect in hsmlab.");
    byte[] value = string();
    return value == null ? new byte[0] : value;
  }

  /** A list of numbers. */
  public long[] list() {
    boolean present = u8() != 0;
    long[] values = new long[present ? u32() : 0];
    for (int i = 0; i < values.length; i++) values[i] = u64();
    return values;
  }
}
