package hsmlab.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Reports errors that the provider raises itself to hsmlab, so that `hsmlab why` can show them. */
final class Reports {
  /** The Java class names that hsmlab accepts in place of a PKCS#11 function name. */
  private static final List<String> SERVICES =
      List.of("Cipher", "Mac", "Signature", "KeyAgreement", "KeyStore",
          "KeyFactory", "SecretKeyFactory", "KeyGenerator", "KeyPairGenerator");
  private static final String OTHER_SERVICE = "Provider";
  /** hsmlab accepts at most 1,024 bytes. */
  private static final int CHARACTERS_MAX = 340;
  /** Limits repeated reports, because Java keeps offering a provider the keys of all other providers. */
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(10);

  private String last = "";
  private long lastNanos;

  private static String serviceOf(Exception refusal) {
    for (StackTraceElement call : refusal.getStackTrace()) {
      String name = call.getClassName().replaceAll("^(?:java\\.security|javax\\.crypto)\\.(\\w+).*", "$1");
      if (SERVICES.contains(name)) return name;
    }
    return OTHER_SERVICE;
  }

  private synchronized boolean isRepeated(String reason) {
    long now = System.nanoTime();
    if (reason.equals(last) && now - lastNanos < AGAIN_AFTER.toNanos()) return true;
    last = reason;
    lastNanos = now;
    return false;
  }

  /** Waits for hsmlab's response, because this exception may terminate the program. */
  void send(Connection connection, Exception refusal, String reason) {
    if (isRepeated(reason)) return;
    exchange(connection, serviceOf(refusal), reason);
  }

  /** Reports that a request needs a leniency, for `hsmlab run --profile`. Returns true if strict mode refuses it. */
  static boolean sendLeniency(Connection connection, String leniency) {
    return exchange(connection, "Leniency", leniency) == Code.ACTION_PROHIBITED;
  }

  private static long exchange(Connection connection, String name, String reason) {
    byte[] service = name.getBytes(StandardCharsets.UTF_8);
    byte[] text = reason.substring(0, Math.min(reason.length(), CHARACTERS_MAX)).getBytes(StandardCharsets.UTF_8);
    try {
      connection.exchange(new Request(Call.REPORT).string(service).u64(Code.ARGUMENTS_BAD).string(text));
      return 0;
    } catch (HsmException answer) {
      // hsmlab responds to a report with the reported error.
      return answer.code;
    }
  }
}
