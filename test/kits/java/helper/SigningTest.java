import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.amazonaws.cloudhsm.jce.jni.exception.ProviderException;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMapBuilder;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMapBuilder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Security;
import java.security.Signature;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The provider logs in with HSM_USER and HSM_PASSWORD. */
class SigningTest {
  @RegisterExtension static final Hsmlab HSMLAB = new Hsmlab();

  private static final byte[] MESSAGE = {1, 2, 3};

  @BeforeAll
  static void addProvider() throws Exception {
    Security.addProvider(new CloudHsmProvider());
  }

  /** Token keys are on all HSMs. A session key would be lost with its HSM. */
  private static KeyPair newKey() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", CloudHsmProvider.PROVIDER_NAME);
    var ofPublic = new KeyAttributesMapBuilder().put(KeyAttribute.TOKEN, true).put(KeyAttribute.VERIFY, true);
    var ofPrivate = new KeyAttributesMapBuilder().put(KeyAttribute.TOKEN, true).put(KeyAttribute.SIGN, true);
    ofPublic.put(KeyAttribute.EC_PARAMS, EcParams.EC_CURVE_PRIME256);
    ofPrivate.put(KeyAttribute.LABEL, "orders");
    generator.initialize(new KeyPairAttributesMapBuilder().withPublic(ofPublic.build()).withPrivate(ofPrivate.build()).build());
    return generator.generateKeyPair();
  }

  private static boolean signsAndVerifies(KeyPair pair) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA", CloudHsmProvider.PROVIDER_NAME);
    signature.initSign(pair.getPrivate());
    signature.update(MESSAGE);
    byte[] signed = signature.sign();
    signature.initVerify(pair.getPublic());
    signature.update(MESSAGE);
    return signature.verify(signed);
  }

  @RepeatedTest(2)
  void theKeyOfAnotherTestIsGone() throws Exception {
    KeyStore keys = KeyStore.getInstance(CloudHsmProvider.PROVIDER_NAME);
    keys.load(null, null);
    assertNull(keys.getKey("orders", null));
    newKey();
    assertNotNull(keys.getKey("orders", null));
  }

  @Test
  void aFailedSignatureCanBeRepeated() throws Exception {
    KeyPair pair = newKey();
    HSMLAB.inject("""
        {"fault": "call", "function": "C_Sign", "error": "CKR_DEVICE_ERROR", "times": 1}""");
    assertThrows(ProviderException.class, () -> signsAndVerifies(pair));
    assertTrue(signsAndVerifies(pair));
  }

  @Test
  void signingGoesOnWhileAZoneIsAway() throws Exception {
    KeyPair pair = newKey();
    HSMLAB.inject("""
        {"fault": "kill-az", "zone": "us-east-1a"}""");
    assertTrue(signsAndVerifies(pair));
  }
}
