import static org.junit.jupiter.api.Assertions.assertTrue;

import hsmlab.junit.HsmlabExtension;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

// Runs only with -Phsmlab, in its own JVM. SunPKCS11 initializes the library, so replace it if you have another PKCS#11 binding.
class HsmlabTest {
  @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension();
  static final int ATTEMPTS = 3;

  // Replace this method with your own code.
  static byte[] sign(Provider hsm, PrivateKey key, byte[] order) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        Signature signer = Signature.getInstance("SHA256withRSA", hsm);
        signer.initSign(key);
        signer.update(order);
        return signer.sign();
      } catch (ProviderException error) {
        if (attempt == ATTEMPTS) throw error;
        Thread.sleep(100L * attempt);
      }
    }
  }

  @Test
  void signingSurvivesAFailedCall() throws Exception {
    // Java does not set CKA_SIGN itself, and CloudHSM's default is false.
    String settings = "--name = hsm\nlibrary = " + HSMLAB.pkcs11Module() + "\nattributes(generate, CKO_PRIVATE_KEY, *) = { CKA_SIGN = true }";
    Provider hsm = Security.getProvider("SunPKCS11").configure(settings);
    KeyStore.getInstance("PKCS11", hsm).load(null, "user1:password1".toCharArray());
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", hsm);
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    // For KMS: HSMLAB.inject("aws", Map.of("action", "kms:Encrypt", "error", "KMSInvalidStateException", "times", 1));
    HSMLAB.inject("call", Map.of("function", "C_SignFinal", "error", "CKR_DEVICE_ERROR", "times", 1));
    byte[] signature = sign(hsm, pair.getPrivate(), "an order".getBytes());

    // The JDK's own provider verifies the signature, without the HSM.
    Signature verifier = Signature.getInstance("SHA256withRSA", "SunRsaSign");
    X509EncodedKeySpec publicKey = new X509EncodedKeySpec(pair.getPublic().getEncoded());
    verifier.initVerify(KeyFactory.getInstance("RSA", "SunRsaSign").generatePublic(publicKey));
    verifier.update("an order".getBytes());
    assertTrue(verifier.verify(signature));
  }
}
