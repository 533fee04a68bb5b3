package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.Hash;
import hsmlab.client.Mechanism;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;

/** The PKCS#11 equivalent of a Java signature algorithm. `hash` is `null` if the program has already hashed the data. */
record SignatureScheme(Family family, Hash hash) {
  enum Family { RSA, PSS, ECDSA, ED25519, ED25519_PH, MLDSA, MLDSA_EXTERNAL_MU }

  /** The mechanisms that hash, in the order of `Hash`. */
  private static final long[] RSA = {CKM_SHA1_RSA_PKCS, CKM_SHA224_RSA_PKCS, CKM_SHA256_RSA_PKCS, CKM_SHA384_RSA_PKCS, CKM_SHA512_RSA_PKCS};
  private static final long[] PSS = {
    CKM_SHA1_RSA_PKCS_PSS, CKM_SHA224_RSA_PKCS_PSS, CKM_SHA256_RSA_PKCS_PSS, CKM_SHA384_RSA_PKCS_PSS, CKM_SHA512_RSA_PKCS_PSS
  };
  private static final long[] ECDSA = {CKM_ECDSA_SHA1, CKM_ECDSA_SHA224, CKM_ECDSA_SHA256, CKM_ECDSA_SHA384, CKM_ECDSA_SHA512};

  Kind kind(boolean verifies) {
    return switch (family) {
      case RSA, PSS -> verifies ? Kind.RSA_PUBLIC : Kind.RSA_PRIVATE;
      case ECDSA -> verifies ? Kind.EC_PUBLIC : Kind.EC_PRIVATE;
      case ED25519, ED25519_PH -> verifies ? Kind.ED25519_PUBLIC : Kind.ED25519_PRIVATE;
      case MLDSA, MLDSA_EXTERNAL_MU -> verifies ? Kind.MLDSA_PUBLIC : Kind.MLDSA_PRIVATE;
    };
  }

  /** Mechanisms that hash take the data in parts. */
  boolean hasParts() {
    return hash != null || family == Family.PSS;
  }

  /** By default the salt is as long as the hash. */
  PSSParameterSpec defaultPss() {
    if (family != Family.PSS || hash == null) return null;
    return new PSSParameterSpec(hash.javaName, "MGF1", new MGF1ParameterSpec(hash.javaName), hash.size, 1);
  }

  Mechanism mechanism(PSSParameterSpec pss) {
    return switch (family) {
      case RSA -> Mechanism.plain(hash == null ? CKM_RSA_PKCS : RSA[hash.ordinal()]);
      case ED25519 -> Mechanism.plain(CKM_CLOUDHSM_EDDSA);
      case ED25519_PH -> Mechanism.eddsa(CKM_CLOUDHSM_EDDSA, true);
      case MLDSA -> Mechanism.plain(CKM_CLOUDHSM_ML_DSA);
      case MLDSA_EXTERNAL_MU -> Mechanism.plain(CKM_CLOUDHSM_EXT_MU_ML_DSA);
      case ECDSA -> Mechanism.plain(hash == null ? CKM_ECDSA : ECDSA[hash.ordinal()]);
      case PSS -> {
        Hash digest = Hash.named(pss.getDigestAlgorithm());
        yield Mechanism.pss(PSS[digest.ordinal()], digest, mgfOf(pss), pss.getSaltLength());
      }
    };
  }

  /** Returns `null` if the HSMs do not support the mask generation function. */
  static Hash mgfOf(PSSParameterSpec pss) {
    AlgorithmParameterSpec mgf = pss.getMGFParameters();
    return mgf instanceof MGF1ParameterSpec named ? Hash.named(named.getDigestAlgorithm()) : null;
  }
}
