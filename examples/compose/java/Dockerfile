ARG BASE_IMAGE=eclipse-temurin:21-jdk-noble

FROM ${BASE_IMAGE}
# AWS's JCE provider. An empty URL builds the image without it.
ARG CLIENT_URL=https://s3.amazonaws.com/cloudhsmv2-software/CloudHsmClient/Noble/cloudhsm-jce_latest_u24.04_amd64.deb
RUN [ -z "$CLIENT_URL" ] || { \
      apt-get update && apt-get install --yes wget && wget --output-document /tmp/client.deb "$CLIENT_URL" \
      && apt-get install --yes /tmp/client.deb && chown -R 10001 /opt/cloudhsm/etc /opt/cloudhsm/run; \
    }
COPY --chown=10001 start.sh Signer.java /app/
USER 10001
EXPOSE 8080
ENTRYPOINT ["sh", "/app/start.sh"]
