import static com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttribute.*;

import com.amazonaws.cloudhsm.jce.jni.MldsaAlgorithm;
import com.amazonaws.cloudhsm.jce.provider.CloudHsmProvider;
import com.amazonaws.cloudhsm.jce.provider.attributes.*;
import java.io.*;
import java.security.*;
import java.util.*;
import java.util.concurrent.Callable;
import javax.crypto.*;
import javax.crypto.spec.IvParameterSpec;

/** The Java load generator of the benchmark's section "breadth". It reads and prints the same lines as p11-breadth.c. */
public class Breadth {
  private static final Map<String, KeyPair> PAIRS = new HashMap<>();
  private static final Map<String, SecretKey> SECRETS = new HashMap<>();
  private static Provider hsm;

  private static KeyPair pair(String type) throws Exception {
    if (PAIRS.containsKey(type)) return PAIRS.get(type);
    var attributes = new KeyPairAttributesMapBuilder().withPublic(TOKEN, true).withPrivate(TOKEN, true);
    if (type.equals("EC")) attributes.withPublic(EC_PARAMS, EcParams.EC_CURVE_PRIME256);
    if (type.equals("ML-DSA")) attributes.withPublic(MLDSA_ALGORITHM, MldsaAlgorithm.MlDsa65);
    if (type.equals("RSA")) attributes.withPublic(MODULUS_BITS, 2048).withPublic(PUBLIC_EXPONENT, new byte[] {1, 0, 1});
    var generator = KeyPairGenerator.getInstance(type, hsm);
    generator.initialize(attributes.build());
    PAIRS.put(type, generator.generateKeyPair());
    return PAIRS.get(type);
  }

  private static SecretKey secret(String type) throws Exception {
    if (SECRETS.containsKey(type)) return SECRETS.get(type);
    var generator = KeyGenerator.getInstance(type, hsm);
    generator.init(new KeyAttributesMapBuilder().put(TOKEN, true).put(SIZE, 256).build());
    SECRETS.put(type, generator.generateKey());
    return SECRETS.get(type);
  }

  private static Callable<byte[]> signing(String type, String algorithm, byte[] input) throws Exception {
    var signature = Signature.getInstance(algorithm, hsm);
    signature.initSign(pair(type).getPrivate());
    return () -> {
      signature.update(input);
      return signature.sign();
    };
  }

  private static Callable<?> verifying(byte[] input) throws Exception {
    byte[] signed = signing("EC", "SHA256withECDSA", input).call();
    var signature = Signature.getInstance("SHA256withECDSA", hsm);
    signature.initVerify(pair("EC").getPublic());
    return () -> {
      signature.update(input);
      if (!signature.verify(signed)) throw new SignatureException("the result is wrong");
      return null;
    };
  }

  private static Cipher cbc() throws Exception {
    var cipher = Cipher.getInstance("AES/CBC/PKCS5Padding", hsm);
    cipher.init(Cipher.ENCRYPT_MODE, secret("AES"), new IvParameterSpec(new byte[16]));
    return cipher;
  }

  /** Returns the call that is timed. */
  private static Callable<?> prepare(String operation, byte[] input) throws Exception {
    return switch (operation) {
      case "p256-sign-digest" -> signing("EC", "NONEwithECDSA", input);
      case "p256-sign" -> signing("EC", "SHA256withECDSA", input);
      case "p256-verify" -> verifying(input);
      case "ed25519-sign" -> signing("Ed25519", "Ed25519", input);
      case "ml-dsa-sign" -> signing("ML-DSA", "ML-DSA", input);
      case "rsa-sign" -> signing("RSA", "SHA256withRSA", input);
      case "aes-cbc" -> () -> cbc().doFinal(input);
      case "aes-cbc-stream" -> () -> new CipherInputStream(new ByteArrayInputStream(input), cbc()).readAllBytes();
      case "aes-gcm" -> {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding", hsm);
        var key = secret("AES");
        yield () -> {
          cipher.init(Cipher.ENCRYPT_MODE, key);
          return cipher.doFinal(input);
        };
      }
      case "hmac" -> {
        var mac = Mac.getInstance("HmacSHA256", hsm);
        mac.init(secret("GenericSecret"));
        yield () -> mac.doFinal(input);
      }
      case "wrap" -> {
        var cipher = Cipher.getInstance("AESWrap/ECB/NoPadding", hsm);
        cipher.init(Cipher.WRAP_MODE, secret("AES"));
        var key = secret("GenericSecret");
        yield () -> cipher.wrap(key);
      }
      default -> throw new IllegalArgumentException("there is no operation " + operation);
    };
  }

  private static double measure(Callable<?> call, long millis) throws Exception {
    long begun = System.nanoTime(), calls = 0;
    do {
      call.call();
      calls++;
    } while (System.nanoTime() - begun < millis * 1_000_000);
    return (System.nanoTime() - begun) / 1e3 / calls;
  }

  public static void main(String[] args) throws Exception {
    hsm = new CloudHsmProvider();
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      String[] fields = line.split(" ");
      try {
        Callable<?> call = prepare(fields[0], new byte[Integer.parseInt(fields[1])]);
        System.out.println("{\"micros\":" + measure(call, Long.parseLong(fields[2])) + "}");
      } catch (Exception error) {
        System.out.println("{\"error\":\"" + error.toString().replaceAll("[^ -~]|[\"\\\\]", " ") + "\"}");
      }
    }
  }
}
