package hsmlab.junit;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Starts `hsmlab temporary`, and calls the HTTP API of that instance. The instance stops when this JVM exits or is killed. */
final class Instance {
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);
  /** Surefire kills a fork whose shutdown takes 30 seconds. */
  private static final int STOP_SECONDS_MAX = 20;
  /** A dying instance closes its connections shortly before its command exits. */
  private static final int EXIT_SECONDS_MAX = 2;
  /** An argument is a word, or any text in quotes. */
  private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
  /** The ids of hsmlab's services, in the case that the SDK's properties have. */
  private static final List<String> SERVICES =
      List.of(
          "CloudHsm V2", "CloudTrail", "CloudWatch", "CloudWatch Logs", "Ebs", "Ec2", "Iam", "Kms", "Ram", "Rds", "Redshift", "S3",
          "S3 Control", "Sts");

  /** An empty value means that the variable is unset. */
  final Map<String, String> variables = new LinkedHashMap<>();

  private final Process process;
  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
  private final Thread stderrReader = new Thread(this::readStderr, "hsmlab-stderr");
  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();

  Instance() throws IOException {
    List<String> command = new ArrayList<>(List.of(findProgram(), "temporary"));
    ARGUMENT
        .matcher(System.getProperty("hsmlab.options", ""))
        .results()
        .forEach(match -> command.add(match.group(match.group(1) != null ? 1 : match.group(2) != null ? 2 : 3)));
    process = new ProcessBuilder(command).start();
    String line = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)).readLine();
    // The messages of a successful start, such as the services that go elsewhere, precede the line.
    if (line != null) System.err.write(process.getErrorStream().readNBytes(process.getErrorStream().available()));
    stderrReader.setDaemon(true);
    stderrReader.start();
    if (line == null || !line.startsWith("{") || !(Json.read(line) instanceof Map<?, ?> printed)) {
      throw new IOException(stop() + (line == null ? "" : line));
    }
    printed.forEach((name, value) -> variables.put((String) name, (String) value));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop().lines().forEach(System.err::println), "hsmlab-stop"));
  }

  /** Returns the configured program, else the project's installation, else the program on the PATH. */
  private static String findProgram() throws IOException {
    String configured = System.getProperty("hsmlab.command", "");
    if (!configured.isEmpty()) return configured;
    Path here = Path.of("").toAbsolutePath();
    List<File> folders = new ArrayList<>();
    for (Path folder = here; folder != null; folder = folder.getParent()) folders.add(folder.resolve("node_modules/.bin").toFile());
    String path = System.getenv("PATH");
    for (String folder : path == null ? new String[0] : path.split(File.pathSeparator)) {
      if (!folder.isEmpty()) folders.add(new File(folder));
    }
    for (File folder : folders) {
      File program = new File(folder, File.separatorChar == '\\' ? "hsmlab.cmd" : "hsmlab");
      if (program.isFile() && program.canExecute()) return program.getAbsolutePath();
    }
    throw new IOException(
        "The command hsmlab is neither in node_modules/.bin of " + here + " or its parents, nor on the PATH."
            + " Install it as docs/start/README.md describes, or set the system property hsmlab.command.");
  }

  private void readStderr() {
    try {
      process.getErrorStream().transferTo(stderr);
    } catch (IOException closed) {
      // The messages up to here are kept.
    }
  }

  private boolean exitsWithin(int seconds) {
    try {
      if (!process.waitFor(seconds, TimeUnit.SECONDS)) return false;
      stderrReader.join(TimeUnit.SECONDS.toMillis(EXIT_SECONDS_MAX));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return !process.isAlive();
  }

  private String messages() {
    return stderr.toString(StandardCharsets.UTF_8).strip();
  }

  /** Stops the instance, and returns its standard error. */
  String stop() {
    try {
      process.getOutputStream().close();
    } catch (IOException gone) {
      // The process has already exited.
    }
    if (!exitsWithin(STOP_SECONDS_MAX)) process.destroy();
    return messages();
  }

  /** Sends JSON and returns JSON. The call also works on an interrupted thread, which a test that timed out may leave. */
  String call(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(variables.get("HSMLAB_API_URL") + "/v1/" + path))
            .header("Authorization", "Bearer " + variables.get("HSMLAB_API_TOKEN"))
            .header("Content-Type", "application/json")
            .timeout(CALL_TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response;
    try {
      response = client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    } catch (CompletionException failure) {
      String state = exitsWithin(EXIT_SECONDS_MAX) ? "has stopped with the exit code " + process.exitValue() : "does not answer";
      throw new IllegalStateException(("hsmlab " + state + ". " + messages()).strip(), failure.getCause());
    }
    if (response.statusCode() != 200) throw new IllegalStateException(text(response.body(), "message"));
    return response.body();
  }

  /** Returns a member of a response, or `null`. */
  static Object member(String json, String name) {
    try {
      return Json.member(Json.read(json), name);
    } catch (IOException notJson) {
      return null;
    }
  }

  /** Returns a text member of a response, or else the whole response. */
  static String text(String json, String name) {
    return member(json, name) instanceof String text ? text : json;
  }

  /** A JVM cannot change its environment. The JCE provider and the AWS SDK read these system properties first. */
  void setSystemProperties() {
    for (String name : List.of("HSMLAB_DATA", "HSMLAB_PKCS11_SOCKET")) System.setProperty(name, variables.getOrDefault(name, ""));
    setProperty("aws.endpointUrl", "AWS_ENDPOINT_URL");
    for (String service : SERVICES) {
      String variable = "AWS_ENDPOINT_URL_" + service.replace(' ', '_').toUpperCase(Locale.ROOT);
      // The SDK prefers a service's variable to aws.endpointUrl, so a variable that should be unset needs a property too.
      boolean isUnset = "".equals(variables.get(variable));
      // The path in the variable for S3 Control serves only Terraform.
      boolean isCommon = isUnset || (service.equals("S3 Control") && variables.containsKey("AWS_ENDPOINT_URL"));
      setProperty("aws.endpointUrl" + service.replace(" ", ""), isCommon ? "AWS_ENDPOINT_URL" : variable);
    }
    setProperty("aws.ignoreConfiguredEndpointUrls", "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS");
    System.setProperty("aws.useFipsEndpoint", "false");
    System.setProperty("aws.useDualstackEndpoint", "false");
    bypassProxy();
    setProperty("aws.region", "AWS_REGION");
    setProperty("aws.accessKeyId", "AWS_ACCESS_KEY_ID");
    setProperty("aws.secretAccessKey", "AWS_SECRET_ACCESS_KEY");
    // Version 1 of the SDK has another name for the secret.
    setProperty("aws.secretKey", "AWS_SECRET_ACCESS_KEY");
  }

  /** The SDK has no default for http.nonProxyHosts. Once it is set, the SDK takes its proxy only from the system properties. */
  private void bypassProxy() {
    boolean hasProxy = variables.containsKey("NO_PROXY") || System.getProperty("http.proxyHost", System.getProperty("https.proxyHost")) != null;
    if (!hasProxy) return;
    String before = System.getProperty("http.nonProxyHosts", "");
    String loopback = "127.0.0.1|localhost|*.localhost";
    if (!before.contains(loopback)) System.setProperty("http.nonProxyHosts", (before.isEmpty() ? "" : before + "|") + loopback);
  }

  private void setProperty(String property, String variable) {
    String value = variables.getOrDefault(variable, "");
    if (!value.isEmpty()) System.setProperty(property, value);
  }

  /** A copy of the module in `bound` of a data folder uses that instance, whatever the environment names. */
  synchronized Path boundModule() throws IOException {
    String module = variables.getOrDefault("HSMLAB_PKCS11_MODULE", "");
    if (!module.contains("hsmlab_pkcs11")) throw new IOException("hsmlab's PKCS#11 module is not built. " + messages());
    Path original = Path.of(module);
    Path copy = Files.createDirectories(Path.of(variables.get("HSMLAB_DATA"), "bound")).resolve(original.getFileName());
    return Files.exists(copy) ? copy : Files.copy(original, copy);
  }
}
