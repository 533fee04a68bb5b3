package com.amazonaws.cloudhsm.jce.provider;

import com.amazonaws.cloudhsm.jce.jni.exception.ProviderInitializationException;
import hsmlab.client.ConfiguredPlace;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Place;
import hsmlab.client.Places;
import hsmlab.jce.Algorithms;
import hsmlab.jce.Login;
import java.io.IOException;
import java.security.AuthProvider;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.LoginException;

/** The JCE provider that gives Java programs access to the keys and algorithms of the HSMs. */
public class CloudHsmProvider extends AuthProvider {
  public static final String PROVIDER_NAME = "CloudHSM";
  public static final String CLOUDHSM_KEYSTORE_TYPE = "CloudHSM";
  private static final long serialVersionUID = 1;
  private static final String VERSION = "5.18.1";

  /** The connection of the most recent provider without a configuration. CloudHSM allows one such provider per process. */
  private static volatile Hsm ofDefault;

  private final transient Hsm hsm;
  private final transient Login login;

  /**
   * Connects to the HSMs that the settings name. Logs in with the credentials in HSM_USER and HSM_PASSWORD, if they are set as system
   * properties or in the environment.
   */
  public CloudHsmProvider() throws IOException, ProviderInitializationException, LoginException {
    this(PROVIDER_NAME, defaultPlace());
    ofDefault = hsm;
  }

  private static Place defaultPlace() throws IOException, ProviderInitializationException {
    if (ofDefault == null || !ofDefault.refuses("second-provider")) return Places.find();
    String fix = "Use the first provider: Security.getProvider(\"CloudHSM\")." + Hsm.ruleNote("second-provider");
    throw ofDefault.logged(new ProviderInitializationException("HSM connection is already initialized. " + fix));
  }

  /** Connects to the cluster of `config`. The provider has the cluster's name. */
  public CloudHsmProvider(CloudHsmProviderConfig config) throws IOException, ProviderInitializationException, LoginException {
    this(config.cluster().name(), ConfiguredPlace.of(config.cluster().settings()));
  }

  private CloudHsmProvider(String name, Place place) throws IOException, ProviderInitializationException, LoginException {
    super(name, VERSION, "hsmlab's provider for programs of AWS CloudHSM");
    hsm = new Hsm(place);
    boolean isDeferred = isLoadedByJava();
    if (!isDeferred) connect(hsm);
    login = new Login(hsm, isDeferred);
    Algorithms.register((type, algorithm, make) -> putService(new HsmService(type, algorithm, hsm, make)));
  }

  /**
   * Java may instantiate the providers in `java.security` at any time, even while its TLS classes initialize. A TLS connection would then
   * break these classes for the whole process, so such a provider connects at its first operation.
   */
  private static boolean isLoadedByJava() {
    return StackWalker.getInstance().walk(calls -> calls.anyMatch(call -> call.getClassName().startsWith("sun.security.jca.")));
  }

  private static void connect(Hsm hsm) throws IOException, ProviderInitializationException {
    try {
      hsm.connect();
    } catch (HsmException cause) {
      ProviderInitializationException failure = new ProviderInitializationException(cause.getMessage());
      failure.initCause(cause);
      throw failure;
    }
  }

  private final class HsmService extends Service {
    private final Hsm hsm;
    private final Function<Hsm, Object> make;

    HsmService(String type, String name, Hsm hsm, Function<Hsm, Object> make) {
      super(CloudHsmProvider.this, type, name, make.getClass().getName(), null, Map.of());
      this.hsm = hsm;
      this.make = make;
    }

    @Override
    public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
      if (Hsm.isConnecting()) throw new NoSuchAlgorithmException("The connection to the HSMs is not there yet");
      return make.apply(hsm);
    }
  }

  /** The handler answers a `PasswordCallback` with `user:password`. */
  @Override
  public void login(Subject subject, CallbackHandler handler) throws LoginException {
    login.login(handler);
  }

  @Override
  public void logout() throws LoginException {
    login.logout();
  }

  @Override
  public void setCallbackHandler(CallbackHandler handler) {
    login.setHandler(handler);
  }
}
