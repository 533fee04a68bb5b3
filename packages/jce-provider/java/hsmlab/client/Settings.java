package hsmlab.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The content of `cloudhsm-jce.cfg`: the cluster and its options. */
public final class Settings {
  private static final int PORT = 2223;
  private static final int PORT_MAX = 65_535;
  private static final String UNUSABLE = "The settings of the client cannot be used: ";

  /** A server of the cluster. */
  public record Server(String name, int port) {}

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

  /** Settings built in code. `ca` and `id` may be `null`. */
  public static Settings of(String id, String ca, List<Server> servers, Map<String, Boolean> options) {
    Settings settings = none();
    if (id != null) settings.cluster.put("cluster_id", id);
    if (ca != null) settings.cluster.put("hsm_ca_file", ca);
    List<Object> listed = new ArrayList<>();
    for (Server server : servers) listed.add(Map.of("hostname", server.name, "port", (double) server.port));
    settings.cluster.put("servers", listed);
    settings.cluster.put("options", new LinkedHashMap<>(options));
    return settings;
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
      // A file copied from a web page may still contain a code fence.
      Object read = Json.read(text.replaceAll("(?m)^[ \\t]*```.*", ""));
      Settings settings = new Settings(file, text, folder.getParent() == null ? folder : folder.getParent(), read);
      settings.log();
      return settings;
    } catch (IOException cause) {
      throw new IOException(UNUSABLE + file + ":" + cause.getMessage(), cause);
    } catch (InvalidPathException cause) {
      throw new IOException(UNUSABLE + file + ": log_file is no path: " + cause.getMessage(), cause);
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

  private static int portOf(Object setting) throws IOException {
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
      servers.add(new Server(name, portOf(port)));
    }
    return servers;
  }

  /** Returns `null` if the file has no cluster id. */
  String clusterId() {
    return cluster.get("cluster_id") instanceof String id ? id : null;
  }

  /** The path of a file that a setting names; `null` where it names none. */
  Path file(String setting) throws IOException {
    try {
      return cluster.get(setting) instanceof String path ? home.resolve(UserFiles.path(path)) : null;
    } catch (InvalidPathException cause) {
      throw new IOException(UNUSABLE + name() + ": " + setting + " is no path: " + cause.getMessage(), cause);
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

  /** The settings to send to hsmlab, which applies the options and reports errors with file and line. */
  byte[] forProduct() {
    return ((text == null ? Json.write(root) : text) + "\0jce\0" + name()).getBytes(StandardCharsets.UTF_8);
  }
}
