package hsmlab.junit;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names tests for `hsmlab chaos explore`. Display names can contain arguments that differ between runs, so the unique id is the source. */
final class TestNames {
  private static final int NAME_LENGTH_MAX = 500;
  private static final Pattern SEGMENT = Pattern.compile("\\[([\\w-]+):([^\\]]*)]");

  private TestNames() {}

  /** Returns `a.Outer$Nested#method`, and `a.Class#method[2]` for the second run of a repeated or parameterized test. */
  static String of(String uniqueId) {
    StringBuilder name = new StringBuilder();
    for (Matcher segment = SEGMENT.matcher(uniqueId); segment.find(); ) {
      String value = URLDecoder.decode(segment.group(2), StandardCharsets.UTF_8);
      name.append(
          switch (segment.group(1)) {
            case "class", "class-template" -> value;
            case "nested-class", "nested-class-template" -> "$" + value;
            case "method", "test-template", "test-factory" -> "#" + value.replaceFirst("\\([^(]*$", "");
            case "test-template-invocation", "class-template-invocation" -> "[" + value.substring(1) + "]";
            default -> "";
          });
    }
    return name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX));
  }

  /** Whether `name` is that of the test, or of a class or method that contains the test. */
  static boolean contains(String name, String test) {
    return test.equals(name) || Stream.of("$", "#", "[").anyMatch(separator -> test.startsWith(name + separator));
  }
}
