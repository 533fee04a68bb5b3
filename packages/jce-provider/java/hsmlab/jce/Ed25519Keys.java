package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.CloudHsmEdDSAPrivateKey;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmEdDSAPublicKey;
import hsmlab.client.Hsm;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.EdECPublicKey;
import java.security.spec.EdECPoint;
import java.security.spec.NamedParameterSpec;
import java.util.Optional;

/** Ed25519 keys in the HSMs. Java calls their algorithm EdDSA. */
final class Ed25519Keys {
  private static final String ALGORITHM = "EdDSA";

  private Ed25519Keys() {}

  /** The HSMs have the whole X.509 form in CKA_EC_POINT. */
  static final class Public extends HsmKey implements CloudHsmEdDSAPublicKey {
    private static final long serialVersionUID = 1;
    private final byte[] encoded = attribute(CKA_EC_POINT);
    private final transient EdECPublicKey decoded = (EdECPublicKey) Software.publicKey("Ed25519", encoded);

    Public(Hsm hsm, long handle) {
      super(hsm, handle, Kind.ED25519_PUBLIC, ALGORITHM);
    }

    @Override
    public EdECPoint getPoint() {
      return decoded.getPoint();
    }

    @Override
    public NamedParameterSpec getParams() {
      return NamedParameterSpec.ED25519;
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

  static final class Private extends HsmKey implements CloudHsmEdDSAPrivateKey {
    private static final long serialVersionUID = 1;

    Private(Hsm hsm, long handle) {
      super(hsm, handle, Kind.ED25519_PRIVATE, ALGORITHM);
    }

    /** Empty if the key cannot be extracted. */
    @Override
    public Optional<byte[]> getBytes() {
      return Optional.ofNullable(getEncoded()).flatMap(encoded -> ((EdECPrivateKey) Software.privateKey("Ed25519", encoded)).getBytes());
    }

    @Override
    public NamedParameterSpec getParams() {
      return NamedParameterSpec.ED25519;
    }
  }
}
