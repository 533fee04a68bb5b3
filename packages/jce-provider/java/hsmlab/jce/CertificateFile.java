package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.spec.ECPrivateKeySpec;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file of a key store: a PKCS#12 file with the certificates of keys, and with trusted ones. Java writes the names in it in small
 * letters, so they are in hexadecimal, as in the files of CloudHSM. The keys themselves are in the HSMs: their entries have the
 * private number 1.
 */
final class CertificateFile {
  final Map<String, Certificate[]> chains = new TreeMap<>();
  final Map<String, Certificate> trusted = new TreeMap<>();

  private static String nameOf(String alias) {
    return HexFormat.of().formatHex(alias.getBytes(StandardCharsets.UTF_8));
  }

  private static String aliasOf(String name) {
    try {
      return new String(HexFormat.of().parseHex(name), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException plain) {
      return name;
    }
  }

  void load(InputStream in, char[] password) throws IOException, NoSuchAlgorithmException, CertificateException {
    chains.clear();
    trusted.clear();
    if (in == null) return;
    try {
      KeyStore file = KeyStore.getInstance("PKCS12");
      file.load(in, password);
      for (String name : Collections.list(file.aliases())) {
        Certificate[] chain = file.getCertificateChain(name);
        if (chain != null) chains.put(aliasOf(name), chain);
        else if (file.isCertificateEntry(name)) trusted.put(aliasOf(name), file.getCertificate(name));
      }
    } catch (KeyStoreException cause) {
      throw new IOException(cause);
    }
  }

  /** Java does not compare it with the certificate, so one serves for all algorithms. */
  private static PrivateKey placeholder() throws GeneralSecurityException {
    return Software.keyFactory("EC").generatePrivate(new ECPrivateKeySpec(BigInteger.ONE, Curves.decode(EcParams.EC_CURVE_PRIME256)));
  }

  void store(OutputStream out, char[] password) throws IOException, NoSuchAlgorithmException, CertificateException {
    char[] given = password == null ? new char[0] : password;
    try {
      KeyStore file = KeyStore.getInstance("PKCS12");
      file.load(null, null);
      for (Map.Entry<String, Certificate[]> entry : chains.entrySet()) {
        file.setKeyEntry(nameOf(entry.getKey()), placeholder(), given, entry.getValue());
      }
      for (Map.Entry<String, Certificate> entry : trusted.entrySet()) {
        file.setCertificateEntry(nameOf(entry.getKey()), entry.getValue());
      }
      file.store(out, given);
    } catch (NoSuchAlgorithmException | CertificateException cause) {
      throw cause;
    } catch (GeneralSecurityException cause) {
      throw new IOException(cause.getMessage(), cause);
    }
  }
}
