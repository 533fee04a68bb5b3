package com.amazonaws.cloudhsm.jce.jni;

/** The user and the credentials for a login. */
public final class AuthenticationStrategy {
  private final String username;
  private final char[] password;

  private AuthenticationStrategy(String username, char[] password) {
    this.username = username;
    this.password = password.clone();
  }

  public static AuthenticationStrategy createUsernamePasswordStrategy(UserType type, String username, char[] password) {
    return new AuthenticationStrategy(username, password);
  }

  /** The PKCS#11 PIN, `user:password`. */
  public char[] pin() {
    return (username + ":" + new String(password)).toCharArray();
  }
}
