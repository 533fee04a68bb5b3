# Connects a container that was written for AWS to hsmlab. docs/chaos/containers.md shows how a service extends this one.
# A container that writes no settings needs only the volume `programs`, the network `programs` and a healthy `operator`.
# Without the variables below, its AWS calls still go to AWS.
services:
  client:
    depends_on:
      operator:
        condition: service_healthy
    # These values replace those of the service's compose.yaml, its env_file and its image.
    environment:
      - AWS_ENDPOINT_URL=http://region:4580
      - AWS_ENDPOINT_URL_CLOUDHSM_V2=http://region:4580
      - AWS_ENDPOINT_URL_KMS=http://region:4580
      - AWS_ENDPOINT_URL_STS=http://region:4580
      - AWS_ENDPOINT_URL_S3_CONTROL=http://region:4580
      - AWS_KMS_ENDPOINT=http://region:4580
      - AWS_STS_ENDPOINT=http://region:4580
      - AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=false
      - AWS_USE_FIPS_ENDPOINT=false
      - AWS_USE_DUALSTACK_ENDPOINT=false
      - AWS_REGION=${HSMLAB_REGION:-us-east-1}
      - AWS_DEFAULT_REGION=${HSMLAB_REGION:-us-east-1}
      - AWS_ACCESS_KEY_ID=000000000000
      - AWS_SECRET_ACCESS_KEY=hsmlab
      - AWS_SESSION_TOKEN=
      - AWS_SECURITY_TOKEN=
      - AWS_CREDENTIAL_EXPIRATION=
      - AWS_ACCOUNT_ID=
      - AWS_WEB_IDENTITY_TOKEN_FILE=
      - AWS_CONTAINER_CREDENTIALS_FULL_URI=
      - AWS_CONTAINER_CREDENTIALS_RELATIVE_URI=
      # A name without "=" unsets a variable, unless the host's shell or .env has it: Compose would then pass that value on.
      # In that case the profile is empty instead. botocore takes that for a name, so it gets a file with such a profile.
      # Otherwise the lines for that file become "AWS_", which has no effect.
      - AWS_PROFILE${AWS_PROFILE+=}
      - AWS_DEFAULT_PROFILE${AWS_DEFAULT_PROFILE+=}
      - AWS_${AWS_PROFILE+CONFIG_FILE=/opt/cloudhsm/aws-config}
      - AWS_${AWS_DEFAULT_PROFILE+CONFIG_FILE=/opt/cloudhsm/aws-config}
      # With this variable, the client never dials an IP address of its settings, which may be that of a real HSM.
      - HSMLAB_LISTENER=client-proxy
      # These replace noProxy of Docker's config.json.
      - NO_PROXY=region,client-proxy,localhost,127.0.0.1${NO_PROXY:+,}${NO_PROXY:-}
      - no_proxy=region,client-proxy,localhost,127.0.0.1${NO_PROXY:+,}${NO_PROXY:-}
    volumes:
      - programs:/opt/cloudhsm:ro,nocopy
      - { type: tmpfs, target: /opt/cloudhsm/etc }
      - { type: tmpfs, target: /opt/cloudhsm/run }
    networks: [default, programs]

  # For a Java image that keeps its entrypoint, or has no shell to source /opt/cloudhsm/prepare. Compose cannot append to a variable, so
  # this value replaces the image's _JAVA_OPTIONS. For that reason, `client` does not set it.
  java-client:
    extends: client
    environment:
      _JAVA_OPTIONS: -Xbootclasspath/a:/opt/cloudhsm/lib/cloudhsm-jce.jar
