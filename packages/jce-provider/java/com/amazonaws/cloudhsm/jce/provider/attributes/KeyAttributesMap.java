package com.amazonaws.cloudhsm.jce.provider.attributes;

import com.amazonaws.cloudhsm.jce.jni.exception.AddAttributeException;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.KeySpec;
import java.util.EnumMap;
import java.util.Map;

/** The attributes for a new key or for a key search. */
public class KeyAttributesMap implements AlgorithmParameterSpec, KeySpec {
  private final Map<KeyAttribute, Object> values = new EnumMap<>(KeyAttribute.class);

  /** `null` where the attribute is not set. */
  public Object get(KeyAttribute attribute) {
    return values.get(attribute);
  }

  /**
   * @return the previous value, or `null`
   * @throws AddAttributeException if the attribute does not take values of this type
   */
  public Object put(KeyAttribute attribute, Object value) throws AddAttributeException {
    if (!attribute.takes(value)) {
      throw new AddAttributeException("The attribute " + attribute + " takes a value of the type " + attribute.typeNames());
    }
    return values.put(attribute, value);
  }

  public void putAll(KeyAttributesMap others) {
    values.putAll(others.values);
  }

  /** @return the previous value, or `null` */
  public Object remove(KeyAttribute attribute) {
    return values.remove(attribute);
  }
}
