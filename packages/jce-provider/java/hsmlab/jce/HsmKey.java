package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.Hsm;
import hsmlab.client.Template;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import javax.security.auth.Destroyable;

/** A key in the HSMs. Its secret part stays there. */
abstract class HsmKey implements Key, Destroyable {
  private static final long serialVersionUID = 1;

  final transient Hsm hsm;
  volatile transient long handle;
  final transient Kind kind;
  private final String algorithm;
  private volatile boolean destroyed;

  HsmKey(Hsm hsm, long handle, Kind kind, String algorithm) {
    this.hsm = hsm;
    this.handle = handle;
    this.kind = kind;
    this.algorithm = algorithm;
  }

  @Override
  public String getAlgorithm() {
    return algorithm;
  }

  /** Returns `null` if the key cannot be extracted, like `getEncoded`. */
  @Override
  public String getFormat() {
    if (!Extraction.isAllowed(this)) return null;
    return kind.objectClass == CKO_SECRET_KEY ? "RAW" : "PKCS#8";
  }

  @Override
  public byte[] getEncoded() {
    return Extraction.valueOf(this);
  }

  /** Returns `null` if the attribute is missing or sensitive. */
  final byte[] attribute(long type) {
    return Failures.guarded(hsm, session -> session.attribute(handle, type));
  }

  /** Whether an attribute is true. */
  final boolean has(long type) {
    byte[] value = attribute(type);
    return value != null && value[0] != 0;
  }

  final BigInteger number(long type) {
    byte[] value = attribute(type);
    return value == null ? null : Numbers.of(value);
  }

  /** Deletes the key from the HSMs. */
  @Override
  public final void destroy() {
    if (destroyed) return;
    Failures.guarded(
        hsm,
        session -> {
          session.destroyObject(handle);
          return null;
        });
    destroyed = true;
  }

  @Override
  public final boolean isDestroyed() {
    return destroyed;
  }

  private void writeObject(ObjectOutputStream ignored) throws NotSerializableException {
    throw hsm.logged(new NotSerializableException("A key stays in the HSMs. Keep its label, and find it with a KeyStore."));
  }

  @Override
  public final boolean equals(Object other) {
    return other instanceof HsmKey key && key.hsm == hsm && key.handle == handle;
  }

  @Override
  public final int hashCode() {
    return Long.hashCode(handle);
  }

  final String label() {
    byte[] label = attribute(CKA_LABEL);
    return label == null ? "" : new String(label, StandardCharsets.UTF_8);
  }

  /** Persists the key in the HSMs under this label. A session key is replaced with a new object. */
  final void keep(String label) {
    if (!has(CKA_TOKEN)) copyToToken(label);
    else if (!label.equals(label())) rename(label);
  }

  private void rename(String label) {
    Failures.guarded(
        hsm,
        session -> {
          session.setAttributes(handle, new Template().set(CKA_LABEL, label));
          return null;
        });
  }

  private void copyToToken(String label) {
    Template changes = new Template().set(CKA_TOKEN, true).set(CKA_LABEL, label);
    handle =
        Failures.guarded(
            hsm,
            session -> {
              long kept = session.copyObject(handle, changes);
              session.destroyObject(handle);
              return kept;
            });
  }
}
