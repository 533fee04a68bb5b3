package hsmlab.jce;

import hsmlab.client.Hash;
import hsmlab.client.Hsm;
import hsmlab.client.Mechanism;
import java.io.ByteArrayOutputStream;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.InvalidParameterSpecException;
import java.security.spec.MGF1ParameterSpec;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;

/** A cipher's parameters other than the key: the IV, the tag and the OAEP padding. */
final class CipherParameters {
  static final String IV_OF_HSM = "AES-GCM encrypts with an IV of the HSM, and ignores a given one. Decrypt with getIV() after doFinal.";
  private static final int GCM_IV_SIZE = 12;
  private static final int TAG_BITS = 128;
  private static final int COUNTER_BITS = 128;
  private static final int WRAPPING_KEY_BITS = 256;

  private final Hsm hsm;
  private final CipherScheme scheme;
  private final ByteArrayOutputStream aad = new ByteArrayOutputStream();
  private byte[] iv;
  private int tagBits = TAG_BITS;
  private boolean isIvOfHsm;
  private OAEPParameterSpec oaep;

  CipherParameters(Hsm hsm, CipherScheme scheme) {
    this.hsm = hsm;
    this.scheme = scheme;
  }

  private InvalidAlgorithmParameterException refuse(String why) {
    return hsm.logged(new InvalidAlgorithmParameterException(why));
  }

  void set(AlgorithmParameterSpec spec, boolean isSealing, SecureRandom random) throws InvalidAlgorithmParameterException {
    aad.reset();
    switch (scheme.mode()) {
      case IV, CTR -> setIv(spec, isSealing, random);
      case GCM -> setGcm(spec, isSealing);
      case OAEP, RSA_AES_WRAP -> setOaep(spec);
      case PLAIN, ECB -> {
        if (spec != null) throw refuse("This cipher takes no parameters");
      }
    }
  }

  private void setIv(AlgorithmParameterSpec spec, boolean isSealing, SecureRandom random) throws InvalidAlgorithmParameterException {
    if (spec instanceof IvParameterSpec given) {
      iv = given.getIV();
    } else if (spec == null && isSealing) {
      iv = new byte[scheme.blockSize()];
      (random == null ? new SecureRandom() : random).nextBytes(iv);
    } else {
      throw refuse("This cipher takes an IvParameterSpec");
    }
    if (iv.length != scheme.blockSize()) throw refuse("The IV has " + iv.length + " bytes instead of " + scheme.blockSize());
  }

  /** For encryption the HSMs generate the IV and ignore a supplied one, as CloudHSM does. */
  private void setGcm(AlgorithmParameterSpec spec, boolean isSealing) throws InvalidAlgorithmParameterException {
    if (spec != null && !(spec instanceof GCMParameterSpec)) throw refuse("This cipher takes a GCMParameterSpec");
    GCMParameterSpec given = (GCMParameterSpec) spec;
    boolean hasIv = given != null && given.getIV().length > 0;
    if (isSealing && hasIv) hsm.log().hint(IV_OF_HSM);
    if (!isSealing && !hasIv) throw refuse("The IV is missing: give it in a GCMParameterSpec");
    tagBits = given == null ? TAG_BITS : given.getTLen();
    iv = isSealing ? null : given.getIV();
    isIvOfHsm = isSealing;
  }

  private void setOaep(AlgorithmParameterSpec spec) throws InvalidAlgorithmParameterException {
    if (spec != null && !(spec instanceof OAEPParameterSpec)) throw refuse("This cipher takes an OAEPParameterSpec");
    String name = scheme.hash().javaName;
    MGF1ParameterSpec mask = new MGF1ParameterSpec(name);
    oaep = spec != null ? (OAEPParameterSpec) spec : new OAEPParameterSpec(name, "MGF1", mask, PSource.PSpecified.DEFAULT);
    boolean isKnown = Hash.named(oaep.getDigestAlgorithm()) != null && mgf() != null;
    if (!isKnown) throw refuse("OAEP takes SHA-1, SHA-224, SHA-256, SHA-384 or SHA-512, also in MGF1");
  }

  private Hash mgf() {
    return oaep.getMGFParameters() instanceof MGF1ParameterSpec named ? Hash.named(named.getDigestAlgorithm()) : null;
  }

  void addAad(byte[] bytes, int from, int length) {
    if (scheme.mode() != CipherScheme.Mode.GCM) {
      throw hsm.logged(new UnsupportedOperationException("Only AES/GCM/NoPadding takes additional data"));
    }
    aad.write(bytes, from, length);
  }

  private byte[] label() {
    return oaep.getPSource() instanceof PSource.PSpecified given ? given.getValue() : new byte[0];
  }

  Mechanism mechanism() {
    return mechanism(iv);
  }

  /** The mechanism for a later part of the data, which has a different IV. */
  Mechanism mechanism(byte[] iv) {
    long type = scheme.mechanism();
    return switch (scheme.mode()) {
      case PLAIN, ECB -> Mechanism.plain(type);
      case IV -> Mechanism.iv(type, iv);
      case CTR -> Mechanism.ctr(type, COUNTER_BITS, iv);
      case GCM -> Mechanism.gcm(type, isIvOfHsm ? new byte[GCM_IV_SIZE] : iv, aad.toByteArray(), tagBits);
      case OAEP -> Mechanism.oaep(type, Hash.named(oaep.getDigestAlgorithm()), mgf(), label());
      case RSA_AES_WRAP -> Mechanism.rsaAesWrap(type, WRAPPING_KEY_BITS, Hash.named(oaep.getDigestAlgorithm()), mgf(), label());
    };
  }

  /** @param made the IV that the HSM generated, if any */
  void sealed(byte[] made) {
    if (made != null) iv = made;
  }

  /** The next message has its own additional data. */
  void clearAad() {
    aad.reset();
  }

  int tagSize() {
    return tagBits / 8;
  }

  byte[] iv() {
    return iv == null ? null : iv.clone();
  }

  private AlgorithmParameterSpec spec() {
    if (oaep != null) return oaep;
    if (iv == null) return null;
    return scheme.mode() == CipherScheme.Mode.GCM ? new GCMParameterSpec(tagBits, iv) : new IvParameterSpec(iv);
  }

  private String encodedName() {
    return switch (scheme.mode()) {
      case GCM -> "GCM";
      case OAEP, RSA_AES_WRAP -> "OAEP";
      default -> scheme.blockSize() == CipherScheme.DES_BLOCK ? "DESede" : "AES";
    };
  }

  /** Returns `null` if there are no parameters. */
  AlgorithmParameters encode() {
    if (spec() == null) return null;
    try {
      AlgorithmParameters encoded = AlgorithmParameters.getInstance(encodedName());
      encoded.init(spec());
      return encoded;
    } catch (GeneralSecurityException cause) {
      throw new java.security.ProviderException(cause);
    }
  }

  AlgorithmParameterSpec decode(AlgorithmParameters encoded) throws InvalidAlgorithmParameterException {
    Class<? extends AlgorithmParameterSpec> type =
        switch (scheme.mode()) {
          case GCM -> GCMParameterSpec.class;
          case OAEP, RSA_AES_WRAP -> OAEPParameterSpec.class;
          default -> IvParameterSpec.class;
        };
    try {
      return encoded.getParameterSpec(type);
    } catch (InvalidParameterSpecException cause) {
      throw refuse("This cipher takes the parameters " + encodedName() + ", not " + encoded.getAlgorithm());
    }
  }
}
