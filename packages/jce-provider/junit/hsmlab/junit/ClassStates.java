package hsmlab.junit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the state from which the tests of each class start, as a numbered checkpoint. Parallel classes interleave their tests, so the states
 * are a tree and not a stack: JUnit's unique id of a test begins with the ids of its classes. The caller must hold the turn.
 */
final class ClassStates {
  /** The id of the state that all classes share. */
  static final String ROOT = "";

  private final Instance instance;
  private final Map<String, Integer> slots = new HashMap<>();
  /** The id of the state that is in the main checkpoint. */
  private String current = ROOT;
  /** The revision after the last reset or checkpoint. */
  private String cleanRevision;

  ClassStates(Instance instance) {
    this.instance = instance;
    save(ROOT);
  }

  private String revision() {
    return instance.call("GET", "revision", "");
  }

  private void makeCurrent(String id) {
    instance.call("POST", "checkpoint", "");
    current = id;
    cleanRevision = revision();
  }

  /** Returns the id of the innermost class around `id` that has a state. */
  String ownerOf(String id) {
    return slots.keySet().stream().filter(id::startsWith).max(Comparator.comparingInt(String::length)).orElseThrow();
  }

  boolean isInside(String id) {
    return current.startsWith(id);
  }

  /** Gives the cluster the state for this class or test. */
  void enter(String id) {
    String owner = ownerOf(id);
    if (owner.equals(current)) return;
    instance.call("POST", "reset?slot=" + slots.get(owner), "");
    makeCurrent(owner);
  }

  void save(String id) {
    int free = 1;
    while (slots.containsValue(free)) free++;
    int slot = slots.getOrDefault(id, free);
    instance.call("POST", "checkpoint?slot=" + slot, "");
    slots.put(id, slot);
    makeCurrent(id);
  }

  /** Keeps the changes of code that the extension cannot intercept, such as static initializers and other extensions. */
  void saveIfChanged(String id) {
    if (ownerOf(id).equals(current) && !revision().equals(cleanRevision)) save(id);
  }

  void reset() {
    instance.call("POST", "reset", "");
    cleanRevision = revision();
  }

  /** Returns the slot that the class had, or `null`. */
  Integer leave(String id) {
    Integer slot = slots.remove(id);
    if (slot != null) enter(id);
    return slot;
  }
}
