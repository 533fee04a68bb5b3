package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.jni.exception.AttributeException;
import com.amazonaws.cloudhsm.jce.jni.exception.AuthenticationException;
import com.amazonaws.cloudhsm.jce.jni.exception.AuthenticationExceptionCause;
import com.amazonaws.cloudhsm.jce.jni.exception.InternalException;
import com.amazonaws.cloudhsm.jce.jni.exception.KeyUsageException;
import com.amazonaws.cloudhsm.jce.jni.exception.ProviderException;
import hsmlab.client.Code;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Session;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Converts HSM errors to the exceptions of CloudHSM's provider. */
final class Failures {
  private static final String HOW_TO_LOG_IN = "Set HSM_USER and HSM_PASSWORD, or call login.";
  private static final String WRONG_USAGE =
      "An attempt has been made to use a key for a cryptographic purpose that the key's attributes are not set to allow it to do.";

  /** "HSM throttling" gives one text for Java, and another for PKCS#11. */
  private static final String BUSY = "Unexpected error with the Provider: The HSM could not queue the request for processing.";

  private Failures() {}

  private static ProviderException unauthenticated(String why) {
    return new AuthenticationException("The provider is not logged in. " + why, AuthenticationExceptionCause.UNAUTHENTICATED);
  }

  static ProviderException notLoggedIn() {
    return unauthenticated(HOW_TO_LOG_IN);
  }

  /** Appends the HSMs' reason to a provider message. */
  static String withReason(String text, HsmException cause) {
    return cause.reason.isEmpty() ? text : text + " (" + cause.reason + ")";
  }

  /** The texts of `KeyUsageException` and `AttributeException` begin as in CloudHSM's provider. */
  private static ProviderException named(HsmException cause) {
    String message = cause.getMessage();
    if (cause.code == Code.USER_NOT_LOGGED_IN) return unauthenticated(withReason(HOW_TO_LOG_IN, cause));
    if (cause.code == Code.PIN_INCORRECT) return unauthenticated(withReason("The user name or the password is wrong.", cause));
    if (cause.code == Code.PIN_LOCKED) return unauthenticated(withReason("The user is locked.", cause));
    boolean isWrongHalf = cause.hasReasonCode("wrong-half");
    if (cause.code == Code.KEY_FUNCTION_NOT_PERMITTED || isWrongHalf) return new KeyUsageException(WRONG_USAGE + " " + message);
    if (cause.hasReasonCode("key-unavailable") || cause.hasReasonCode("too-few-hsms")) return new KeyUsageException(message);
    if (cause.code == Code.TEMPLATE_INCOMPLETE) return new AttributeException("Attributes being specified are incomplete: " + message);
    if (cause.hasReasonCode("throttled")) return new InternalException(BUSY);
    // An injected CKR_FUNCTION_FAILED stands for throttling, which is the transient cause of that code that AWS documents.
    if (cause.code == Code.FUNCTION_FAILED && cause.hasReasonCode("injected")) return new InternalException(BUSY);
    boolean isLost = cause.code == Code.DEVICE_ERROR || cause.code == Code.SESSION_HANDLE_INVALID;
    return isLost ? new ProviderException(message) : new InternalException(message);
  }

  static ProviderException of(HsmException cause) {
    ProviderException failure = named(cause);
    failure.initCause(cause);
    return failure;
  }

  /**
   * If the HSMs rejected the input, returns the checked exception that `make` creates, with a message that begins with `what`. Throws for
   * all other errors, such as a lost connection.
   */
  static <T extends Exception> T checked(HsmException cause, String what, BiFunction<String, Throwable, T> make) {
    ProviderException failure = of(cause);
    if (!(failure instanceof InternalException) || BUSY.equals(failure.getMessage())) throw failure;
    return make.apply(what + ": " + failure.getMessage(), failure);
  }

  /** Runs one operation in a session. */
  static <T> T guarded(Hsm hsm, Function<Session, T> work) {
    try {
      return hsm.call(work);
    } catch (HsmException cause) {
      throw of(cause);
    }
  }
}
