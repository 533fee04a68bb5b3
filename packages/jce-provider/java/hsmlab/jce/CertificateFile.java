package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.spec.SecretKeySpec;

/**
 * The file of a key store: a PKCS#12 file with the keys' certificates and the trusted certificates. Java lowercases aliases, so they are
 * stored in hexadecimal, as in CloudHSM's files. The keys stay in the HSMs, and their entries contain a placeholder. Programs read and copy
 * the entries with Java's own key store.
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
        else loadPacked(file, name, password);
      }
    } catch (KeyStoreException cause) {
      throw new IOException(cause);
    }
  }

  /** Other secret entries are skipped. */
  private void loadPacked(KeyStore file, String name, char[] password) throws KeyStoreException, NoSuchAlgorithmException {
    try {
      byte[] packed = file.getKey(name, password == null ? new char[0] : password).getEncoded();
      var chain = CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(packed));
      if (!chain.isEmpty()) chains.put(aliasOf(name), chain.toArray(new Certificate[0]));
    } catch (UnrecoverableKeyException | CertificateException other) {
      // The entry was not written by this provider.
    }
  }

  /** Java reads an entry only if its key has the same algorithm as its certificate. Returns `null` if this Java lacks the algorithm. */
  private static PrivateKey placeholder(PublicKey key) throws GeneralSecurityException {
    BigInteger one = BigInteger.ONE;
    if (key instanceof RSAPublicKey rsa) {
      var numbers = new RSAPrivateCrtKeySpec(rsa.getModulus(), rsa.getPublicExponent(), one, one, one, one, one, one);
      return KeyFactory.getInstance(key.getAlgorithm(), "SunRsaSign").generatePrivate(numbers);
    }
    if (key instanceof ECPublicKey) {
      return Software.keyFactory("EC").generatePrivate(new ECPrivateKeySpec(one, Curves.decode(EcParams.EC_CURVE_PRIME256)));
    }
    try {
      String provider = key instanceof EdECPublicKey ? "SunEC" : "SUN";
      return KeyPairGenerator.getInstance(key.getAlgorithm(), provider).generateKeyPair().getPrivate();
    } catch (NoSuchAlgorithmException unknown) {
      return null;
    }
  }

  /** Before version 24, Java cannot read ML-DSA keys. A secret entry may contain any bytes, so the certificates are stored in one. */
  private static SecretKeySpec packed(Certificate[] chain) throws CertificateException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Certificate each : chain) all.writeBytes(each.getEncoded());
    return new SecretKeySpec(all.toByteArray(), "HmacSHA256");
  }

  void store(OutputStream out, char[] password) throws IOException, NoSuchAlgorithmException, CertificateException {
    char[] given = password == null ? new char[0] : password;
    try {
      KeyStore file = KeyStore.getInstance("PKCS12");
      file.load(null, null);
      for (Map.Entry<String, Certificate[]> entry : chains.entrySet()) {
        Certificate[] chain = entry.getValue();
        PrivateKey key = placeholder(chain[0].getPublicKey());
        if (key == null) file.setKeyEntry(nameOf(entry.getKey()), packed(chain), given, null);
        else file.setKeyEntry(nameOf(entry.getKey()), key, given, chain);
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
