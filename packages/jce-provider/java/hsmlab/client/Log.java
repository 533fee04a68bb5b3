package hsmlab.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The log that the settings name: a line for each call that failed, with its reason. A new file begins each day or hour (UTC). */
public final class Log {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** The most severe first. */
  enum Level {
    ERROR, WARN, INFO, DEBUG, TRACE;

    static Level named(String name) {
      for (Level level : values()) if (level.name().equalsIgnoreCase(name)) return level;
      return INFO;
    }
  }

  private final Path file;
  private final boolean isTerminal;
  private final Level least;
  private final DateTimeFormatter period;
  private final Set<String> hints = ConcurrentHashMap.newKeySet();
  private boolean complains;

  /**
   * @param file `null` for no log
   * @param isNamed whether the settings name the file, in which case a failure to write it is reported
   * @param interval `never`, `hourly` or `daily`
   */
  Log(Path file, boolean isNamed, boolean isTerminal, Level least, String interval) {
    this.file = file;
    this.isTerminal = isTerminal;
    this.least = least;
    complains = isNamed;
    String pattern = interval.equals("hourly") ? "yyyy-MM-dd-HH" : "yyyy-MM-dd";
    period = interval.equals("never") ? null : DateTimeFormatter.ofPattern(pattern).withZone(ZoneOffset.UTC);
  }

  /** Rotates a file from an earlier day or hour, adding that period as a suffix. */
  private void putAway(Instant now) throws IOException {
    if (period == null || !Files.isRegularFile(file)) return;
    String written = period.format(Files.getLastModifiedTime(file).toInstant());
    if (written.equals(period.format(now))) return;
    try {
      Files.move(file, file.resolveSibling(file.getFileName() + "." + written));
    } catch (FileSystemException another) {
      // Another program has just rotated the file, or has it open, which prevents renaming on Windows.
    }
  }

  private boolean takes(Level level) {
    return level.compareTo(least) <= 0 && (file != null || isTerminal);
  }

  private synchronized void write(Level level, String text) {
    if (!takes(level) || text.isEmpty()) return;
    Instant now = Instant.now();
    String line = TIME.format(now) + " " + level + " " + text.replaceAll("\\p{Cntrl}", " ") + "\n";
    if (isTerminal) {
      System.err.print(line);
      return;
    }
    try {
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null && !Files.isDirectory(folder)) Files.createDirectories(folder);
      putAway(now);
      Files.write(file, line.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException cause) {
      if (complains) System.err.println("cloudhsm-jce: the log file " + file + " cannot be written: " + cause);
      complains = false;
    }
  }

  void error(String text) {
    write(Level.ERROR, text);
  }

  void success(Call call) {
    if (takes(Level.DEBUG)) write(Level.DEBUG, call.function() + ": CKR_OK");
  }

  /** Explains surprising behaviour that is not a failure. Each hint is written once, so `text` must be a constant. */
  public void hint(String text) {
    if (hints.add(text)) write(Level.INFO, text);
  }
}
