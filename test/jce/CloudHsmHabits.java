import static com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute.*;

import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.*;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import javax.crypto.*;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Common usage of CloudHSM's provider beyond AWS's samples, and its error messages. The arguments are certificate files. */
public class CloudHsmHabits {
  private static final char[] PASSWORD = "changeit".toCharArray();
  private static Provider hsm;

  private static void refused(String title, Callable<?> work) {
    try {
      System.out.println(title + ": not refused: " + work.call());
    } catch (Exception refusal) {
      System.out.println(title + ": " + refusal.getClass().getSimpleName() + ": " + refusal.getMessage());
    }
  }

  private static PrivateKey privateKey(boolean signs) throws Exception {
    var both = new KeyPairAttributesMap();
    both.putPublic(EC_PARAMS, EcParams.EC_CURVE_PRIME256);
    both.putPrivate(SIGN, signs);
    var generator = KeyPairGenerator.getInstance("EC", hsm);
    generator.initialize(both);
    return generator.generateKeyPair().getPrivate();
  }

  private static byte[] mac(Key key, Provider provider) throws Exception {
    var mac = Mac.getInstance("HmacSHA384", provider);
    mac.init(key);
    return mac.doFinal(new byte[8]);
  }

  private static byte[] open(Key key, byte[] iv, byte[] sealed) throws Exception {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(128, iv));
    return cipher.doFinal(sealed);
  }

  private static void useAes() throws Exception {
    var clear = new SecretKeySpec("sixteen letters!".getBytes(), "AES");
    var key = SecretKeyFactory.getInstance("AES", hsm).generateSecret(clear);
    System.out.println("HMAC: " + Arrays.equals(mac(key, hsm), mac(clear, Security.getProvider("SunJCE"))));
    byte[] given = "twelve bytes".getBytes();
    var cipher = Cipher.getInstance("AES/GCM/NoPadding", hsm);
    cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, given));
    byte[] sealed = cipher.doFinal("noon".getBytes());
    System.out.println("the IV of the HSM: " + new String(open(clear, cipher.getIV(), sealed)));
    refused("the given IV", () -> open(key, given, sealed));
    refused("half a block", () -> {
      var blocks = Cipher.getInstance("AES/ECB/NoPadding", hsm);
      blocks.init(Cipher.ENCRYPT_MODE, key);
      return blocks.doFinal(new byte[8]);
    });
  }

  private static KeyStore load(String type, KeyStore from) throws Exception {
    var bytes = new ByteArrayOutputStream();
    if (from != null) from.store(bytes, PASSWORD);
    var store = KeyStore.getInstance(type);
    store.load(from == null ? null : new ByteArrayInputStream(bytes.toByteArray()), PASSWORD);
    return store;
  }

  /**
   * Copies the entries with Java's own key store, as AWS's sample does. Entries in the earlier file format always had an EC key, regardless
   * of the certificate.
   */
  private static void copyEntry(String name) throws Exception {
    var certificate = CertificateFactory.getInstance("X.509").generateCertificate(Files.newInputStream(Path.of(name)));
    Certificate[] chain = {certificate};
    var earlier = load("PKCS12", null);
    var anyKey = KeyPairGenerator.getInstance("EC", "SunEC").generateKeyPair().getPrivate();
    earlier.setKeyEntry(HexFormat.of().formatHex("Earlier".getBytes()), anyKey, PASSWORD, chain);
    var store = load("CloudHSM", earlier);
    store.setKeyEntry(name, privateKey(true), PASSWORD, chain);
    KeyStore plain = load("PKCS12", store), copy = load("PKCS12", null);
    var protection = new KeyStore.PasswordProtection(PASSWORD);
    for (String alias : Collections.list(plain.aliases())) copy.setEntry(alias, plain.getEntry(alias, protection), protection);
    var copied = load("CloudHSM", copy);
    boolean isWhole = Arrays.equals(chain, copied.getCertificateChain(name)) && certificate.equals(copied.getCertificate("Earlier"));
    System.out.println(name + " is copied: " + isWhole);
  }

  public static void main(String[] certificates) throws Exception {
    hsm = new CloudHsmProvider();
    Security.addProvider(hsm);
    useAes();
    for (String name : certificates) copyEntry(name);
    refused("SIGN is false", () -> {
      var signature = Signature.getInstance("SHA256withECDSA", hsm);
      signature.initSign(privateKey(false));
      return signature.sign();
    });
    refused("no value", () -> SecretKeyFactory.getInstance("AES", hsm).generateSecret(new KeyAttributesMap()));
    refused("DESede", () -> KeyGenerator.getInstance("DESede", hsm).generateKey());
    refused("a protected key", () -> {
      load("CloudHSM", null).setKeyEntry("any", new byte[1], null);
      return null;
    });
    System.setProperty("HSM_PASSWORD", "not the password");
    refused("a wrong password", CloudHsmProvider::new);
  }
}
