package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import hsmlab.client.Hsm;
import hsmlab.client.Mechanism;
import hsmlab.client.Template;
import java.security.InvalidAlgorithmParameterException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.KeyGeneratorSpi;
import javax.crypto.SecretKey;

/** KeyGenerator for AES, DESede and generic secrets. The HSMs generate the keys. */
final class SecretKeyGenerator extends KeyGeneratorSpi {
  private final Hsm hsm;
  private final Kind kind;
  private final String algorithm;
  private final int defaultBits;
  private Template template;

  SecretKeyGenerator(Hsm hsm, Kind kind, String algorithm, int defaultBits) {
    this.hsm = hsm;
    this.kind = kind;
    this.algorithm = algorithm;
    this.defaultBits = defaultBits;
    engineInit(defaultBits, null);
  }

  private Template withSize(Template made, int bits) {
    return kind == Kind.DESEDE ? made : made.set(CKA_VALUE_LEN, bits / 8L);
  }

  @Override
  protected void engineInit(SecureRandom random) {
    engineInit(defaultBits, random);
  }

  @Override
  protected void engineInit(int bits, SecureRandom random) {
    template = withSize(kind.defaults(), bits);
  }

  @Override
  protected void engineInit(AlgorithmParameterSpec given, SecureRandom random) throws InvalidAlgorithmParameterException {
    if (!(given instanceof KeyAttributesMap map)) {
      throw hsm.logged(new InvalidAlgorithmParameterException("The keys of the HSMs take a KeyAttributesMap"));
    }
    template = Attributes.ofNew(kind, map);
    if (!template.containsKey(CKA_VALUE_LEN)) withSize(template, defaultBits);
  }

  private static long mechanismOf(Kind kind) {
    return switch (kind) {
      case AES -> CKM_AES_KEY_GEN;
      case DESEDE -> CKM_DES3_KEY_GEN;
      default -> CKM_GENERIC_SECRET_KEY_GEN;
    };
  }

  @Override
  protected SecretKey engineGenerateKey() {
    long handle = Failures.guarded(hsm, session -> session.generateKey(Mechanism.plain(mechanismOf(kind)), template));
    return new Keys.Secret(hsm, handle, kind, algorithm);
  }
}
