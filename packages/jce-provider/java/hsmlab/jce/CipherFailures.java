package hsmlab.jce;

import hsmlab.client.Code;
import hsmlab.client.HsmException;
import javax.crypto.AEADBadTagException;
import javax.crypto.BadPaddingException;
import javax.crypto.IllegalBlockSizeException;

/** Converts the HSMs' errors about input data to the exceptions of `Cipher`. */
final class CipherFailures {
  private CipherFailures() {}

  private static <T extends Exception> T because(T failure, HsmException cause) {
    failure.initCause(cause);
    return failure;
  }

  /** Returns an unchecked exception, and throws a checked one. */
  static RuntimeException ofData(HsmException cause, CipherScheme scheme) throws IllegalBlockSizeException, BadPaddingException {
    if (cause.code == Code.DATA_LEN_RANGE || cause.code == Code.ENCRYPTED_DATA_LEN_RANGE) {
      throw because(new IllegalBlockSizeException(cause.getMessage()), cause);
    }
    if (cause.code == Code.ENCRYPTED_DATA_INVALID || cause.code == Code.DATA_INVALID) {
      if (scheme.mode() != CipherScheme.Mode.GCM) throw because(new BadPaddingException(cause.getMessage()), cause);
      throw because(new AEADBadTagException(cause.getMessage() + " (" + CipherParameters.IV_OF_HSM + ")"), cause);
    }
    return Failures.of(cause);
  }
}
