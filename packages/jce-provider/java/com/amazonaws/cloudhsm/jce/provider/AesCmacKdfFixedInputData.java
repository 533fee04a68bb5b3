package com.amazonaws.cloudhsm.jce.provider;

/** The AES-CMAC input of the SP 800-108 counter KDF: a prefix, the counter and a suffix. */
public class AesCmacKdfFixedInputData {
  private final int counterWidth;
  private final byte[] prefix;
  private final byte[] suffix;

  /**
   * @param counterWidth in bits
   * @param prefix may be null
   * @param suffix may be null
   */
  public AesCmacKdfFixedInputData(int counterWidth, byte[] prefix, byte[] suffix) {
    this.counterWidth = counterWidth;
    this.prefix = prefix == null ? new byte[0] : prefix.clone();
    this.suffix = suffix == null ? new byte[0] : suffix.clone();
  }

  public int getCounterWidth() {
    return counterWidth;
  }

  public byte[] getPrefix() {
    return prefix.clone();
  }

  public byte[] getSuffix() {
    return suffix.clone();
  }
}
