package hsmlab.jce;

import com.amazonaws.cloudhsm.jce.jni.exception.AccountAlreadyLoggedInException;
import com.amazonaws.cloudhsm.jce.jni.exception.AccountLockedException;
import com.amazonaws.cloudhsm.jce.jni.exception.FailedLoginException;
import com.amazonaws.cloudhsm.jce.provider.authentication.AuthenticationStrategyCallback;
import hsmlab.client.Code;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.LoginException;

/** The login methods: system properties, environment variables and an explicit login. */
public final class Login {
  /** The message of CloudHSM's provider, with its original spelling. */
  private static final String INCORRECT = "Incorrect credentials are passed for this operation: Incorrect authentication credentials.";
  private static final String EXPLICIT = "Explict login unavailable using system credentials.";

  private final Hsm hsm;
  private final boolean isImplicit;
  private CallbackHandler handler;

  /** Logs in with HSM_USER and HSM_PASSWORD, if they are set. `isDeferred` postpones the login until the first call. */
  public Login(Hsm hsm, boolean isDeferred) throws LoginException {
    this.hsm = hsm;
    String user = setting("HSM_USER");
    String password = setting("HSM_PASSWORD");
    isImplicit = user != null && password != null;
    if (!isImplicit) return;
    String pin = user + ":" + password;
    if (isDeferred) hsm.loginLater(pin.getBytes(StandardCharsets.UTF_8));
    else login(pin);
  }

  private static String setting(String name) {
    String property = System.getProperty(name);
    String value = property == null ? System.getenv(name) : property;
    return value == null || value.isEmpty() ? null : value;
  }

  public void setHandler(CallbackHandler handler) {
    this.handler = handler;
  }

  private void login(String pin) throws LoginException {
    try {
      hsm.login(pin.getBytes(StandardCharsets.UTF_8), !isImplicit);
    } catch (HsmException cause) {
      throw because(cause);
    }
  }

  private static LoginException because(HsmException cause) {
    LoginException failure =
        cause.code == Code.USER_ALREADY_LOGGED_IN
            ? new AccountAlreadyLoggedInException(Failures.withReason("The provider is already logged in. Call logout first.", cause))
            : cause.code == Code.PIN_LOCKED
                ? new AccountLockedException(Failures.withReason("The user is locked.", cause))
                : cause.code == Code.PIN_INCORRECT
                    ? new FailedLoginException(Failures.withReason(INCORRECT + " The user name or the password is wrong.", cause))
                    : new LoginException(cause.getMessage());
    failure.initCause(cause);
    return failure;
  }

  public void login(CallbackHandler given) throws LoginException {
    CallbackHandler asked = given == null ? handler : given;
    if (isImplicit) throw hsm.logged(new IllegalStateException(EXPLICIT + " Unset HSM_USER and HSM_PASSWORD, or do not call login."));
    if (asked == null) throw hsm.logged(new LoginException("The login needs a CallbackHandler"));
    login(new String(ask(asked)));
  }

  /** A handler supports one of the two callbacks, and ignores or rejects the other. */
  private char[] ask(CallbackHandler asked) throws LoginException {
    PasswordCallback password = new PasswordCallback("user:password", false);
    AuthenticationStrategyCallback strategy = new AuthenticationStrategyCallback();
    LoginException failure = new FailedLoginException("The handler gave no user:password. Set it on the PasswordCallback.");
    for (Callback each : new Callback[] {password, strategy}) {
      try {
        asked.handle(new Callback[] {each});
      } catch (IOException | UnsupportedCallbackException cause) {
        failure.addSuppressed(cause);
      }
      if (password.getPassword() != null) return password.getPassword();
      if (strategy.getAuthenticationStrategy() != null) return strategy.getAuthenticationStrategy().pin();
    }
    throw hsm.logged(failure);
  }

  public void logout() throws LoginException {
    try {
      hsm.logout();
    } catch (HsmException cause) {
      throw because(cause);
    }
  }
}
