package hsmlab.jce;

import static hsmlab.client.Pkcs11.*;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import hsmlab.client.Hsm;
import hsmlab.client.HsmException;
import hsmlab.client.Mechanism;
import hsmlab.client.Session.Sealed;
import hsmlab.client.Template;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.interfaces.RSAKey;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Set;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.ShortBufferException;

/** Encrypts, decrypts, wraps and unwraps in the HSMs. Modes without `Blocks` send their data when the operation ends. */
final class HsmCipher extends CipherSpi {
  /** AES key wrap adds half a block, plus at most half a block of padding. */
  private static final int WRAP_ROOM = 16;
  /** From "Known issues for the JCE SDK". The HSMs take a little more. */
  private static final int GCM_BYTES_MAX = 16_000;
  /** CipherInputStream passes its input in pieces of this size, unless its source has no more at the moment. */
  private static final int STREAM_PIECE = 512;
  private static final Set<String> READERS = Set.of(HsmCipher.class.getName(), Cipher.class.getName(), CipherInputStream.class.getName(),
      "java.io.InputStream", "java.io.FilterInputStream", "java.io.BufferedInputStream", "java.nio.file.Files");

  private final Hsm hsm;
  private final CipherScheme scheme;
  /** The input that has not been passed to `blocks` or the HSMs yet. */
  private final ByteArrayOutputStream data = new ByteArrayOutputStream();
  private final CipherParameters parameters;
  private int operation;
  private HsmKey key;
  private KeyAttributesMap ofUnwrapped;
  /** `null`: the data is collected in `data`. */
  private Blocks blocks;
  /** Whether part of the message has been sent to the HSMs. */
  private boolean hasSentPart;

  HsmCipher(Hsm hsm, CipherScheme scheme) {
    this.hsm = hsm;
    this.scheme = scheme;
    parameters = new CipherParameters(hsm, scheme);
  }

  private boolean isSealing() {
    return operation == Cipher.ENCRYPT_MODE || operation == Cipher.WRAP_MODE;
  }

  @Override
  protected void engineInit(int wanted, Key given, SecureRandom random) throws InvalidKeyException {
    try {
      engineInit(wanted, given, (AlgorithmParameterSpec) null, random);
    } catch (InvalidAlgorithmParameterException cause) {
      throw new InvalidKeyException(cause.getMessage(), cause);
    }
  }

  @Override
  protected void engineInit(int wanted, Key given, AlgorithmParameters encoded, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    engineInit(wanted, given, encoded == null ? null : parameters.decode(encoded), random);
  }

  @Override
  protected void engineInit(int wanted, Key given, AlgorithmParameterSpec spec, SecureRandom random)
      throws InvalidKeyException, InvalidAlgorithmParameterException {
    if (!(given instanceof HsmKey own) || own.hsm != hsm) {
      throw hsm.logged(new InvalidKeyException("The key is not in these HSMs. Import it with a KeyFactory or SecretKeyFactory."));
    }
    if (own.kind.type != scheme.keyType()) {
      throw hsm.logged(new InvalidKeyException("The cipher takes " + scheme.keyType() + " keys, not " + own.kind.type));
    }
    if (scheme.pads() && (wanted == Cipher.WRAP_MODE || wanted == Cipher.UNWRAP_MODE)) {
      throw hsm.logged(new UnsupportedOperationException("This cipher does not wrap or unwrap keys. Use AESWrap/ECB/PKCS5Padding."));
    }
    operation = wanted;
    key = own;
    ofUnwrapped = spec instanceof KeyAttributesMap map ? map : new KeyAttributesMap();
    parameters.set(spec instanceof KeyAttributesMap ? null : spec, isSealing(), random);
    restart();
  }

  /** The next message has the same key and IV. */
  private void restart() {
    data.reset();
    parameters.clearAad();
    hasSentPart = false;
    blocks = scheme.hasBlocks() ? new Blocks(scheme, isSealing(), this::partInHsm, parameters.iv(), new byte[0]) : null;
  }

  private byte[] partInHsm(byte[] iv, byte[] input) {
    byte[] output = inHsm(iv, input, hasSentPart);
    hasSentPart = true;
    return output;
  }

  private byte[] inHsm(byte[] iv, byte[] input, boolean isLaterPart) {
    Mechanism mechanism = parameters.mechanism(iv);
    if (!isSealing()) return hsm.call(session -> session.decrypt(mechanism, key.handle, input, isLaterPart));
    Sealed sealed = hsm.call(session -> session.encrypt(mechanism, key.handle, input, isLaterPart));
    parameters.sealed(sealed.iv());
    return sealed.bytes();
  }

  private ShortBufferException shortBuffer() {
    return hsm.logged(new ShortBufferException("The buffer is too short for the output. getOutputSize tells its length."));
  }

  private static byte[] slice(byte[] bytes, int from, int length) {
    return bytes == null ? new byte[0] : Arrays.copyOfRange(bytes, from, from + length);
  }

  @Override
  protected void engineUpdateAAD(byte[] bytes, int from, int length) {
    parameters.addAad(bytes, from, length);
  }

  /** Whether a CipherInputStream is calling, on behalf of a method that returns nothing before the end of the stream. */
  private static boolean isReadToEnd() {
    return StackWalker.getInstance().walk(frames -> frames.takeWhile(frame -> READERS.contains(frame.getClassName()))
        .anyMatch(frame -> frame.getMethodName().equals("readAllBytes") || frame.getMethodName().equals("copy")));
  }

  /**
   * Whether an update only collects its input, until that fills a call to the HSMs. Only a stream that is read to its end can wait: any
   * other reader may need its bytes before the source has more. The first piece is always sent, to report an unusable key at once.
   */
  private boolean collects(int length) {
    if (blocks == null) return true;
    return length == STREAM_PIECE && hasSentPart && data.size() + 2 * length <= Blocks.PART && (data.size() > 0 || isReadToEnd());
  }

  private byte[] withCollected(byte[] more) {
    if (data.size() == 0) return more;
    byte[] all = Arrays.copyOf(data.toByteArray(), data.size() + more.length);
    System.arraycopy(more, 0, all, data.size(), more.length);
    return all;
  }

  private byte[] update(byte[] bytes, int from, int length, boolean collects) {
    if (collects) {
      data.write(bytes, from, length);
      return new byte[0];
    }
    try {
      Blocks.Step step = blocks.update(withCollected(slice(bytes, from, length)));
      data.reset();
      blocks = step.next();
      return step.output();
    } catch (HsmException cause) {
      throw Failures.of(cause);
    }
  }

  @Override
  protected byte[] engineUpdate(byte[] bytes, int from, int length) {
    return update(bytes, from, length, collects(length));
  }

  @Override
  protected int engineUpdate(byte[] bytes, int from, int length, byte[] output, int at) throws ShortBufferException {
    boolean collects = collects(length);
    if (!collects && output.length - at < blocks.updateSize(data.size() + length)) throw shortBuffer();
    byte[] result = update(bytes, from, length, collects);
    System.arraycopy(result, 0, output, at, result.length);
    return result.length;
  }

  /** Returns `null` if the result is longer than `room`. The message is then kept, because the program may retry with a larger buffer. */
  private byte[] finish(byte[] last, int room) throws IllegalBlockSizeException, BadPaddingException {
    boolean isShort = false;
    try {
      byte[] all = withCollected(last);
      if (scheme.mode() == CipherScheme.Mode.GCM && isSealing() && all.length > GCM_BYTES_MAX && hsm.refuses("long-gcm-message")) {
        throw new IllegalBlockSizeException("CloudHSM's provider encrypts at most 16,000 bytes with AES-GCM. Encrypt the data in pieces."
            + Hsm.ruleNote("long-gcm-message"));
      }
      byte[] result = blocks == null ? inHsm(parameters.iv(), all, false) : blocks.finish(all);
      isShort = result.length > room;
      return isShort ? null : result;
    } catch (HsmException cause) {
      throw CipherFailures.ofData(cause, scheme);
    } catch (IllegalBlockSizeException | BadPaddingException refusal) {
      hsm.logged(refusal);
      throw refusal;
    } finally {
      if (!isShort) restart();
    }
  }

  @Override
  protected byte[] engineDoFinal(byte[] bytes, int from, int length) throws IllegalBlockSizeException, BadPaddingException {
    return finish(slice(bytes, from, length), Integer.MAX_VALUE);
  }

  @Override
  protected int engineDoFinal(byte[] bytes, int from, int length, byte[] output, int at)
      throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
    byte[] result = finish(slice(bytes, from, length), output.length - at);
    if (result == null) throw shortBuffer();
    System.arraycopy(result, 0, output, at, result.length);
    return result.length;
  }

  @Override
  protected byte[] engineWrap(Key given) throws InvalidKeyException {
    if (!(given instanceof HsmKey payload) || payload.hsm != hsm) {
      throw hsm.logged(new InvalidKeyException("The key to wrap is not in these HSMs. Import it with a KeyFactory or SecretKeyFactory."));
    }
    Mechanism mechanism = parameters.mechanism();
    Sealed sealed = Failures.guarded(hsm, session -> session.wrapKey(mechanism, key.handle, payload.handle));
    parameters.sealed(sealed.iv());
    return sealed.bytes();
  }

  /** The HSMs do not unwrap in CBC mode. They decrypt the key, and it is imported. */
  private Key unwrapCbc(byte[] wrapped, Kind kind, Template template, String algorithm) throws InvalidKeyException {
    if (!key.has(CKA_UNWRAP)) throw hsm.logged(new InvalidKeyException("The key may not unwrap. Make it with the attribute UNWRAP."));
    if (kind.objectClass != CKO_SECRET_KEY) {
      throw hsm.logged(new InvalidKeyException("This cipher unwraps secret keys only. Use AESWrap/ECB/PKCS5Padding."));
    }
    if (Arrays.equals(parameters.iv(), new byte[CipherScheme.AES_BLOCK]) && hsm.refuses("zero-iv-unwrap")) {
      throw hsm.logged(new InvalidKeyException("hsm2m.medium does not unwrap with an IV of zeros. Wrap the key with a random IV."
          + Hsm.ruleNote("zero-iv-unwrap")));
    }
    return Import.create(hsm, kind, template.set(CKA_VALUE, inHsm(parameters.iv(), wrapped, false)), algorithm);
  }

  @Override
  protected Key engineUnwrap(byte[] wrapped, String algorithm, int type) throws InvalidKeyException, NoSuchAlgorithmException {
    Kind kind = Algorithms.kindOf(hsm, algorithm, type);
    Template template = Attributes.ofNew(kind, ofUnwrapped);
    template.remove(CKA_VALUE_LEN);
    Mechanism mechanism = parameters.mechanism();
    try {
      if (scheme.mechanism() == CKM_AES_CBC) return unwrapCbc(wrapped, kind, template, algorithm);
      long handle = hsm.call(session -> session.unwrapKey(mechanism, key.handle, wrapped, template));
      return Keys.of(hsm, handle, kind, algorithm);
    } catch (HsmException cause) {
      throw Failures.checked(cause, "The key cannot be unwrapped", InvalidKeyException::new);
    }
  }

  @Override
  protected byte[] engineGetIV() {
    return parameters.iv();
  }

  @Override
  protected AlgorithmParameters engineGetParameters() {
    return parameters.encode();
  }

  @Override
  protected int engineGetBlockSize() {
    return scheme.blockSize();
  }

  /** Programs size their buffers by this value, and some use the whole buffer. It is exact whenever the input length determines it. */
  @Override
  protected int engineGetOutputSize(int length) {
    if (scheme.isRsa() && key instanceof RSAKey rsa) return (rsa.getModulus().bitLength() + 7) / 8;
    if (blocks != null) return blocks.finalSize(data.size() + length);
    int all = data.size() + length;
    if (scheme.mode() != CipherScheme.Mode.GCM) return all + WRAP_ROOM;
    return isSealing() ? all + parameters.tagSize() : Math.max(0, all - parameters.tagSize());
  }

  @Override
  protected int engineGetKeySize(Key given) throws InvalidKeyException {
    if (given instanceof RSAKey rsa) return rsa.getModulus().bitLength();
    if (!(given instanceof HsmKey own)) throw hsm.logged(new InvalidKeyException("The key is not in these HSMs. Import it first."));
    byte[] length = own.attribute(CKA_VALUE_LEN);
    return length == null ? 168 : BigInteger.valueOf(Template.number(length)).intValue() * 8;
  }

  @Override
  protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
    throw hsm.logged(new NoSuchAlgorithmException("Name the whole transformation, such as AES/GCM/NoPadding"));
  }

  @Override
  protected void engineSetPadding(String padding) {
    throw hsm.logged(new UnsupportedOperationException("Name the whole transformation, such as AES/GCM/NoPadding"));
  }
}
