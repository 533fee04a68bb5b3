package hsmlab.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** The content of `cloudhsm-jce.cfg`: the cluster and its options. */
public final class Settings {
  private static final int PORT = 2223;
  private static final int PORT_MAX = 65_535;
  private static final String UNUSABLE = "The settings of the client cannot be used: ";

  /** The form of the ids that CloudHSM and hsmlab assign. */
  private static final String CLUSTER_ID = "cluster-[2-7a-z]{11}";
  /** As many fingerprints as fit into a TLS server name, and the bytes of SHA-256 in each. */
  private static final int FINGERPRINTS_MAX = 6;
  private static final int FINGERPRINT_SIZE = 16;

  /** A server of the cluster. `isListener` marks hsmlab's listener at an address that a simulated HSM could have. */
  public record Server(String name, int port, boolean isListener) {}

  /** `null` if the settings were built in code or are absent. */
  private final Path file;
  private final String text;
  /** The base for relative paths: the parent of the file's folder. */
  private final Path home;
  private final Map<String, Object> root;
  private final Map<String, Object> cluster;
  private Log log;

  private Settings(Path file, String text, Path home, Object read) {
    this.file = file;
    this.text = text;
    this.home = home;
    root = objectOf(read);
    Object first = root.get("clusters") instanceof List<?> list && !list.isEmpty() ? list.get(0) : null;
    cluster = objectOf(Json.member(first, "cluster"));
    root.put("clusters", List.of(Map.of("cluster", cluster)));
  }

  /** The settings without a file. */
  static Settings none() {
    return new Settings(null, null, Path.of(""), null);
  }

  /** Settings built in code. `name` is the provider's, and selects the cluster if it is an id. `files` has paths by their setting. */
  public static Settings of(String name, Map<String, String> files, List<Server> servers, Map<String, Boolean> options) {
    Settings settings = none();
    if (name.matches(CLUSTER_ID)) settings.cluster.put("cluster_id", name);
    settings.cluster.putAll(files);
    settings.cluster.values().removeIf(path -> path == null);
    settings.cluster.put("options", new LinkedHashMap<>(options));
    return settings.withServers(servers);
  }

  /** A copy of settings that were built in code, with another value of one setting. */
  private Settings with(String setting, Object value) {
    Settings copy = new Settings(null, null, home, root);
    copy.cluster.put(setting, value);
    return copy;
  }

  Settings withServers(List<Server> servers) {
    List<Object> listed = new ArrayList<>();
    for (Server server : servers) listed.add(Map.of("hostname", server.name, "port", (double) server.port, "listener", server.isListener));
    return with("servers", listed);
  }

  Settings withHsmAddresses(List<String> addresses) {
    return with("hsm_addresses", addresses);
  }

  /** Adds what hsmlab needs to select the cluster by its CA, and makes the paths that hsmlab reads absolute. */
  Settings withCaFingerprints() throws IOException {
    List<String> fingerprints = new ArrayList<>();
    try {
      for (X509Certificate certificate : UserFiles.certificates(caFile())) {
        byte[] hash = MessageDigest.getInstance("SHA-256", "SUN").digest(certificate.getEncoded());
        fingerprints.add(HexFormat.of().formatHex(hash, 0, FINGERPRINT_SIZE));
      }
    } catch (GeneralSecurityException cause) {
      throw new IOException(cause.getMessage(), cause);
    }
    Settings copy = with("hsm_ca_fingerprints", fingerprints);
    for (String setting : List.of("client_cert_path", "client_key_path")) {
      if (file(setting) != null) copy.cluster.put(setting, file(setting).toAbsolutePath().toString());
    }
    return copy;
  }

  /** `logging` as in the file, such as `log_file`. */
  public Settings withLogging(Map<String, String> logging) {
    root.put("logging", new LinkedHashMap<>(logging));
    return this;
  }

  static Settings read(Path file) throws IOException {
    String text = UserFiles.text(UserFiles.bytes(file));
    // The file itself may be a symbolic link, as in Kubernetes.
    Path folder = file.toAbsolutePath().getParent().toRealPath();
    try {
      Object read = Json.read(text);
      Settings settings = new Settings(file, text, folder.getParent() == null ? folder : folder.getParent(), read);
      settings.log();
      return settings;
    } catch (IOException cause) {
      throw new IOException(UNUSABLE + file + ":" + cause.getMessage(), cause);
    } catch (InvalidPathException cause) {
      throw new IOException(UNUSABLE + file + ": log_file is not a path: " + cause.getMessage(), cause);
    }
  }

  /** The name of these settings in messages. */
  String name() {
    return file == null ? "CloudHsmProviderConfig" : file.toString();
  }

  private static Map<String, Object> objectOf(Object value) {
    Map<String, Object> members = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) map.forEach((name, member) -> members.put(String.valueOf(name), member));
    return members;
  }

  static int portOf(Object setting) throws IOException {
    String text = String.valueOf(setting == null ? PORT : setting).replaceFirst("\\.0$", "");
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port < 1 || port > PORT_MAX) throw new IOException("Config key port has invalid value " + text);
    return port;
  }

  /** The enabled servers. */
  List<Server> servers() throws IOException {
    List<Server> servers = new ArrayList<>();
    for (Object each : cluster.get("servers") instanceof List<?> list ? list : List.of()) {
      Object port = Json.member(each, "port");
      boolean isOff = "false".equalsIgnoreCase(String.valueOf(Json.member(each, "enable")));
      if (isOff || !(Json.member(each, "hostname") instanceof String name)) continue;
      boolean isListener = "true".equalsIgnoreCase(String.valueOf(Json.member(each, "listener")));
      servers.add(new Server(name, portOf(port), isListener));
    }
    return servers;
  }

  /** The servers that are not known to be HSMs. */
  List<Server> listeners() throws IOException {
    List<Server> listeners = new ArrayList<>();
    for (Server server : servers()) if (!Addresses.isSimulatedHere(server)) listeners.add(server);
    return listeners;
  }

  /** The TLS server name, by which the listener chooses its certificate: the cluster's id, or the CA. `null` for the default cluster. */
  String serverName() {
    boolean isByAddress = file == null && cluster.containsKey("hsm_addresses");
    if (!isByAddress && cluster.get("cluster_id") instanceof String id) return id;
    if (!(cluster.get("hsm_ca_fingerprints") instanceof List<?> fingerprints)) return null;
    return fingerprints.stream().limit(FINGERPRINTS_MAX).map(each -> "ca-" + each).collect(Collectors.joining("."));
  }

  /** The path of a file that a setting names; `null` where it names none. */
  Path file(String setting) throws IOException {
    try {
      return cluster.get(setting) instanceof String path ? home.resolve(UserFiles.path(path)) : null;
    } catch (InvalidPathException cause) {
      throw new IOException(UNUSABLE + name() + ": " + setting + " is not a path: " + cause.getMessage(), cause);
    }
  }

  Path caFile() throws IOException {
    Path named = file("hsm_ca_file");
    if (named != null) return named;
    return home.equals(Platform.AWS_SETTINGS.getParent()) ? Platform.AWS_CERTIFICATE : home.resolve("etc").resolve("customerCA.crt");
  }

  private String logging(String name, String otherwise) {
    if (!(Json.member(root, "logging", name) instanceof String value)) return otherwise;
    return name.equals("log_file") ? value : value.trim().toLowerCase(Locale.ROOT);
  }

  /** Without a settings file there is a log only where the program names one. */
  synchronized Log log() {
    if (log != null) return log;
    String named = logging("log_file", null);
    Path path = named != null ? home.resolve(UserFiles.path(named)) : file != null ? home.resolve("run/cloudhsm-jce.log") : null;
    boolean isTerminal = logging("log_type", "file").equals("term");
    log = new Log(path, named != null, isTerminal, Log.Level.named(logging("log_level", "info")), logging("log_interval", "daily"));
    return log;
  }

  boolean has(String option) {
    return "true".equalsIgnoreCase(String.valueOf(Json.member(cluster, "options", option)).trim());
  }

  /** Returns an empty text if the CA file has no certificate. hsmlab decides whether that is an error. */
  private String caAsPem() {
    StringBuilder pem = new StringBuilder();
    try {
      for (X509Certificate certificate : UserFiles.certificates(caFile())) {
        String body = Base64.getEncoder().encodeToString(certificate.getEncoded());
        pem.append("-----BEGIN CERTIFICATE-----\n").append(body).append("\n-----END CERTIFICATE-----\n");
      }
    } catch (IOException | GeneralSecurityException unusable) {
      return "";
    }
    return pem.toString();
  }

  /** The settings to send to hsmlab, which applies the options and reports errors with file and line. The CA is added on the same line. */
  byte[] forInstance() {
    String member = "\"hsm_ca_certificates\":" + Json.write(List.of(text == null ? "" : caAsPem())) + ",";
    if (file != null) member += "\"configured_tools\":" + Json.write(Places.configuredTools(home)) + ",";
    String whole = (text == null ? Json.write(root) : text).replaceFirst("(?=\"clusters\"\\s*:)", Matcher.quoteReplacement(member));
    return (whole + "\0jce\0" + name()).getBytes(StandardCharsets.UTF_8);
  }
}
