package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMap;
import hsmlab.client.Hsm;
import hsmlab.client.Mechanism;
import hsmlab.client.Template;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;

/** KeyPairGenerator for RSA, EC, Ed25519 and ML-DSA. The HSMs generate the keys. */
final class PairGenerator extends KeyPairGeneratorSpi {
  private static final int DEFAULT_RSA_BITS = 2048;
  private static final int DEFAULT_EC_BITS = 256;

  private final Hsm hsm;
  private final Kind publicKind;
  private final Kind privateKind;
  private Template ofPublic;
  private Template ofPrivate;

  PairGenerator(Hsm hsm, Kind publicKind, Kind privateKind) {
    this.hsm = hsm;
    this.publicKind = publicKind;
    this.privateKind = privateKind;
    setDefaults();
    if (publicKind == Kind.RSA_PUBLIC) initialize(DEFAULT_RSA_BITS, null);
    if (publicKind == Kind.EC_PUBLIC) initialize(DEFAULT_EC_BITS, null);
  }

  private void setDefaults() {
    ofPublic = publicKind.defaults();
    if (publicKind == Kind.ED25519_PUBLIC) ofPublic.set(CKA_EC_PARAMS, Kind.ED25519);
    ofPrivate = privateKind.defaults();
  }

  private void setRsa(int bits, BigInteger exponent) {
    ofPublic.set(CKA_MODULUS_BITS, (long) bits).set(CKA_PUBLIC_EXPONENT, Numbers.unsigned(exponent));
  }

  @Override
  public void initialize(int bits, SecureRandom random) {
    setDefaults();
    switch (publicKind) {
      case RSA_PUBLIC -> setRsa(bits, RSAKeyGenParameterSpec.F4);
      case EC_PUBLIC -> setCurve("secp" + bits + "r1");
      case ED25519_PUBLIC -> {}
      default -> throw hsm.logged(new InvalidParameterException("The keys take a KeyPairAttributesMap with MLDSA_ALGORITHM"));
    }
  }

  private void setCurve(String name) {
    boolean isEdwards = name.equalsIgnoreCase("ed25519");
    if (isEdwards || name.equalsIgnoreCase("secp256k1")) {
      ofPublic.set(CKA_EC_PARAMS, isEdwards ? Kind.ED25519 : EcParams.EC_CURVE_SECP256);
      return;
    }
    try {
      AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC", "SunEC");
      parameters.init(new ECGenParameterSpec(name));
      ofPublic.set(CKA_EC_PARAMS, Curves.encode(parameters.getParameterSpec(ECParameterSpec.class)));
    } catch (GeneralSecurityException cause) {
      throw hsm.logged(new InvalidParameterException("The HSMs have no curve " + name + ". " + Curves.KNOWN));
    }
  }

  @Override
  public void initialize(AlgorithmParameterSpec given, SecureRandom random) throws InvalidAlgorithmParameterException {
    setDefaults();
    if (given instanceof KeyPairAttributesMap map) {
      setAttributes(map.getPublic(), map.getPrivate());
    } else if (publicKind == Kind.RSA_PUBLIC && given instanceof RSAKeyGenParameterSpec rsa) {
      setRsa(rsa.getKeysize(), rsa.getPublicExponent());
    } else if (publicKind == Kind.EC_PUBLIC && given instanceof ECGenParameterSpec curve) {
      setCurve(curve.getName());
    } else if (publicKind == Kind.EC_PUBLIC && given instanceof ECParameterSpec curve) {
      ofPublic.set(CKA_EC_PARAMS, Curves.encode(curve));
    } else if (publicKind != Kind.ED25519_PUBLIC || !isEd25519(given)) {
      throw hsm.logged(new InvalidAlgorithmParameterException("The keys of the HSMs take a KeyPairAttributesMap"));
    }
  }

  private static boolean isEd25519(AlgorithmParameterSpec given) {
    return given instanceof NamedParameterSpec named && named.getName().equalsIgnoreCase("Ed25519");
  }

  private void setAttributes(KeyAttributesMap publicKey, KeyAttributesMap privateKey) throws InvalidAlgorithmParameterException {
    Attributes.add(ofPublic, publicKind, publicKey);
    Attributes.add(ofPrivate, privateKind, privateKey);
    if (publicKind == Kind.EC_PUBLIC) require(CKA_EC_PARAMS, "EC_PARAMS");
    if (publicKind == Kind.MLDSA_PUBLIC) require(CKA_CLOUDHSM_PARAMETER_SET, "MLDSA_ALGORITHM");
    if (publicKind != Kind.RSA_PUBLIC) return;
    if (!ofPublic.containsKey(CKA_MODULUS_BITS)) ofPublic.set(CKA_MODULUS_BITS, (long) DEFAULT_RSA_BITS);
    if (!ofPublic.containsKey(CKA_PUBLIC_EXPONENT)) {
      ofPublic.set(CKA_PUBLIC_EXPONENT, Numbers.unsigned(RSAKeyGenParameterSpec.F4));
    }
  }

  private void require(long type, String name) throws InvalidAlgorithmParameterException {
    if (ofPublic.containsKey(type)) return;
    throw hsm.logged(new InvalidAlgorithmParameterException("The attribute " + name + " of the public key is missing"));
  }

  private Mechanism mechanism() {
    return Mechanism.plain(
        switch (publicKind) {
          case RSA_PUBLIC -> CKM_RSA_PKCS_KEY_PAIR_GEN;
          case EC_PUBLIC, ED25519_PUBLIC -> CKM_EC_KEY_PAIR_GEN;
          default -> CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN;
        });
  }

  @Override
  public KeyPair generateKeyPair() {
    if (publicKind == Kind.MLDSA_PUBLIC && !ofPublic.containsKey(CKA_CLOUDHSM_PARAMETER_SET)) {
      throw hsm.logged(new InvalidParameterException("Initialize the generator with a KeyPairAttributesMap that has MLDSA_ALGORITHM"));
    }
    long[] handles = Failures.guarded(hsm, session -> session.generateKeyPair(mechanism(), ofPublic, ofPrivate));
    // The generator for EC also takes the curve Ed25519.
    byte[] curve = publicKind == Kind.EC_PUBLIC ? ofPublic.get(CKA_EC_PARAMS) : null;
    HsmKey publicKey = Keys.of(hsm, handles[0], publicKind.onCurve(curve), publicKind.type.name());
    return new KeyPair((PublicKey) publicKey, (PrivateKey) Keys.of(hsm, handles[1], privateKind.onCurve(curve), publicKind.type.name()));
  }
}
