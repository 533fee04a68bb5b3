package hsmlab.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** JSON as `Map`, `List`, `String`, `Double`, `Boolean` and `null`. Java has no built-in JSON parser. */
final class Json {
  private static final int DEPTH_MAX = 100;

  private final String text;
  private int at;
  private int depth;

  private Json(String text) {
    this.text = text;
  }

  static Object read(String text) throws IOException {
    Json json = new Json(text);
    Object value = json.value();
    if (json.peek() != 0) throw json.wrong();
    return value;
  }

  /** `null` unless `object` is an object that has the member. */
  static Object member(Object object, String... names) {
    for (String name : names) object = object instanceof Map<?, ?> map ? map.get(name) : null;
    return object;
  }

  /** The message begins with the number of the line. */
  private IOException wrong() {
    long line = 1 + text.substring(0, Math.min(at, text.length())).chars().filter(letter -> letter == '\n').count();
    return new IOException(line + ": this is not JSON. Look for a missing or surplus comma, bracket or quotation mark");
  }

  /** Text copied from web pages and chats may contain unusual spaces and invisible characters. */
  private static boolean isBlank(char letter) {
    return letter <= ' ' || Character.isSpaceChar(letter) || Character.getType(letter) == Character.FORMAT;
  }

  /** The next non-blank character, or 0 at the end. */
  private char peek() {
    while (at < text.length() && isBlank(text.charAt(at))) at++;
    return at < text.length() ? text.charAt(at) : 0;
  }

  private boolean takes(char wanted) {
    if (peek() != wanted) return false;
    at++;
    return true;
  }

  private void expect(char wanted) throws IOException {
    if (!takes(wanted)) throw wrong();
  }

  private Object value() throws IOException {
    if (++depth > DEPTH_MAX) throw wrong();
    try {
      return switch (peek()) {
        case '{' -> object();
        case '[' -> list();
        case '"' -> string();
        default -> word();
      };
    } finally {
      depth--;
    }
  }

  private Map<String, Object> object() throws IOException {
    Map<String, Object> members = new LinkedHashMap<>();
    expect('{');
    if (takes('}')) return members;
    do {
      if (peek() != '"') throw wrong();
      String name = string();
      expect(':');
      members.put(name, value());
    } while (takes(','));
    expect('}');
    return members;
  }

  private List<Object> list() throws IOException {
    List<Object> values = new ArrayList<>();
    expect('[');
    if (takes(']')) return values;
    do values.add(value());
    while (takes(','));
    expect(']');
    return values;
  }

  private Object word() throws IOException {
    int from = at;
    while (at < text.length() && "+-.0123456789abcdefghijklmnopqrstuvwxyzE".indexOf(text.charAt(at)) >= 0) at++;
    String word = text.substring(from, at);
    try {
      return switch (word) {
        case "true" -> true;
        case "false" -> false;
        case "null" -> null;
        default -> Double.valueOf(word);
      };
    } catch (NumberFormatException cause) {
      at = from;
      throw wrong();
    }
  }

  private String string() throws IOException {
    StringBuilder value = new StringBuilder();
    expect('"');
    while (at < text.length() && text.charAt(at) != '"') value.append(text.charAt(at) == '\\' ? escaped() : text.charAt(at++));
    if (at++ >= text.length()) throw wrong();
    return value.toString();
  }

  private char escaped() throws IOException {
    if (at + 1 >= text.length()) throw wrong();
    char letter = text.charAt(at + 1);
    at += 2;
    int place = "bfnrt\"\\/".indexOf(letter);
    if (place >= 0) return "\b\f\n\r\t\"\\/".charAt(place);
    if (letter != 'u' || at + 4 > text.length()) throw wrong();
    at += 4;
    try {
      return (char) Integer.parseInt(text.substring(at - 4, at), 16);
    } catch (NumberFormatException cause) {
      throw wrong();
    }
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char letter : text.toCharArray()) {
      boolean isPlain = letter >= ' ' && letter != '"' && letter != '\\';
      quoted.append(isPlain ? String.valueOf(letter) : String.format("\\u%04x", (int) letter));
    }
    return quoted.append('"').toString();
  }

  /** Serializes a value of the types that `read` returns. */
  static String write(Object value) {
    if (value instanceof String text) return quoted(text);
    if (value instanceof Double number && number == Math.rint(number)) return String.valueOf(number.longValue());
    if (value instanceof List<?> list) return list.stream().map(Json::write).collect(Collectors.joining(",", "[", "]"));
    if (!(value instanceof Map<?, ?> map)) return String.valueOf(value);
    return map.entrySet().stream()
        .map(member -> quoted(String.valueOf(member.getKey())) + ":" + write(member.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }
}
