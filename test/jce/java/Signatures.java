import static com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute.*;

import com.amazonaws.cloudhsm.jce.jni.MldsaAlgorithm;
import com.amazonaws.cloudhsm.jce.provider.KeyStoreWithAttributes;
import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyType;
import java.security.*;
import java.security.spec.*;
import java.util.stream.IntStream;

/** Every signature verifies in the HSMs, and with Java's own providers if they support the algorithm. */
class Signatures extends Checks {
  static byte[] sign(Signature signature, PrivateKey key, byte[] data) throws Exception {
    signature.initSign(key);
    signature.update(data);
    return signature.sign();
  }

  static boolean verify(Signature signature, PublicKey key, byte[] data, byte[] signed) throws Exception {
    signature.initVerify(key);
    signature.update(data);
    return signature.verify(signed);
  }

  /** @param inJava `null` if Java does not support the algorithm */
  private static void compare(String name, KeyPair pair, int length, Signature inJava) {
    check(name + " of " + length + " bytes", () -> {
      Signature inHsm = Signature.getInstance(name, HSM);
      if (name.equals("RSASSA-PSS")) inHsm.setParameter(inJava.getParameters().getParameterSpec(PSSParameterSpec.class));
      byte[] data = bytes(length);
      byte[] signed = sign(inHsm, pair.getPrivate(), data);
      same(true, verify(inHsm, pair.getPublic(), data, signed));
      if (inJava != null) same(true, verify(inJava, pair.getPublic(), data, signed));
      data[0] ^= 1;
      same(false, verify(inHsm, pair.getPublic(), data, signed));
    });
  }

  private static Signature pss(String hash) throws Exception {
    String name = hash.replace("SHA", "SHA-");
    Signature signature = Signature.getInstance("RSASSA-PSS");
    signature.setParameter(new PSSParameterSpec(name, "MGF1", new MGF1ParameterSpec(name), MessageDigest.getInstance(name).getDigestLength(), 1));
    return signature;
  }

  private static void mldsa(MldsaAlgorithm algorithm, int encodedLength) throws Exception {
    KeyPair pair =
        pair(
            "ML-DSA",
            with(KEY_TYPE, KeyType.MLDSA, MLDSA_ALGORITHM, algorithm, WRAP, false, ENCRYPT, false),
            with(KEY_TYPE, KeyType.MLDSA, MLDSA_ALGORITHM, algorithm, UNWRAP, false, DECRYPT, false, EXTRACTABLE, false));
    same("X.509", pair.getPublic().getFormat());
    same(encodedLength, pair.getPublic().getEncoded().length);
    compare("ML-DSA", pair, 100, Runtime.version().feature() >= 24 ? Signature.getInstance("ML-DSA", "SUN") : null);
    compare(algorithm.name().replace("MlDsa", "ML-DSA-"), pair, 100, null);
    X509EncodedKeySpec exported = KeyFactory.getInstance("ML-DSA", HSM).getKeySpec(pair.getPublic(), X509EncodedKeySpec.class);
    same(pair.getPublic().getEncoded(), exported.getEncoded());
    compare("ML-DSA-EXTERNAL-MU", pair, 64, null);
  }

  private static void leavesNoKeys() throws Exception {
    KeyStoreWithAttributes store = KeyStoreWithAttributes.getInstance("CloudHSM");
    store.load(null, null);
    KeyPair soft = softPair("EC", 256);
    byte[] signed = sign(Signature.getInstance("SHA256withECDSA"), soft.getPrivate(), bytes(9));
    int before = store.getKeys(with(KEY_TYPE, KeyType.EC)).size();
    Signature signature = Signature.getInstance("SHA256withECDSA", HSM);
    same(true, verify(signature, soft.getPublic(), bytes(9), signed));
    signature.update(bytes(9));
    same(true, signature.verify(signed));
    same(before, store.getKeys(with(KEY_TYPE, KeyType.EC)).size());
  }

  private static boolean signsWithoutName(KeyPair pair, String name) {
    try {
      Signature signature = Signature.getInstance(name);
      byte[] signed = sign(signature, pair.getPrivate(), bytes(9));
      return signature.getProvider().getName().equals(HSM) && verify(Signature.getInstance(name), pair.getPublic(), bytes(9), signed);
    } catch (Exception cause) {
      throw new AssertionError(cause);
    }
  }

  static void run() throws Exception {
    KeyPair rsa = pair("RSA", with(), with(EXTRACTABLE, false));
    KeyPair ec = pair("EC", with(EC_PARAMS, EcParams.EC_CURVE_PRIME256), with(EXTRACTABLE, false));
    KeyPair edwards = pair("Ed25519", with(), with(EXTRACTABLE, false));
    for (String hash : HASHES) {
      compare(hash + "withRSA", rsa, 600_000, Signature.getInstance(hash + "withRSA"));
      compare(hash + "withECDSA", ec, 600_000, Signature.getInstance(hash + "withECDSA"));
      for (String name : new String[] {hash + "withRSA/PSS", hash + "withRSAandMGF1", "RSASSA-PSS"}) compare(name, rsa, 100, pss(hash));
    }
    compare("NONEwithRSA", rsa, 51, Signature.getInstance("NONEwithRSA"));
    compare("NONEwithECDSA", ec, 32, Signature.getInstance("NONEwithECDSA"));
    for (byte[] curve : new byte[][] {EcParams.EC_CURVE_PRIME384, EcParams.EC_CURVE_PRIME521, EcParams.EC_CURVE_SECP256}) {
      Signature inJava = curve == EcParams.EC_CURVE_SECP256 ? null : Signature.getInstance("SHA384withECDSA");
      compare("SHA384withECDSA", pair("EC", with(EC_PARAMS, curve), with()), 100, inJava);
    }
    compare("Ed25519", edwards, 100, Signature.getInstance("Ed25519"));
    compare("EdDSA", pair("EC", with(EC_PARAMS, new byte[] {6, 3, 0x2b, 0x65, 0x70}), with()), 100, Signature.getInstance("Ed25519"));
    KeyPairGenerator byCurveName = KeyPairGenerator.getInstance("EC", HSM);
    byCurveName.initialize(new ECGenParameterSpec("ed25519"));
    compare("Ed25519", byCurveName.generateKeyPair(), 100, Signature.getInstance("Ed25519"));
    Signature prehashed = Signature.getInstance("Ed25519", "SunEC");
    prehashed.setParameter(new EdDSAParameterSpec(true));
    compare("Ed25519ph", edwards, 100, prehashed);
    // FIPS 204 table 2, and 22 bytes of X.509.
    check("ML-DSA-44", () -> mldsa(MldsaAlgorithm.MlDsa44, 1334));
    check("ML-DSA-65", () -> mldsa(MldsaAlgorithm.MlDsa65, 1974));
    check("ML-DSA-87", () -> mldsa(MldsaAlgorithm.MlDsa87, 2614));
    check("a verification with a key of Java leaves no key in the HSMs", Signatures::leavesNoKeys);
    check("RSA finds its provider", () -> same(true, signsWithoutName(rsa, "SHA256withRSA")));
    check("Ed25519 finds its provider", () -> same(true, signsWithoutName(edwards, "Ed25519")));
    check("ECDSA finds its provider, in many threads", () ->
        same(true, IntStream.range(0, 100).parallel().allMatch(each -> signsWithoutName(ec, "SHA256withECDSA"))));
  }
}
