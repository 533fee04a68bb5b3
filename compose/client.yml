# Connects a container that was written for AWS to hsmlab. docs/guides/compose.md shows how a service extends this one.
services:
  client:
    depends_on:
      operator:
        condition: service_healthy
    environment:
      AWS_ENDPOINT_URL: http://region:4580
      AWS_REGION: ${HSMLAB_REGION:-us-east-1}
      AWS_DEFAULT_REGION: ${HSMLAB_REGION:-us-east-1}
      AWS_ACCESS_KEY_ID: '000000000000'
      AWS_SECRET_ACCESS_KEY: hsmlab
      # With this variable, the client never dials an IP address of its settings, which may be that of a real HSM.
      HSMLAB_LISTENER: client-proxy
      # These replace noProxy of Docker's config.json.
      NO_PROXY: &direct region,client-proxy,localhost,127.0.0.1${NO_PROXY:+,}${NO_PROXY:-}
      no_proxy: *direct
    volumes:
      - programs:/opt/cloudhsm:ro,nocopy
      - { type: tmpfs, target: /opt/cloudhsm/etc }
      - { type: tmpfs, target: /opt/cloudhsm/run }
    networks: [default, programs]
