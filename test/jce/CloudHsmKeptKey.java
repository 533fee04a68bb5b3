import com.amazonaws.cloudhsm.jce.jni.exception.KeyUsageException;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.security.Key;
import java.security.KeyStore;
import javax.crypto.Cipher;

/** Finds a key, and waits until its input ends. Then it looks the key up again, and uses the object that it has kept. */
public class CloudHsmKeptKey {
  public static void main(String[] args) throws Exception {
    CloudHsmProvider provider = new CloudHsmProvider();
    KeyStore store = KeyStore.getInstance("CloudHSM", provider);
    store.load(null, null);
    Key kept = store.getKey(args[0], null);
    System.out.println("found");
    System.in.readAllBytes();
    try {
      store.getKey(args[0], null);
    } catch (KeyUsageException refusal) {
      System.out.println(refusal.getMessage());
    }
    Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding", provider);
    cipher.init(Cipher.ENCRYPT_MODE, kept);
    System.out.println("encrypted " + cipher.doFinal(new byte[16]).length + " bytes");
  }
}
