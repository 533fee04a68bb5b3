package org.junit.platform.launcher;

public abstract class TestIdentifier {
  public abstract String getUniqueId();
}
