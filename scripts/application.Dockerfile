# An example application image. docker-compose.yml runs it, and mounts hsmlab's client where programs for CloudHSM look for it.
ARG BASE_IMAGE=debian:trixie-slim

FROM ${BASE_IMAGE}
RUN command -v pkcs11-tool || { \
      apt-get update && apt-get install --yes --no-install-recommends opensc && rm -rf /var/lib/apt/lists/*; \
    }
