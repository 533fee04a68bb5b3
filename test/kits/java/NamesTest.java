import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.fail;

import hsmlab.junit.HsmlabExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs under junit.long.ts, which compares the steps with the moments at which the extension names a test. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class NamesTest {
  @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension(() -> note("shared keys"));

  private static void note(String step) throws Exception {
    Files.writeString(Path.of("steps"), step + "\n", APPEND);
  }

  static List<byte[]> messages() {
    return List.of(new byte[1], new byte[2]);
  }

  @BeforeAll
  static void beforeAll() throws Exception {
    note("before all");
  }

  @BeforeEach
  void beforeEach() throws Exception {
    note("before each");
  }

  @TestFactory
  List<DynamicTest> factory() {
    return List.of(DynamicTest.dynamicTest("one", () -> note("one")), DynamicTest.dynamicTest("two", () -> note("two")));
  }

  @Test
  void factoryFails() {
    fail();
  }

  @ParameterizedTest
  @MethodSource("messages")
  void parameterized(byte[] message) throws Exception {
    note("length " + message.length);
  }

  @Nested
  @ExtendWith(HsmlabExtension.class)
  class Inner {
    @RepeatedTest(1)
    void repeated() {}
  }
}
