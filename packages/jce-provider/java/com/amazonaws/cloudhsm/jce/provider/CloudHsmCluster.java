package com.amazonaws.cloudhsm.jce.provider;

import hsmlab.client.Platform;
import hsmlab.client.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** A cluster with its servers, its certificate and its options. */
public class CloudHsmCluster {
  private final String name;
  private final Settings settings;

  private CloudHsmCluster(Builder builder) {
    name = builder.name == null ? UUID.randomUUID().toString() : builder.name;
    settings = Settings.of(name, builder.files, builder.servers, builder.options);
  }

  public static Builder builder() {
    return new Builder();
  }

  /** The name of the cluster's provider. */
  String name() {
    return name;
  }

  Settings settings() {
    return settings;
  }

  /** Builds a `CloudHsmCluster`. */
  public static class Builder {
    private final List<Settings.Server> servers = new ArrayList<>();
    private final Map<String, Boolean> options = new TreeMap<>();
    private final Map<String, String> files = new TreeMap<>(Map.of("hsm_ca_file", Platform.AWS_CERTIFICATE.toString()));
    private String name;

    /** Sets the provider's name. The default is a random name. A cluster's id also selects that cluster. */
    public Builder withClusterUniqueIdentifier(String name) {
      this.name = name;
      return this;
    }

    public Builder withHsmCAFilePath(String path) {
      files.put("hsm_ca_file", path);
      return this;
    }

    /** Accepted and ignored: every type works with every cluster. */
    public Builder withClusterType(String type) {
      return this;
    }

    /** Sets the certificate for mTLS. AWS documents no method for it, so the name is hsmlab's. */
    public Builder withClientCertPath(String path) {
      files.put("client_cert_path", path);
      return this;
    }

    /** Sets the private key of that certificate. */
    public Builder withClientKeyPath(String path) {
      files.put("client_key_path", path);
      return this;
    }

    /** May be called for several servers. They are tried in their order. */
    public Builder withServer(CloudHsmServer server) {
      servers.add(new Settings.Server(server.hostIp(), server.port(), false));
      return this;
    }

    public Builder withOptions(OptionalParameters option, boolean value) {
      if (option == OptionalParameters.KEY_AVAILABILITY_CHECK) options.put("disable_key_availability_check", value);
      return this;
    }

    public CloudHsmCluster build() {
      if (servers.isEmpty()) throw new IllegalArgumentException("The cluster needs a server: call withServer");
      return new CloudHsmCluster(this);
    }
  }
}
