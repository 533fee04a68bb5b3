package hsmlab.jce;

import hsmlab.client.Code;
import hsmlab.client.Hash;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.jce.SignatureScheme.Family;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.ECKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.PSSParameterSpec;

/** Signs and verifies in the HSMs. Public keys from other providers are imported temporarily for verification. */
final class HsmSignature extends SignatureSpi {
  private final Hsm hsm;
  private final SignatureScheme scheme;
  private final SignedData data;
  private PSSParameterSpec pss;
  private HsmKey key;
  /** The key of another provider. It is in the HSMs as `key` only until a verification ends. */
  private PublicKey foreign;
  private boolean isVerified;
  private boolean isBegun;

  HsmSignature(Hsm hsm, SignatureScheme scheme) {
    this.hsm = hsm;
    this.scheme = scheme;
    data = new SignedData(hsm);
    pss = scheme.defaultPss();
  }

  private void init(HsmKey own, boolean verifies) throws InvalidKeyException {
    if (own.hsm != hsm || own.kind != scheme.kind(verifies)) {
      throw hsm.logged(new InvalidKeyException("The signature takes a key " + scheme.kind(verifies) + " of these HSMs, not " + own.kind));
    }
    data.abandon();
    forget();
    foreign = null;
    key = own;
    isVerified = verifies;
    isBegun = false;
  }

  /** Deletes the key that was imported for a verification. */
  private void forget() {
    if (foreign == null || key == null) return;
    try {
      key.destroy();
    } catch (ProviderException lost) {
      // A session key is deleted anyway when its HSM or its connection is lost.
    }
    key = null;
    isBegun = false;
  }

  @Override
  protected void engineInitSign(PrivateKey given) throws InvalidKeyException {
    if (!(given instanceof HsmKey own)) {
      throw hsm.logged(new InvalidKeyException("The key is not in these HSMs. Import it with a KeyFactory."));
    }
    init(own, false);
  }

  @Override
  protected void engineInitVerify(PublicKey given) throws InvalidKeyException {
    if (given instanceof HsmKey own && own.hsm == hsm) {
      init(own, true);
      return;
    }
    if (Import.kindOf(hsm, given) != scheme.kind(true)) {
      throw hsm.logged(new InvalidKeyException("The signature takes a key " + scheme.kind(true) + ", not " + given.getAlgorithm()));
    }
    init(Import.of(hsm, given, null), true);
    foreign = given;
  }

  /** The parameters may be set after the key. */
  private void begin() throws SignatureException {
    if (isBegun) return;
    try {
      if (key == null && foreign != null) key = Import.of(hsm, foreign, null);
    } catch (InvalidKeyException cause) {
      throw new SignatureException(cause.getMessage(), cause);
    }
    if (key == null) throw hsm.logged(new SignatureException("Call initSign or initVerify first"));
    if (scheme.family() == Family.PSS && pss == null) {
      throw hsm.logged(new SignatureException("RSASSA-PSS needs its parameters: call setParameter with a PSSParameterSpec"));
    }
    data.begin(scheme.mechanism(pss), key.handle, isVerified, scheme.hasParts());
    isBegun = true;
  }

  @Override
  protected void engineUpdate(byte value) throws SignatureException {
    engineUpdate(new byte[] {value}, 0, 1);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int from, int length) throws SignatureException {
    begin();
    try {
      data.add(bytes, from, length);
    } catch (HsmException cause) {
      throw Failures.of(cause);
    }
  }

  @Override
  protected byte[] engineSign() throws SignatureException {
    begin();
    try {
      byte[] signature = data.sign();
      return scheme.family() == Family.ECDSA ? EcdsaForm.toDer(signature) : signature;
    } catch (HsmException cause) {
      throw Failures.checked(cause, "The HSMs refuse to sign", SignatureException::new);
    }
  }

  private byte[] plain(byte[] signature) throws SignatureException {
    if (scheme.family() != Family.ECDSA) return signature;
    try {
      return EcdsaForm.fromDer(signature, Curves.fieldSize(((ECKey) (Key) key).getParams()));
    } catch (SignatureException refusal) {
      throw hsm.logged(refusal);
    }
  }

  @Override
  protected boolean engineVerify(byte[] signature) throws SignatureException {
    begin();
    try {
      data.verify(plain(signature));
      return true;
    } catch (HsmException cause) {
      if (cause.code == Code.SIGNATURE_INVALID || cause.code == Code.SIGNATURE_LEN_RANGE) return false;
      throw Failures.of(cause);
    } finally {
      data.abandon();
      forget();
    }
  }

  @Override
  protected void engineSetParameter(AlgorithmParameterSpec given) throws InvalidAlgorithmParameterException {
    if (given == null && scheme.family() != Family.PSS) return;
    if (!(given instanceof PSSParameterSpec parameters) || scheme.family() != Family.PSS) {
      throw hsm.logged(new InvalidAlgorithmParameterException("Only PSS signatures take parameters, in a PSSParameterSpec"));
    }
    Hash digest = Hash.named(parameters.getDigestAlgorithm());
    if (digest == null || SignatureScheme.mgfOf(parameters) == null) {
      throw hsm.logged(new InvalidAlgorithmParameterException("PSS takes SHA-1, SHA-224, SHA-256, SHA-384 or SHA-512, also in MGF1"));
    }
    if (scheme.hash() != null && digest != scheme.hash()) {
      throw hsm.logged(
          new InvalidAlgorithmParameterException("The signature hashes with " + scheme.hash().javaName + ". For others use RSASSA-PSS."));
    }
    pss = parameters;
    isBegun = false;
  }

  @Override
  protected AlgorithmParameters engineGetParameters() {
    if (pss == null) return null;
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
      parameters.init(pss);
      return parameters;
    } catch (GeneralSecurityException cause) {
      throw new ProviderException(cause);
    }
  }

  @Override
  @Deprecated
  protected void engineSetParameter(String name, Object value) {
    throw hsm.logged(new UnsupportedOperationException("Parameters have no names here. Use a PSSParameterSpec."));
  }

  @Override
  @Deprecated
  protected Object engineGetParameter(String name) {
    throw hsm.logged(new UnsupportedOperationException("Parameters have no names here. Use a PSSParameterSpec."));
  }
}
