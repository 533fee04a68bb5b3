package hsmlab.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;

/**
 * Gives each test a fresh simulated CloudHSM cluster, and attaches the refused calls of a test to its failure. All extensions of a JVM
 * share one instance, on which their tests take turns. See docs/guides/junit.md in hsmlab's manual.
 *
 * <pre>{@code @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension();}</pre>
 */
public final class HsmlabExtension
    implements ExecutionCondition, BeforeAllCallback, BeforeEachCallback, AfterEachCallback, InvocationInterceptor {
  /** The cluster is at its checkpoint whenever this lock is free. */
  private static final ReentrantLock TURN = new ReentrantLock(true);

  private static Instance started;
  private static String startFailure;

  private final Instance instance = start();
  /** `null` once it has run. */
  private volatile Executable createSharedKeys;

  /** Starts the instance of this JVM unless it runs, so that later static fields can already create clients. */
  public HsmlabExtension() {}

  /** `createSharedKeys` runs once, before `@BeforeAll`. Its keys and users stay for all later tests of this JVM. */
  public HsmlabExtension(Executable createSharedKeys) {
    this.createSharedKeys = createSharedKeys;
  }

  private static synchronized Instance start() {
    if (started == null && startFailure == null) {
      try {
        Instance instance = new Instance();
        instance.setSystemProperties();
        instance.call("POST", "checkpoint", "");
        started = instance;
      } catch (IOException cause) {
        startFailure = "hsmlab did not start. " + cause.getMessage();
      }
    }
    if (started == null) throw new IllegalStateException(startFailure);
    return started;
  }

  /** Calls the HTTP API, as in `call("GET", "status", "")`. Sends and returns JSON, and throws the reason of a rejection. */
  public String call(String method, String path, String body) {
    return instance.call(method, path, body);
  }

  /** Injects a fault of `hsmlab chaos`, given as JSON, and returns its id. */
  public String inject(String fault) {
    return Instance.text(call("POST", "faults", fault), "id");
  }

  /** Injects a fault, as in `inject("kill-az", Map.of("zone", "us-east-1a"))`, and returns its id. */
  public String inject(String fault, Map<String, ?> options) {
    Map<String, Object> members = new HashMap<>(options);
    members.put("fault", fault);
    return inject(Json.write(members));
  }

  /** Heals all faults. */
  public void heal() {
    call("DELETE", "faults", "");
  }

  /** Heals the faults with this id, place or kind. */
  public void heal(String what) {
    call("DELETE", "faults/" + URLEncoder.encode(what, StandardCharsets.UTF_8).replace("+", "%20"), "");
  }

  /** Moves the simulated time forward, and returns when the work that became due is done. */
  public void forwardClock(Duration duration) {
    call("POST", "clock/forward", Json.write(Map.of("millis", duration.toMillis())));
  }

  /** The whole environment for a child process: that of this JVM, with the variables of the instance. */
  public Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.putAll(instance.variables);
    environment.keySet().removeIf(name -> "".equals(instance.variables.get(name)));
    return environment;
  }

  /** A PKCS#11 library that reaches the instance of this JVM, for SunPKCS11 and other bindings. */
  public Path pkcs11Module() {
    try {
      return instance.boundModule();
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  /** A suppressed exception keeps the type and the message of the failure, and appears in the reports of Maven and Gradle. */
  private void attachRefusals(Throwable failure) {
    String text;
    try {
      text = Instance.text(call("GET", "refusals", ""), "summary").strip();
    } catch (IllegalStateException noAnswer) {
      text = noAnswer.getMessage();
    }
    for (Throwable attached : failure.getSuppressed()) if (attached instanceof Refusals) return;
    if (!text.isEmpty()) failure.addSuppressed(new Refusals(text));
  }

  private <T> T explained(Invocation<T> work) throws Throwable {
    try {
      return work.proceed();
    } catch (Throwable failure) {
      attachRefusals(failure);
      throw failure;
    }
  }

  /** A class can have the extension twice, for example through its superclass. Only the outer one resets. */
  private void endTurn() {
    try {
      if (TURN.getHoldCount() == 1) call("POST", "reset", "");
    } finally {
      TURN.unlock();
    }
  }

  private void inTurn(Invocation<Void> work) throws Throwable {
    TURN.lock();
    try {
      explained(work);
    } finally {
      endTurn();
    }
  }

  /** `hsmlab chaos explore` sets HSMLAB_TEST to run one test again. */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String selected = System.getenv().getOrDefault("HSMLAB_TEST", "");
    return selected.isEmpty() || TestNames.contains(TestNames.of(context.getUniqueId()), selected)
        ? ConditionEvaluationResult.enabled("HSMLAB_TEST names no other test")
        : ConditionEvaluationResult.disabled("HSMLAB_TEST names another test");
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    if (createSharedKeys == null) return;
    try {
      inTurn(this::addSharedKeys);
    } catch (Exception | Error failure) {
      throw failure;
    } catch (Throwable other) {
      throw new IllegalStateException(other);
    }
  }

  private Void addSharedKeys() throws Throwable {
    // Another class may have created the keys while this one waited for its turn.
    if (createSharedKeys == null) return null;
    createSharedKeys.execute();
    call("POST", "checkpoint", "");
    createSharedKeys = null;
    return null;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    TURN.lock();
    if (createSharedKeys != null) throw new IllegalStateException("An HsmlabExtension that creates shared keys must be in a static field.");
    if (TURN.getHoldCount() == 1 && !System.getenv().getOrDefault("HSMLAB_RUN", "").isEmpty()) {
      call("POST", "test", Json.write(Map.of("name", TestNames.of(context.getUniqueId()))));
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    // JUnit also calls this method if an earlier extension has failed before `beforeEach`.
    if (!TURN.isHeldByCurrentThread()) return;
    try {
      context.getExecutionException().ifPresent(this::attachRefusals);
    } finally {
      endTurn();
    }
  }

  @Override
  public void interceptBeforeAllMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    inTurn(method);
  }

  @Override
  public void interceptAfterAllMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    inTurn(method);
  }

  /** Field initializers must not see the faults of a parallel test. */
  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context) throws Throwable {
    TURN.lock();
    try {
      return explained(constructor);
    } finally {
      TURN.unlock();
    }
  }

  /** The dynamic tests of a factory share its turn, and their failures do not reach `afterEach`. */
  @Override
  public void interceptDynamicTest(Invocation<Void> test, DynamicTestInvocationContext call, ExtensionContext context) throws Throwable {
    explained(test);
  }
}
