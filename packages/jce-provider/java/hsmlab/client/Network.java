package hsmlab.client;

import java.io.IOException;
import java.util.List;

/** An hsmlab instance on another host or in another container. Its servers are tried in order. */
final class Network implements Place {
  private final Settings settings;

  Network(Settings settings) {
    this.settings = settings;
  }

  @Override
  public Wire open() throws IOException {
    List<Settings.Server> servers = settings.servers();
    IOException last = new IOException(settings.name() + " names no server. Set one with: configure-jce -a ADDRESS");
    for (Settings.Server server : servers) {
      // The error of CloudHSM's provider when it is not configured yet.
      if (server.name().contains("%%")) {
        throw new IOException("Config key hostname has invalid value " + server.name() + ". Set it with: configure-jce -a ADDRESS");
      }
      try {
        if (Addresses.isSimulated(server)) throw new IOException(Addresses.NEVER_DIALLED);
        return new TlsWire(server, settings);
      } catch (IOException cause) {
        last = new IOException(server.name() + " port " + server.port() + ": " + cause.getMessage(), cause);
      }
    }
    throw last;
  }

  @Override
  public Settings settings() {
    return settings;
  }
}
