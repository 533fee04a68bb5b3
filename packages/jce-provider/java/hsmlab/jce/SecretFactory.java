package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.AesCmacKdfFixedInputData;
import com.amazonaws.cloudhsm.jce.provider.AesCmacKdfParameterSpec;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Mechanism;
import hsmlab.client.Template;
import java.security.InvalidKeyException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.SecretKeySpec;

/** SecretKeyFactory: imports secret keys into the HSMs, and derives them there (SP 800-108). */
final class SecretFactory extends SecretKeyFactorySpi {
  private final Hsm hsm;
  private final Kind kind;
  private final String algorithm;

  SecretFactory(Hsm hsm, Kind kind, String algorithm) {
    this.hsm = hsm;
    this.kind = kind;
    this.algorithm = algorithm;
  }

  @Override
  protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
    try {
      if (spec instanceof KeyAttributesMap map) {
        return (SecretKey) Import.create(hsm, kind, Attributes.ofNew(kind, map), algorithm);
      }
      if (spec instanceof AesCmacKdfParameterSpec derivation) return derive(derivation);
      if (spec instanceof SecretKeySpec key) return engineTranslateKey(key);
    } catch (InvalidKeyException cause) {
      throw new InvalidKeySpecException(cause.getMessage(), cause);
    }
    throw hsm.logged(new InvalidKeySpecException("The HSMs take a KeyAttributesMap, a SecretKeySpec or an AesCmacKdfParameterSpec"));
  }

  private SecretKey derive(AesCmacKdfParameterSpec spec) throws InvalidKeyException {
    if (!(spec.getBaseKey() instanceof HsmKey base) || base.hsm != hsm) {
      throw hsm.logged(new InvalidKeyException("The base key is not in these HSMs. Import it with translateKey."));
    }
    AesCmacKdfFixedInputData data = spec.getInputData();
    Mechanism mechanism =
        Mechanism.counterKdf(CKM_SP800_108_COUNTER_KDF, CKM_AES_CMAC, data.getPrefix(), data.getCounterWidth(), data.getSuffix());
    Template template = Attributes.ofNew(kind, spec.getAttributes());
    try {
      return Derivation.derive(base, mechanism, kind, template, algorithm);
    } catch (HsmException cause) {
      throw Failures.checked(cause, "The HSMs refuse the derivation", InvalidKeyException::new);
    }
  }

  @Override
  protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type) throws InvalidKeySpecException {
    byte[] value = key.getEncoded();
    if (value == null) throw hsm.logged(new InvalidKeySpecException(Extraction.STAYS));
    if (!type.isAssignableFrom(SecretKeySpec.class)) throw hsm.logged(new InvalidKeySpecException("Ask for a SecretKeySpec"));
    return new SecretKeySpec(value, key.getAlgorithm());
  }

  @Override
  protected SecretKey engineTranslateKey(SecretKey key) throws InvalidKeyException {
    if (key instanceof HsmKey own && own.hsm == hsm) return key;
    byte[] value = key.getEncoded();
    if (value == null) throw hsm.logged(new InvalidKeyException(Import.UNREADABLE));
    return (SecretKey) Import.create(hsm, kind, kind.defaults().set(CKA_VALUE, value), algorithm);
  }
}
