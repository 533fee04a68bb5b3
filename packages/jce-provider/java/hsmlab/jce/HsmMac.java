package hsmlab.jce;

import hsmlab.client.Hsm;
import hsmlab.client.Mechanism;
import java.io.ByteArrayOutputStream;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.Mac;
import javax.crypto.MacSpi;

/** HMAC and CMAC in the HSMs. */
final class HsmMac extends MacSpi {
  private final Hsm hsm;
  private final long mechanism;
  private final int size;
  private final ByteArrayOutputStream data = new ByteArrayOutputStream();
  private final String algorithm;
  private HsmKey key;
  /** The fallback for keys outside the HSMs, which are common in servers that list this provider first. */
  private Mac software;

  /** @param size of the result in bytes */
  HsmMac(Hsm hsm, String algorithm, long mechanism, int size) {
    this.hsm = hsm;
    this.algorithm = algorithm;
    this.mechanism = mechanism;
    this.size = size;
  }

  @Override
  protected int engineGetMacLength() {
    return size;
  }

  @Override
  protected void engineInit(Key given, AlgorithmParameterSpec spec) throws InvalidKeyException, InvalidAlgorithmParameterException {
    if (spec != null) throw hsm.logged(new InvalidAlgorithmParameterException("This Mac takes no parameters"));
    data.reset();
    software = null;
    if (given instanceof Keys.Secret own && own.hsm == hsm) key = own;
    else software = ofJava(given);
  }

  private Mac ofJava(Key given) throws InvalidKeyException {
    if (given instanceof HsmKey) throw hsm.logged(new InvalidKeyException("A Mac takes a secret key of this provider's HSMs"));
    try {
      Mac mac = Mac.getInstance(algorithm, "SunJCE");
      mac.init(given);
      return mac;
    } catch (NoSuchAlgorithmException | NoSuchProviderException cause) {
      throw hsm.logged(new InvalidKeyException("The key is not in these HSMs. Import it with a SecretKeyFactory.", cause));
    }
  }

  @Override
  protected void engineUpdate(byte value) {
    data.write(value);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int from, int length) {
    data.write(bytes, from, length);
  }

  @Override
  protected byte[] engineDoFinal() {
    byte[] all = data.toByteArray();
    data.reset();
    if (software != null) return software.doFinal(all);
    return Failures.guarded(hsm, session -> session.sign(Mechanism.plain(mechanism), key.handle, all));
  }

  @Override
  protected void engineReset() {
    data.reset();
  }
}
