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
    settings = Settings.of(null, builder.caFile, builder.servers, builder.options);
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
    private String name;
    private String caFile = Platform.AWS_CERTIFICATE.toString();

    /** Sets the provider's name. The default is a random name. */
    public Builder withClusterUniqueIdentifier(String name) {
      this.name = name;
      return this;
    }

    public Builder withHsmCAFilePath(String path) {
      caFile = path;
      return this;
    }

    /** May be called for several servers. They are tried in their order. */
    public Builder withServer(CloudHsmServer server) {
      servers.add(new Settings.Server(server.hostIp(), server.port()));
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
