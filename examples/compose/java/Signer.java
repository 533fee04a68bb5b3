import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.EcParams;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMapBuilder;
import com.amazonaws.cloudhsm.jce.provider.attributes.KeyPairAttributesMapBuilder;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import javax.security.auth.login.LoginException;

/** Answers each request with the ECDSA signature of its body. The provider logs in with HSM_USER and HSM_PASSWORD. */
public final class Signer {
  private static final String LABEL = "invoices";
  private static final int ATTEMPTS = 7;

  /** Repeats the work with exponential backoff and jitter. A failed login is not repeated, because that would lock the user. */
  private static <T> T retry(Callable<T> work) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        return work.call();
      } catch (Exception error) {
        if (attempt == ATTEMPTS || error instanceof LoginException) throw error;
        System.err.println("retrying: " + error);
        Thread.sleep((long) ((25 << attempt) * (1 + Math.random())));
      }
    }
  }

  /** A failed generation may have created the key, so every attempt searches first. */
  private static PrivateKey findOrGenerateKey(Provider provider) throws Exception {
    KeyStore store = KeyStore.getInstance(CloudHsmProvider.CLOUDHSM_KEYSTORE_TYPE, provider);
    store.load(null, null);
    if (store.getKey(LABEL, null) instanceof PrivateKey found) return found;
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", provider);
    generator.initialize(new KeyPairAttributesMapBuilder()
        .withPublic(tokenKey(LABEL + ":public").put(KeyAttribute.EC_PARAMS, EcParams.EC_CURVE_PRIME256).build())
        .withPrivate(tokenKey(LABEL).put(KeyAttribute.SIGN, true).build())
        .build());
    return generator.generateKeyPair().getPrivate();
  }

  private static KeyAttributesMapBuilder tokenKey(String label) throws Exception {
    return new KeyAttributesMapBuilder().put(KeyAttribute.LABEL, label).put(KeyAttribute.TOKEN, true);
  }

  private static byte[] sign(Provider provider, PrivateKey key, byte[] message) throws Exception {
    return retry(() -> {
      Signature signature = Signature.getInstance("SHA256withECDSA", provider);
      signature.initSign(key);
      signature.update(message);
      return signature.sign();
    });
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  public static void main(String[] args) throws Exception {
    Provider provider = retry(CloudHsmProvider::new);
    // The key is found and used once at the start. With one HSM left, only a key that is already in use works.
    PrivateKey key = retry(() -> findOrGenerateKey(provider));
    sign(provider, key, new byte[1]);
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/", exchange -> {
      try {
        respond(exchange, 200, HexFormat.of().formatHex(sign(provider, key, exchange.getRequestBody().readAllBytes())));
      } catch (Exception error) {
        respond(exchange, 503, error.toString());
      }
    });
    server.start();
  }
}
