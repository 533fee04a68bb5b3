import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * SignAlong ALIAS [SETTINGS OF SUNPKCS11]: threads sign until the file `stop` exists, and Java's own provider verifies. It prints a
 * line for each signature.
 */
public class SignAlong {
  private static final int THREADS = 8;
  /** More than the buffer of a pipe. */
  private static final int MESSAGE_SIZE = 200_000;
  private static final int ATTEMPTS = 3;

  /** Repeats a failed signature, because a call fails when its HSM is lost. */
  private static String sign(Provider provider, KeyPair pair, int attempt) {
    try {
      byte[] message = new byte[MESSAGE_SIZE];
      Signature signer = Signature.getInstance("SHA256withECDSA", provider);
      signer.initSign(pair.getPrivate());
      signer.update(message);
      Signature verifier = Signature.getInstance("SHA256withECDSA", "SunEC");
      verifier.initVerify(pair.getPublic());
      verifier.update(message);
      return verifier.verify(signer.sign()) ? "signed" : "wrong signature";
    } catch (Exception failure) {
      return attempt < ATTEMPTS ? sign(provider, pair, attempt + 1) : "failed: " + failure.getMessage();
    }
  }

  /** More threads connect at once than hsmlab has pipe instances ready. An interrupted thread connects too. */
  private static Provider connect(ExecutorService threads) throws Exception {
    Callable<Provider> connecting =
        () -> {
          Thread.currentThread().interrupt();
          return new CloudHsmProvider();
        };
    Provider last = null;
    for (Future<Provider> each : threads.invokeAll(Collections.nCopies(THREADS, connecting))) last = each.get();
    return last;
  }

  public static void main(String[] args) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      boolean isSun = args.length > 1;
      Provider provider = isSun ? Security.getProvider("SunPKCS11").configure(args[1]) : connect(threads);
      KeyStore store = KeyStore.getInstance(isSun ? "PKCS11" : "CloudHSM", provider);
      char[] password = (isSun ? "user1:password1" : "changeit").toCharArray();
      store.load(isSun ? null : Files.newInputStream(Path.of("keys.store")), password);
      KeyPair pair = new KeyPair(store.getCertificate(args[0]).getPublicKey(), (PrivateKey) store.getKey(args[0], password));
      Callable<String> signing = () -> sign(provider, pair, 1);
      while (!Files.exists(Path.of("stop"))) {
        for (Future<String> each : threads.invokeAll(Collections.nCopies(THREADS, signing))) System.out.println(each.get());
      }
    } finally {
      threads.shutdown();
    }
  }
}
