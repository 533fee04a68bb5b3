package hsmlab.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The HSMs of a cluster, with this program's sessions and login. After a lost connection, the next call reconnects and logs in again. An
 * explicit login is not repeated under the rule explicit-login, or after a reset. Token keys keep their handles; session keys are lost.
 */
public final class Hsm {
  private static final byte[] HANDSHAKE = "PRIVATE-GNOME-KEYRING-PKCS11-PROTOCOL-V-1".getBytes(StandardCharsets.US_ASCII);
  private static final int SLOTS_MAX = 64;
  private static final int SEED_SIZE = 16;

  /** The rules that the provider applies itself, also while it is disconnected. */
  private static final List<String> OWN_RULES = List.of("second-provider", "long-gcm-message", "zero-iv-unwrap", "certificate-alias");
  private static final ThreadLocal<Boolean> CONNECTING = ThreadLocal.withInitial(() -> false);

  /** Object handles are derived from this seed, so they stay the same on a new connection. */
  private final byte[] seed = new byte[SEED_SIZE];
  private volatile Place place;
  private final Deque<Session> free = new ArrayDeque<>();
  private final Reports reports = new Reports();
  private volatile Connection connection;
  private long slot;
  private boolean isStrict;
  /** Those of `OWN_RULES` that the instance enforced at the last connection. */
  private volatile List<String> enforced = OWN_RULES;
  /** The PIN for logging in on a new connection. */
  private byte[] pin;
  /** The program has passed that PIN to `login`. */
  private boolean isPinExplicit;
  /** A reset of hsmlab has ended the explicit login, and the program has not logged in since. */
  private boolean isLoginReset;
  /** The program holds handles from an earlier connection that the current connection has not seen yet. */
  private boolean hasOldHandles;
  /** A logout has ended the program's handles. The next login renews those of token keys. */
  private boolean isLoggedOut;

  /** Does not connect until `connect` or the first call. */
  public Hsm(Place place) {
    this.place = place;
    new SecureRandom().nextBytes(seed);
  }

  /** Whether this thread is about to connect. TLS needs cryptography that works without the HSMs. */
  public static boolean isConnecting() {
    return CONNECTING.get();
  }

  /** Throws if hsmlab does not respond. */
  public synchronized void connect() throws IOException {
    CONNECTING.set(true);
    Connection.REPLAYING.set(connection != null);
    try {
      connectAnywhere();
    } catch (IOException failure) {
      log().error(failure.getMessage());
      throw failure;
    } finally {
      CONNECTING.set(false);
      Connection.REPLAYING.set(false);
    }
  }

  private void connectAnywhere() throws IOException {
    try {
      connectNow();
    } catch (IOException failure) {
      Place other = connection == null ? place.insteadAfter(failure) : null;
      if (other == null) throw failure;
      place = other;
      connectNow();
    }
  }

  /** After a failure, the next call tries again. */
  private void connectNow() throws IOException {
    Connection next = new Connection(place.open(), log());
    try {
      greet(next);
      if (isPinExplicit && connection != null && next.followsResetOf(connection)) {
        pin = null;
        isLoginReset = true;
      }
      isStrict = saysStrict(next);
      enforced = OWN_RULES.stream().filter(rule -> Reports.sendLeniency(next, "?" + rule)).collect(Collectors.toList());
      long[] slots = next.exchange(new Request(Call.GET_SLOT_LIST).u8(1).u32(SLOTS_MAX)).list();
      if (slots.length == 0) throw noSlot(next);
      Session session = open(next, slots[0]);
      hasOldHandles = connection != null;
      if (pin != null) logInAgain(session);
      if (pin != null && isPinExplicit) Reports.sendLeniency(next, "explicit-login");
      connection = next;
      slot = slots[0];
      free.clear();
      free.push(session);
    } catch (IOException | HsmException failure) {
      next.close();
      throw failure;
    }
  }

  /** Queries slot 0, which never exists, because the error explains why there are no slots. */
  private static IOException noSlot(Connection next) {
    String none = "hsmlab has no active cluster for these settings.";
    try {
      next.exchange(new Request(Call.GET_SLOT_INFO).u64(0));
      return new IOException(none);
    } catch (HsmException refused) {
      return new IOException(none + " " + refused.reason, refused);
    }
  }

  private void greet(Connection next) {
    byte[] settings = place.settings().forInstance();
    byte[] hello = Arrays.copyOf(seed, SEED_SIZE + settings.length);
    System.arraycopy(settings, 0, hello, SEED_SIZE, settings.length);
    String launcher = programName();
    String names = launcher + "\0jce\0" + (launcher.matches("javaw?(\\.exe)?") ? mainName() : "");
    next.exchange(new Request(Call.INITIALIZE).fromProgram(names, connection != null).data(HANDSHAKE).u8(0).data(hello));
  }

  /** The name of the launcher's file: java, keytool, jarsigner. */
  private static String programName() {
    try {
      return ProcessHandle.current().info().command().orElse("java").replaceFirst("(?s)^.*[/\\\\]", "");
    } catch (SecurityException | UnsupportedOperationException unknown) {
      return "java";
    }
  }

  /** The jar, main class or source file. The arguments that follow it in the command may be secrets. */
  private static String mainName() {
    try {
      String command = System.getProperty("sun.java.command", "").replaceFirst("^jdk\\.compiler/\\S+\\.launcher\\.\\w+ ", "");
      String path = System.getProperty("java.class.path", "");
      // The path of a jar may contain spaces.
      String main = path.endsWith(".jar") && command.startsWith(path) ? path : command.split(" ", 2)[0];
      String name = main.replaceFirst("(?s)^.*[/\\\\]", "");
      return name.length() > 255 ? "" : name;
    } catch (SecurityException unknown) {
      return "";
    }
  }

  private static boolean saysStrict(Connection next) {
    Answer info = next.exchange(new Request(Call.GET_INFO));
    // The version of PKCS#11, the manufacturer and the flags come before the description.
    info.u8();
    info.u8();
    info.text();
    info.u64();
    return info.text().trim().endsWith("strict");
  }

  /** hsmlab recognises an object's handle only after a search has returned it. */
  private synchronized void renewHandles(Session session) {
    boolean wasReplaying = Connection.REPLAYING.get();
    Connection.REPLAYING.set(true);
    try {
      if (hasOldHandles || isLoggedOut) session.find(new Template());
    } finally {
      Connection.REPLAYING.set(wasReplaying);
    }
    hasOldHandles = false;
    isLoggedOut = false;
  }

  /** A rejected password is not retried, because the HSMs lock users out. */
  private void logInAgain(Session session) {
    try {
      session.login(Pkcs11.CKU_USER, pin);
      renewHandles(session);
    } catch (HsmException cause) {
      if (cause.code != Code.PIN_INCORRECT && cause.code != Code.PIN_LOCKED) throw cause;
      pin = null;
      throw cause;
    }
  }

  private boolean isConnected() {
    return connection != null && !connection.isBroken();
  }

  public Log log() {
    return place.settings().log();
  }

  /** Logs an error that the provider raised itself, and reports it to hsmlab. The connection logs errors from the HSMs. */
  public <T extends Exception> T logged(T refusal) {
    String reason = refusal.getClass().getSimpleName() + ": " + refusal.getMessage();
    log().error(reason);
    Connection current = connection;
    if (current != null && !current.isBroken()) reports.send(current, refusal, reason);
    return refusal;
  }

  /** Call this when a request needs the leniency. True if hsmlab enforces its rule. Otherwise a running profile counts the use. */
  public boolean refuses(String leniency) {
    try {
      if (connection == null) connect();
    } catch (IOException | HsmException failure) {
      // The default rules apply until an instance has answered. `connect` has logged the failure.
    }
    Connection current = connection;
    return current == null || current.isBroken() ? enforced.contains(leniency) : Reports.sendLeniency(current, leniency);
  }

  /** The end of every message with which a rule refuses a request. */
  public static String ruleNote(String rule) {
    return " [AWS rule " + rule + "; --allow-rule turns it off]";
  }

  /** Whether an option is enabled in the settings. */
  public boolean has(String option) {
    return place.settings().has(option);
  }

  private static Session open(Connection connection, long slot) {
    Request request = new Request(Call.OPEN_SESSION).u64(slot);
    return new Session(connection, connection.exchange(request.u64(Pkcs11.CKF_SERIAL_SESSION | Pkcs11.CKF_RW_SESSION)).u64());
  }

  /** Borrows a session for one operation. The caller must return it. */
  public synchronized Session take() {
    Session session = anySession();
    if (!isLoginReset && (!isStrict || !hasOldHandles)) return session;
    giveBack(session);
    String why = isLoginReset ? "A reset of hsmlab has ended the login."
        : "An explicit login ends with the connection. Log in again, or set HSM_USER and HSM_PASSWORD." + ruleNote("explicit-login");
    throw logged(new HsmException(Code.USER_NOT_LOGGED_IN, why));
  }

  private synchronized Session anySession() {
    if (!isConnected()) {
      try {
        connect();
      } catch (IOException cause) {
        throw new HsmException(Code.DEVICE_ERROR, cause.getMessage());
      }
    }
    return free.isEmpty() ? open(connection, slot) : free.pop();
  }

  public synchronized void giveBack(Session session) {
    if (!session.isBroken()) free.push(session);
  }

  public <T> T call(Function<Session, T> work) {
    Session session = take();
    try {
      return work.apply(session);
    } finally {
      giveBack(session);
    }
  }

  /** A login that is not repeated automatically may have ended on the server. */
  public synchronized boolean isLoggedIn() {
    if (pin != null && isPinExplicit && !isConnected()) {
      try {
        connect();
      } catch (IOException | HsmException failure) {
        // Only a new connection tells whether a reset has ended the login. The next call reports why there is none.
      }
    }
    return pin != null || (isStrict && isConnected() && !hasOldHandles && call(Session::isLoggedIn));
  }

  /** Whether hsmlab enforces the rule explicit-login. False before the first connection. */
  private synchronized boolean isStrict() {
    return isStrict;
  }

  /** Logs in all sessions. `pin`: `user:password` in UTF-8. `isExplicit`: the program has called `login`. */
  public void login(byte[] pin, boolean isExplicit) {
    Connection before = isConnected() ? connection : null;
    try {
      loginOnce(pin, isExplicit);
    } catch (HsmException failure) {
      // The reading thread may notice only now that a reset has closed the connection.
      if (failure.code != Code.DEVICE_ERROR || before == null || !before.isBroken()) throw failure;
      loginOnce(pin, isExplicit);
    }
  }

  private void loginOnce(byte[] pin, boolean isExplicit) {
    synchronized (this) {
      if (!isConnected()) this.pin = null;
    }
    Session session = anySession();
    try {
      boolean isRepeated = !(isExplicit && isStrict());
      session.login(isExplicit ? Pkcs11.CKU_EXPLICIT_USER : Pkcs11.CKU_USER, pin);
      synchronized (this) {
        this.pin = isRepeated ? pin.clone() : null;
        isPinExplicit = isExplicit;
        isLoginReset = false;
      }
      renewHandles(session);
    } finally {
      giveBack(session);
    }
  }

  /** Defers the login until the connection is opened. */
  public synchronized void loginLater(byte[] pin) {
    this.pin = pin.clone();
  }

  public void logout() {
    synchronized (this) {
      if (pin != null) Arrays.fill(pin, (byte) 0);
      pin = null;
      isLoggedOut = true;
    }
    call(
        session -> {
          session.logout();
          return null;
        });
  }
}
