import static org.junit.jupiter.api.Assertions.assertEquals;

import hsmlab.junit.HsmlabExtension;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.Security;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

// Runs only with -Phsmlab, in its own JVM. SunPKCS11 initializes the library, so replace it if you have another PKCS#11 binding.
class HsmlabTest {
  @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension();
  static final int ATTEMPTS = 3;

  // Replace this method with your own code.
  static byte[] newToken(Provider hsm) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        return SecureRandom.getInstance("PKCS11", hsm).generateSeed(32);
      } catch (ProviderException error) {
        if (attempt == ATTEMPTS) throw error;
        Thread.sleep(100L * attempt);
      }
    }
  }

  @Test
  void aNewTokenSurvivesAFailedCall() throws Exception {
    Provider hsm = Security.getProvider("SunPKCS11").configure("--name = hsm\nlibrary = " + HSMLAB.pkcs11Module());
    KeyStore.getInstance("PKCS11", hsm).load(null, "user1:password1".toCharArray());
    // For KMS: HSMLAB.inject("aws", Map.of("action", "kms:Encrypt", "error", "KMSInvalidStateException", "times", 1));
    HSMLAB.inject("call", Map.of("function", "C_GenerateRandom", "error", "CKR_DEVICE_ERROR", "times", 1));
    assertEquals(32, newToken(hsm).length);
  }
}
