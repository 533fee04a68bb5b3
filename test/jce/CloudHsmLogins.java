import com.amazonaws.cloudhsm.jce.jni.exception.AuthenticationException;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import java.security.Key;
import java.security.KeyStore;
import java.util.Scanner;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.PasswordCallback;

/** A CloudHSM program that runs one command per input line and prints one line for each. */
public class CloudHsmLogins {
  private static CloudHsmProvider provider;
  private static Key key;

  private static void logIn(String pin) throws Exception {
    provider.login(null, callbacks -> {
      for (Callback each : callbacks) if (each instanceof PasswordCallback password) password.setPassword(pin.toCharArray());
    });
  }

  private static void makeKey() throws Exception {
    KeyAttributesMap attributes = new KeyAttributesMap();
    attributes.put(KeyAttribute.SIZE, 256);
    attributes.put(KeyAttribute.TOKEN, true);
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(attributes);
    key = generator.generateKey();
  }

  private static void encrypt() throws Exception {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
    cipher.init(Cipher.ENCRYPT_MODE, key);
    cipher.doFinal(new byte[16]);
  }

  private static void search() throws Exception {
    KeyStore store = KeyStore.getInstance("CloudHSM", provider);
    store.load(null, null);
    store.getKey("any", null);
  }

  public static void main(String[] arguments) {
    for (Scanner input = new Scanner(System.in); input.hasNext(); ) {
      try {
        switch (input.next()) {
          case "provider" -> provider = new CloudHsmProvider();
          case "login" -> logIn(arguments[0]);
          case "key" -> makeKey();
          case "search" -> search();
          default -> encrypt();
        }
        System.out.println("done");
      } catch (Exception failure) {
        System.out.println(failure instanceof AuthenticationException ? "not logged in" : failure.toString());
      }
    }
  }
}
