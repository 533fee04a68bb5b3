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
      "this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or name the address of hsmlab up --listen with:"
          + " configure-jce -a ADDRESS. If hsmlab does listen there, add --listener";

  /** Java also dials an IPv4 address that has leading zeros, or is mapped to IPv6. */
  private static final Pattern IPV4 = Pattern.compile("(?i)\\[?(?:::ffff:)?(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})]?");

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

  private static boolean isEndpointHost(String name) {
    String url = System.getenv("AWS_ENDPOINT_URL");
    return url != null && url.matches("\\w+://" + Pattern.quote(name) + "([:/].*)?");
  }

  /** Returns the server's address if an HSM in some subnet could have it, and `null` if the server must be hsmlab's listener. */
  static InetAddress ofHsm(Settings.Server server) throws IOException {
    InetAddress address = ipv4(server.name());
    if (address == null || server.isListener() || isEndpointHost(server.name())) return null;
    boolean isOwn = address.isLoopbackAddress() || address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) != null;
    return isOwn ? null : address;
  }

  /** Whether the server stands for an HSM in a default subnet: 10.0.1.4 to 10.0.15.254. */
  static boolean isSimulated(Settings.Server server) throws IOException {
    InetAddress address = ofHsm(server);
    if (address == null) return false;
    byte[] bytes = address.getAddress();
    int host = Byte.toUnsignedInt(bytes[3]);
    return bytes[0] == 10 && bytes[1] == 0 && bytes[2] >= 1 && bytes[2] <= 15 && host >= 4 && host <= 254;
  }
}
