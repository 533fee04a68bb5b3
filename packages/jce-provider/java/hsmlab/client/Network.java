package hsmlab.client;

import java.io.IOException;
import java.util.List;

/** An hsmlab instance on another host or in another container. Its servers are tried in order. */
final class Network implements Place {
  private final Settings settings;

  Network(Settings settings) {
    this.settings = settings;
  }

  /** The label `hsm-10-0-1-10` in the TLS server name tells the listener that it stands for this HSM. */
  private Wire resolve(Settings.Server hsm) throws IOException {
    Settings.Server listener = Addresses.listenerFor(hsm);
    if (listener == null) throw new IOException(Addresses.NEVER_DIALLED);
    String cluster = settings.serverName();
    String label = "hsm-" + Addresses.ofHsm(hsm).replaceAll("[.:]", "-");
    try {
      return new TlsWire(listener, settings, cluster == null ? label : cluster + "." + label);
    } catch (IOException cause) {
      throw new IOException("resolved at " + listener.name() + " port " + listener.port() + ": " + cause.getMessage(), cause);
    }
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
        return Addresses.isSimulated(server) ? resolve(server) : new TlsWire(server, settings, settings.serverName());
      } catch (IOException cause) {
        String hint = Addresses.ofHsm(server) == null || Addresses.NEVER_DIALLED.equals(cause.getMessage()) ? "" : Addresses.LISTENER_HINT;
        last = new IOException(server.name() + " port " + server.port() + ": " + cause.getMessage() + hint, cause);
      }
    }
    throw last;
  }

  @Override
  public Settings settings() {
    return settings;
  }
}
