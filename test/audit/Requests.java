import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import java.security.Key;
import java.security.KeyStore;
import java.security.Security;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.security.auth.Destroyable;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.PasswordCallback;

/** Makes the requests of request-cases.ts. Arguments: pairs of a user and a case. Prints `done` or `refused` for each. */
public class Requests {
  private static final String PROVIDER = CloudHsmProvider.PROVIDER_NAME;

  private static Key find(String label) throws Exception {
    KeyStore store = KeyStore.getInstance(CloudHsmProvider.CLOUDHSM_KEYSTORE_TYPE);
    store.load(null, null);
    return store.getKey(label, null);
  }

  private static void run(String name, String label) throws Exception {
    switch (name) {
      case "generate" -> {
        KeyAttributesMap attributes = new KeyAttributesMap();
        attributes.put(KeyAttribute.LABEL, label);
        attributes.put(KeyAttribute.SIZE, 256);
        attributes.put(KeyAttribute.TOKEN, true);
        KeyGenerator generator = KeyGenerator.getInstance("AES", PROVIDER);
        generator.init(attributes);
        generator.generateKey();
      }
      case "encrypt" -> {
        Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding", PROVIDER);
        cipher.init(Cipher.ENCRYPT_MODE, find(label));
        cipher.doFinal(new byte[16]);
      }
      case "wrap" -> {
        Cipher cipher = Cipher.getInstance("AESWrap/ECB/PKCS5Padding", PROVIDER);
        cipher.init(Cipher.WRAP_MODE, find("kek"));
        cipher.wrap(find(label));
      }
      case "read" -> find(label).getEncoded().clone();
      case "delete" -> ((Destroyable) find(label)).destroy();
      default -> throw new AssertionError(name);
    }
  }

  public static void main(String[] arguments) throws Exception {
    CloudHsmProvider provider = new CloudHsmProvider();
    Security.addProvider(provider);
    for (int at = 0; at < arguments.length; at += 2) {
      char[] pin = (arguments[at] + ":password1").toCharArray();
      provider.login(null, callbacks -> {
        for (Callback each : callbacks) if (each instanceof PasswordCallback password) password.setPassword(pin);
      });
      String[] parts = arguments[at + 1].split(" ");
      try {
        run(parts[0], parts[1]);
        System.out.println("done");
      } catch (Exception refusal) {
        System.out.println("refused");
      }
      provider.logout();
    }
  }
}
