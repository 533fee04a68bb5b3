package hsmlab.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * hsmlab's named pipe on Windows. The channel is asynchronous because Windows serializes all operations on a synchronous handle: a thread
 * waiting for a response would block every request, and also the close.
 */
final class PipeWire implements Wire {
  private static final String PIPES = "\\\\.\\pipe\\";
  private static final Duration BUSY_MAX = Duration.ofSeconds(10);
  private static final Duration BUSY_PAUSE = Duration.ofMillis(10);
  /** Pipes ignore the file position. */
  private static final int POSITION = 0;

  private final AsynchronousFileChannel channel;

  PipeWire(Path pipe) throws IOException {
    // A regular file would also be opened, and then overwritten.
    if (!pipe.toString().regionMatches(true, 0, PIPES, 0, PIPES.length())) throw new IOException("a named pipe begins with " + PIPES);
    channel = open(pipe);
  }

  /** A pipe is busy until hsmlab has accepted earlier clients. Java reports that only in a localized message. */
  private static AsynchronousFileChannel open(Path pipe) throws IOException {
    long start = System.nanoTime();
    while (true) {
      try {
        return AsynchronousFileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE);
      } catch (NoSuchFileException cause) {
        throw new IOException("there is no such pipe", cause);
      } catch (AccessDeniedException cause) {
        throw new IOException("only the user who started it may connect", cause);
      } catch (FileSystemException busy) {
        if (System.nanoTime() - start > BUSY_MAX.toNanos()) throw new IOException(busy.getReason(), busy);
        LockSupport.parkNanos(BUSY_PAUSE.toNanos());
      }
    }
  }

  /** Waits even if the thread is interrupted. Closing the channel ends the wait. */
  private static int countOf(Future<Integer> transfer) throws IOException {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return transfer.get();
        } catch (InterruptedException later) {
          isInterrupted = true;
        }
      }
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause().getMessage(), failed.getCause());
    } finally {
      if (isInterrupted) Thread.currentThread().interrupt();
    }
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    ByteBuffer left = ByteBuffer.wrap(bytes);
    while (left.hasRemaining()) countOf(channel.write(left, POSITION));
  }

  @Override
  public int read(byte[] room, int from) throws IOException {
    return countOf(channel.read(ByteBuffer.wrap(room, from, room.length - from), POSITION));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
