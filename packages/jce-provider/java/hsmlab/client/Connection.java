package hsmlab.client;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Carries the requests and responses of all the program's threads. Two dedicated threads do the writing and reading, because Java closes a
 * socket channel when a thread that uses it is interrupted, and servers interrupt their threads.
 */
final class Connection {
  /** The byte that both sides send first: hsmlab's dialect of p11-kit's RPC protocol. */
  private static final byte GREETING = 0x48;
  private static final int HEADER_SIZE = 12;
  private static final int BODY_MAX = 16 * 1024 * 1024;
  /** Long enough for a loaded HSM to generate a large RSA key. */
  private static final int ANSWER_SECONDS_MAX = 60;

  /** The code of a frame that is no response: its body is the code of a call that an injected fault holds, or the id of a reset. */
  private static final int NOTICE = 0;

  private final Map<Integer, CompletableFuture<Void>> timeouts = new ConcurrentHashMap<>();
  /** The message of CloudHSM's provider. */
  private static final String LOST =
      "The underlying Provider connection was lost: Communication with the device was lost during the execution of the function.";

  /** Whether this thread restores the program's state on a new connection. A profile does not count such calls. */
  static final ThreadLocal<Boolean> REPLAYING = ThreadLocal.withInitial(() -> false);

  private final Wire wire;
  private final Log log;
  private final AtomicInteger lastCode = new AtomicInteger();
  private final Map<Integer, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
  private final ExecutorService writer = Executors.newSingleThreadExecutor(Connection::daemon);
  private volatile boolean broken;
  private volatile boolean hasLogin;
  /** The id of the instance's latest reset, or 0 if there was none. hsmlab sends it before its first response. */
  private volatile long resetId;

  Connection(Wire wire, Log log) throws IOException {
    this.wire = wire;
    this.log = log;
    wire.write(new byte[] {GREETING});
    daemon(this::readAll).start();
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "hsmlab");
    thread.setDaemon(true);
    return thread;
  }

  boolean isBroken() {
    return broken;
  }

  /** Whether the instance was reset after `earlier` was opened. Call it after the first response. */
  boolean followsResetOf(Connection earlier) {
    return resetId != 0 && resetId != earlier.resetId;
  }

  /** Sends a request and waits for the response, even if the thread is interrupted. */
  Answer exchange(Request request) {
    byte[] body = request.body();
    if (body.length > BODY_MAX) throw refusal(request, Code.DATA_LEN_RANGE, "One call carries at most 16 MiB. Give less data at once.");
    int code = lastCode.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    CompletableFuture<Void> timeout = new CompletableFuture<Void>().orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    timeout.whenComplete(
        (nothing, late) -> {
          if (late != null) answer.completeExceptionally(late);
        });
    timeouts.put(code, timeout);
    waiting.put(code, answer);
    byte[] options = (request.options.isEmpty() && REPLAYING.get() ? "replayed" : request.options).getBytes(StandardCharsets.UTF_8);
    ByteBuffer buffer = ByteBuffer.allocate(HEADER_SIZE + options.length + body.length);
    byte[] frame = buffer.putInt(code).putInt(options.length).putInt(body.length).put(options).put(body).array();
    if (request.call == Call.LOGOUT) hasLogin = false;
    send(frame);
    try {
      Answer given = Answer.of(answer.join());
      if (request.call == Call.LOGIN) hasLogin = true;
      log.success(request.call);
      return given;
    } catch (HsmException refused) {
      if (request.call != Call.REPORT) log.error(refused.logLine);
      // hsmlab has lost the sessions or the login. The next call reconnects, as after any lost connection.
      if (refused.code == Code.SESSION_HANDLE_INVALID || (refused.code == Code.USER_NOT_LOGGED_IN && hasLogin)) close();
      throw refused.hasReasonCode("unknown-handle") ? unknownKey(refused) : refused;
    } catch (CompletionException cause) {
      boolean isLate = cause.getCause() instanceof TimeoutException;
      String why = isLate ? "hsmlab gave no answer within " + ANSWER_SECONDS_MAX + " s" : "hsmlab has stopped, or cannot be reached";
      throw refusal(request, Code.DEVICE_ERROR, LOST + " " + why + ". Try again, and see: hsmlab status");
    } finally {
      waiting.remove(code);
      cancelTimeout(code);
    }
  }

  /** The server's hint names a PKCS#11 function, which a Java program cannot call. A logout ends all handles of private objects. */
  private HsmException unknownKey(HsmException refused) {
    if (!hasLogin) return new HsmException(Code.USER_NOT_LOGGED_IN, "The key cannot be used after a logout.");
    return new HsmException(refused.code, "The HSMs no longer have this key. A session key ends with a logout or a lost connection.");
  }

  private void cancelTimeout(int code) {
    CompletableFuture<Void> timeout = timeouts.remove(code);
    if (timeout != null) timeout.complete(null);
  }

  private HsmException refusal(Request request, long code, String reason) {
    log.error(request.call.function() + ": " + reason);
    return new HsmException(code, reason);
  }

  private void send(byte[] frame) {
    try {
      writer.execute(
          () -> {
            try {
              wire.write(frame);
            } catch (IOException cause) {
              close();
            }
          });
    } catch (RejectedExecutionException closed) {
      close();
    }
  }

  private byte[] read(int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int from = 0; from < length; ) {
      int count = wire.read(bytes, from);
      if (count < 0) throw new EOFException();
      from += count;
    }
    return bytes;
  }

  private void readAll() {
    try {
      if (read(1)[0] != GREETING) throw new IOException("not hsmlab");
      while (!broken) {
        ByteBuffer header = ByteBuffer.wrap(read(HEADER_SIZE));
        int code = header.getInt();
        int options = header.getInt();
        int length = header.getInt();
        if (options != 0 || length < 0) throw new IOException("not an answer");
        byte[] body = read(length);
        if (code == NOTICE && length == Integer.BYTES) cancelTimeout(ByteBuffer.wrap(body).getInt());
        if (code == NOTICE && length == Long.BYTES) resetId = ByteBuffer.wrap(body).getLong();
        CompletableFuture<byte[]> answer = waiting.remove(code);
        if (answer != null) answer.complete(body);
      }
    } catch (IOException end) {
      close();
    }
  }

  /** Closes the connection. Pending calls get no response. */
  void close() {
    broken = true;
    writer.shutdown();
    try {
      wire.close();
    } catch (IOException ignored) {
      // The connection is being discarded anyway.
    }
    waiting.values().forEach(answer -> answer.completeExceptionally(new EOFException()));
  }
}
