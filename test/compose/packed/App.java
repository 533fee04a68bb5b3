import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.Signature;
import java.util.stream.Stream;

/** Signs with the key of the Java example, and prints which sources of options have reached the JVM. */
public class App {
  public static void main(String[] none) throws Exception {
    Security.addProvider(new CloudHsmProvider());
    KeyStore store = KeyStore.getInstance("CloudHSM");
    store.load(null, null);
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign((PrivateKey) store.getKey("invoices", null));
    signature.sign();
    System.out.println("signed with " + Stream.of("tool", "jdk", "underscore", "line").filter(System.getProperties()::containsKey).toList());
  }
}
