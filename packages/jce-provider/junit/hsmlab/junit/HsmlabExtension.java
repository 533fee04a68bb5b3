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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.extension.AfterAllCallback;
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
 * share one instance, on which their tests take turns. See docs/testing/junit.md in hsmlab's manual.
 *
 * <pre>{@code @RegisterExtension static final HsmlabExtension HSMLAB = new HsmlabExtension();}</pre>
 */
public final class HsmlabExtension
    implements ExecutionCondition, BeforeAllCallback, AfterAllCallback, BeforeEachCallback, AfterEachCallback, InvocationInterceptor {
  /** The cluster is at its checkpoint whenever this lock is free. */
  private static final ReentrantLock TURN = new ReentrantLock(true);

  /** The ids of the classes that have begun, but have not reached their first test. */
  private static final Set<String> OPENING = ConcurrentHashMap.newKeySet();

  private static Instance started;
  private static ClassStates states;
  private static String startFailure;
  /** The settings of the last start. `null` before the first one. */
  private static String settings;

  private final Instance instance = start();
  /** `null` once all classes have its keys. */
  private volatile Executable createSharedKeys;
  /** The ids of the classes whose own states have the shared keys. */
  private final Set<String> withSharedKeys = ConcurrentHashMap.newKeySet();

  /** Starts the instance of this JVM unless it runs, so that later static fields can already create clients. */
  public HsmlabExtension() {}

  /** `createSharedKeys` runs once, before `@BeforeAll`. Its keys and users stay for all later tests of this JVM. */
  public HsmlabExtension(Executable createSharedKeys) {
    this.createSharedKeys = createSharedKeys;
  }

  /** A failure is reported by the tests that have the extension. */
  static synchronized void startEarly() {
    // A static initializer may change the settings until the first extension is created.
    String wanted = System.getProperty("hsmlab.command") + " " + System.getProperty("hsmlab.options");
    if (states != null || wanted.equals(settings)) return;
    if (started != null) started.stop();
    started = null;
    settings = wanted;
    try {
      started = new Instance();
      started.setSystemProperties();
    } catch (IOException cause) {
      startFailure = "hsmlab did not start. " + cause.getMessage();
    }
  }

  private static synchronized Instance start() {
    startEarly();
    if (started == null) throw new IllegalStateException(startFailure);
    if (states == null) {
      // An earlier class may have set its own values.
      started.setSystemProperties();
      states = new ClassStates(started);
    }
    return started;
  }

  /** Calls the HTTP API, as in `call("GET", "status", "")`. Sends and returns JSON, and throws the reason of a rejection. */
  public String call(String method, String path, String body) {
    return instance.call(method, path, body);
  }

  /** Injects a fault of `hsmlab chaos`, given as JSON, and returns its id. */
  public String inject(String fault) {
    String result = call("POST", "faults", fault);
    if (Instance.member(result, "warning") instanceof String warning) System.err.println("hsmlab: " + warning);
    return Instance.text(result, "id");
  }

  /** Injects a fault, as in `inject("kill-az", Map.of("zone", "us-east-1a"))`, and returns its id. */
  public String inject(String fault, Map<String, ?> options) {
    Map<String, Object> members = new HashMap<>(options);
    members.put("fault", fault);
    return inject(Json.write(members));
  }

  /** The faults of this test that have hit no call, as arguments of `hsmlab chaos`. They are then not reported again. */
  public List<String> missedFaults() {
    List<?> faults = (List<?>) Instance.member(call("POST", "missed-faults", ""), "faults");
    return faults.stream().map(fault -> (String) ((Map<?, ?>) fault).get("text")).toList();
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
    forwardClock(duration, false);
  }

  /** With `keepSessions`, the skipped time does not count against the sessions of roles. */
  public void forwardClock(Duration duration, boolean keepSessions) {
    call("POST", "clock/forward", Json.write(Map.of("millis", duration.toMillis(), "keepSessions", keepSessions)));
  }

  /** The home Region. Its first zone is `region() + "a"`. */
  public String region() {
    return instance.variables.get("AWS_REGION");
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

  /** Throws if a fault hit no call and hits are required. If the test has failed or was aborted, that outcome stays. */
  private void checkHits(String query, ExtensionContext context) {
    Throwable failure = context.getExecutionException().orElse(null);
    String result = call("POST", "missed-faults" + query, "");
    String summary = Instance.text(result, "summary");
    if (summary.isEmpty()) return;
    if (failure != null) failure.addSuppressed(new AssertionError(summary));
    else if (Boolean.TRUE.equals(Instance.member(result, "isFailure"))) throw new AssertionError(summary);
    else System.err.println(summary + "\nTest: " + TestNames.of(context.getUniqueId()));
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
      if (TURN.getHoldCount() == 1) states.reset();
    } finally {
      TURN.unlock();
    }
  }

  private static void locked(Runnable work) {
    TURN.lock();
    try {
      work.run();
    } finally {
      TURN.unlock();
    }
  }

  private void inTurn(String id, Invocation<Void> work) throws Throwable {
    TURN.lock();
    try {
      states.enter(id);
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
    String id = context.getUniqueId();
    OPENING.add(id);
    if (!lacksSharedKeys(id)) {
      locked(() -> states.saveIfChanged(id));
      return;
    }
    try {
      inTurn(id, () -> addSharedKeys(id));
    } catch (Exception | Error failure) {
      throw failure;
    } catch (Throwable other) {
      throw new IllegalStateException(other);
    }
  }

  /** Keeps the changes of the other extensions of the classes around `id`. */
  private static void endOpening(String id) {
    for (String opening : OPENING) if (id.startsWith(opening) && OPENING.remove(opening)) states.saveIfChanged(opening);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    OPENING.remove(context.getUniqueId());
    withSharedKeys.remove(context.getUniqueId());
    locked(
        () -> {
          Integer slot = states.leave(context.getUniqueId());
          if (slot != null) checkHits("?slot=" + slot, context);
        });
  }

  private boolean lacksSharedKeys(String id) {
    return createSharedKeys != null && withSharedKeys.stream().noneMatch(id::startsWith);
  }

  private Void addSharedKeys(String id) throws Throwable {
    // Another class may have created the keys while this one waited for its turn.
    if (createSharedKeys == null) return null;
    createSharedKeys.execute();
    if (states.ownerOf(id).equals(ClassStates.ROOT)) {
      states.save(ClassStates.ROOT);
      createSharedKeys = null;
    } else {
      // The state has the set-up of a class, which must not reach other classes.
      states.save(id);
      withSharedKeys.add(id);
    }
    return null;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    TURN.lock();
    String id = context.getUniqueId();
    endOpening(id);
    states.enter(id);
    if (lacksSharedKeys(id)) throw new IllegalStateException("An HsmlabExtension that creates shared keys must be in a static field.");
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
      checkHits("", context);
    } finally {
      endTurn();
    }
  }

  @Override
  public void interceptBeforeAllMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    inTurn(
        context.getUniqueId(),
        () -> {
          method.proceed();
          states.save(context.getUniqueId());
          return null;
        });
  }

  @Override
  public void interceptAfterAllMethod(Invocation<Void> method, ReflectiveInvocationContext<Method> call, ExtensionContext context)
      throws Throwable {
    inTurn(context.getUniqueId(), method);
  }

  /** Field initializers must not see the faults of a parallel test. */
  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> constructor, ReflectiveInvocationContext<Constructor<T>> call, ExtensionContext context) throws Throwable {
    TURN.lock();
    try {
      String id = context.getUniqueId();
      endOpening(id);
      // JUnit also constructs the outer class for each test of a nested class.
      if (!states.isInside(id)) states.enter(id);
      T created = explained(constructor);
      if (context.getTestInstanceLifecycle().map(Object::toString).orElse("").equals("PER_CLASS")) states.saveIfChanged(id);
      return created;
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
