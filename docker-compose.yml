# hsmlab as containers: a NATS server and an HSM node in each of three Availability Zones; controller, AWS endpoint, audit
# sink and client proxy; and the operator. docs/chaos/compose.md is the manual. docker-compose 1.29 must be able to read this file.
#
#   docker compose up --wait
#   docker compose exec operator hsmlab status
#
# Each service has a volume of its own. Where HSMLAB_COMPOSE_DATA names a folder, all use that instead.
# HSMLAB_REGION chooses the home Region. In this file, us-east-1a, b and c then stand for its three zones.

x-confined: &confined
  user: '${HSMLAB_UID:-1000}:${HSMLAB_GID:-1000}'
  read_only: true
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  logging:
    driver: json-file
    options:
      max-size: 10m
      max-file: '3'

x-hsmlab: &hsmlab
  <<: *confined
  image: ${HSMLAB_IMAGE:-hsmlab}
  pull_policy: never # `instance` builds it. An image of this name in a registry is not ours.
  tmpfs:
    - /tmp
    - /hsmlab # The image has a volume there, for all of hsmlab in one container.
  restart: unless-stopped
  stop_grace_period: 15s

x-after-instance: &after-instance
  instance:
    condition: service_completed_successfully

x-nats: &nats
  <<: *confined
  image: ${NATS_IMAGE:-nats:2.14.5-alpine}
  tmpfs:
    - /tmp
  restart: unless-stopped
  command: ['-c', '/data/nats.conf']
  depends_on: *after-instance
  # Healthy: it has a leader to follow, its part of every stream is up to date, and the cluster has three members, which
  # each stream needs. BusyBox's wget ignores no_proxy, so -Y turns the proxy off.
  healthcheck:
    test:
      - CMD-SHELL
      - >-
        wget -Y off -q -O /dev/null http://127.0.0.1:8222/healthz &&
        wget -Y off -q -O - http://127.0.0.1:8222/jsz | grep -q '"cluster_size": 3'
    interval: 5s
    timeout: 15s
    start_period: 600s
    retries: 12

x-service-environment: &environment
  COMPOSE_PROJECT_NAME: ${COMPOSE_PROJECT_NAME:-}
  HSMLAB_DATA: /data
  HSMLAB_HOST: 0.0.0.0
  HSMLAB_METRICS_PORT: '9464'
  HSMLAB_STRICT: ${HSMLAB_STRICT:-}
  HSMLAB_ALLOW_RULE: ${HSMLAB_ALLOW_RULE:-}
  HSMLAB_HEALTH_SOCKET: /tmp/health.sock

# The user's own files. /dev/null stands in for a file that is not named.
x-fixtures-file: &fixtures-file
  type: bind
  source: ${HSMLAB_FIXTURES:-/dev/null}
  target: /setup/HSMLAB_FIXTURES
  read_only: true
  bind: { propagation: rprivate } # Without any option, Compose creates a missing file as a folder.

x-iam-file: &iam-file
  type: bind
  source: ${HSMLAB_IAM:-/dev/null}
  target: /setup/HSMLAB_IAM
  read_only: true
  bind: { propagation: rprivate }

# A service does not wait until the servers are healthy: that needs JetStream and two servers, and keys need neither.
x-after-nats: &after-nats
  nats-us-east-1a:
    condition: service_started
  nats-us-east-1b:
    condition: service_started
  nats-us-east-1c:
    condition: service_started

services:
  # Makes the keys, certificates and configuration that are missing, puts each into the volume of its service, and ends.
  instance:
    <<: *hsmlab
    build:
      context: .
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:26-slim}
        NPM_CA_FILE: ${NPM_CA_FILE:-}
    command: ['sh', '-c', 'node share-client.mjs && exec node services/operator/dist/bundle/main.js prepare']
    restart: 'no'
    network_mode: none
    healthcheck:
      disable: true
    environment:
      COMPOSE_PROJECT_NAME: ${COMPOSE_PROJECT_NAME:-}
      HSMLAB_DATA: /data
      HSMLAB_HOST_DATA: ${HSMLAB_COMPOSE_DATA:-}
      HSMLAB_REGION: ${HSMLAB_REGION:-}
      HSMLAB_JCE_JAR: ${HSMLAB_JCE_JAR:-}
      HSMLAB_EMPTY: ${HSMLAB_EMPTY:-false}
      HSMLAB_STRICT: ${HSMLAB_STRICT:-}
      HSMLAB_ALLOW_RULE: ${HSMLAB_ALLOW_RULE:-}
      HSMLAB_FIXTURES: ${HSMLAB_FIXTURES:-}
      HSMLAB_IAM: ${HSMLAB_IAM:-}
      HSMLAB_SWITCHES: ${HSMLAB_SWITCHES:-}
    volumes:
      - *fixtures-file
      - *iam-file
      - ${HSMLAB_COMPOSE_DATA:-operator}:/data
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1a}:/services/hsm-node-us-east-1a
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1b}:/services/hsm-node-us-east-1b
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1c}:/services/hsm-node-us-east-1c
      - ${HSMLAB_COMPOSE_DATA:-controller}:/services/controller
      - ${HSMLAB_COMPOSE_DATA:-region}:/services/region
      - ${HSMLAB_COMPOSE_DATA:-audit-sink}:/services/audit-sink
      - ${HSMLAB_COMPOSE_DATA:-client-proxy}:/services/client-proxy
      - nats-us-east-1a:/nats/us-east-1a
      - nats-us-east-1b:/nats/us-east-1b
      - nats-us-east-1c:/nats/us-east-1c
      - programs:/programs

  nats-us-east-1a:
    <<: *nats
    volumes:
      - nats-us-east-1a:/data:nocopy
    networks:
      region: {}
      us-east-1a:
        aliases: [nats.us-east-1a]

  nats-us-east-1b:
    <<: *nats
    volumes:
      - nats-us-east-1b:/data:nocopy
    networks:
      region: {}
      us-east-1b:
        aliases: [nats.us-east-1b]

  nats-us-east-1c:
    <<: *nats
    volumes:
      - nats-us-east-1c:/data:nocopy
    networks:
      region: {}
      us-east-1c:
        aliases: [nats.us-east-1c]

  hsm-node-us-east-1a:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1a
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1a}:/data
    networks: [region, control, us-east-1a]

  hsm-node-us-east-1b:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1b
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1b}:/data
    networks: [region, control, us-east-1b]

  hsm-node-us-east-1c:
    <<: *hsmlab
    command: ['services/hsm-node/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_ZONE: us-east-1c
      HSMLAB_CAPACITY: ${HSMLAB_CAPACITY:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-hsm-node-us-east-1c}:/data
    networks: [region, control, us-east-1c]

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
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-controller}:/data
    networks: [region, control]

  # The AWS endpoint. It also runs the servers of RDS and Redshift.
  region:
    <<: *hsmlab
    command: ['services/region/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_PORT: '4580'
      HSMLAB_ALLOW_ORIGIN: ${HSMLAB_ALLOW_ORIGIN:-}
      HSMLAB_ENDPOINT_NAMES: ${HSMLAB_ENDPOINT_NAMES:-}
      HSMLAB_EMPTY: ${HSMLAB_EMPTY:-false}
      HSMLAB_TIME_SCALE: ${HSMLAB_TIME_SCALE:-fast}
      HSMLAB_IAM: ${HSMLAB_IAM:-}
      HSMLAB_DATABASE_LISTEN: 0.0.0.0
      LD_LIBRARY_PATH: /opt/postgresql/libraries
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-region}:/data
      - postgres:/opt/postgresql:ro
      - *iam-file
    ports:
      - '127.0.0.1:${HSMLAB_PORT:-4580}:4580'
    networks: [region, control, programs]

  audit-sink:
    <<: *hsmlab
    command: ['services/audit-sink/dist/bundle/main.js']
    depends_on: *after-nats
    environment: *environment
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-audit-sink}:/data
    networks: [region, control]

  client-proxy:
    <<: *hsmlab
    command: ['services/client-proxy/dist/bundle/main.js']
    depends_on: *after-nats
    environment:
      <<: *environment
      HSMLAB_LISTEN: 0.0.0.0
      HSMLAB_CLIENT_SUBNET: ${HSMLAB_CLIENT_SUBNET:-}
      HSMLAB_CLIENT_ADDRESS: ${HSMLAB_CLIENT_ADDRESS:-}
      HSMLAB_CLIENT_GROUPS: ${HSMLAB_CLIENT_GROUPS:-}
      HSMLAB_CLIENT_ACCOUNT: ${HSMLAB_CLIENT_ACCOUNT:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-client-proxy}:/data
    ports:
      - '127.0.0.1:${HSMLAB_PROXY_PORT:-}:2223' # Any free port, unless one is named.
    networks: [region, control, programs]

  # Makes the first cluster, answers hsmlab's commands and serves the console.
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
      HSMLAB_HOST_DATA: ${HSMLAB_COMPOSE_DATA:-}
      HSMLAB_HEALTH_SOCKET: /tmp/health.sock
      HSMLAB_CONTROLLER_URL: http://region:4580
      HSMLAB_ENDPOINT: http://127.0.0.1:${HSMLAB_PORT:-4580}
      HSMLAB_CONSOLE_URL: http://127.0.0.1:${HSMLAB_CONSOLE_PORT:-4581}
      HSMLAB_STRICT: ${HSMLAB_STRICT:-}
      HSMLAB_ALLOW_RULE: ${HSMLAB_ALLOW_RULE:-}
      HSMLAB_MODE: ${HSMLAB_MODE:-}
      HSMLAB_EMPTY: ${HSMLAB_EMPTY:-false}
      HSMLAB_FIXTURES: ${HSMLAB_FIXTURES:-}
      HSMLAB_IAM: ${HSMLAB_IAM:-}
      HSMLAB_CLUSTER_ID_FILE: /programs/cluster-id
      # A fix of `hsmlab status` repeats these, so that it acts on this project, and a new container gets the settings of the old one.
      HSMLAB_COMPOSE_VARIABLES: |
        COMPOSE_PROJECT_NAME=${COMPOSE_PROJECT_NAME:-}
        HSMLAB_ALLOW_HSM1=${HSMLAB_ALLOW_HSM1:-}
        HSMLAB_ALLOW_ORIGIN=${HSMLAB_ALLOW_ORIGIN:-}
        HSMLAB_ALLOW_RULE=${HSMLAB_ALLOW_RULE:-}
        HSMLAB_BACKUP_DAY=${HSMLAB_BACKUP_DAY:-}
        HSMLAB_CAPACITY=${HSMLAB_CAPACITY:-}
        HSMLAB_CLIENT_ACCOUNT=${HSMLAB_CLIENT_ACCOUNT:-}
        HSMLAB_CLIENT_ADDRESS=${HSMLAB_CLIENT_ADDRESS:-}
        HSMLAB_CLIENT_GROUPS=${HSMLAB_CLIENT_GROUPS:-}
        HSMLAB_CLIENT_SUBNET=${HSMLAB_CLIENT_SUBNET:-}
        HSMLAB_COMPOSE_DATA=${HSMLAB_COMPOSE_DATA:-}
        HSMLAB_CONSOLE_PORT=${HSMLAB_CONSOLE_PORT:-}
        HSMLAB_EMPTY=${HSMLAB_EMPTY:-}
        HSMLAB_ENDPOINT_NAMES=${HSMLAB_ENDPOINT_NAMES:-}
        HSMLAB_FIXTURES=${HSMLAB_FIXTURES:-}
        HSMLAB_GID=${HSMLAB_GID:-}
        HSMLAB_HSM_QUOTA=${HSMLAB_HSM_QUOTA:-}
        HSMLAB_IAM=${HSMLAB_IAM:-}
        HSMLAB_IMAGE=${HSMLAB_IMAGE:-}
        HSMLAB_JCE_JAR=${HSMLAB_JCE_JAR:-}
        HSMLAB_MODE=${HSMLAB_MODE:-}
        HSMLAB_PORT=${HSMLAB_PORT:-}
        HSMLAB_PROXY_PORT=${HSMLAB_PROXY_PORT:-}
        HSMLAB_REGION=${HSMLAB_REGION:-}
        HSMLAB_STRICT=${HSMLAB_STRICT:-}
        HSMLAB_SWITCHES=${HSMLAB_SWITCHES:-}
        HSMLAB_TIME_SCALE=${HSMLAB_TIME_SCALE:-}
        HSMLAB_UID=${HSMLAB_UID:-}
        NATS_IMAGE=${NATS_IMAGE:-}
    volumes:
      - ${HSMLAB_COMPOSE_DATA:-operator}:/data
      - programs:/programs
      - *fixtures-file
      - *iam-file
    ports:
      - '127.0.0.1:${HSMLAB_CONSOLE_PORT:-4581}:4581'
    networks:
      region: {}
      control:
        aliases: [operator.control]

  # A program that signs over the network. Its image has nothing of hsmlab. Run it with: docker compose run --rm application
  application:
    <<: *confined
    profiles: [application]
    image: ${APPLICATION_IMAGE:-hsmlab-application}
    pull_policy: never
    build:
      context: scripts
      dockerfile: application.Dockerfile
    command:
      - sh
      - -c
      - >-
        pkcs11="pkcs11-tool --module /opt/cloudhsm/lib/libcloudhsm_pkcs11.so --login --pin user1:password1 --id 0a" &&
        $$pkcs11 --keypairgen --key-type EC:prime256v1 --label application --private &&
        echo message | $$pkcs11 --sign --mechanism ECDSA-SHA256 --signature-format openssl | od -A n -t x1
    volumes:
      - programs:/opt/cloudhsm:ro,nocopy
    networks: [programs]

  # Gives PostgreSQL to `region`, and ends: docker fills an empty volume from the image. It has psql too.
  postgres:
    <<: *confined
    profiles: [postgres]
    image: ${POSTGRES_IMAGE:-hsmlab-postgres}
    pull_policy: never
    build:
      context: scripts
      dockerfile: postgres.Dockerfile
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:26-slim}
    command: ['/opt/postgresql/bin/postgres', '--version']
    volumes:
      - postgres:/opt/postgresql
    networks: [programs]

  # Publishes the ports of databases. `region` does not, because many hosts have a PostgreSQL of their own there.
  database-ports:
    <<: *hsmlab
    profiles: [postgres]
    command: ['relay-ports.mjs', 'region', '5432', '5441']
    depends_on:
      <<: *after-instance
      postgres:
        condition: service_completed_successfully
    healthcheck:
      test: [CMD, grep, -q, ':1541 00000000:0000 0A', /proc/net/tcp] # It listens at the last port, 5441.
    ports:
      - '127.0.0.1:${HSMLAB_DATABASE_PORTS:-5432-5441}:5432-5441'
    networks: [programs]

networks:
  # Between the zones. A zone that is disconnected from it is cut off.
  region: {}
  # For your containers.
  programs: {}
  # Services reach the operator here. It has no NATS server, so that status works for a zone that is cut off.
  control:
    internal: true
  us-east-1a:
    internal: true
  us-east-1b:
    internal: true
  us-east-1c:
    internal: true

volumes:
  nats-us-east-1a: {}
  nats-us-east-1b: {}
  nats-us-east-1c: {}
  hsm-node-us-east-1a: {}
  hsm-node-us-east-1b: {}
  hsm-node-us-east-1c: {}
  controller: {}
  region: {}
  audit-sink: {}
  client-proxy: {}
  operator: {}
  # hsmlab's client, with the cluster's CA certificate and id. Your containers mount it at /opt/cloudhsm, as compose/client.yml does.
  programs: {}
  postgres: {}
