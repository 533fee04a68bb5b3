package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import hsmlab.client.Hsm;
import hsmlab.client.Template;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactorySpi;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.List;

/** KeyFactory for RSA, EC and Ed25519: imports keys into the HSMs. */
final class PairKeyFactory extends KeyFactorySpi {
  private final Hsm hsm;
  private final String algorithm;
  private final Kind publicKind;
  private final Kind privateKind;

  PairKeyFactory(Hsm hsm, String algorithm, Kind publicKind, Kind privateKind) {
    this.hsm = hsm;
    this.algorithm = algorithm;
    this.publicKind = publicKind;
    this.privateKind = privateKind;
  }

  private interface Maker {
    Key make() throws GeneralSecurityException;
  }

  private Key made(Maker maker) throws InvalidKeySpecException {
    try {
      return maker.make();
    } catch (InvalidKeySpecException cause) {
      throw hsm.logged(cause);
    } catch (IllegalArgumentException cause) {
      throw hsm.logged(new InvalidKeySpecException(cause.getMessage(), cause));
    } catch (GeneralSecurityException cause) {
      throw new InvalidKeySpecException(cause.getMessage(), cause);
    }
  }

  /** VALUE and EC_POINT may contain a complete key, possibly encoded. Returns `null` if they do not. */
  private Key wholeKey(Kind kind, KeyAttributesMap map) {
    boolean isPrivate = kind == privateKind;
    Object value = map.get(isPrivate ? KeyAttribute.VALUE : KeyAttribute.EC_POINT);
    if (value instanceof Key key) return key;
    return value instanceof byte[] encoded ? Software.decode(algorithm, isPrivate, encoded) : null;
  }

  private void require(Key key, Kind... kinds) throws InvalidKeyException {
    if (!List.of(kinds).contains(Import.kindOf(hsm, key))) {
      throw hsm.logged(new InvalidKeyException("This takes a key " + List.of(kinds) + ", not " + Import.kindOf(hsm, key)));
    }
  }

  private Key ofAttributes(Kind kind, KeyAttributesMap map) throws InvalidKeyException {
    Template template = Attributes.ofNew(kind, map);
    if (publicKind == Kind.ED25519_PUBLIC) template.set(CKA_EC_PARAMS, Kind.ED25519);
    Key whole = wholeKey(kind, map);
    if (whole != null) {
      require(whole, kind);
      template.remove(CKA_VALUE);
      Import.addValue(hsm, template, whole);
    }
    return Import.create(hsm, kind, template, algorithm);
  }

  @Override
  protected PublicKey engineGeneratePublic(KeySpec spec) throws InvalidKeySpecException {
    if (spec instanceof KeyAttributesMap map) return (PublicKey) made(() -> ofAttributes(publicKind, map));
    return (PublicKey) made(() -> engineTranslateKey(Software.keyFactory(algorithm).generatePublic(spec)));
  }

  @Override
  protected PrivateKey engineGeneratePrivate(KeySpec spec) throws InvalidKeySpecException {
    if (spec instanceof KeyAttributesMap map) return (PrivateKey) made(() -> ofAttributes(privateKind, map));
    return (PrivateKey) made(() -> engineTranslateKey(Software.keyFactory(algorithm).generatePrivate(spec)));
  }

  @Override
  protected <T extends KeySpec> T engineGetKeySpec(Key key, Class<T> type) throws InvalidKeySpecException {
    if (key instanceof PrivateKey && key.getEncoded() == null) throw hsm.logged(new InvalidKeySpecException(Extraction.STAYS));
    try {
      // Java's own provider takes the key by its encoded form.
      return Software.keyFactory(algorithm).getKeySpec(Software.keyFactory(algorithm).translateKey(key), type);
    } catch (GeneralSecurityException cause) {
      throw new InvalidKeySpecException(cause.getMessage(), cause);
    }
  }

  @Override
  protected Key engineTranslateKey(Key key) throws InvalidKeyException {
    require(key, publicKind, privateKind);
    return Import.of(hsm, key, null);
  }
}
