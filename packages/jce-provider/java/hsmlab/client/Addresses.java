package hsmlab.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the addresses of simulated HSMs from those of hsmlab's listener, by the rule of all clients
 * (docs/decisions/0039-each-program-is-admitted-on-its-own.md). A simulated address is never dialled, because a real HSM may have it.
 */
final class Addresses {
  static final String NEVER_DIALLED =
      "this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or set HSMLAB_LISTENER or AWS_ENDPOINT_URL to the"
          + " host of hsmlab up --listen. If hsmlab does listen at this address, run: configure-jce -a ADDRESS --listener";
  static final String LISTENER_HINT = " (HSMLAB_LISTENER=HOST[:PORT] says where HSM addresses are resolved)";

  /** Java also dials an IPv4 address that has leading zeros, or is mapped to IPv6. */
  private static final Pattern IPV4 = Pattern.compile("(?i)\\[?(?:::ffff:)?(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})]?");
  /** The EniIpV6 of the HSM at 10.0.1.10 is fd00:0:0:1::a. */
  private static final Pattern ENI_IPV6 = Pattern.compile("(?i)fd00:0:0:(\\d{1,3})::(\\p{XDigit}{1,2})");
  private static final Pattern DEFAULT_VPC = Pattern.compile("10\\.0\\.(\\d+)\\.(\\d+)");
  /** `HOST`, `HOST:PORT` or a URL. An IPv6 address is in brackets. */
  private static final Pattern HOST = Pattern.compile("(?:\\w+://)?+(?:\\[([^]]+)]|([^:/]+))(?::(\\d+))?.*");

  private Addresses() {}

  /** Returns `null` for a host name or an IPv6 address. */
  private static InetAddress ipv4(String name) throws IOException {
    Matcher parts = IPV4.matcher(name.trim());
    if (!parts.matches()) return null;
    byte[] bytes = new byte[4];
    for (int i = 0; i < bytes.length; i++) {
      int part = Integer.parseInt(parts.group(i + 1));
      if (part > 255) return null;
      bytes[i] = (byte) part;
    }
    return InetAddress.getByAddress(bytes);
  }

  /** Returns `null` if the variable names no host. */
  private static Matcher hostIn(String variable) {
    Matcher parts = HOST.matcher(System.getenv().getOrDefault(variable, ""));
    return parts.matches() ? parts : null;
  }

  /**
   * The listener that resolves an HSM's address, or `null` if the environment names none. Without HSMLAB_LISTENER it is on the host of the
   * AWS endpoint, except in docker-compose.yml.
   */
  static Settings.Server listenerFor(Settings.Server hsm) throws IOException {
    Matcher named = hostIn("HSMLAB_LISTENER");
    Matcher parts = named == null ? hostIn("AWS_ENDPOINT_URL") : named;
    if (parts == null) return null;
    String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
    if (named == null) return new Settings.Server(host.equals("region") ? "client-proxy" : host, hsm.port(), true);
    return new Settings.Server(host, named.group(3) == null ? hsm.port() : Settings.portOf(named.group(3)), true);
  }

  /** Returns the server's address if an HSM in some subnet could have it, and `null` if the server must be hsmlab's listener. */
  static String ofHsm(Settings.Server server) throws IOException {
    Settings.Server listener = listenerFor(server);
    if (server.isListener() || (listener != null && listener.name().equals(server.name()))) return null;
    if (ENI_IPV6.matcher(server.name()).matches()) return server.name();
    InetAddress address = ipv4(server.name());
    if (address == null) return null;
    boolean isOwn = address.isLoopbackAddress() || address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) != null;
    return isOwn ? null : address.getHostAddress();
  }

  /** The default subnets have the addresses 10.0.1.4 to 10.0.15.254. */
  private static boolean isInDefaultSubnet(Matcher parts, int hostRadix) {
    if (!parts.matches()) return false;
    int subnet = Integer.parseInt(parts.group(1));
    int host = Integer.parseInt(parts.group(2), hostRadix);
    return subnet >= 1 && subnet <= 15 && host >= 4 && host <= 254;
  }

  /** Whether the server stands for an HSM: in a default subnet, or in any subnet if HSMLAB_LISTENER is set. */
  static boolean isSimulated(Settings.Server server) throws IOException {
    String address = ofHsm(server);
    if (address == null) return false;
    if (hostIn("HSMLAB_LISTENER") != null) return true;
    return isInDefaultSubnet(DEFAULT_VPC.matcher(address), 10) || isInDefaultSubnet(ENI_IPV6.matcher(address), 16);
  }
}
