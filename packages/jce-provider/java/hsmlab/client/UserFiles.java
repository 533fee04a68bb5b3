package hsmlab.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/** Reads user-supplied files: settings, certificates and keys. Each error names the file. */
final class UserFiles {
  private static final char BYTE_ORDER_MARK = 0xfeff;

  private UserFiles() {}

  /** A leading `~` means the home folder. Throws `InvalidPathException`: Windows forbids some characters, such as quotes. */
  static Path path(String named) {
    boolean isInHome = named.startsWith("~") && (named.length() == 1 || Platform.isSeparator(named.charAt(1)));
    return isInHome ? Path.of(Platform.home(), named.substring(1)) : Path.of(named);
  }

  static byte[] bytes(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException cause) {
      throw new IOException(file + (Files.exists(file) ? " cannot be read" : " does not exist"), cause);
    }
  }

  static boolean isDer(byte[] bytes) {
    return bytes.length > 0 && bytes[0] == 0x30;
  }

  /** Windows editors save UTF-8 or UTF-16 with a byte order mark. */
  static String text(byte[] bytes) {
    boolean isWide = bytes.length > 1 && (bytes[0] & 0xff) + (bytes[1] & 0xff) == 0xff + 0xfe;
    String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  /** Reads one or more certificates in PEM or DER. */
  static List<X509Certificate> certificates(Path file) throws IOException {
    byte[] bytes = bytes(file);
    ByteArrayInputStream in = new ByteArrayInputStream(isDer(bytes) ? bytes : text(bytes).getBytes(StandardCharsets.UTF_8));
    try {
      List<X509Certificate> found =
          CertificateFactory.getInstance("X.509").generateCertificates(in).stream().map(X509Certificate.class::cast).toList();
      if (found.isEmpty()) throw new CertificateException("The file is empty");
      return found;
    } catch (CertificateException cause) {
      throw new IOException(file + " has no certificate", cause);
    }
  }
}
