import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A client for hsmlab's HTTP API, configured by the environment of `hsmlab run` or `hsmlab env`. Every test starts from the same state. */
final class Hsmlab implements BeforeEachCallback {
  private static boolean hasCheckpoint;

  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Sends JSON and returns JSON. A rejected request fails the test with its reason. */
  String call(String method, String path, String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(System.getenv("HSMLAB_API_URL") + "/v1/" + path))
            .header("Authorization", "Bearer " + System.getenv("HSMLAB_API_TOKEN"))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (answer.statusCode() != 200) throw new AssertionError(answer.body());
    return answer.body();
  }

  void inject(String fault) throws IOException, InterruptedException {
    call("POST", "faults", fault);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    call("POST", hasCheckpoint ? "reset" : "checkpoint", "");
    hasCheckpoint = true;
  }
}
