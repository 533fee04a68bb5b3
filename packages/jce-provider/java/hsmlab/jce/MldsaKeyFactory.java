package hsmlab.jce;

import hsmlab.client.Hsm;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactorySpi;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.security.spec.X509EncodedKeySpec;

/** KeyFactory for ML-DSA. As in CloudHSM's provider, it exports public keys, and imports nothing. */
final class MldsaKeyFactory extends KeyFactorySpi {
  private static final String NO_IMPORT = "CloudHSM's provider does not import ML-DSA keys. Generate them with a KeyPairGenerator.";

  private final Hsm hsm;

  MldsaKeyFactory(Hsm hsm) {
    this.hsm = hsm;
  }

  @Override
  protected PublicKey engineGeneratePublic(KeySpec spec) throws InvalidKeySpecException {
    throw hsm.logged(new InvalidKeySpecException(NO_IMPORT));
  }

  @Override
  protected PrivateKey engineGeneratePrivate(KeySpec spec) throws InvalidKeySpecException {
    throw hsm.logged(new InvalidKeySpecException(NO_IMPORT));
  }

  @Override
  protected <T extends KeySpec> T engineGetKeySpec(Key key, Class<T> type) throws InvalidKeySpecException {
    if (key instanceof Keys.MldsaPublic && type.isAssignableFrom(X509EncodedKeySpec.class)) {
      return type.cast(new X509EncodedKeySpec(key.getEncoded()));
    }
    throw hsm.logged(new InvalidKeySpecException("This factory exports only ML-DSA public keys of the HSMs, as X509EncodedKeySpec"));
  }

  @Override
  protected Key engineTranslateKey(Key key) throws InvalidKeyException {
    if (key instanceof HsmKey own && own.hsm == hsm && own.kind.type == Kind.MLDSA_PUBLIC.type) return own;
    throw hsm.logged(new InvalidKeyException(NO_IMPORT));
  }
}
