package com.amazonaws.cloudhsm.jce.provider.authentication;

import com.amazonaws.cloudhsm.jce.jni.AuthenticationStrategy;
import javax.security.auth.callback.Callback;

/** Requests the login credentials from the program. */
public class AuthenticationStrategyCallback implements Callback {
  private AuthenticationStrategy strategy;

  public void setAuthenticationStrategy(AuthenticationStrategy strategy) {
    this.strategy = strategy;
  }

  /** Returns `null` if the program has not set a strategy. */
  public AuthenticationStrategy getAuthenticationStrategy() {
    return strategy;
  }
}
