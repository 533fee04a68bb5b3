import static org.junit.jupiter.api.Assertions.assertTrue;

import com.amazonaws.cloudhsm.jce.jni.exception.ProviderException;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import hsmlab.junit.HsmlabExtension;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

// Runs only with -Phsmlab, in its own JVM. The build replaces AWS's JCE provider with hsmlab's there.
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
    System.setProperty("HSM_USER", "user1");
    System.setProperty("HSM_PASSWORD", "password1");
    Provider hsm = new CloudHsmProvider();
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", hsm);
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    // For KMS: HSMLAB.inject("aws", Map.of("action", "kms:Encrypt", "error", "KMSInvalidStateException", "times", 1));
    HSMLAB.inject("call", Map.of("function", "C_Sign", "error", "CKR_DEVICE_ERROR", "times", 1));
    byte[] signature = sign(hsm, pair.getPrivate(), "an order".getBytes());

    // The JDK's own provider verifies the signature, without the HSM.
    Signature verifier = Signature.getInstance("SHA256withRSA", "SunRsaSign");
    X509EncodedKeySpec publicKey = new X509EncodedKeySpec(pair.getPublic().getEncoded());
    verifier.initVerify(KeyFactory.getInstance("RSA", "SunRsaSign").generatePublic(publicKey));
    verifier.update("an order".getBytes());
    assertTrue(verifier.verify(signature));
  }
}
