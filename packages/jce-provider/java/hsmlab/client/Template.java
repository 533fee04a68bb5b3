package hsmlab.client;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;

/** An object's attributes by type, each in its PKCS#11 memory representation. */
public final class Template extends LinkedHashMap<Long, byte[]> {
  private static final long serialVersionUID = 1;

  public Template set(long type, boolean value) {
    return set(type, new byte[] {(byte) (value ? 1 : 0)});
  }

  /** Sets a CK_ULONG, which is little-endian on every processor that hsmlab runs on. */
  public Template set(long type, long value) {
    return set(type, ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(value).array());
  }

  public Template set(long type, String value) {
    return set(type, value.getBytes(StandardCharsets.UTF_8));
  }

  public Template set(long type, byte[] value) {
    put(type, value);
    return this;
  }

  /** Decodes an attribute value as a CK_ULONG. Returns -1 if it is not one. */
  public static long number(byte[] value) {
    return value.length == Long.BYTES ? ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong() : -1;
  }
}
