package com.amazonaws.cloudhsm.jce.provider.attributes;

import com.amazonaws.cloudhsm.jce.jni.exception.AddAttributeException;

/** Builds a `KeyAttributesMap` in one expression. */
public class KeyAttributesMapBuilder {
  private final KeyAttributesMap map = new KeyAttributesMap();

  public KeyAttributesMapBuilder put(KeyAttribute attribute, Object value) throws AddAttributeException {
    map.put(attribute, value);
    return this;
  }

  public KeyAttributesMap build() {
    KeyAttributesMap built = new KeyAttributesMap();
    built.putAll(map);
    return built;
  }
}
