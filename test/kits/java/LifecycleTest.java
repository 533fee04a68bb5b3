import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMapBuilder;
import hsmlab.junit.HsmlabExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Key;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.crypto.KeyGenerator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs with parallel execution under junit.int.test.ts, which checks the failures of the tests that are named fails*. */
class LifecycleTest {
  @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension(LifecycleTest::createSharedKey);

  private static final String ENDPOINT = System.getProperty("aws.endpointUrl");

  private static final String AUTHORIZATION =
      "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/kms/aws4_request, SignedHeaders=host, Signature=" + "0".repeat(64);

  /** The faults of another test would fail this initializer. */
  private final Key shared = find("shared");

  LifecycleTest() throws Exception {}

  private static void createSharedKey() throws Exception {
    Security.addProvider(new CloudHsmProvider());
    create("shared");
  }

  private static void create(String label) throws Exception {
    KeyGenerator generator = KeyGenerator.getInstance("AES", CloudHsmProvider.PROVIDER_NAME);
    generator.init(
        new KeyAttributesMapBuilder().put(KeyAttribute.TOKEN, true).put(KeyAttribute.SIZE, 256).put(KeyAttribute.LABEL, label).build());
    generator.generateKey();
  }

  private static Key find(String label) throws Exception {
    KeyStore keys = KeyStore.getInstance(CloudHsmProvider.PROVIDER_NAME);
    keys.load(null, null);
    return keys.getKey(label, null);
  }

  private static int describe(String key) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(ENDPOINT))
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", "TrentService.DescribeKey")
            .header("Authorization", AUTHORIZATION)
            .POST(HttpRequest.BodyPublishers.ofString("{\"KeyId\": \"" + key + "\"}"))
            .build();
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private static String compact(String path) {
    return HSMLAB.call("GET", path, "").replaceAll("\\s", "");
  }

  @BeforeAll
  static void createsAKeyForTheClass() throws Exception {
    create("of-class");
  }

  @RepeatedTest(3)
  void leavesAMess() throws Exception {
    assertNotNull(shared);
    assertNotNull(find("of-class"));
    assertNull(find("own"));
    create("own");
    assertEquals(400, describe("alias/expected"));
    HSMLAB.inject("call", Map.of("function", "C_FindObjectsInit", "error", "CKR_DEVICE_ERROR"));
    assertThrows(Exception.class, () -> find("shared"));
  }

  @RepeatedTest(2)
  void sunPkcs11ReachesTheInstance() throws Exception {
    Provider provider = Security.getProvider("SunPKCS11").configure("--name = hsm\nlibrary = " + HSMLAB.pkcs11Module());
    KeyStore keys = KeyStore.getInstance("PKCS11", provider);
    keys.load(null, "user1:password1".toCharArray());
    assertTrue(keys.containsAlias("shared"));
  }

  @Test
  void faultsAndTheClock() {
    String id = HSMLAB.inject("kill-az", Map.of("zone", "us-east-1a"));
    HSMLAB.inject("cut", Map.of("places", List.of("us-east-1b", "us-east-1c"), "oneWay", true));
    HSMLAB.heal(id);
    assertFalse(compact("faults").contains("\"active\":[]"));
    HSMLAB.heal();
    assertTrue(compact("faults").contains("\"active\":[]"));
    HSMLAB.forwardClock(Duration.ofHours(1));
    assertTrue(compact("clock").matches(".*\"aheadMicros\":3\\d{9}\\D.*"));
    var rejection = assertThrows(IllegalStateException.class, () -> HSMLAB.inject("kill-az", Map.of("zone", "us-east-1z")));
    assertTrue(rejection.getMessage().contains("us-east-1z"));
  }

  @Test
  void propertiesAndEnvironmentNameTheInstance() throws Exception {
    assertEquals(200, describe("alias/hsmlab"));
    assertEquals(ENDPOINT, HSMLAB.environment().get("AWS_ENDPOINT_URL"));
    assertNull(HSMLAB.environment().get("AWS_PROFILE"));
    assertEquals("us-east-1", System.getProperty("aws.region"));
    assertEquals(HSMLAB.environment().get("AWS_SECRET_ACCESS_KEY"), System.getProperty("aws.secretAccessKey"));
    assertTrue(HSMLAB.call("GET", "status", "").contains("NON_FIPS"));
  }

  @Test
  void failsWithoutARefusal() {
    Thread.currentThread().interrupt();
    assertNull(shared);
  }

  @TestFactory
  List<DynamicTest> failsDynamically() {
    return List.of(DynamicTest.dynamicTest("only", () -> assertEquals(200, describe("alias/of-a-factory"))));
  }

  /** The other tests fail if they see these faults or this jump. */
  @Nested
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  class WithASetUp {
    private final String fault = HSMLAB.inject("aws", Map.of("action", "kms:DescribeKey", "error", "KMSInternalException"));

    @BeforeAll
    void movesTheClock() {
      HSMLAB.forwardClock(Duration.ofHours(2), true);
    }

    @RepeatedTest(2)
    void startsFromIt() throws Exception {
      assertNotNull(find("of-class"));
      assertTrue(compact("clock").matches(".*\"aheadMicros\":7\\d{9}\\D.*"));
      assertEquals(500, describe("alias/hsmlab"));
      HSMLAB.heal(fault);
    }
  }

  @Nested
  @ExtendWith(HsmlabExtension.class)
  class WithTheExtensionTwice {
    @BeforeEach
    void isRefused() throws Exception {
      assertEquals(200, describe("alias/of-a-set-up"));
    }

    @Test
    void failsInItsSetUp() {}
  }
}
