package com.amazonaws.cloudhsm.jce.provider.attributes;

import com.amazonaws.cloudhsm.jce.jni.exception.AddAttributeException;

/** Builds a `KeyPairAttributesMap` in one expression. */
public class KeyPairAttributesMapBuilder {
  private final KeyAttributesMap ofPublic = new KeyAttributesMap();
  private final KeyAttributesMap ofPrivate = new KeyAttributesMap();

  public KeyPairAttributesMapBuilder withPublic(KeyAttributesMap attributes) {
    ofPublic.putAll(attributes);
    return this;
  }

  public KeyPairAttributesMapBuilder withPublic(KeyAttribute attribute, Object value) throws AddAttributeException {
    ofPublic.put(attribute, value);
    return this;
  }

  public KeyPairAttributesMapBuilder withPrivate(KeyAttributesMap attributes) {
    ofPrivate.putAll(attributes);
    return this;
  }

  public KeyPairAttributesMapBuilder withPrivate(KeyAttribute attribute, Object value) throws AddAttributeException {
    ofPrivate.put(attribute, value);
    return this;
  }

  public KeyPairAttributesMap build() {
    return new KeyPairAttributesMap(ofPublic, ofPrivate);
  }
}
