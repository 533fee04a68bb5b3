package hsmlab.jce;

import hsmlab.client.Hsm;
import java.security.SecureRandomSpi;

/** Random bytes from the HSMs. */
final class HsmRandom extends SecureRandomSpi {
  private static final long serialVersionUID = 1;

  private final transient Hsm hsm;

  HsmRandom(Hsm hsm) {
    this.hsm = hsm;
  }

  /** Ignores the seed, because the HSMs have their own entropy source. */
  @Override
  protected void engineSetSeed(byte[] seed) {}

  @Override
  protected void engineNextBytes(byte[] bytes) {
    if (bytes.length == 0) return;
    byte[] made = Failures.guarded(hsm, session -> session.random(bytes.length));
    System.arraycopy(made, 0, bytes, 0, bytes.length);
  }

  @Override
  protected byte[] engineGenerateSeed(int length) {
    byte[] seed = new byte[length];
    engineNextBytes(seed);
    return seed;
  }
}
