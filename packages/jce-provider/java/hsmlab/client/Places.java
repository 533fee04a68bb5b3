package hsmlab.client;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Finds the settings and the hsmlab instance in the lookup order that all clients use (docs/connect/settings.md). */
public final class Places {
  private static final String NAME = "cloudhsm-jce.cfg";
  private static final String SETTINGS = "etc/" + NAME;
  /** The original settings that `hsmlab install-client` writes, relative to the parent of the settings folder. */
  private static final String UNCONFIGURED = "lib/hsmlab/unconfigured.cfg";
  private static final String DEFAULT = "lib/" + NAME;
  private static final List<String> TOOLS = List.of("pkcs11", "cli", "jce", "dyn", "openssl-provider", "ksp");
  private static final Path OF_AWS = Platform.AWS_SETTINGS.resolve(NAME);

  private Places() {}

  /** A system property overrides the variable of the same name, because a JVM cannot change its environment. */
  private static Path variable(String name) throws IOException {
    String value = System.getProperty(name, System.getenv(name));
    try {
      return value == null || value.isEmpty() ? null : UserFiles.path(value);
    } catch (InvalidPathException cause) {
      throw new IOException(name + " is not a path: " + cause.getMessage(), cause);
    }
  }

  public static Place find() throws IOException {
    Place place = findAny();
    if (place == null) throw new IOException("no hsmlab answers; is it up, and HSMLAB_DATA set?");
    return place;
  }

  /** Returns `null` if there are neither settings nor a data folder. */
  static Place findAny() throws IOException {
    Path named = variable("HSMLAB_DATA");
    Path data = dataFolder();
    Path file = settingsFile(data, named != null);
    Settings settings = file == null ? Settings.none() : Settings.read(file);
    Path socket = variable("HSMLAB_PKCS11_SOCKET");
    if (socket != null) return new LocalInstance(socket, settings);
    // A folder with settings but no instance belongs to a client on another host.
    if (named != null && (LocalInstance.has(named) || !Files.exists(named.resolve(SETTINGS)))) return LocalInstance.in(named, settings);
    if (file != null) {
      // Settings in a data folder contain the addresses of simulated HSMs, where nothing listens.
      Path folder = file.toRealPath().getParent().getParent();
      if (folder != null && LocalInstance.has(folder)) return LocalInstance.in(folder, settings);
      if (data == null || !(LocalInstance.has(data) ? settings.listeners() : settings.servers()).isEmpty()) return new Network(settings);
    }
    return data == null ? null : LocalInstance.in(data, settings);
  }

  /** Returns `null` if there is none. */
  static Path dataFolder() throws IOException {
    Path named = variable("HSMLAB_DATA");
    if (named != null) return named;
    for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(".hsmlab"))) return folder.resolve(".hsmlab");
    }
    return null;
  }

  /** Returns `null` if there is no settings file. An explicitly named file may not exist. */
  private static Path settingsFile(Path data, boolean isDataNamed) throws IOException {
    Path named = variable("CLOUDHSM_CONFIG_FILENAME");
    if (named != null) return named;
    Path inData = data != null && Files.isReadable(data.resolve(SETTINGS)) ? data.resolve(SETTINGS) : null;
    Path installed = besideJar();
    boolean isInstalled = installed != null && Files.exists(installed);
    if (isInstalled && !(inData != null && isDataNamed && isUnconfigured(installed))) return installed;
    if (inData != null) return inData;
    // Maven copies the jar out of its folder. The settings of AWS's own client are not meant for a local hsmlab instance.
    boolean isMeant = data == null || (isDataNamed && Files.exists(unconfiguredOf(OF_AWS)));
    return isMeant && Files.exists(orDefault(OF_AWS)) ? orDefault(OF_AWS) : null;
  }

  /** Under Compose, the settings folder may be empty. */
  private static Path orDefault(Path settings) {
    return Files.exists(settings) ? settings : settings.getParent().resolveSibling(DEFAULT);
  }

  /** The tools whose files were changed, if `home` is the folder of an installed client. */
  static List<String> configuredTools(Path home) {
    if (!Files.exists(home.resolve(UNCONFIGURED))) return List.of();
    Path folder = home.equals(Platform.AWS_SETTINGS.getParent()) ? Platform.AWS_SETTINGS : home.resolve("etc");
    return TOOLS.stream().filter(tool -> isChanged(folder.resolve("cloudhsm-" + tool + ".cfg"))).toList();
  }

  private static boolean isChanged(Path settings) {
    return Files.exists(settings) && !isUnconfigured(settings);
  }

  private static Path unconfiguredOf(Path settings) {
    return settings.getParent().resolveSibling(UNCONFIGURED);
  }

  private static boolean isUnconfigured(Path settings) {
    try {
      return Files.mismatch(settings, unconfiguredOf(settings)) < 0;
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * The jar is in `java` or `lib`, and its settings are in the adjacent `etc`. AWS's Windows layout has no `etc`. A class on the boot class
   * path has no code source, so the class file's URL names the jar.
   */
  private static Path besideJar() {
    try {
      if (!(Places.class.getResource("Places.class").openConnection() instanceof JarURLConnection entry)) return null;
      Path jar = Path.of(entry.getJarFileURL().toURI());
      Path prefix = jar.toRealPath().getParent().getParent();
      return orDefault(prefix.equals(Platform.AWS_PROGRAMS) ? OF_AWS : prefix.resolve(SETTINGS));
    } catch (URISyntaxException | IOException | RuntimeException unknown) {
      return null;
    }
  }
}
