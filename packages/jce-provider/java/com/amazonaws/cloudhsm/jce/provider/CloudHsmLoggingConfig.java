package com.amazonaws.cloudhsm.jce.provider;

import java.util.Map;
import java.util.TreeMap;

/** The log of a provider: a line for each call that failed. */
public class CloudHsmLoggingConfig {
  private final Map<String, String> settings;

  private CloudHsmLoggingConfig(Map<String, String> settings) {
    this.settings = settings;
  }

  public static Builder builder() {
    return new Builder();
  }

  /** The settings in the format of `logging` in `cloudhsm-jce.cfg`. */
  Map<String, String> settings() {
    return settings;
  }

  /** Builds a `CloudHsmLoggingConfig`. */
  public static class Builder {
    private final Map<String, String> settings = new TreeMap<>();

    public Builder withLogFile(String path) {
      settings.put("log_file", path);
      return this;
    }

    /** `never`, `hourly` or `daily`. */
    public Builder withLogInterval(String interval) {
      settings.put("log_interval", interval);
      return this;
    }

    /** `file` or `term`. */
    public Builder withLogType(String type) {
      settings.put("log_type", type);
      return this;
    }

    /** `error` to `trace`. */
    public Builder withLogLevel(String level) {
      settings.put("log_level", level);
      return this;
    }

    public CloudHsmLoggingConfig build() {
      return new CloudHsmLoggingConfig(new TreeMap<>(settings));
    }
  }
}
