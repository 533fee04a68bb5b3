package hsmlab.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** A connection to hsmlab's TLS listener. */
final class TlsWire implements Wire {
  private static final int CONNECT_MILLIS_MAX = 3_000;
  private static final int HANDSHAKE_MILLIS_MAX = 10_000;

  private final SSLSocket socket;
  private final InputStream in;
  private final OutputStream out;

  TlsWire(Settings.Server server, Settings settings, String serverName) throws IOException {
    SSLContext context = context(settings);
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(server.name(), server.port()), CONNECT_MILLIS_MAX);
      plain.setTcpNoDelay(true);
      plain.setKeepAlive(true);
      plain.setSoTimeout(HANDSHAKE_MILLIS_MAX);
      socket = (SSLSocket) context.getSocketFactory().createSocket(plain, server.name(), server.port(), true);
      if (serverName != null) nameCluster(serverName);
      socket.startHandshake();
      socket.setSoTimeout(0);
      in = socket.getInputStream();
      out = socket.getOutputStream();
    } catch (IOException | RuntimeException cause) {
      plain.close();
      throw cause;
    }
  }

  /** Names the cluster, so that an instance with several clusters presents the right certificate. */
  private void nameCluster(String name) {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setServerNames(List.of(new SNIHostName(name)));
    socket.setSSLParameters(parameters);
  }

  /** Uses Java's own random number generator, because the HSMs' generator would need this connection. */
  private static SSLContext context(Settings settings) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS", "SunJSSE");
      KeyManager[] own = ClientCertificate.managers(settings);
      context.init(own, new TrustManager[] {new Trust(settings.caFile())}, SecureRandom.getInstance("DRBG", "SUN"));
      return context;
    } catch (GeneralSecurityException cause) {
      throw new IOException(cause.getMessage(), cause);
    }
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  @Override
  public int read(byte[] room, int from) throws IOException {
    return in.read(room, from, room.length - from);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
