package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.CloudHsmMldsaPrivateKey;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmMldsaPublicKey;
import hsmlab.client.Hsm;
import hsmlab.client.Template;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.KeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.function.Function;
import javax.crypto.SecretKey;

/** The Java classes for each kind of HSM key. */
final class Keys {
  private Keys() {}

  static HsmKey of(Hsm hsm, long handle, Kind kind, String algorithm) {
    return switch (kind) {
      case AES, DESEDE, GENERIC_SECRET -> new Secret(hsm, handle, kind, algorithm);
      case RSA_PUBLIC -> new RsaPublic(hsm, handle);
      case RSA_PRIVATE -> new RsaPrivate(hsm, handle);
      case EC_PUBLIC -> new EcPublic(hsm, handle);
      case EC_PRIVATE -> new EcPrivate(hsm, handle);
      case ED25519_PUBLIC -> new Ed25519Keys.Public(hsm, handle);
      case ED25519_PRIVATE -> new Ed25519Keys.Private(hsm, handle);
      case MLDSA_PUBLIC -> new MldsaPublic(hsm, handle);
      case MLDSA_PRIVATE -> new MldsaPrivate(hsm, handle);
    };
  }

  /** The key for an object that a search found. Returns `null` if the object is not a key or its kind is unsupported. */
  static HsmKey found(Hsm hsm, long handle) {
    byte[] objectClass = Failures.guarded(hsm, session -> session.attribute(handle, CKA_CLASS));
    byte[] keyType = Failures.guarded(hsm, session -> session.attribute(handle, CKA_KEY_TYPE));
    if (objectClass == null || keyType == null) return null;
    Kind kind = Kind.of(Template.number(objectClass), Template.number(keyType));
    if (kind == null) return null;
    if (kind.keyType != CKK_EC) return of(hsm, handle, kind, algorithmOf(kind));
    return of(hsm, handle, kind.onCurve(Failures.guarded(hsm, session -> session.attribute(handle, CKA_EC_PARAMS))), "EC");
  }

  private static String algorithmOf(Kind kind) {
    return switch (kind) {
      case DESEDE -> "DESede";
      case GENERIC_SECRET -> "GenericSecret";
      case MLDSA_PUBLIC, MLDSA_PRIVATE -> "ML-DSA";
      default -> kind.type.name();
    };
  }

  /** The X.509 form, which Java's own providers write. */
  private static byte[] encode(String algorithm, KeySpec spec) {
    try {
      return Software.keyFactory(algorithm).generatePublic(spec).getEncoded();
    } catch (GeneralSecurityException cause) {
      return null;
    }
  }

  static final class Secret extends HsmKey implements SecretKey {
    private static final long serialVersionUID = 1;

    Secret(Hsm hsm, long handle, Kind kind, String algorithm) {
      super(hsm, handle, kind, algorithm);
    }
  }

  static final class MldsaPublic extends HsmKey implements CloudHsmMldsaPublicKey {
    private static final long serialVersionUID = 1;
    private final byte[] encoded = attribute(CKA_HSMLAB_PUBLIC_KEY_INFO);

    MldsaPublic(Hsm hsm, long handle) {
      super(hsm, handle, Kind.MLDSA_PUBLIC, "ML-DSA");
    }

    @Override
    public String getFormat() {
      return "X.509";
    }

    @Override
    public byte[] getEncoded() {
      return encoded.clone();
    }
  }

  static final class MldsaPrivate extends HsmKey implements CloudHsmMldsaPrivateKey {
    private static final long serialVersionUID = 1;

    MldsaPrivate(Hsm hsm, long handle) {
      super(hsm, handle, Kind.MLDSA_PRIVATE, "ML-DSA");
    }
  }

  static final class RsaPublic extends HsmKey implements RSAPublicKey {
    private static final long serialVersionUID = 1;
    private final BigInteger modulus = number(CKA_MODULUS);
    private final BigInteger exponent = number(CKA_PUBLIC_EXPONENT);

    RsaPublic(Hsm hsm, long handle) {
      super(hsm, handle, Kind.RSA_PUBLIC, "RSA");
    }

    @Override
    public BigInteger getModulus() {
      return modulus;
    }

    @Override
    public BigInteger getPublicExponent() {
      return exponent;
    }

    @Override
    public String getFormat() {
      return "X.509";
    }

    @Override
    public byte[] getEncoded() {
      return encode("RSA", new RSAPublicKeySpec(modulus, exponent));
    }
  }

  static final class RsaPrivate extends HsmKey implements RSAPrivateCrtKey {
    private static final long serialVersionUID = 1;
    private final BigInteger modulus = number(CKA_MODULUS);
    private final BigInteger exponent = number(CKA_PUBLIC_EXPONENT);

    RsaPrivate(Hsm hsm, long handle) {
      super(hsm, handle, Kind.RSA_PRIVATE, "RSA");
    }

    /** Returns `null` if the key cannot be extracted. */
    private BigInteger clear(Function<RSAPrivateCrtKey, BigInteger> part) {
      byte[] encoded = getEncoded();
      return encoded == null ? null : part.apply((RSAPrivateCrtKey) Software.privateKey("RSA", encoded));
    }

    @Override
    public BigInteger getModulus() {
      return modulus;
    }

    @Override
    public BigInteger getPublicExponent() {
      return exponent;
    }

    @Override
    public BigInteger getPrivateExponent() {
      return clear(RSAPrivateCrtKey::getPrivateExponent);
    }

    @Override
    public BigInteger getPrimeP() {
      return clear(RSAPrivateCrtKey::getPrimeP);
    }

    @Override
    public BigInteger getPrimeQ() {
      return clear(RSAPrivateCrtKey::getPrimeQ);
    }

    @Override
    public BigInteger getPrimeExponentP() {
      return clear(RSAPrivateCrtKey::getPrimeExponentP);
    }

    @Override
    public BigInteger getPrimeExponentQ() {
      return clear(RSAPrivateCrtKey::getPrimeExponentQ);
    }

    @Override
    public BigInteger getCrtCoefficient() {
      return clear(RSAPrivateCrtKey::getCrtCoefficient);
    }
  }

  static final class EcPublic extends HsmKey implements ECPublicKey {
    private static final long serialVersionUID = 1;
    private final transient ECParameterSpec curve = Curves.decode(attribute(CKA_EC_PARAMS));
    private final transient ECPoint point = Curves.decodePoint(attribute(CKA_EC_POINT));

    EcPublic(Hsm hsm, long handle) {
      super(hsm, handle, Kind.EC_PUBLIC, "EC");
    }

    @Override
    public ECParameterSpec getParams() {
      return curve;
    }

    @Override
    public ECPoint getW() {
      return point;
    }

    @Override
    public String getFormat() {
      return "X.509";
    }

    @Override
    public byte[] getEncoded() {
      return Der.ecPublicKey(Curves.encode(curve), Curves.encode(point, curve));
    }
  }

  static final class EcPrivate extends HsmKey implements ECPrivateKey {
    private static final long serialVersionUID = 1;
    private static final StackWalker CALLS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private final transient ECParameterSpec curve = Curves.decode(attribute(CKA_EC_PARAMS));

    EcPrivate(Hsm hsm, long handle) {
      super(hsm, handle, Kind.EC_PRIVATE, "EC");
    }

    /**
     * Java's own provider accepts every `ECPrivateKey`, and fails only when it signs. It asks for the algorithm when it accepts the key.
     * An exception at that moment makes Java try the next provider, so programs that name none reach the HSMs.
     */
    @Override
    public String getAlgorithm() {
      boolean isOfJava = CALLS.getCallerClass().getPackageName().equals("sun.security.ec");
      if (isOfJava && !Extraction.isAllowed(this)) throw new UnsupportedOperationException("The key stays in the HSMs");
      return super.getAlgorithm();
    }

    @Override
    public ECParameterSpec getParams() {
      return curve;
    }

    /** Returns `null` if the key cannot be extracted. */
    @Override
    public BigInteger getS() {
      byte[] encoded = getEncoded();
      return encoded == null ? null : ((ECPrivateKey) Software.privateKey("EC", encoded)).getS();
    }
  }
}
