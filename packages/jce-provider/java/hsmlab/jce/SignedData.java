package hsmlab.jce;

import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Mechanism;
import hsmlab.client.Session;
import java.io.ByteArrayOutputStream;

/** The message to sign or verify. A short message is sent in one call. A long one is sent in parts and holds a session until it ends. */
final class SignedData {
  private static final int PART = 256 * 1024;

  private final Hsm hsm;
  private final ByteArrayOutputStream data = new ByteArrayOutputStream();
  private Mechanism mechanism;
  private long key;
  private boolean isVerified;
  private boolean hasParts;
  private Session session;

  SignedData(Hsm hsm) {
    this.hsm = hsm;
  }

  /** @param hasParts whether the mechanism takes the data in parts */
  void begin(Mechanism mechanism, long key, boolean isVerified, boolean hasParts) {
    abandon();
    this.mechanism = mechanism;
    this.key = key;
    this.isVerified = isVerified;
    this.hasParts = hasParts;
  }

  /** Ends an operation that the program has abandoned. */
  void abandon() {
    data.reset();
    if (session == null) return;
    try {
      session.cancel(isVerified);
    } catch (HsmException ended) {
      // An earlier failure has ended the operation already.
    } finally {
      hsm.giveBack(session);
      session = null;
    }
  }

  void add(byte[] bytes, int from, int length) {
    data.write(bytes, from, length);
    if (hasParts && data.size() >= PART) send();
  }

  private byte[] take() {
    byte[] all = data.toByteArray();
    data.reset();
    return all;
  }

  private void send() {
    if (session == null) {
      session = hsm.take();
      if (isVerified) session.verifyInit(mechanism, key);
      else session.signInit(mechanism, key);
    }
    if (isVerified) session.verifyUpdate(take());
    else session.signUpdate(take());
  }

  private byte[] end(byte[] signature) {
    Session ending = session;
    session = null;
    try {
      if (!isVerified) return ending.signFinal();
      ending.verifyFinal(signature);
      return signature;
    } finally {
      hsm.giveBack(ending);
    }
  }

  byte[] sign() {
    if (session == null) return hsm.call(open -> open.sign(mechanism, key, take()));
    send();
    return end(new byte[0]);
  }

  /** @throws HsmException with `Code.SIGNATURE_INVALID` if the signature is invalid */
  void verify(byte[] signature) {
    if (session != null) {
      send();
      end(signature);
      return;
    }
    hsm.call(
        open -> {
          open.verify(mechanism, key, take(), signature);
          return null;
        });
  }
}
