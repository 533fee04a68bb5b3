package hsmlab.client;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A PKCS#11 mechanism with its parameter in hsmlab's wire format: one byte for the parameter's form, then its fields. */
public record Mechanism(long type, byte[] parameter) {
  private static final byte COUNTER_FIELD = 0;
  private static final byte BYTES_FIELD = 2;
  private static final byte BIG_ENDIAN = 0;
  /** The size of the counter field: kind, width and byte order. */
  private static final int COUNTER_SIZE = 1 + Long.BYTES + 1;

  private enum Form { NONE, IV, PSS, OAEP, CTR, GCM, RSA_AES_WRAP, ECDH, EDDSA, COUNTER_KDF }

  private static Mechanism of(long type, Form form, byte[]... fields) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(form.ordinal());
    for (byte[] field : fields) bytes.writeBytes(field);
    return new Mechanism(type, bytes.toByteArray());
  }

  private static byte[] numbers(long... values) {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * values.length);
    for (long value : values) bytes.putLong(value);
    return bytes.array();
  }

  private static byte[] string(byte[] value) {
    return ByteBuffer.allocate(Integer.BYTES + value.length).putInt(value.length).put(value).array();
  }

  public static Mechanism plain(long type) {
    return of(type, Form.NONE);
  }

  public static Mechanism iv(long type, byte[] iv) {
    return of(type, Form.IV, string(iv));
  }

  /** @param saltLength in bytes */
  public static Mechanism pss(long type, Hash hash, Hash mgf, int saltLength) {
    return of(type, Form.PSS, numbers(hash.mechanism, mgf.mgf, saltLength));
  }

  private static byte[] oaep(Hash hash, Hash mgf, byte[] label) {
    byte[] fields = numbers(hash.mechanism, mgf.mgf, Pkcs11.CKZ_DATA_SPECIFIED);
    byte[] source = string(label);
    byte[] all = Arrays.copyOf(fields, fields.length + source.length);
    System.arraycopy(source, 0, all, fields.length, source.length);
    return all;
  }

  public static Mechanism oaep(long type, Hash hash, Hash mgf, byte[] label) {
    return of(type, Form.OAEP, oaep(hash, mgf, label));
  }

  /** Wraps under a new AES key, and that key under the RSA key. */
  public static Mechanism rsaAesWrap(long type, int aesKeyBits, Hash hash, Hash mgf, byte[] label) {
    return of(type, Form.RSA_AES_WRAP, numbers(aesKeyBits), oaep(hash, mgf, label));
  }

  /** @param counterBits the length of the counter at the end of the block */
  public static Mechanism ctr(long type, int counterBits, byte[] block) {
    return of(type, Form.CTR, numbers(counterBits), string(block));
  }

  /** An IV of twelve zero bytes requests an HSM-generated IV. */
  public static Mechanism gcm(long type, byte[] iv, byte[] aad, int tagBits) {
    return of(type, Form.GCM, string(iv), numbers(iv.length * 8L), string(aad), numbers(tagBits));
  }

  public static Mechanism ecdh(long type, long kdf, byte[] sharedInfo, byte[] publicPoint) {
    return of(type, Form.ECDH, numbers(kdf), string(sharedInfo), string(publicPoint));
  }

  public static Mechanism eddsa(long type, boolean prehash) {
    return of(type, Form.EDDSA, new byte[] {(byte) (prehash ? 1 : 0)}, string(new byte[0]));
  }

  /** The counter KDF of SP 800-108: `prefix`, a big-endian counter of `counterBits`, `suffix`. Empty parts are left out. */
  public static Mechanism counterKdf(long type, long prf, byte[] prefix, int counterBits, byte[] suffix) {
    byte[] counter = ByteBuffer.allocate(COUNTER_SIZE).put(COUNTER_FIELD).putLong(counterBits).put(BIG_ENDIAN).array();
    byte[] before = bytesField(prefix);
    byte[] after = bytesField(suffix);
    int count = 1 + Integer.signum(before.length) + Integer.signum(after.length);
    byte[] counted = ByteBuffer.allocate(Integer.BYTES).putInt(count).array();
    return of(type, Form.COUNTER_KDF, numbers(prf), counted, before, counter, after);
  }

  private static byte[] bytesField(byte[] value) {
    if (value.length == 0) return value;
    return ByteBuffer.allocate(1 + Integer.BYTES + value.length).put(BYTES_FIELD).putInt(value.length).put(value).array();
  }
}
