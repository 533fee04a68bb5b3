ARG BASE_IMAGE=debian:trixie-slim

FROM ${BASE_IMAGE}
RUN python3 -c 'import PyKCS11' 2>/dev/null || { \
      apt-get update && apt-get install --yes --no-install-recommends python3-pykcs11 && rm -rf /var/lib/apt/lists/*; \
    }
COPY --chown=65534 signer.py /
USER 65534
CMD ["python3", "-u", "/signer.py"]
