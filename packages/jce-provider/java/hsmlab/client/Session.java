package hsmlab.client;

import java.util.ArrayList;
import java.util.List;

/** A session with the HSMs, for one thread at a time. */
public final class Session {
  /** An upper bound on how much longer an HSM's output can be than its input. */
  private static final int OUTPUT_ROOM = 8 * 1024;
  private static final int ATTRIBUTE_ROOM = 64 * 1024;
  private static final int FOUND_MAX = 4096;

  private final Connection connection;
  private final long handle;

  Session(Connection connection, long handle) {
    this.connection = connection;
    this.handle = handle;
  }

  boolean isBroken() {
    return connection.isBroken();
  }

  private Request request(Call call) {
    return new Request(call).u64(handle);
  }

  private Answer perform(Request request) {
    return connection.exchange(request);
  }

  void login(long userType, byte[] pin) {
    perform(request(Call.LOGIN).u64(userType).data(pin));
  }

  boolean isLoggedIn() {
    Answer info = perform(request(Call.GET_SESSION_INFO));
    // The slot comes before the state.
    info.u64();
    return info.u64() == Pkcs11.CKS_RW_USER_FUNCTIONS;
  }

  void logout() {
    perform(request(Call.LOGOUT));
  }

  /** Sends an operation's Init call together with its single-part call. */
  private Answer single(Call step, Mechanism mechanism, long key, byte[] data, boolean isLaterPart) {
    Request request = Request.joined(step).asLaterPart(isLaterPart).u64(handle).mechanism(mechanism).u64(key).u64(handle).data(data);
    return perform(request.u32(data.length + OUTPUT_ROOM));
  }

  public byte[] sign(Mechanism mechanism, long key, byte[] data) {
    return single(Call.SIGN, mechanism, key, data, false).output();
  }

  public void verify(Mechanism mechanism, long key, byte[] data, byte[] signature) {
    Request request = Request.joined(Call.VERIFY).u64(handle).mechanism(mechanism).u64(key);
    perform(request.u64(handle).data(data).data(signature));
  }

  /** Encrypted or wrapped bytes, and the HSM-generated IV, which is `null` if the caller supplied one. */
  public record Sealed(byte[] bytes, byte[] iv) {}

  /** `isLaterPart`: the data continues a message, so it does not count as another use of the key. */
  public Sealed encrypt(Mechanism mechanism, long key, byte[] data, boolean isLaterPart) {
    Answer answer = single(Call.ENCRYPT, mechanism, key, data, isLaterPart);
    return new Sealed(answer.output(), answer.string());
  }

  public byte[] decrypt(Mechanism mechanism, long key, byte[] data, boolean isLaterPart) {
    return single(Call.DECRYPT, mechanism, key, data, isLaterPart).output();
  }

  public void signInit(Mechanism mechanism, long key) {
    perform(request(Call.SIGN_INIT).mechanism(mechanism).u64(key));
  }

  public void signUpdate(byte[] data) {
    perform(request(Call.SIGN_UPDATE).data(data));
  }

  public byte[] signFinal() {
    return perform(request(Call.SIGN_FINAL).u32(OUTPUT_ROOM)).output();
  }

  public void verifyInit(Mechanism mechanism, long key) {
    perform(request(Call.VERIFY_INIT).mechanism(mechanism).u64(key));
  }

  public void verifyUpdate(byte[] data) {
    perform(request(Call.VERIFY_UPDATE).data(data));
  }

  /** @throws HsmException with `Code.SIGNATURE_INVALID` if the signature is invalid */
  public void verifyFinal(byte[] signature) {
    perform(request(Call.VERIFY_FINAL).data(signature));
  }

  /** Ends a signature or a verification without a result: an Init call without a mechanism (PKCS#11 v3.0, 5.8). */
  public void cancel(boolean isVerification) {
    perform(request(isVerification ? Call.VERIFY_INIT : Call.SIGN_INIT).u32(Pkcs11.NULL_MECHANISM).u64(0));
  }

  public long createObject(Template template) {
    return perform(request(Call.CREATE_OBJECT).template(template)).u64();
  }

  /** Copies an object with these attributes changed. */
  public long copyObject(long object, Template changes) {
    return perform(request(Call.COPY_OBJECT).u64(object).template(changes)).u64();
  }

  public void destroyObject(long object) {
    perform(request(Call.DESTROY_OBJECT).u64(object));
  }

  /** The value of an attribute, or `null` if it is missing or sensitive. */
  public byte[] attribute(long object, long type) {
    Request request = request(Call.GET_ATTRIBUTE_VALUE).u64(object);
    Answer answer = perform(request.u32(1).u32((int) type).u32(ATTRIBUTE_ROOM));
    answer.u32();
    answer.u32();
    if (answer.u8() == 0) return null;
    answer.u32();
    return answer.string();
  }

  public void setAttributes(long object, Template template) {
    perform(request(Call.SET_ATTRIBUTE_VALUE).u64(object).template(template));
  }

  /** The handles of all objects with these attributes. */
  public List<Long> find(Template template) {
    perform(request(Call.FIND_OBJECTS_INIT).template(template));
    List<Long> found = new ArrayList<>();
    try {
      long[] some;
      do {
        some = perform(request(Call.FIND_OBJECTS).u32(FOUND_MAX)).list();
        for (long object : some) found.add(object);
      } while (some.length > 0);
    } finally {
      perform(request(Call.FIND_OBJECTS_FINAL));
    }
    return found;
  }

  public long generateKey(Mechanism mechanism, Template template) {
    return perform(request(Call.GENERATE_KEY).mechanism(mechanism).template(template)).u64();
  }

  /** The handles of the public key and the private key. */
  public long[] generateKeyPair(Mechanism mechanism, Template ofPublic, Template ofPrivate) {
    Request request = request(Call.GENERATE_KEY_PAIR).mechanism(mechanism).template(ofPublic).template(ofPrivate);
    Answer answer = perform(request);
    return new long[] {answer.u64(), answer.u64()};
  }

  public Sealed wrapKey(Mechanism mechanism, long wrappingKey, long key) {
    Answer answer = perform(request(Call.WRAP_KEY).mechanism(mechanism).u64(wrappingKey).u64(key).u32(OUTPUT_ROOM));
    return new Sealed(answer.output(), answer.string());
  }

  public long unwrapKey(Mechanism mechanism, long unwrappingKey, byte[] wrapped, Template template) {
    Request request = request(Call.UNWRAP_KEY).mechanism(mechanism).u64(unwrappingKey);
    return perform(request.data(wrapped).template(template)).u64();
  }

  public long deriveKey(Mechanism mechanism, long baseKey, Template template) {
    return perform(request(Call.DERIVE_KEY).mechanism(mechanism).u64(baseKey).template(template)).u64();
  }

  public byte[] random(int length) {
    return perform(request(Call.GENERATE_RANDOM).u32(length)).output();
  }
}
