import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.security.KeyStore;
import java.security.Security;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;

/** Encrypts two messages under the key with the given label, each in several parts. */
public class Uses {
  public static void main(String[] words) throws Exception {
    Security.addProvider(new CloudHsmProvider());
    KeyStore store = KeyStore.getInstance(CloudHsmProvider.CLOUDHSM_KEYSTORE_TYPE);
    store.load(null, null);
    Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", CloudHsmProvider.PROVIDER_NAME);
    cipher.init(Cipher.ENCRYPT_MODE, store.getKey(words[0], null), new IvParameterSpec(new byte[16]));
    for (int message = 0; message < 2; message++) {
      cipher.update(new byte[40_000]);
      cipher.doFinal(new byte[5]);
    }
  }
}
