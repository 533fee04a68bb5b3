package hsmlab.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The place of a provider that was configured in code. On CloudHSM its servers are HSMs. Here they may also be hsmlab's listener, so an
 * address that an HSM could have goes to the hsmlab instance that a provider without a configuration would use.
 */
public final class ConfiguredPlace implements Place {
  private static final String NOT_DIALLED =
      " The provider's servers may be simulated HSMs, so they are not dialled. If hsmlab listens there, unset HSMLAB_DATA, and run:"
          + " configure-jce -a ADDRESS --listener";

  private final Place hsmlab;
  private final Settings settings;
  /** The servers as the listener of an instance on another host. `null` if they are known to be HSMs. */
  private final Place listener;

  private ConfiguredPlace(Place hsmlab, Settings settings, Place listener) {
    this.hsmlab = hsmlab;
    this.settings = settings;
    this.listener = listener;
  }

  public static Place of(Settings given) throws IOException {
    List<Settings.Server> servers = given.servers();
    Settings settings = given.withCaFingerprints();
    Place direct = new Network(settings);
    List<String> addresses = new ArrayList<>();
    List<Settings.Server> certain = new ArrayList<>();
    boolean isSimulated = false;
    for (Settings.Server server : servers) {
      String address = Addresses.ofHsm(server);
      if (address == null) certain.add(server);
      else addresses.add(address);
      isSimulated |= Addresses.isSimulatedHere(server);
    }
    if (!certain.isEmpty()) {
      for (Settings.Server server : servers) isSimulated = isSimulated || Addresses.isSimulated(server);
      return new Network((isSimulated ? settings.withHsmAddresses(addresses) : settings).withServers(certain));
    }
    Place usual = usualPlace(isSimulated);
    Settings ofHsms = settings.withHsmAddresses(addresses);
    if (usual instanceof LocalInstance instance) return new ConfiguredPlace(instance.with(ofHsms), ofHsms, isSimulated ? null : direct);
    List<Settings.Server> listeners = usual == null ? List.of() : usual.settings().listeners();
    if (listeners.isEmpty()) return direct;
    for (Settings.Server server : servers) {
      if (listeners.stream().anyMatch(known -> known.name().equals(server.name()) && known.isListener())) {
        return new Network(settings.withServers(List.of(new Settings.Server(server.name(), server.port(), true))));
      }
      if (listeners.stream().anyMatch(known -> known.name().equals(server.name()))) return direct;
    }
    return new ConfiguredPlace(new Network(ofHsms.withServers(listeners)), ofHsms, isSimulated ? null : direct);
  }

  /** Returns `null` if there is none. An error in the settings file matters only to a provider that depends on that file. */
  private static Place usualPlace(boolean isNeeded) throws IOException {
    try {
      return Places.findAny();
    } catch (IOException unusable) {
      if (isNeeded) throw unusable;
      return null;
    }
  }

  @Override
  public Wire open() throws IOException {
    try {
      return hsmlab.open();
    } catch (IOException cause) {
      throw new IOException(cause.getMessage() + NOT_DIALLED, cause);
    }
  }

  /** The addresses are dialled only if hsmlab says that they are not its own. */
  @Override
  public Place insteadAfter(IOException failure) {
    return failure.getCause() instanceof HsmException refused && refused.hasReasonCode("foreign-address") ? listener : null;
  }

  @Override
  public Settings settings() {
    return settings;
  }
}
