package hsmlab.client;

/** The PKCS#11 return values that this client distinguishes. */
public final class Code {
  public static final long OK = 0;
  public static final long FUNCTION_FAILED = 6;
  public static final long ARGUMENTS_BAD = 7;
  public static final long ACTION_PROHIBITED = 0x1b;
  public static final long DEVICE_ERROR = 0x30;
  public static final long DEVICE_REMOVED = 0x32;
  public static final long ENCRYPTED_DATA_INVALID = 0x40;
  public static final long ENCRYPTED_DATA_LEN_RANGE = 0x41;
  public static final long DATA_INVALID = 0x20;
  public static final long DATA_LEN_RANGE = 0x21;
  public static final long KEY_HANDLE_INVALID = 0x60;
  public static final long KEY_FUNCTION_NOT_PERMITTED = 0x68;
  public static final long OBJECT_HANDLE_INVALID = 0x82;
  public static final long PIN_INCORRECT = 0xa0;
  public static final long PIN_LOCKED = 0xa4;
  public static final long SESSION_HANDLE_INVALID = 0xb3;
  public static final long SIGNATURE_INVALID = 0xc0;
  public static final long SIGNATURE_LEN_RANGE = 0xc1;
  public static final long TEMPLATE_INCOMPLETE = 0xd0;
  public static final long USER_ALREADY_LOGGED_IN = 0x100;
  public static final long USER_NOT_LOGGED_IN = 0x101;
  public static final long BUFFER_TOO_SMALL = 0x150;

  private Code() {}
}
