package hsmlab.client;

import java.io.IOException;
import java.nio.file.Path;

/** The differences between Windows and Unix systems. */
public final class Platform {
  private static final boolean IS_WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

  /** Where AWS's packages put the programs, and the jar in `java`. */
  static final Path AWS_PROGRAMS =
      IS_WINDOWS ? Path.of(variable("ProgramFiles", "C:\\Program Files"), "Amazon", "CloudHSM") : Path.of("/opt/cloudhsm");

  /** Where AWS's packages put the settings. */
  static final Path AWS_SETTINGS =
      IS_WINDOWS ? Path.of(variable("ProgramData", "C:\\ProgramData"), "Amazon", "CloudHSM", "data") : AWS_PROGRAMS.resolve("etc");

  /** Where AWS's packages expect the cluster's CA certificate. */
  public static final Path AWS_CERTIFICATE = (IS_WINDOWS ? AWS_SETTINGS.getParent() : AWS_SETTINGS).resolve("customerCA.crt");

  private Platform() {}

  private static String variable(String name, String otherwise) {
    String value = System.getenv(name);
    return value == null || value.isEmpty() ? otherwise : value;
  }

  /** The user's home folder, as Node and the PKCS#11 module find it. */
  static String home() {
    return variable(IS_WINDOWS ? "USERPROFILE" : "HOME", System.getProperty("user.home"));
  }

  static boolean isSeparator(char character) {
    return character == '/' || (IS_WINDOWS && character == '\\');
  }

  /** The default socket, used when `instance.json` names none. */
  static Path socketIn(Path data) throws IOException {
    if (IS_WINDOWS) throw new IOException("no hsmlab answers in " + data + "; is it up, and HSMLAB_DATA set?");
    return data.resolve("pkcs11.sock");
  }

  /** On Windows, hsmlab uses named pipes instead of sockets. */
  static Wire connect(Path socket) throws IOException {
    return IS_WINDOWS ? new PipeWire(socket) : new UnixWire(socket);
  }
}
