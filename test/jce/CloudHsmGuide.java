import com.amazonaws.cloudhsm.jce.provider.*;
import com.amazonaws.cloudhsm.jce.provider.attributes.*;
import java.io.FileInputStream;
import java.security.*;
import java.security.cert.CertificateFactory;
import java.security.spec.*;
import java.util.*;
import javax.crypto.*;
import javax.crypto.spec.IvParameterSpec;
import javax.security.auth.callback.PasswordCallback;

/** Uses the names and the known issues of the AWS CloudHSM User Guide's JCE pages. Arguments: the PIN, and a certificate file. */
public class CloudHsmGuide {
  /** By service. `#` stands for each size of SHA. */
  static final Map<String, String> ALGORITHMS =
      Map.of(
          "KeyPairGenerator", "RSA EC EdDSA Ed25519 ML-DSA",
          "KeyGenerator", "AES DESede GenericSecret HmacSHA#",
          "Cipher",
              "AES/CBC/NoPadding AES/CBC/PKCS5Padding AES/ECB/NoPadding AES/ECB/PKCS5Padding AES/CTR/NoPadding AES/GCM/NoPadding"
                  + " AESWrap/ECB/NoPadding AESWrap/ECB/PKCS5Padding AESWrap/ECB/ZeroPadding DESede/CBC/NoPadding DESede/CBC/PKCS5Padding"
                  + " DESede/ECB/NoPadding DESede/ECB/PKCS5Padding RSA/ECB/NoPadding RSA/ECB/PKCS1Padding RSA/ECB/OAEPPadding"
                  + " RSA/ECB/OAEPWithSHA-#ANDMGF1Padding RSAAESWrap/ECB/OAEPPadding RSAAESWrap/ECB/OAEPWithSHA-#ANDMGF1Padding",
          "Signature",
              "NONEwithRSA RSASSA-PSS SHA#withRSA SHA#withRSA/PSS SHA#withRSAandMGF1 NONEwithECDSA SHA#withECDSA"
                  + " ML-DSA ML-DSA-44 ML-DSA-65 ML-DSA-87 ML-DSA-EXTERNAL-MU Ed25519 EdDSA Ed25519ph",
          "MessageDigest", "SHA-#",
          "Mac", "HmacSHA# AESCMAC",
          "KeyAgreement", "ECDHwithX963SHA#KDF",
          "KeyFactory", "RSA EC EdDSA Ed25519 ML-DSA",
          "SecretKeyFactory", "AES DESede GenericSecret",
          "KeyStore", "CloudHSM CLOUDHSM");

  static final String ATTRIBUTES =
      "DECRYPT DERIVE ENCRYPT EXTRACTABLE ID KEY_TYPE LABEL LOCAL MLDSA_ALGORITHM OBJECT_CLASS PRIVATE SIGN SIZE TOKEN UNWRAP VERIFY WRAP"
          + " WRAP_WITH_TRUSTED";

  /** Each class with the methods that the guide calls. */
  static final Map<Class<?>, String> METHODS =
      Map.ofEntries(
          Map.entry(CloudHsmProvider.class, "getName login logout"),
          Map.entry(CloudHsmProviderConfig.class, "builder"),
          Map.entry(CloudHsmProviderConfig.CloudHsmProviderConfigBuilder.class, "withCluster build"),
          Map.entry(CloudHsmCluster.Builder.class, "withClusterType withHsmCAFilePath withClusterUniqueIdentifier withServer build"),
          Map.entry(CloudHsmServer.Builder.class, "withHostIP build"),
          Map.entry(KeyAttributesMap.class, "get put putAll remove"),
          Map.entry(KeyPairAttributesMap.class, "getPublic getPrivate putAll"),
          Map.entry(AesCmacKdfParameterSpec.class, "getClass"),
          Map.entry(CloudHsmEdDSAPublicKey.class, "getEncoded"),
          Map.entry(CloudHsmEdDSAPrivateKey.class, "getEncoded"),
          Map.entry(CloudHsmMldsaPublicKey.class, "getEncoded"),
          Map.entry(CloudHsmMldsaPrivateKey.class, "getEncoded"));

  interface Work {
    void run() throws Exception;
  }

  static void attempt(String title, Work work) {
    try {
      work.run();
      System.out.println(title + ": works");
    } catch (Exception failure) {
      System.out.println(title + ": " + failure.getClass().getSimpleName());
    }
  }

  static Set<String> missingNames(Provider provider) {
    Set<String> missing = new TreeSet<>();
    ALGORITHMS.forEach(
        (service, names) -> {
          for (String size : List.of("1", "224", "256", "384", "512")) {
            for (String name : names.replace("#", size).split(" ")) if (provider.getService(service, name) == null) missing.add(name);
          }
        });
    METHODS.forEach(
        (type, names) -> {
          for (String name : names.split(" ")) {
            if (Arrays.stream(type.getMethods()).noneMatch(method -> method.getName().equals(name))) missing.add(name);
          }
        });
    for (String name : ATTRIBUTES.split(" ")) KeyAttribute.valueOf(name);
    return missing;
  }

  static void logIn(CloudHsmProvider provider, String pin) throws Exception {
    provider.login(null, callbacks -> {
      if (callbacks[0] instanceof PasswordCallback asked) asked.setPassword(pin.toCharArray());
    });
  }

  static void sign(Provider provider, PrivateKey key) throws Exception {
    Signature signature = Signature.getInstance("SHA256withRSA", provider);
    signature.initSign(key);
    signature.update(new byte[3]);
    signature.sign();
  }

  static void knownIssues(Provider provider, String certificateFile) throws Exception {
    SecretKey aes = KeyGenerator.getInstance("AES", provider).generateKey();
    for (byte first : new byte[] {0, 1}) {
      Cipher cbc = Cipher.getInstance("AES/CBC/NoPadding", provider);
      cbc.init(Cipher.UNWRAP_MODE, aes, new IvParameterSpec(Arrays.copyOf(new byte[] {first}, 16)));
      attempt("unwrap with IV " + first, () -> cbc.unwrap(new byte[32], "AES", Cipher.SECRET_KEY));
    }
    for (int size : new int[] {16_000, 16_001}) {
      Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding", provider);
      gcm.init(Cipher.ENCRYPT_MODE, aes, new javax.crypto.spec.GCMParameterSpec(128, new byte[12]));
      attempt("GCM with " + size, () -> gcm.doFinal(new byte[size]));
    }
    KeyStore store = KeyStore.getInstance("CloudHSM", provider);
    store.load(null, null);
    var certificate = CertificateFactory.getInstance("X.509").generateCertificate(new FileInputStream(certificateFile));
    store.setCertificateEntry("root", certificate);
    attempt("the same alias", () -> store.setCertificateEntry("root", certificate));
  }

  public static void main(String[] arguments) throws Exception {
    CloudHsmProvider provider = new CloudHsmProvider();
    System.out.println("missing: " + missingNames(provider));
    logIn(provider, arguments[0]);
    knownIssues(provider, arguments[1]);

    KeyPairAttributesMap attributes = new KeyPairAttributesMap();
    attributes.getPrivate().put(KeyAttribute.TOKEN, true);
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", provider);
    generator.initialize(attributes);
    KeyPair pair = generator.generateKeyPair();
    Cipher rsa = Cipher.getInstance("RSA/ECB/PKCS1Padding", provider);
    rsa.init(Cipher.ENCRYPT_MODE, pair.getPrivate());
    attempt("a private key encrypts", () -> rsa.doFinal(new byte[51]));
    attempt("ML-DSA import", () -> KeyFactory.getInstance("ML-DSA", provider).generatePublic(new X509EncodedKeySpec(new byte[9])));
    provider.logout();
    attempt("after the logout", () -> sign(provider, pair.getPrivate()));
    logIn(provider, arguments[0]);
    attempt("the token key after a new login", () -> sign(provider, pair.getPrivate()));
    attempt("the session key after a new login", () -> ((javax.security.auth.Destroyable) pair.getPublic()).destroy());
    pair.getPrivate().destroy();
  }
}
