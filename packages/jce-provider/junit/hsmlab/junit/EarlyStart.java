package hsmlab.junit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Starts the instance before the first test class is initialized. An AWS client reads its endpoint when it is built, so a static client
 * that an earlier class or field has created would otherwise call AWS during the tests that have the extension. JUnit finds this listener
 * through the ServiceLoader.
 */
public final class EarlyStart implements TestExecutionListener {
  private static final Pattern TEST_CLASS = Pattern.compile("\\[engine:junit-jupiter]/\\[class:([^]]+)]$");
  private static final Pattern PROJECT = Pattern.compile("(?im)^[^#\\n]*\\bproject\\W+(true|yes|on)\\b");

  /** For the ServiceLoader. */
  public EarlyStart() {}

  private static boolean hasExtension(TestIdentifier test) {
    Matcher id = TEST_CLASS.matcher(test.getUniqueId());
    if (!id.find()) return false;
    try {
      Class<?> type = Class.forName(id.group(1), false, Thread.currentThread().getContextClassLoader());
      for (; type != null; type = type.getSuperclass()) {
        if (Arrays.toString(type.getAnnotations()).contains(HsmlabExtension.class.getName())) return true;
        if (Arrays.stream(type.getDeclaredFields()).anyMatch(field -> field.getType() == HsmlabExtension.class)) return true;
      }
    } catch (ClassNotFoundException | LinkageError broken) {
      // JUnit reports that class itself.
    }
    return false;
  }

  /** With several forks, Maven gives JUnit one class at a time, so only the project file tells of the later classes. */
  private static boolean isInProject() {
    for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
      for (String name : List.of("hsmlab.yaml", "hsmlab.yml")) {
        try {
          // Without its zero bytes, UTF-16 matches too.
          String text = Files.readString(folder.resolve(name), StandardCharsets.ISO_8859_1).replaceAll("[^\\t-~]", "");
          if (PROJECT.matcher(text).find()) return true;
        } catch (IOException absent) {
          // The search continues.
        }
      }
    }
    return false;
  }

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    if (plan.countTestIdentifiers(EarlyStart::hasExtension) > 0 || isInProject()) HsmlabExtension.startEarly();
  }
}
