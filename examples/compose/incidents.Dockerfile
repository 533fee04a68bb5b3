# The servers of examples/signers as two images. The build context is the folder examples.
ARG BASE_IMAGE=debian:trixie-slim

FROM ${BASE_IMAGE} AS base
RUN command -v python3 || { \
      apt-get update && apt-get install --yes --no-install-recommends python3 && rm -rf /var/lib/apt/lists/*; \
    }
COPY --chown=65534 signers/*.py /app/
WORKDIR /app
USER 65534
ENV HSMLAB_PKCS11_MODULE=/opt/cloudhsm/lib/libcloudhsm_pkcs11.so LISTEN_ADDRESS=0.0.0.0 PORT=8080
ENV CONFIGURE="/opt/cloudhsm/bin/configure-pkcs11 --hsm-ca-cert /opt/cloudhsm/customerCA.crt"

# The addresses of a new cluster's HSMs are baked in.
FROM base AS careless
CMD ["sh", "-c", "$CONFIGURE -a 10.0.1.10 10.0.2.10 10.0.3.10 && exec python3 server_careless.py"]

# The addresses are looked up at each start.
FROM base AS careful
CMD ["sh", "-c", "$CONFIGURE --cluster-id $(cat /opt/cloudhsm/cluster-id) && exec python3 server_careful.py"]
