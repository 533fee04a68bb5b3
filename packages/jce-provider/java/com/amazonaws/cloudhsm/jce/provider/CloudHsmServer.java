package com.amazonaws.cloudhsm.jce.provider;

/** The address of an HSM. For hsmlab, it may also be the address given to `hsmlab up --listen`. */
public class CloudHsmServer {
  private static final int PORT = 2223;

  private final String hostIp;
  private final int port;

  private CloudHsmServer(Builder builder) {
    hostIp = builder.hostIp;
    port = builder.port;
  }

  public static Builder builder() {
    return new Builder();
  }

  String hostIp() {
    return hostIp;
  }

  int port() {
    return port;
  }

  /** Builds a `CloudHsmServer`. */
  public static class Builder {
    private String hostIp;
    private int port = PORT;

    /** An IP address or a host name. */
    public Builder withHostIP(String hostIp) {
      this.hostIp = hostIp;
      return this;
    }

    public Builder withPort(int port) {
      this.port = port;
      return this;
    }

    public CloudHsmServer build() {
      if (hostIp == null) throw new IllegalArgumentException("The server needs an address: call withHostIP");
      return new CloudHsmServer(this);
    }
  }
}
