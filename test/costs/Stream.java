import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.io.ByteArrayInputStream;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.IvParameterSpec;

/** Encrypts 512 KiB for each byte of its input, through a stream for `s` and otherwise with `doFinal`, and prints a line. */
public class Stream {
  public static void main(String[] args) throws Exception {
    CloudHsmProvider provider = new CloudHsmProvider();
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(256);
    Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", provider);
    cipher.init(Cipher.ENCRYPT_MODE, generator.generateKey(), new IvParameterSpec(new byte[16]));
    byte[] message = new byte[512 << 10];
    for (int kind; (kind = System.in.read()) >= 0; System.out.println("done")) {
      if (kind == 's') new CipherInputStream(new ByteArrayInputStream(message), cipher).readAllBytes();
      else cipher.doFinal(message);
    }
  }
}
