import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMap;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.util.Objects;
import java.util.Random;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;

/** Runs all checks of CloudHSM's provider against a cluster that is not in FIPS mode. Prints the failed checks, and their number. */
public class Checks {
  static final String HSM = CloudHsmProvider.PROVIDER_NAME;
  static final String[] HASHES = {"SHA1", "SHA224", "SHA256", "SHA384", "SHA512"};

  private static int count;
  private static int failed;

  interface Work {
    void run() throws Exception;
  }

  static void check(String title, Work work) {
    count++;
    try {
      work.run();
    } catch (Exception | AssertionError failure) {
      failed++;
      System.out.println(title + ": " + failure);
    }
  }

  static void same(Object expected, Object found) {
    if (!Objects.deepEquals(expected, found)) throw new AssertionError("expected " + expected + ", found " + found);
  }

  static void refused(Class<? extends Exception> type, Work work) throws Exception {
    try {
      work.run();
    } catch (Exception failure) {
      if (type.isInstance(failure)) return;
      throw failure;
    }
    throw new AssertionError("expected " + type.getSimpleName());
  }

  /** Deterministic test data of this length. */
  static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  /** Builds a map from alternating attributes and values. */
  static KeyAttributesMap with(Object... pairs) throws Exception {
    KeyAttributesMap map = new KeyAttributesMap();
    for (int i = 0; i < pairs.length; i += 2) map.put((KeyAttribute) pairs[i], pairs[i + 1]);
    return map;
  }

  static SecretKey secret(String algorithm, Object... attributes) throws Exception {
    KeyGenerator generator = KeyGenerator.getInstance(algorithm, HSM);
    generator.init(with(attributes));
    return generator.generateKey();
  }

  static KeyPair pair(String algorithm, KeyAttributesMap ofPublic, KeyAttributesMap ofPrivate) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, HSM);
    generator.initialize(new KeyPairAttributesMap(ofPublic, ofPrivate));
    return generator.generateKeyPair();
  }

  /** A key pair from Java's own providers. */
  static KeyPair softPair(String algorithm, int bits) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  /** Arguments: the address of the cluster, the file of its CA, the PIN. The settings allow extraction and raw ECDH. */
  public static void main(String[] arguments) throws Exception {
    CloudHsmProvider provider = new CloudHsmProvider();
    Security.addProvider(provider);
    Logins.run(provider, arguments[0], arguments[1], arguments[2]);
    Ciphers.run();
    Signatures.run();
    Imports.run();
    Stores.run();
    System.out.println(failed + " of " + count + " failed");
  }
}
