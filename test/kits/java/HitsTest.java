import static org.junit.jupiter.api.Assertions.assertEquals;

import hsmlab.junit.HsmlabExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs under hits.int.test.ts, with require-hit. Its tests pass, and the class fails. */
class HitsTest {
  /** The AWS SDK reads this property when a client is built. */
  static final String EARLY_ENDPOINT = System.getProperty("aws.endpointUrl");

  @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(HitsTest::reportAtExit));
  }

  private static void reportAtExit() {
    // Shutdown hooks run in parallel, and the extension's hook stops the instance.
    ProcessHandle.current().children().forEach(child -> child.onExit().join());
    System.out.println("kept at exit: " + EARLY_ENDPOINT.equals(System.getProperty("aws.endpointUrlKms")));
  }

  @BeforeAll
  static void outage() {
    HSMLAB.inject("kill-az", Map.of("zone", "us-east-1a"));
  }

  @Test
  void anEarlyClientReachesTheInstance() {
    assertEquals(HSMLAB.environment().get("AWS_ENDPOINT_URL"), EARLY_ENDPOINT);
  }

  @Test
  void noCallIsExpected() {
    HSMLAB.inject("aws", Map.of("action", "kms:*", "error", "ThrotlingException"));
    HSMLAB.inject("disk-slow", Map.of("place", "audit", "millis", 1));
    assertEquals(List.of("aws kms:* --error ThrotlingException", "disk-slow audit --millis 1"), HSMLAB.missedFaults());
  }
}
