import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.Signature;

/** Signs once for each input line, and prints the result. The line `find` looks the key up first. */
public class SignOnRequest {
  public static void main(String[] arguments) throws Exception {
    Security.addProvider(new CloudHsmProvider());
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    PrivateKey key = null;
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      try {
        if (line.equals("find")) {
          KeyStore store = KeyStore.getInstance(CloudHsmProvider.PROVIDER_NAME);
          store.load(null, null);
          key = (PrivateKey) store.getKey(arguments[0], null);
        }
        Signature signature = Signature.getInstance("SHA256withECDSA", CloudHsmProvider.PROVIDER_NAME);
        signature.initSign(key);
        signature.update(new byte[] {1});
        signature.sign();
        System.out.println("signed");
      } catch (Exception failure) {
        System.out.println(failure.getClass().getSimpleName());
      }
    }
  }
}
