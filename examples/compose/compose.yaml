# hsmlab's Compose services, plus an application. It needs Compose 2.40 or newer.
name: hsmlab-example

include:
  - path: ../../docker-compose.yml # In your project: the path of hsmlab's repository.
    env_file: hsmlab.env

services:
  signer:
    build:
      context: .
      args:
        BASE_IMAGE: ${BASE_IMAGE:-debian:trixie-slim}
    depends_on:
      operator:
        condition: service_healthy
    environment:
      CLOUDHSM_PIN: user1:password1
    volumes:
      - programs:/opt/cloudhsm:ro # hsmlab's client, configured for this cluster, instead of AWS's.
    ports:
      - '127.0.0.1::8080'
    networks: [programs]
    healthcheck:
      test: [CMD, python3, -c, 'import socket; socket.create_connection(("127.0.0.1", 8080))']
      interval: 3s
      start_period: 300s
    init: true

  # Two images for: hsmlab chaos run incidents --docker
  careless: &server
    profiles: [incidents]
    build: &build
      context: ..
      dockerfile: compose/incidents.Dockerfile
      target: careless
      args:
        BASE_IMAGE: ${BASE_IMAGE:-debian:trixie-slim}
    extends: { file: ../../compose/client.yml, service: client }
    ports:
      - '127.0.0.1::8080'
    restart: unless-stopped
    init: true

  careful:
    <<: *server
    build:
      <<: *build
      target: careful
