import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.util.concurrent.CountDownLatch;

/** Requests more RSA key pairs at once than the queues of the HSMs hold, and prints the first failure. */
public class Throttled {
  private static final int THREADS = 200;

  public static void main(String[] arguments) throws Exception {
    Provider provider = new CloudHsmProvider();
    CountDownLatch ready = new CountDownLatch(THREADS);
    for (int i = 0; i < THREADS; i++) {
      new Thread(() -> generate(provider, ready)).start();
    }
  }

  private static void generate(Provider provider, CountDownLatch ready) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", provider);
      ready.countDown();
      ready.await();
      generator.generateKeyPair();
    } catch (Exception failure) {
      System.out.println(failure.getClass().getSimpleName() + ": " + failure.getMessage());
      Runtime.getRuntime().halt(0);
    }
  }
}
