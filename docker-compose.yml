# hsmlab as containers: three NATS servers that keep one JetStream between them and one HSM node each, one of both in
# every Availability Zone; controller, AWS endpoint, audit sink and client proxy; and the operator.
#
#   scripts/make-nats-credentials && docker compose up --build --detach
#   hsmlab status --data .hsmlab-compose
#
# Services of a zone meet on its own network; zones and region meet on `region`. To cut a zone off:
#   docker network disconnect hsmlab_region "$(docker compose ps --quiet nats-us-east-1a)"   (and the same for its hsm-node)

x-hsmlab: &hsmlab
  image: ${HSMLAB_IMAGE:-hsmlab}
  user: '${HSMLAB_UID:-1000}:${HSMLAB_GID:-1000}'
  read_only: true
  tmpfs:
    - /tmp
    - /hsmlab # The image has a volume there, for the whole product in one container.
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  restart: unless-stopped
  stop_grace_period: 15s

x-nats: &nats
  image: ${NATS_IMAGE:-nats:2.14.5-alpine}
  user: '${HSMLAB_UID:-1000}:${HSMLAB_GID:-1000}'
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  restart: unless-stopped
  command: ['-c', '/etc/nats/nats.conf']
  # Healthy: it has a leader to follow, its part of every stream is up to date, and the cluster has three members, which
  # each stream needs.
  healthcheck: &nats-health
    test:
      - CMD-SHELL
      - >-
        wget -q -O /dev/null http://127.0.0.1:8222/healthz &&
        wget -q -O - http://127.0.0.1:8222/jsz | grep -q '"cluster_size": 3'
    interval: 3s
    timeout: 3s
    start_period: 120s
    retries: 5

x-service-environment: &environment
  HSMLAB_DATA: /data
  HSMLAB_HOST: 0.0.0.0
  HSMLAB_METRICS_PORT: '9464'
  HSMLAB_STRICT: ${HSMLAB_STRICT:-false}
  HSMLAB_SOCKET: /run/hsmlab/door.sock
  HSMLAB_KEYS: /run/hsmlab/keys.json
  HSMLAB_NEW_FILE: /run/hsmlab/logs-to-make
  HSMLAB_NATS_CA: /run/hsmlab/nats-ca.crt
  HSMLAB_NATS_NKEY: /run/hsmlab/nats.nkey
  HSMLAB_NATS_URL: tls://nats-us-east-1a:4222,tls://nats-us-east-1b:4222,tls://nats-us-east-1c:4222

x-after-nats: &after-nats
  instance:
    condition: service_completed_successfully
  nats-us-east-1a:
    condition: service_healthy
  nats-us-east-1b:
    condition: service_healthy
  nats-us-east-1c:
    condition: service_healthy

services:
  nats-us-east-1a:
    <<: *nats
    volumes:
      - ${HSMLAB_COMPOSE_DATA:?run scripts/make-nats-credentials first}/nats/us-east-1a:/etc/nats:ro
      - ${HSMLAB_COMPOSE_DATA}/jetstream/us-east-1a:/data
    networks:
      region: {}
      us-east-1a:
        aliases: [nats.us-east-1a]

  nats-us-east-1b:
    <<: *nats
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/nats/us-east-1b:/etc/nats:ro
      - ${HSMLAB_COMPOSE_DATA}/jetstream/us-east-1b:/data
    networks:
      region: {}
      us-east-1b:
        aliases: [nats.us-east-1b]

  nats-us-east-1c:
    <<: *nats
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/nats/us-east-1c:/etc/nats:ro
      - ${HSMLAB_COMPOSE_DATA}/jetstream/us-east-1c:/data
    networks:
      region: {}
      us-east-1c:
        aliases: [nats.us-east-1c]

  # Makes the keys by which the services know each other, once, and ends.
  instance:
    <<: *hsmlab
    build:
      context: .
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:24-slim}
        NPM_CA_FILE: ${NPM_CA_FILE:-}
    command: ['services/operator/dist/bundle/main.js', 'prepare']
    restart: 'no'
    network_mode: none
    healthcheck:
      disable: true
    environment:
      HSMLAB_DATA: /data
    volumes:
      - ${HSMLAB_COMPOSE_DATA}:/data

  hsm-node-us-east-1a:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1a
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
      HSMLAB_ZONES: us-east-1a,us-east-1b,us-east-1c
      HSMLAB_NATS_URL: tls://nats.us-east-1a:4222,tls://nats-us-east-1b:4222,tls://nats-us-east-1c:4222
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/hsm-node-us-east-1a:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/hsm/us-east-1a:/data/hsm/us-east-1a
      - ${HSMLAB_COMPOSE_DATA}/hardware:/data/hardware
    networks:
      region: {}
      us-east-1a: {}

  hsm-node-us-east-1b:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1b
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
      HSMLAB_ZONES: us-east-1b,us-east-1c,us-east-1a
      HSMLAB_NATS_URL: tls://nats.us-east-1b:4222,tls://nats-us-east-1c:4222,tls://nats-us-east-1a:4222
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/hsm-node-us-east-1b:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/hsm/us-east-1b:/data/hsm/us-east-1b
      - ${HSMLAB_COMPOSE_DATA}/hardware:/data/hardware
    networks:
      region: {}
      us-east-1b: {}

  hsm-node-us-east-1c:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1c
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
      HSMLAB_ZONES: us-east-1c,us-east-1a,us-east-1b
      HSMLAB_NATS_URL: tls://nats.us-east-1c:4222,tls://nats-us-east-1a:4222,tls://nats-us-east-1b:4222
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/hsm-node-us-east-1c:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/hsm/us-east-1c:/data/hsm/us-east-1c
      - ${HSMLAB_COMPOSE_DATA}/hardware:/data/hardware
    networks:
      region: {}
      us-east-1c: {}

  controller:
    <<: *hsmlab
    command: ['services/controller/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_TIME_SCALE: ${HSMLAB_TIME_SCALE:-fast}
      HSMLAB_HSM_QUOTA: ${HSMLAB_HSM_QUOTA:-}
      HSMLAB_ALLOW_HSM1: ${HSMLAB_ALLOW_HSM1:-}
      HSMLAB_BACKUP_DAY: ${HSMLAB_BACKUP_DAY:-}
      HSMLAB_AWS_SOCKET: /run/aws/door.sock
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/aws:/run/aws
      - ${HSMLAB_COMPOSE_DATA}/services/controller:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/controller:/data/controller
      - ${HSMLAB_COMPOSE_DATA}/clusters:/data/clusters
    networks:
      region: {}

  # The AWS endpoint.
  region:
    <<: *hsmlab
    command: ['services/region/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_PORT: '4580'
      HSMLAB_ALLOW_ORIGIN: ${HSMLAB_ALLOW_ORIGIN:-}
      HSMLAB_EMPTY: ${HSMLAB_EMPTY:-false}
      HSMLAB_TIME_SCALE: ${HSMLAB_TIME_SCALE:-fast}
      HSMLAB_ZONES: us-east-1a,us-east-1b,us-east-1c
      HSMLAB_AUDIT_SOCKET: /run/audit/door.sock
      HSMLAB_AWS_SOCKET: /run/aws/door.sock
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/kms:/data/kms
      - ${HSMLAB_COMPOSE_DATA}/s3:/data/s3
      - ${HSMLAB_COMPOSE_DATA}/ebs:/data/ebs
      - ${HSMLAB_COMPOSE_DATA}/databases:/data/databases
      - ${HSMLAB_COMPOSE_DATA}/cloudtrail:/data/cloudtrail
      - ${HSMLAB_COMPOSE_DATA}/cloudtrail-events:/data/cloudtrail-events
      - ${HSMLAB_COMPOSE_DATA}/clusters:/data/clusters:ro
      - ${HSMLAB_COMPOSE_DATA}/services/audit-reader:/run/audit:ro
      - ${HSMLAB_COMPOSE_DATA}/services/aws:/run/aws:ro
      - ${HSMLAB_COMPOSE_DATA}/services/region:/run/hsmlab
    ports:
      - '127.0.0.1:${HSMLAB_PORT:-4580}:4580'
    networks:
      region: {}

  audit-sink:
    <<: *hsmlab
    command: ['services/audit-sink/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_AUDIT_SOCKET: /run/audit/door.sock
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/audit-reader:/run/audit
      - ${HSMLAB_COMPOSE_DATA}/services/audit-sink:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/audit:/data/audit
    networks:
      region: {}

  client-proxy:
    <<: *hsmlab
    command: ['services/client-proxy/dist/bundle/main.js']
    depends_on:
      <<: *after-nats
      controller:
        condition: service_healthy
    environment:
      <<: *environment
      HSMLAB_ZONES: us-east-1a,us-east-1b,us-east-1c
      HSMLAB_SOCKET: /run/hsmlab/client.sock
      HSMLAB_HEALTH: clusters
      HSMLAB_PKCS11_SOCKET: /run/hsmlab/pkcs11.sock
      HSMLAB_OPERATOR_SOCKET: /run/hsmlab/door.sock
      HSMLAB_LISTEN: 0.0.0.0
      HSMLAB_CLIENT_SUBNET: ${HSMLAB_CLIENT_SUBNET:-}
      HSMLAB_CLIENT_ADDRESS: ${HSMLAB_CLIENT_ADDRESS:-}
      HSMLAB_CLIENT_GROUPS: ${HSMLAB_CLIENT_GROUPS:-}
      HSMLAB_CLIENT_ACCOUNT: ${HSMLAB_CLIENT_ACCOUNT:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/services/client-proxy:/run/hsmlab
      - ${HSMLAB_COMPOSE_DATA}/key-uses:/data/key-uses
      - ${HSMLAB_COMPOSE_DATA}/clusters:/data/clusters:ro
      - ${HSMLAB_COMPOSE_DATA}/etc:/data/etc:ro
    networks:
      region: {}
      programs: {}

  # Out of band: it reaches every service by a folder that they share, and the network only to make the first cluster.
  # It serves the console: docker compose exec operator hsmlab open --print
  operator:
    <<: *hsmlab
    command: ['services/operator/dist/bundle/main.js']
    depends_on:
      hsm-node-us-east-1a:
        condition: service_healthy
      hsm-node-us-east-1b:
        condition: service_healthy
      hsm-node-us-east-1c:
        condition: service_healthy
      controller:
        condition: service_healthy
      region:
        condition: service_healthy
      audit-sink:
        condition: service_healthy
      client-proxy:
        condition: service_healthy
    environment:
      HSMLAB_DATA: /data
      HSMLAB_HOST_DATA: ${HSMLAB_COMPOSE_DATA}
      HSMLAB_SOCKET: /data/control.sock
      HSMLAB_HEALTH: status
      HSMLAB_CONTROLLER_URL: http://region:4580
      HSMLAB_ENDPOINT: http://127.0.0.1:${HSMLAB_PORT:-4580}
      HSMLAB_CONSOLE_URL: http://127.0.0.1:${HSMLAB_CONSOLE_PORT:-4581}
      HSMLAB_STRICT: ${HSMLAB_STRICT:-false}
      HSMLAB_VERSION: 0.3.0
      HSMLAB_MODE: ${HSMLAB_MODE:-}
      HSMLAB_EMPTY: ${HSMLAB_EMPTY:-false}
    volumes:
      - ${HSMLAB_COMPOSE_DATA}:/data
    ports:
      - '127.0.0.1:${HSMLAB_CONSOLE_PORT:-4581}:4581'
    networks:
      region: {}

  # A program that signs over the network. It has only hsmlab's client, an address and a CA certificate. Run it with:
  #   docker compose run --rm application
  application:
    image: ${APPLICATION_IMAGE:-hsmlab-application}
    build:
      context: .
      dockerfile: scripts/application.Dockerfile
      args:
        HSMLAB_IMAGE: ${HSMLAB_IMAGE:-hsmlab}
    profiles: [application]
    user: '${HSMLAB_UID:-1000}:${HSMLAB_GID:-1000}'
    read_only: true
    cap_drop:
      - ALL
    command:
      - sh
      - -c
      - >-
        pkcs11="pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin user1:password1 --id 0a" &&
        $$pkcs11 --keypairgen --key-type EC:prime256v1 --label application &&
        echo message | $$pkcs11 --sign --mechanism ECDSA-SHA256 --signature-format openssl | od -A n -t x1
    volumes:
      - ${HSMLAB_COMPOSE_DATA}/customerCA.crt:/opt/cloudhsm/etc/customerCA.crt:ro
    networks:
      programs: {}

networks:
  region: {}
  programs: {}
  us-east-1a:
    internal: true
  us-east-1b:
    internal: true
  us-east-1c:
    internal: true
