# The servers of examples/signers as two images. The build context is the folder examples.
ARG BASE_IMAGE=debian:trixie-slim

FROM ${BASE_IMAGE} AS base
RUN command -v python3 && command -v curl || { \
      apt-get update && apt-get install --yes --no-install-recommends python3 curl && rm -rf /var/lib/apt/lists/*; \
    }
COPY --chown=65534 signers/*.py compose/configure.py /app/
WORKDIR /app
USER 65534
ENV HSMLAB_PKCS11_MODULE=/opt/cloudhsm/lib/libcloudhsm_pkcs11.so CLOUDHSM_CONFIG_FILENAME=/app/pkcs11.cfg LISTEN_ADDRESS=0.0.0.0 PORT=8080

# The addresses of a new cluster's HSMs are baked in.
FROM base AS careless
RUN python3 configure.py 10.0.1.10 10.0.2.10 10.0.3.10
CMD ["python3", "server_careless.py"]

# The addresses are looked up at each start.
FROM base AS careful
CMD ["sh", "-c", "python3 configure.py && exec python3 server_careful.py"]
