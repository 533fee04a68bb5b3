import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * An extension for an hsmlab instance that is already running, such as a container. It reads the variables of `hsmlab env` or `hsmlab run`.
 * Every test starts from the same state. To let JUnit start its own instances, use HsmlabExtension, as SigningTest does.
 */
final class Hsmlab implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(System.getenv("HSMLAB_API_URL") + "/v1/" + path))
            .header("Authorization", "Bearer " + System.getenv("HSMLAB_API_TOKEN"))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return client.send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** Sends JSON and returns JSON. A rejected request fails the test with its reason. */
  String call(String method, String path, String body) throws IOException, InterruptedException {
    HttpResponse<String> answer = send(method, path, body);
    if (answer.statusCode() != 200) throw new AssertionError(answer.body());
    return answer.body();
  }

  void inject(String fault) throws IOException, InterruptedException {
    call("POST", "faults", fault);
  }

  /** Returns false if the instance has no checkpoint yet. */
  private boolean reset() throws IOException, InterruptedException {
    HttpResponse<String> answer = send("POST", "reset", "");
    if (answer.statusCode() != 200 && !answer.body().contains("\"NoCheckpoint\"")) throw new AssertionError(answer.body());
    return answer.statusCode() == 200;
  }

  /** An interrupted run may have left faults, which `@BeforeAll` must not see. */
  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    reset();
  }

  /** Only the first run on an instance takes the checkpoint. It contains the keys of the first `@BeforeAll`. */
  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    if (!reset()) call("POST", "checkpoint", "");
    // hsmlab chaos explore names the test in each finding, and sets HSMLAB_TEST to run only that test again.
    String repetition = context.getUniqueId().replaceFirst(".*:#(\\d+)]$", "[$1]");
    String name = context.getRequiredTestClass().getName() + "#" + context.getRequiredTestMethod().getName();
    if (repetition.matches("\\[\\d+]")) name += repetition;
    String selected = System.getenv().getOrDefault("HSMLAB_TEST", "");
    assumeTrue(selected.isEmpty() || selected.equals(name), "HSMLAB_TEST names another test");
    if (System.getenv("HSMLAB_RUN") != null) call("POST", "test", "{\"name\": \"" + name + "\"}");
  }

  /** The checkpoint is lost when the instance stops, so the last test must not leave its keys. */
  @Override
  public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
    String missed = call("POST", "missed-faults", "");
    reset();
    if (missed.matches("(?s).*\"isFailure\": ?true.*")) throw new AssertionError(missed);
    if (missed.contains("\"text\"")) System.err.println(missed);
  }
}
