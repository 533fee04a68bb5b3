package com.amazonaws.cloudhsm.jce.provider;

/** The settings of one provider. They replace those in `cloudhsm-jce.cfg`. */
public class CloudHsmProviderConfig {
  private final CloudHsmCluster cluster;

  private CloudHsmProviderConfig(CloudHsmCluster cluster, CloudHsmLoggingConfig logging) {
    this.cluster = cluster;
    if (logging != null) cluster.settings().withLogging(logging.settings());
  }

  public static Builder builder() {
    return new Builder();
  }

  CloudHsmCluster cluster() {
    return cluster;
  }

  /** The builder's name in AWS's guide. */
  public interface CloudHsmProviderConfigBuilder {
    CloudHsmProviderConfigBuilder withCluster(CloudHsmCluster cluster);

    CloudHsmProviderConfigBuilder withCloudHsmLogging(CloudHsmLoggingConfig logging);

    CloudHsmProviderConfig build();
  }

  /** Builds a `CloudHsmProviderConfig`. */
  public static class Builder implements CloudHsmProviderConfigBuilder {
    private CloudHsmCluster cluster;
    private CloudHsmLoggingConfig logging;

    @Override
    public Builder withCluster(CloudHsmCluster cluster) {
      this.cluster = cluster;
      return this;
    }

    @Override
    public Builder withCloudHsmLogging(CloudHsmLoggingConfig logging) {
      this.logging = logging;
      return this;
    }

    @Override
    public CloudHsmProviderConfig build() {
      if (cluster == null) throw new IllegalArgumentException("The provider needs a cluster: call withCluster");
      return new CloudHsmProviderConfig(cluster, logging);
    }
  }
}
