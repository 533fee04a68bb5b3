package hsmlab.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A local hsmlab instance, found by its data folder or its socket. */
final class LocalInstance implements Place {
  private final Path socket;
  private final Settings settings;

  LocalInstance(Path socket, Settings settings) {
    this.socket = socket;
    this.settings = settings;
  }

  /** Whether a folder is the data folder of an instance, running or not. */
  static boolean has(Path data) {
    return Stream.of("keys", "instance.json", "pkcs11.sock").anyMatch(name -> Files.exists(data.resolve(name)));
  }

  /** Reads the socket path from `instance.json`. The socket is outside the folder on Windows, or when its path would be too long. */
  static LocalInstance in(Path data, Settings settings) throws IOException {
    Path instance = data.resolve("instance.json");
    Object named = Files.exists(instance) ? Json.member(Json.read(Files.readString(instance)), "pkcs11Socket") : null;
    return new LocalInstance(named instanceof String path ? Path.of(path) : Platform.socketIn(data), settings);
  }

  LocalInstance with(Settings other) {
    return new LocalInstance(socket, other);
  }

  @Override
  public Wire open() throws IOException {
    try {
      return Platform.connect(socket);
    } catch (IOException cause) {
      throw new IOException("no hsmlab answers at " + socket + " (" + cause.getMessage() + "); is it up, and HSMLAB_DATA set?", cause);
    }
  }

  @Override
  public Settings settings() {
    return settings;
  }
}
