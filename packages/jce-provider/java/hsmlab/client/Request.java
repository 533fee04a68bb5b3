package hsmlab.client;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The body of one call: its number and its values, in the order in which hsmlab reads them. */
public final class Request {
  /** Added to the number of a call when the Init call of its operation comes first in the same body. */
  private static final int JOINED = 1000;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final DataOutputStream out = new DataOutputStream(bytes);
  final Call call;
  /** The options that are sent in the frame with the call. */
  String options = "";

  public Request(Call call) {
    this.call = call;
    u32(call.number);
  }

  /** Combines `init` and `step` in one round trip. The values of both follow, and the response belongs to `step`. */
  public static Request joined(Call step) {
    Request request = new Request(step);
    request.bytes.reset();
    return request.u32(JOINED + step.number);
  }

  /** Sets the program name under which hsmlab counts key usage. */
  Request fromProgram(String name, boolean isResumed) {
    options = (isResumed ? "resumed program " : "program ") + name;
    return this;
  }

  /** Marks the call as the continuation of a message, so that hsmlab does not count another use of the key. */
  Request asLaterPart(boolean isLaterPart) {
    if (isLaterPart) options = "later part";
    return this;
  }

  private interface Write {
    void run() throws IOException;
  }

  /** Writing into memory does not fail. */
  private Request put(Write write) {
    try {
      write.run();
      return this;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public Request u8(int value) {
    return put(() -> out.writeByte(value));
  }

  public Request u32(int value) {
    return put(() -> out.writeInt(value));
  }

  public Request u64(long value) {
    return put(() -> out.writeLong(value));
  }

  public Request string(byte[] value) {
    return put(
        () -> {
          out.writeInt(value.length);
          out.write(value);
        });
  }

  /** Writes input bytes after a presence flag. The protocol allows absent input, but this client always sends it. */
  public Request data(byte[] value) {
    return u8(1).string(value);
  }

  public Request mechanism(Mechanism mechanism) {
    return put(
        () -> {
          out.writeInt((int) mechanism.type());
          out.write(mechanism.parameter());
        });
  }

  public Request template(Template template) {
    u32(template.size());
    template.forEach((type, value) -> u32((int) (long) type).u8(1).u32(value.length).string(value));
    return this;
  }

  byte[] body() {
    return bytes.toByteArray();
  }
}
