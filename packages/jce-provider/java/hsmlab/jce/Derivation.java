package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.Mechanism;
import hsmlab.client.Template;

/** Derives a secret key from another key, for key agreements and the counter KDF. */
final class Derivation {
  private Derivation() {}

  /** A key from ECDH without a KDF must be extractable. So if a template forbids that, the key is replaced with a non-extractable copy. */
  static Keys.Secret derive(HsmKey base, Mechanism mechanism, Kind kind, Template template, String algorithm) {
    boolean isExtractable = template.remove(CKA_EXTRACTABLE)[0] != 0;
    if (kind == Kind.DESEDE) template.remove(CKA_VALUE_LEN);
    Template ofCopy = new Template().set(CKA_EXTRACTABLE, false).set(CKA_TOKEN, template.get(CKA_TOKEN));
    if (!isExtractable) template.set(CKA_TOKEN, false);
    long handle =
        base.hsm.call(
            session -> {
              long made = session.deriveKey(mechanism, base.handle, template);
              if (isExtractable) return made;
              try {
                return session.copyObject(made, ofCopy);
              } finally {
                session.destroyObject(made);
              }
            });
    return new Keys.Secret(base.hsm, handle, kind, algorithm);
  }
}
