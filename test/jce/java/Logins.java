import com.amazonaws.cloudhsm.jce.jni.AuthenticationStrategy;
import com.amazonaws.cloudhsm.jce.jni.UserType;
import com.amazonaws.cloudhsm.jce.jni.exception.AuthenticationException;
import com.amazonaws.cloudhsm.jce.jni.exception.FailedLoginException;
import com.amazonaws.cloudhsm.jce.provider.*;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.authentication.AuthenticationStrategyCallback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.ProviderException;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import javax.crypto.KeyGenerator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;

/** The login methods, and providers with their own settings. The first provider is logged in afterwards. */
class Logins extends Checks {
  private static CallbackHandler strategy(String[] pin) {
    AuthenticationStrategy user = AuthenticationStrategy.createUsernamePasswordStrategy(UserType.CRYPTO_USER, pin[0], pin[1].toCharArray());
    return callbacks -> {
      for (Callback each : callbacks) if (each instanceof AuthenticationStrategyCallback asked) asked.setAuthenticationStrategy(user);
    };
  }

  private static CloudHsmProvider configured(String address, String ca) throws Exception {
    CloudHsmCluster cluster =
        CloudHsmCluster.builder()
            .withClusterUniqueIdentifier("second")
            .withHsmCAFilePath(ca)
            .withOptions(OptionalParameters.KEY_AVAILABILITY_CHECK, true)
            .withServer(CloudHsmServer.builder().withHostIP(address).build())
            .build();
    return new CloudHsmProvider(CloudHsmProviderConfig.builder().withCluster(cluster).build());
  }

  private static void withoutExtraction(CloudHsmProvider provider) throws Exception {
    same("second", provider.getName());
    Key secret = KeyGenerator.getInstance("AES", provider).generateKey();
    same(null, secret.getFormat());
    same(null, ((ECPrivateKey) KeyPairGenerator.getInstance("EC", provider).generateKeyPair().getPrivate()).getS());
  }

  private static void withFile(String address, byte[] ca) throws Exception {
    configured(address, Files.write(Path.of("other-ca.crt"), ca).toAbsolutePath().toString());
  }

  private static void readFiles(String address, String ca) throws Exception {
    String windows = "\ufeff" + Files.readString(Path.of(ca)).replace("\n", "\r\n");
    for (String charset : new String[] {"UTF-8", "UTF-16LE"}) {
      check("a certificate in " + charset + " of Windows", () -> withFile(address, windows.getBytes(charset)));
    }
    check("garbage is named", () -> {
      try {
        withFile(address, bytes(99));
        throw new AssertionError("it is accepted");
      } catch (IOException refused) {
        same(true, refused.getMessage().endsWith("other-ca.crt has no certificate"));
      }
    });
    check("a port out of range", () -> refused(IOException.class, () -> {
      CloudHsmServer server = CloudHsmServer.builder().withHostIP(address).withPort(99_999).build();
      new CloudHsmProvider(CloudHsmProviderConfig.builder().withCluster(CloudHsmCluster.builder().withServer(server).build()).build());
    }));
  }

  static void run(CloudHsmProvider provider, String address, String ca, String text) throws Exception {
    String[] pin = text.split(":");
    readFiles(address, ca);
    check("a key store needs a login", () -> {
      KeyStore store = KeyStore.getInstance("CloudHSM");
      store.load(null, null);
      refused(ProviderException.class, () -> store.getKey("any", null));
    });
    provider.login(null, strategy(pin));
    check("a logout ends the work, and a login begins it again", () -> {
      provider.logout();
      refused(AuthenticationException.class, () -> secret("AES", KeyAttribute.SIZE, 128));
      provider.login(null, strategy(pin));
      secret("AES", KeyAttribute.SIZE, 128);
    });
    System.setProperty("HSM_USER", pin[0]);
    System.setProperty("HSM_PASSWORD", "not the password");
    check("wrong properties fail in the constructor", () -> refused(FailedLoginException.class, () -> configured(address, ca)));
    System.setProperty("HSM_PASSWORD", pin[1]);
    CloudHsmProvider second = configured(address, ca);
    check("a second provider has its own settings", () -> withoutExtraction(second));
    check("properties exclude a login", () -> refused(IllegalStateException.class, () -> second.login(null, strategy(pin))));
    check("a provider verifies with the public key of another one", () -> {
      Signature signature = Signature.getInstance("SHA256withECDSA", second);
      signature.initVerify(KeyPairGenerator.getInstance("EC", provider).generateKeyPair().getPublic());
    });
  }
}
