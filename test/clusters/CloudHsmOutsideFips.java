import com.amazonaws.cloudhsm.jce.jni.MldsaAlgorithm;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMap;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;

/** Exercises the features of CloudHSM's provider that exist only on clusters outside FIPS mode. */
public class CloudHsmOutsideFips {
  private static final String HSM = CloudHsmProvider.PROVIDER_NAME;
  private static final byte[] LETTER = "Meet me at noon!".getBytes();

  private static boolean comesBack(String transformation, Key forward, Key back) throws Exception {
    Cipher cipher = Cipher.getInstance(transformation, HSM);
    cipher.init(Cipher.ENCRYPT_MODE, forward);
    byte[] sealed = cipher.doFinal(LETTER);
    cipher.init(Cipher.DECRYPT_MODE, back);
    return Arrays.equals(LETTER, cipher.doFinal(sealed));
  }

  public static void main(String[] arguments) throws Exception {
    Security.addProvider(new CloudHsmProvider());
    Key des = KeyGenerator.getInstance("DESede", HSM).generateKey();
    System.out.println("DESede: " + comesBack("DESede/ECB/NoPadding", des, des));
    KeyPair rsa = KeyPairGenerator.getInstance("RSA", HSM).generateKeyPair();
    System.out.println("RSA: " + comesBack("RSA/ECB/PKCS1Padding", rsa.getPublic(), rsa.getPrivate()));

    KeyPair edwards = KeyPairGenerator.getInstance("Ed25519", HSM).generateKeyPair();
    Signature signature = Signature.getInstance("Ed25519", HSM);
    signature.initSign(edwards.getPrivate());
    signature.update(LETTER);
    byte[] signed = signature.sign();
    Signature own = Signature.getInstance("Ed25519", "SunEC");
    own.initVerify(KeyFactory.getInstance("Ed25519", "SunEC").generatePublic(new X509EncodedKeySpec(edwards.getPublic().getEncoded())));
    own.update(LETTER);
    System.out.println("Ed25519: " + own.verify(signed));

    KeyAttributesMap value = new KeyAttributesMap();
    value.put(KeyAttribute.VALUE, KeyPairGenerator.getInstance("Ed25519", "SunEC").generateKeyPair().getPrivate().getEncoded());
    System.out.println("imported by attributes: " + (KeyFactory.getInstance("Ed25519", HSM).generatePrivate(value) instanceof EdECPrivateKey));

    KeyAttributesMap set = new KeyAttributesMap();
    set.put(KeyAttribute.MLDSA_ALGORITHM, MldsaAlgorithm.MlDsa44);
    set.put(KeyAttribute.WRAP, false);
    KeyPairGenerator lattice = KeyPairGenerator.getInstance("ML-DSA", HSM);
    lattice.initialize(new KeyPairAttributesMap(set, set));
    Key open = lattice.generateKeyPair().getPublic();
    System.out.println("ML-DSA: " + open.getFormat() + " " + open.getEncoded().length);
  }
}
