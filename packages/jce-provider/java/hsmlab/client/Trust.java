package hsmlab.client;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts servers whose certificate chain leads to the customer's CA. The cluster's certificate is not a CA certificate, but it issues the
 * network listener's certificate (RFC 3820). All other issuers must be CAs. The CA file may also contain the cluster's own certificate.
 */
final class Trust extends X509ExtendedTrustManager {
  private static final String HINT = ". The client needs this cluster's customerCA.crt. Under Compose, use /opt/cloudhsm/customerCA.crt "
      + "in place of a mounted or built-in CA: docs/chaos/containers.md#mounted-files";

  private final Path file;
  private final List<X509Certificate> anchors;

  Trust(Path file) throws IOException {
    this.file = file;
    try {
      anchors = UserFiles.certificates(file);
    } catch (IOException cause) {
      throw new IOException(cause.getMessage() + HINT, cause);
    }
  }

  private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
    if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) return false;
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException other) {
      return false;
    }
  }

  private boolean isAnchored(X509Certificate certificate) throws CertificateException {
    for (X509Certificate anchor : anchors) {
      if (!certificate.equals(anchor) && !isIssuedBy(certificate, anchor)) continue;
      anchor.checkValidity();
      return true;
    }
    return false;
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    for (int i = 0; i < chain.length; i++) {
      chain[i].checkValidity();
      if (isAnchored(chain[i])) return;
      boolean goesOn = i + 1 < chain.length && isIssuedBy(chain[i], chain[i + 1]);
      if (!goesOn || (i > 0 && chain[i + 1].getBasicConstraints() < 0)) break;
    }
    throw new CertificateException("its certificate was not issued by the CA in " + file + HINT);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("this is not a server");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
