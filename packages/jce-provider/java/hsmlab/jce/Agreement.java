package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.spec.EcdhWithX963KdfParamSpec;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Mechanism;
import hsmlab.client.Template;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.interfaces.ECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;

/** ECDH in the HSMs. The agreed secret becomes a key there. */
final class Agreement extends KeyAgreementSpi {
  private static final int AES_BYTES = 32;

  private final Hsm hsm;
  private final long kdf;
  private Keys.EcPrivate key;
  private KeyAttributesMap attributes;
  private byte[] sharedInfo;
  private ECPublicKey other;

  /** @param kdf CKD_NULL for the raw secret, which `configure-jce --enable-ecdh-without-kdf` allows */
  Agreement(Hsm hsm, long kdf) {
    this.hsm = hsm;
    this.kdf = kdf;
  }

  @Override
  protected void engineInit(Key given, SecureRandom random) throws InvalidKeyException {
    if (!(given instanceof Keys.EcPrivate own) || own.hsm != hsm) {
      throw hsm.logged(
          new InvalidKeyException("The key is not a private EC key of these HSMs. Make it there, or import it with a KeyFactory."));
    }
    key = own;
    other = null;
    attributes = new KeyAttributesMap();
    sharedInfo = new byte[0];
  }

  @Override
  protected void engineInit(Key given, AlgorithmParameterSpec spec, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    engineInit(given, random);
    if (spec instanceof KeyAttributesMap map) {
      attributes = map;
    } else if (spec instanceof EcdhWithX963KdfParamSpec kdfSpec) {
      attributes = kdfSpec.getKeyAttributesMap();
      sharedInfo = kdfSpec.getSharedInfo();
    } else if (spec != null) {
      throw hsm.logged(new InvalidAlgorithmParameterException("The key agreement takes a KeyAttributesMap or an EcdhWithX963KdfParamSpec"));
    }
  }

  @Override
  protected Key engineDoPhase(Key given, boolean isLast) throws InvalidKeyException {
    if (key == null) throw hsm.logged(new IllegalStateException("Call init first"));
    if (!isLast || !(given instanceof ECPublicKey point)) {
      throw hsm.logged(new InvalidKeyException("ECDH has one phase: call doPhase(ECPublicKey, true)"));
    }
    other = point;
    return null;
  }

  private HsmKey derive(Kind kind, String algorithm, int size) {
    if (other == null) throw hsm.logged(new IllegalStateException("Call doPhase first"));
    Template template = Attributes.ofNew(kind, attributes);
    if (!template.containsKey(CKA_VALUE_LEN)) template.set(CKA_VALUE_LEN, (long) size);
    byte[] point = Curves.encode(other.getW(), other.getParams());
    Mechanism mechanism = Mechanism.ecdh(CKM_ECDH1_DERIVE, kdf, sharedInfo, point);
    try {
      return Derivation.derive(key, mechanism, kind, template, algorithm);
    } catch (HsmException cause) {
      throw Failures.of(cause);
    }
  }

  @Override
  protected SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException, InvalidKeyException {
    return (SecretKey) derive(Algorithms.kindOf(hsm, algorithm, Cipher.SECRET_KEY), algorithm, AES_BYTES);
  }

  /** Returns the raw secret, an element of the curve's field. */
  @Override
  protected byte[] engineGenerateSecret() {
    if (kdf != CKD_NULL) {
      throw hsm.logged(new UnsupportedOperationException("The secret stays in the HSMs. Name the algorithm of its key."));
    }
    HsmKey secret = derive(Kind.GENERIC_SECRET, "GenericSecret", Curves.fieldSize(key.getParams()));
    try {
      return Extraction.extract(secret);
    } finally {
      secret.destroy();
    }
  }

  @Override
  protected int engineGenerateSecret(byte[] output, int from) throws ShortBufferException {
    byte[] secret = engineGenerateSecret();
    if (output.length - from < secret.length) {
      throw hsm.logged(new ShortBufferException("The secret needs a buffer of " + secret.length + " bytes"));
    }
    System.arraycopy(secret, 0, output, from, secret.length);
    return secret.length;
  }
}
