import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** A TLS server whose key is in a CloudHSM key store, as with Tomcat, and a client that trusts its certificate. */
public class CloudHsmServer {
  private static void answer(SSLServerSocket listener) {
    try (SSLSocket visitor = (SSLSocket) listener.accept()) {
      visitor.getOutputStream().write(visitor.getInputStream().read() + 1);
    } catch (IOException cause) {
      System.out.println(cause);
    }
  }

  private static void visit(SSLContext server, SSLContext client, String protocol) throws Exception {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (SSLServerSocket listener = (SSLServerSocket) server.getServerSocketFactory().createServerSocket(0, 1, here)) {
      Thread serving = new Thread(() -> answer(listener));
      serving.start();
      try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(here, listener.getLocalPort())) {
        socket.setEnabledProtocols(new String[] {protocol});
        socket.getOutputStream().write(41);
        System.out.println(socket.getSession().getProtocol() + ": " + socket.getInputStream().read());
      }
      serving.join();
    }
  }

  /** Arguments: the file of the key store, its password, the alias of the key. */
  public static void main(String[] arguments) throws Exception {
    // Tomcat calls this first. Java then loads the providers of java.security while its TLS classes initialize.
    SSLContext.getDefault().getSupportedSSLParameters();
    char[] password = arguments[1].toCharArray();
    KeyStore store = KeyStore.getInstance("CLOUDHSM");
    try (InputStream file = new FileInputStream(arguments[0])) {
      store.load(file, password);
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    SSLContext server = SSLContext.getInstance("TLS");
    server.init(keys.getKeyManagers(), null, null);

    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("server", store.getCertificate(arguments[2]));
    TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext client = SSLContext.getInstance("TLS");
    client.init(null, trust.getTrustManagers(), null);

    visit(server, client, "TLSv1.2");
    visit(server, client, "TLSv1.3");
  }
}
