package hsmlab.client;

import java.util.Locale;

/** The calls of p11-kit's RPC protocol that this client makes, with their numbers. */
public enum Call {
  INITIALIZE(1),
  FINALIZE(2),
  GET_INFO(3),
  GET_SLOT_LIST(4),
  GET_SLOT_INFO(5),
  OPEN_SESSION(10),
  GET_SESSION_INFO(13),
  LOGIN(18),
  LOGOUT(19),
  CREATE_OBJECT(20),
  COPY_OBJECT(21),
  DESTROY_OBJECT(22),
  GET_ATTRIBUTE_VALUE(24),
  SET_ATTRIBUTE_VALUE(25),
  FIND_OBJECTS_INIT(26),
  FIND_OBJECTS(27),
  FIND_OBJECTS_FINAL(28),
  ENCRYPT(30),
  DECRYPT(34),
  SIGN_INIT(42),
  SIGN(43),
  SIGN_UPDATE(44),
  SIGN_FINAL(45),
  VERIFY_INIT(48),
  VERIFY(49),
  VERIFY_UPDATE(50),
  VERIFY_FINAL(51),
  GENERATE_KEY(58),
  GENERATE_KEY_PAIR(59),
  WRAP_KEY(60),
  UNWRAP_KEY(61),
  DERIVE_KEY(62),
  GENERATE_RANDOM(64),
  /** An hsmlab extension: reports an error that the client raised itself. */
  REPORT(2000);

  final int number;

  Call(int number) {
    this.number = number;
  }

  /** The name in PKCS#11, such as C_GetInfo. */
  String function() {
    StringBuilder function = new StringBuilder("C_");
    for (String word : name().split("_")) function.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    return function.toString();
  }
}
