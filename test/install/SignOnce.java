import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.KeyStoreWithAttributes;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMapBuilder;
import com.amazonaws.cloudhsm.jce.provider.attributes.ObjectClassType;
import java.security.PrivateKey;
import java.security.Signature;

/** Signs with the only private key of the HSMs. */
public class SignOnce {
  public static void main(String[] none) throws Exception {
    var provider = new CloudHsmProvider();
    var store = KeyStoreWithAttributes.getInstance("CloudHSM", provider);
    var wanted = new KeyAttributesMapBuilder().put(KeyAttribute.OBJECT_CLASS, ObjectClassType.PRIVATE_KEY).build();
    var signature = Signature.getInstance("SHA256withECDSA", provider);
    signature.initSign((PrivateKey) store.getKey(wanted));
    signature.sign();
  }
}
