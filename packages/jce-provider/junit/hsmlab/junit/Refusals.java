package hsmlab.junit;

/** The calls that hsmlab refused during a failed test. It has no stack trace, because it is never thrown. */
final class Refusals extends Exception {
  private static final long serialVersionUID = 1;

  Refusals(String summary) {
    super(summary, null, false, false);
  }
}
