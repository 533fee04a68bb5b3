package org.junit.platform.launcher;

import java.util.function.Predicate;

public abstract class TestPlan {
  public abstract long countTestIdentifiers(Predicate<? super TestIdentifier> predicate);
}
