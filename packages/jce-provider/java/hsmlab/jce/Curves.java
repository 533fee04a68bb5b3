package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.EllipticCurve;
import java.util.Arrays;

/** Elliptic curves and their points, in Java's form and in that of PKCS#11. */
final class Curves {
  static final String KNOWN = "They have secp224r1, secp256r1, secp256k1, secp384r1 and secp521r1.";
  private static final int UNCOMPRESSED = 4;
  private static final int OCTET_STRING = 4;
  /** The field sizes of the curves that the HSMs support, in bytes. */
  private static final int[] FIELD_SIZES = {28, 32, 48, 66};

  /** Java no longer includes this curve (SEC 2 §2.4.1). */
  private static final ECParameterSpec SECP256K1 =
      new ECParameterSpec(
          new EllipticCurve(
              new ECFieldFp(hex("fffffffffffffffffffffffffffffffffffffffffffffffffffffffefffffc2f")),
              BigInteger.ZERO,
              BigInteger.valueOf(7)),
          new ECPoint(
              hex("79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"),
              hex("483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8")),
          hex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141"),
          1);

  private Curves() {}

  private static AlgorithmParameters parameters() throws GeneralSecurityException {
    return AlgorithmParameters.getInstance("EC", "SunEC");
  }

  private static BigInteger hex(String digits) {
    return new BigInteger(digits, 16);
  }

  private static boolean isSecp256k1(ECParameterSpec curve) {
    return curve.getOrder().equals(SECP256K1.getOrder());
  }

  /** The object identifier in DER (CKA_EC_PARAMS). */
  static byte[] encode(ECParameterSpec curve) {
    if (isSecp256k1(curve)) return EcParams.EC_CURVE_SECP256.clone();
    try {
      AlgorithmParameters parameters = parameters();
      parameters.init(curve);
      return parameters.getEncoded();
    } catch (GeneralSecurityException | IOException cause) {
      throw new IllegalArgumentException("The HSMs do not have this curve. " + KNOWN, cause);
    }
  }

  /** `null` for a curve that this Java does not know. */
  static ECParameterSpec decode(byte[] identifier) {
    if (Arrays.equals(identifier, EcParams.EC_CURVE_SECP256)) return SECP256K1;
    try {
      AlgorithmParameters parameters = parameters();
      parameters.init(identifier);
      return parameters.getParameterSpec(ECParameterSpec.class);
    } catch (GeneralSecurityException | IOException cause) {
      return null;
    }
  }

  static int fieldSize(ECParameterSpec curve) {
    return (curve.getCurve().getField().getFieldSize() + 7) / 8;
  }

  /** The uncompressed point (SEC 1 §2.3.3). */
  static byte[] encode(ECPoint point, ECParameterSpec curve) {
    return encode(point, fieldSize(curve));
  }

  /** Encodes a point whose curve is unknown. */
  static byte[] encode(ECPoint point) {
    int bits = Math.max(point.getAffineX().bitLength(), point.getAffineY().bitLength());
    int place = 0;
    while (bits > FIELD_SIZES[place] * 8) place++;
    return encode(point, FIELD_SIZES[place]);
  }

  private static byte[] encode(ECPoint point, int size) {
    byte[] all = new byte[1 + 2 * size];
    all[0] = UNCOMPRESSED;
    System.arraycopy(Numbers.padded(point.getAffineX(), size), 0, all, 1, size);
    System.arraycopy(Numbers.padded(point.getAffineY(), size), 0, all, 1 + size, size);
    return all;
  }

  /** CKA_EC_POINT has the point in a DER octet string. */
  static byte[] octetString(byte[] point) {
    return Der.write(OCTET_STRING, point);
  }

  /** The point in CKA_EC_POINT. */
  static ECPoint decodePoint(byte[] octetString) {
    int from = octetString[1] == (byte) 0x81 ? 3 : 2;
    int size = (octetString.length - from - 1) / 2;
    BigInteger x = Numbers.of(Arrays.copyOfRange(octetString, from + 1, from + 1 + size));
    return new ECPoint(x, Numbers.of(Arrays.copyOfRange(octetString, from + 1 + size, octetString.length)));
  }
}
