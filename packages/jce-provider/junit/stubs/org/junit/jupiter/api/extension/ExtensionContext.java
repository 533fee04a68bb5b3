package org.junit.jupiter.api.extension;

public interface ExtensionContext {
  java.util.Optional<Throwable> getExecutionException();

  java.util.Optional<?> getTestInstanceLifecycle();

  String getUniqueId();
}
