import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyPair;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.util.Arrays;
import javax.crypto.*;
import javax.crypto.spec.*;

/** Every cipher and Mac gives the same result as Java's own implementation. */
class Ciphers extends Checks {
  private static Cipher cipher(String name, String provider, int mode, Key key, AlgorithmParameterSpec spec) throws Exception {
    Cipher cipher = Cipher.getInstance(name, provider);
    cipher.init(mode, key, spec);
    return cipher;
  }

  private static SecretKey copy(SecretKey key) {
    return new SecretKeySpec(key.getEncoded(), key.getAlgorithm());
  }

  private static byte[] inParts(Cipher cipher, byte[] data) throws Exception {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    int size = data.length / 3 + 1;
    for (int from = 0; from < data.length; from += size) all.write(cipher.update(data, from, Math.min(size, data.length - from)));
    all.write(cipher.doFinal());
    return all.toByteArray();
  }

  private static byte[] streamed(Cipher cipher, byte[] data) throws Exception {
    return new CipherInputStream(new ByteArrayInputStream(data), cipher).readAllBytes();
  }

  /** A stream returns what its source has supplied so far, and a program's own updates return their blocks at once. */
  private static void holdsNothingBack(String name, SecretKey key, int length) throws Exception {
    Cipher seals = cipher(name, HSM, Cipher.ENCRYPT_MODE, key, name.contains("ECB") ? null : new IvParameterSpec(new byte[16]));
    ByteArrayInputStream source = new ByteArrayInputStream(bytes(length)) {
      @Override
      public synchronized int read(byte[] into, int at, int room) {
        if (available() == 0) throw new IllegalStateException("The stream waits for more input");
        return super.read(into, at, room);
      }
    };
    same(length, new CipherInputStream(source, seals).readNBytes(new byte[length], 0, length));
    for (int i = 0; i < 3; i++) same(512, seals.update(new byte[512]).length);
  }

  private static void compare(String name, SecretKey key, int length) throws Exception {
    // The counter of CTR overflows.
    byte[] start = new byte[name.startsWith("AES") ? 16 : 8];
    Arrays.fill(start, (byte) -1);
    IvParameterSpec iv = name.contains("ECB") ? null : new IvParameterSpec(start);
    byte[] data = bytes(length);
    byte[] sealed = cipher(name, "SunJCE", Cipher.ENCRYPT_MODE, copy(key), iv).doFinal(data);
    Cipher seals = cipher(name, HSM, Cipher.ENCRYPT_MODE, key, iv);
    same(sealed.length, seals.getOutputSize(length));
    same(sealed, seals.doFinal(data));
    same(sealed, inParts(seals, data));
    same(sealed, streamed(seals, data));
    Cipher opens = cipher(name, HSM, Cipher.DECRYPT_MODE, key, iv);
    same(data, inParts(opens, sealed));
    same(data, streamed(opens, sealed));
    if (length > 0) refused(ShortBufferException.class, () -> opens.doFinal(sealed, 0, sealed.length, new byte[length - 1]));
    byte[] exact = new byte[length];
    same(length, opens.doFinal(sealed, 0, sealed.length, exact));
    same(data, exact);
  }

  private static void blocks(SecretKey key, String... modes) {
    for (String mode : modes) {
      String name = key.getAlgorithm() + "/" + mode;
      boolean isWhole = mode.endsWith("NoPadding") && !mode.startsWith("CTR");
      if (name.startsWith("AES")) check(name + " in time", () -> holdsNothingBack(name, key, 2048));
      for (int length : isWhole ? new int[] {0, 16, 70_000} : new int[] {0, 1, 16, 2048, 70_001}) {
        check(name + " with " + length + " bytes", () -> compare(name, key, length));
      }
    }
  }

  private static void gcm(SecretKey key, int length) throws Exception {
    Cipher seals = cipher("AES/GCM/NoPadding", HSM, Cipher.ENCRYPT_MODE, key, null);
    seals.updateAAD(bytes(9));
    ByteBuffer sealed = ByteBuffer.allocate(length + 16);
    seals.doFinal(ByteBuffer.wrap(bytes(length)), sealed);
    for (String provider : new String[] {HSM, "SunJCE"}) {
      GCMParameterSpec spec = new GCMParameterSpec(128, seals.getIV());
      Cipher opens = cipher("AES/GCM/NoPadding", provider, Cipher.DECRYPT_MODE, provider.equals(HSM) ? key : copy(key), spec);
      opens.updateAAD(bytes(9));
      same(length, opens.getOutputSize(length + 16));
      same(bytes(length), opens.doFinal(sealed.array()));
    }
  }

  private static void wrap(String name, Key forward, Key back, Key payload, int type) throws Exception {
    Cipher wraps = cipher(name, HSM, Cipher.WRAP_MODE, forward, null);
    byte[] wrapped = wraps.wrap(payload);
    Cipher unwraps = Cipher.getInstance(name, HSM);
    unwraps.init(Cipher.UNWRAP_MODE, back, wraps.getParameters());
    same(payload.getEncoded(), unwraps.unwrap(wrapped, payload.getAlgorithm(), type).getEncoded());
  }

  private static void rsa(SecretKey payload) throws Exception {
    KeyPair rsa = pair("RSA", with(), with());
    for (String hash : HASHES) {
      String javaName = hash.replace("SHA", "SHA-");
      String name = "/ECB/OAEPWith" + javaName + "ANDMGF1Padding";
      OAEPParameterSpec spec = new OAEPParameterSpec(javaName, "MGF1", new MGF1ParameterSpec(javaName), PSource.PSpecified.DEFAULT);
      check("RSA" + name, () -> {
        byte[] sealed = cipher("RSA/ECB/OAEPPadding", "SunJCE", Cipher.ENCRYPT_MODE, rsa.getPublic(), spec).doFinal(bytes(20));
        same(bytes(20), cipher("RSA" + name, HSM, Cipher.DECRYPT_MODE, rsa.getPrivate(), null).doFinal(sealed));
      });
      for (String each : new String[] {"RSA" + name, "RSAAESWrap" + name}) {
        check(each + " wraps", () -> wrap(each, rsa.getPublic(), rsa.getPrivate(), payload, Cipher.SECRET_KEY));
      }
    }
    for (String name : new String[] {"RSA/ECB/PKCS1Padding", "RSA/ECB/OAEPPadding", "RSA/ECB/NoPadding"}) {
      check(name, () -> {
        byte[] sealed = cipher(name, HSM, Cipher.ENCRYPT_MODE, rsa.getPublic(), null).doFinal(bytes(20));
        byte[] opened = cipher(name, HSM, Cipher.DECRYPT_MODE, rsa.getPrivate(), null).doFinal(sealed);
        same(bytes(20), Arrays.copyOfRange(opened, opened.length - 20, opened.length));
      });
    }
  }

  private static void mac(String name, SecretKey key, int length) throws Exception {
    Mac inHsm = Mac.getInstance(name, HSM);
    inHsm.init(key);
    Mac inJava = Mac.getInstance(name, "SunJCE");
    inJava.init(copy(key));
    same(inJava.doFinal(bytes(length)), inHsm.doFinal(bytes(length)));
  }

  static void run() throws Exception {
    SecretKey aes = secret("AES");
    SecretKey des = secret("DESede");
    blocks(aes, "ECB/NoPadding", "ECB/PKCS5Padding", "CBC/NoPadding", "CBC/PKCS5Padding", "CTR/NoPadding");
    blocks(des, "ECB/NoPadding", "ECB/PKCS5Padding", "CBC/NoPadding", "CBC/PKCS5Padding");
    for (int length : new int[] {0, 5, 15_000}) check("GCM with " + length + " bytes", () -> gcm(aes, length));
    check("a stream returns blocks before its end", () -> {
      Cipher cipher = cipher("AES/CBC/PKCS5Padding", HSM, Cipher.ENCRYPT_MODE, aes, null);
      ByteArrayInputStream source = new ByteArrayInputStream(bytes(100_000));
      new CipherInputStream(source, cipher).read();
      same(true, source.available() > 0);
    });
    check("half a block is refused", () ->
        refused(IllegalBlockSizeException.class, () -> cipher("AES/ECB/NoPadding", HSM, Cipher.ENCRYPT_MODE, aes, null).doFinal(bytes(8))));
    check("a key of another type is refused", () ->
        refused(InvalidKeyException.class, () -> cipher("AES/ECB/NoPadding", HSM, Cipher.ENCRYPT_MODE, des, null)));
    SecretKey payload = secret("AES");
    for (String name : "AESWrap/ECB/NoPadding AESWrap/ECB/PKCS5Padding AESWrap/ECB/ZeroPadding AES/GCM/NoPadding".split(" ")) {
      check(name + " wraps", () -> wrap(name, aes, aes, payload, Cipher.SECRET_KEY));
    }
    check("AES/CBC/NoPadding unwraps", () -> {
      IvParameterSpec iv = new IvParameterSpec(bytes(16));
      byte[] wrapped = cipher("AES/CBC/NoPadding", "SunJCE", Cipher.ENCRYPT_MODE, copy(aes), iv).doFinal(bytes(32));
      same(bytes(32), cipher("AES/CBC/NoPadding", HSM, Cipher.UNWRAP_MODE, aes, iv).unwrap(wrapped, "AES", Cipher.SECRET_KEY).getEncoded());
    });
    for (String name : new String[] {"RSA", "EC", "Ed25519"}) {
      check("a private key of " + name + " is wrapped", () -> {
        Key key = java.security.KeyPairGenerator.getInstance(name, HSM).generateKeyPair().getPrivate();
        wrap("AESWrap/ECB/ZeroPadding", aes, aes, key, Cipher.PRIVATE_KEY);
      });
    }
    rsa(payload);
    for (String hash : HASHES) {
      SecretKey key = secret("Hmac" + hash);
      for (int length : new int[] {0, 16_224}) check("Hmac" + hash + " of " + length, () -> mac("Hmac" + hash, key, length));
    }
    check("AESCMAC (RFC 4493, example 1)", () -> {
      java.util.HexFormat hex = java.util.HexFormat.of();
      Mac mac = Mac.getInstance("AESCMAC", HSM);
      mac.init(SecretKeyFactory.getInstance("AES", HSM).generateSecret(new SecretKeySpec(hex.parseHex("2b7e151628aed2a6abf7158809cf4f3c"), "AES")));
      same("bb1d6929e95937287fa37d129b756746", hex.formatHex(mac.doFinal()));
    });
  }
}
