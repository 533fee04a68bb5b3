package hsmlab.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the addresses of simulated HSMs from those of hsmlab's listener, by the rule of all clients
 * (internals/decisions/0039-each-program-is-admitted-on-its-own.md). A simulated address is never dialled, because a real HSM may have it.
 */
final class Addresses {
  static final String NEVER_DIALLED =
      "this is the address of a simulated HSM, which is never dialled. Set HSMLAB_DATA, or set HSMLAB_LISTENER or AWS_ENDPOINT_URL to the"
          + " host of hsmlab up --listen. If hsmlab does listen at this address, run: configure-jce -a ADDRESS --listener";
  static final String LISTENER_HINT = " (HSMLAB_LISTENER=HOST[:PORT] says where HSM addresses are resolved)";

  private static final int ANSWER_MILLIS_MAX = 3_000;
  private static final int ANSWER_SIZE_MAX = 64 * 1024;
  private static final long DEFAULT_VPC = ipv4("10.0.0.0");

  /** The EniIpV6 of the HSM at 10.0.1.10 is fd00:0:0:1::a. */
  private static final Pattern ENI_IPV6 = Pattern.compile("fd00:0:0:(1?\\d?\\d|2[0-4]\\d|25[0-5]):(?:0:0:0)?:(\\p{XDigit}{1,2})");
  private static final Pattern CIDR = Pattern.compile("(?m)^([\\d.]+)/([12]\\d)$");
  /** `HOST`, `HOST:PORT` or a URL. An IPv6 address is in brackets. */
  private static final Pattern HOST = Pattern.compile("(?:\\w+://)?+(?:\\[([^]]+)]|([^:/]+))(?::(\\d+))?.*");

  private Addresses() {}

  /** Resolvers also accept hexadecimal parts, and a last part that stands for several octets. Returns -1 for any other text. */
  private static long ipv4(String text) {
    String[] parts = text.split("\\.", -1);
    long address = 0;
    for (int i = 0; i < parts.length; i++) {
      if (i > 3 || !parts[i].matches("0*\\d{1,10}|0x0*\\p{XDigit}{1,8}")) return -1;
      long part = parts[i].startsWith("0x") ? Long.decode(parts[i]) : Long.parseLong(parts[i]);
      int bits = i == parts.length - 1 ? 32 - 8 * i : 8;
      if (part >> bits != 0) return -1;
      address = address << bits | part;
    }
    return address;
  }

  /** Reads an address in any spelling. Returns `null` for a host name. The brackets prevent a DNS lookup. */
  private static InetAddress literal(String name) {
    String text = name.trim().toLowerCase(Locale.ROOT).replaceAll("^\\[|%.*|]$", "");
    try {
      if (text.contains(":")) return InetAddress.getByName("[" + text + "]");
      return ipv4(text) < 0 ? null : InetAddress.getByAddress(ByteBuffer.allocate(4).putInt((int) ipv4(text)).array());
    } catch (UnknownHostException invalid) {
      return null;
    }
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
    InetAddress address = literal(server.name());
    if (address == null || address.isLoopbackAddress() || address.isAnyLocalAddress()) return null;
    if (NetworkInterface.getByInetAddress(address) != null) return null;
    String text = address.getHostAddress();
    Matcher ipv6 = ENI_IPV6.matcher(text);
    if (ipv6.matches()) return ipv6.replaceFirst("fd00:0:0:$1::$2");
    return text.contains(":") ? null : text;
  }

  /** AWS reserves the first four addresses of a subnet, and the last one. An EniIpV6 contains only two octets. */
  private static boolean isInSubnet(String address, long base, int prefixLength) {
    Matcher ipv6 = ENI_IPV6.matcher(address);
    long host = ipv6.matches() ? Math.floorMod(ipv4("0.0." + ipv6.group(1) + ".0x" + ipv6.group(2)) - base, 1 << 16) : ipv4(address) - base;
    return host >= 4 && host + 2 <= 1L << (32 - prefixLength);
  }

  private static boolean isListed(String address, String subnets) {
    return CIDR.matcher(subnets).results().anyMatch(cidr -> isInSubnet(address, ipv4(cidr.group(1)), Integer.parseInt(cidr.group(2))));
  }

  /** The endpoint may be down, or another emulator. No line of the result is a CIDR block then. */
  private static String subnetsOfEndpoint() {
    Matcher url = hostIn("AWS_ENDPOINT_URL");
    if (url == null || !url.group().startsWith("http://")) return "";
    try (Socket socket = new Socket()) {
      int port = url.group(3) == null ? 80 : Settings.portOf(url.group(3));
      socket.connect(new InetSocketAddress(url.group(url.group(1) == null ? 2 : 1), port), ANSWER_MILLIS_MAX);
      socket.setSoTimeout(ANSWER_MILLIS_MAX);
      socket.getOutputStream().write("GET /_hsmlab/hsm-subnets HTTP/1.0\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(ANSWER_SIZE_MAX), StandardCharsets.US_ASCII);
    } catch (IOException silent) {
      return "";
    }
  }

  /** Whether the server stands for an HSM: in a default subnet, in one of the data folder's instance, or in any with HSMLAB_LISTENER. */
  static boolean isSimulatedHere(Settings.Server server) throws IOException {
    String address = ofHsm(server);
    if (address == null) return false;
    if (hostIn("HSMLAB_LISTENER") != null) return true;
    for (int zone = 1; zone <= 15; zone++) if (isInSubnet(address, DEFAULT_VPC | zone << 8, 24)) return true;
    Path data = Places.dataFolder();
    Path file = data == null ? null : data.resolve("clusters/hsm-subnets");
    return file != null && Files.isReadable(file) && isListed(address, UserFiles.text(UserFiles.bytes(file)));
  }

  /** Also asks the instance at the AWS endpoint. Call this before dialling a server. */
  static boolean isSimulated(Settings.Server server) throws IOException {
    String address = ofHsm(server);
    return address != null && (isSimulatedHere(server) || isListed(address, subnetsOfEndpoint()));
  }
}
