package hsmlab.client;

/** A call that the HSMs refused, or that could not reach them. */
public final class HsmException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** PKCS#11's return value, such as `Code.PIN_INCORRECT`. */
  public final long code;

  /** The cause and a hint, without the name of the call. May be empty. */
  public final String reason;

  /** A name of `REASON_CODES` (reason-codes.ts), or empty. */
  private final String reasonCode;

  /** The line for the program's log. Empty if nothing should be logged. */
  final String logLine;

  /** @param errorText the text that the other libraries write to standard error, often CloudHSM's own message */
  HsmException(long code, String errorText, String logLine, String reason, String reasonCode) {
    super(messageOf(code, errorText.isEmpty() ? logLine : errorText, reason));
    this.code = code;
    this.reason = reason.isEmpty() ? errorText : reason;
    this.logLine = logLine;
    this.reasonCode = reasonCode;
  }

  public HsmException(long code, String reason) {
    this(code, "", "", reason, "");
  }

  public boolean hasReasonCode(String name) {
    return reasonCode.equals(name);
  }

  private static String messageOf(long code, String first, String reason) {
    if (first.isEmpty() && reason.isEmpty()) return "PKCS#11 return value 0x" + Long.toHexString(code);
    return reason.contains(first) ? reason : first.contains(reason) ? first : first + " " + reason;
  }
}
