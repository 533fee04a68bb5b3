package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import hsmlab.client.Hash;
import hsmlab.client.Hsm;
import hsmlab.jce.CipherScheme.Mode;
import hsmlab.jce.SignatureScheme.Family;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javax.crypto.Cipher;

/** The algorithms of CloudHSM's provider, by the names that programs use. */
public final class Algorithms {
  /** Registers one algorithm with the provider. */
  public interface Registry {
    void add(String type, String name, Function<Hsm, Object> make);
  }

  private static final long[] HMAC = {CKM_SHA_1_HMAC, CKM_SHA224_HMAC, CKM_SHA256_HMAC, CKM_SHA384_HMAC, CKM_SHA512_HMAC};
  private static final int CMAC_SIZE = 16;
  private static final List<String> ED25519 = List.of("Ed25519", "EdDSA");
  /** In the order of `Hash`. */
  private static final long[] X963 = {CKD_SHA1_KDF, CKD_SHA224_KDF, CKD_SHA256_KDF, CKD_SHA384_KDF, CKD_SHA512_KDF};

  private Algorithms() {}

  public static void register(Registry registry) {
    addKeys(registry);
    addSignatures(registry);
    addAes(registry);
    addOtherCiphers(registry);
    for (Hash hash : Hash.values()) {
      String name = "Hmac" + hash;
      registry.add("Mac", name, hsm -> new HsmMac(hsm, name, HMAC[hash.ordinal()], hash.size));
    }
    registry.add("Mac", "AESCMAC", hsm -> new HsmMac(hsm, "AESCMAC", CKM_AES_CMAC, CMAC_SIZE));
    registry.add("SecureRandom", "AES-CTR-DRBG", HsmRandom::new);
    for (Hash hash : Hash.values()) {
      registry.add("MessageDigest", hash.javaName, hsm -> new HsmDigest(hash.javaName));
      registry.add("KeyAgreement", "ECDHwithX963" + hash + "KDF", hsm -> new Agreement(hsm, X963[hash.ordinal()]));
    }
    registry.add("KeyAgreement", "ECDH", hsm -> new Agreement(hsm, CKD_NULL));
    registry.add("KeyStore", "CloudHSM", HsmKeyStore::new);
  }

  private static void addKeys(Registry registry) {
    registry.add("KeyGenerator", "AES", hsm -> new SecretKeyGenerator(hsm, Kind.AES, "AES", 256));
    registry.add("KeyGenerator", "DESede", hsm -> new SecretKeyGenerator(hsm, Kind.DESEDE, "DESede", 192));
    registry.add("KeyGenerator", "GenericSecret", hsm -> new SecretKeyGenerator(hsm, Kind.GENERIC_SECRET, "GenericSecret", 256));
    for (Hash hash : Hash.values()) {
      String name = "Hmac" + hash.name();
      registry.add("KeyGenerator", name, hsm -> new SecretKeyGenerator(hsm, Kind.GENERIC_SECRET, name, hash.size * 8));
    }
    registry.add("SecretKeyFactory", "AES", hsm -> new SecretFactory(hsm, Kind.AES, "AES"));
    registry.add("SecretKeyFactory", "DESede", hsm -> new SecretFactory(hsm, Kind.DESEDE, "DESede"));
    registry.add("SecretKeyFactory", "GenericSecret", hsm -> new SecretFactory(hsm, Kind.GENERIC_SECRET, "GenericSecret"));
    registry.add("KeyFactory", "RSA", hsm -> new PairKeyFactory(hsm, "RSA", Kind.RSA_PUBLIC, Kind.RSA_PRIVATE));
    registry.add("KeyFactory", "EC", hsm -> new PairKeyFactory(hsm, "EC", Kind.EC_PUBLIC, Kind.EC_PRIVATE));
    registry.add("KeyFactory", "ML-DSA", MldsaKeyFactory::new);
    for (String name : ED25519) {
      registry.add("KeyFactory", name, hsm -> new PairKeyFactory(hsm, "Ed25519", Kind.ED25519_PUBLIC, Kind.ED25519_PRIVATE));
      registry.add("KeyPairGenerator", name, hsm -> new PairGenerator(hsm, Kind.ED25519_PUBLIC, Kind.ED25519_PRIVATE));
    }
    registry.add("KeyPairGenerator", "RSA", hsm -> new PairGenerator(hsm, Kind.RSA_PUBLIC, Kind.RSA_PRIVATE));
    registry.add("KeyPairGenerator", "EC", hsm -> new PairGenerator(hsm, Kind.EC_PUBLIC, Kind.EC_PRIVATE));
    registry.add("KeyPairGenerator", "ML-DSA", hsm -> new PairGenerator(hsm, Kind.MLDSA_PUBLIC, Kind.MLDSA_PRIVATE));
  }

  private static void addSignature(Registry registry, String name, Family family, Hash hash) {
    registry.add("Signature", name, hsm -> new HsmSignature(hsm, new SignatureScheme(family, hash)));
  }

  private static void addSignatures(Registry registry) {
    addSignature(registry, "NONEwithRSA", Family.RSA, null);
    addSignature(registry, "NONEwithECDSA", Family.ECDSA, null);
    addSignature(registry, "RSASSA-PSS", Family.PSS, null);
    for (String name : List.of("ML-DSA", "ML-DSA-44", "ML-DSA-65", "ML-DSA-87")) addSignature(registry, name, Family.MLDSA, null);
    for (String name : ED25519) addSignature(registry, name, Family.ED25519, null);
    addSignature(registry, "Ed25519ph", Family.ED25519_PH, null);
    addSignature(registry, "ML-DSA-EXTERNAL-MU", Family.MLDSA_EXTERNAL_MU, null);
    for (Hash hash : Hash.values()) {
      addSignature(registry, hash + "withRSA", Family.RSA, hash);
      addSignature(registry, hash + "withRSA/PSS", Family.PSS, hash);
      addSignature(registry, hash + "withRSAandMGF1", Family.PSS, hash);
      addSignature(registry, hash + "withECDSA", Family.ECDSA, hash);
    }
  }

  private static void addCipher(Registry registry, String name, CipherScheme scheme) {
    registry.add("Cipher", name, hsm -> new HsmCipher(hsm, scheme));
  }

  private static void addAes(Registry registry) {
    int block = CipherScheme.AES_BLOCK;
    addCipher(registry, "AES/ECB/NoPadding", CipherScheme.of(block, Mode.ECB, CKM_AES_ECB));
    addCipher(registry, "AES/ECB/PKCS5Padding", CipherScheme.padded(block, Mode.ECB, CKM_AES_ECB));
    addCipher(registry, "AES/CBC/NoPadding", CipherScheme.of(block, Mode.IV, CKM_AES_CBC));
    addCipher(registry, "AES/CBC/PKCS5Padding", CipherScheme.padded(block, Mode.IV, CKM_AES_CBC));
    addCipher(registry, "AES/CTR/NoPadding", CipherScheme.of(block, Mode.CTR, CKM_AES_CTR));
    addCipher(registry, "AES/GCM/NoPadding", CipherScheme.of(block, Mode.GCM, CKM_AES_GCM));
    addCipher(registry, "AESWrap/ECB/NoPadding", CipherScheme.of(block, Mode.PLAIN, CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD));
    addCipher(registry, "AESWrap/ECB/PKCS5Padding", CipherScheme.of(block, Mode.PLAIN, CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD));
    addCipher(registry, "AESWrap/ECB/ZeroPadding", CipherScheme.of(block, Mode.PLAIN, CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD));
  }

  private static void addOtherCiphers(Registry registry) {
    int block = CipherScheme.DES_BLOCK;
    addCipher(registry, "DESede/ECB/NoPadding", CipherScheme.of(block, Mode.ECB, CKM_DES3_ECB));
    addCipher(registry, "DESede/ECB/PKCS5Padding", CipherScheme.padded(block, Mode.ECB, CKM_DES3_ECB));
    addCipher(registry, "DESede/CBC/NoPadding", CipherScheme.of(block, Mode.IV, CKM_DES3_CBC));
    addCipher(registry, "DESede/CBC/PKCS5Padding", CipherScheme.padded(block, Mode.IV, CKM_DES3_CBC));
    addCipher(registry, "RSA/ECB/PKCS1Padding", CipherScheme.rsa(Mode.PLAIN, CKM_RSA_PKCS, null));
    addCipher(registry, "RSA/ECB/NoPadding", CipherScheme.rsa(Mode.PLAIN, CKM_RSA_X_509, null));
    addCipher(registry, "RSA/ECB/OAEPPadding", CipherScheme.rsa(Mode.OAEP, CKM_RSA_PKCS_OAEP, Hash.SHA1));
    addCipher(registry, "RSAAESWrap/ECB/OAEPPadding", CipherScheme.rsa(Mode.RSA_AES_WRAP, CKM_RSA_AES_KEY_WRAP, Hash.SHA1));
    for (Hash hash : Hash.values()) {
      String padding = "/ECB/OAEPWith" + hash.javaName + "ANDMGF1Padding";
      addCipher(registry, "RSA" + padding, CipherScheme.rsa(Mode.OAEP, CKM_RSA_PKCS_OAEP, hash));
      addCipher(registry, "RSAAESWrap" + padding, CipherScheme.rsa(Mode.RSA_AES_WRAP, CKM_RSA_AES_KEY_WRAP, hash));
    }
  }

  /** The kind of an unwrapped key. `type`: `Cipher.SECRET_KEY` or another of its constants. */
  static Kind kindOf(Hsm hsm, String algorithm, int type) throws NoSuchAlgorithmException, InvalidKeyException {
    if (type == Cipher.PUBLIC_KEY) {
      throw hsm.logged(new InvalidKeyException("The HSMs unwrap no public keys. Import it with a KeyFactory."));
    }
    boolean isPrivate = type == Cipher.PRIVATE_KEY;
    return switch (algorithm.toUpperCase(Locale.ROOT)) {
      case "AES" -> Kind.AES;
      case "DESEDE" -> Kind.DESEDE;
      case "RSA" -> Kind.RSA_PRIVATE;
      case "EC" -> Kind.EC_PRIVATE;
      case "ED25519", "EDDSA" -> Kind.ED25519_PRIVATE;
      case "ML-DSA" -> Kind.MLDSA_PRIVATE;
      default -> {
        if (isPrivate) throw hsm.logged(new NoSuchAlgorithmException("Private keys are RSA, EC, Ed25519 or ML-DSA, not " + algorithm));
        yield Kind.GENERIC_SECRET;
      }
    };
  }
}
