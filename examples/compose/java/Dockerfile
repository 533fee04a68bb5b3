ARG BASE_IMAGE=eclipse-temurin:21-jdk-noble
# The image or stage that has the provider's jar for the build.
ARG SDK_IMAGE=base

FROM ${BASE_IMAGE} AS base
# AWS's JCE provider. An empty URL builds the image without it.
ARG CLIENT_URL=https://s3.amazonaws.com/cloudhsmv2-software/CloudHsmClient/Noble/cloudhsm-jce_latest_u24.04_amd64.deb
RUN [ -z "$CLIENT_URL" ] || { \
      apt-get update && apt-get install --yes wget && wget --output-document /tmp/client.deb "$CLIENT_URL" \
      && apt-get install --yes /tmp/client.deb && chown -R 10001 /opt/cloudhsm/etc /opt/cloudhsm/run; \
    }

FROM ${SDK_IMAGE} AS sdk

# Packs the provider's classes into the application's jar, as maven-shade-plugin does.
FROM base AS build
COPY --from=sdk /opt/cloudhsm/java /sdk
COPY Signer.java /
WORKDIR /classes
RUN set -- /sdk/cloudhsm-*.jar && jar --extract --file "$1" && rm -f META-INF/*.SF META-INF/*.RSA META-INF/*.DSA \
    && javac -d . /Signer.java && jar --create --file /signer.jar --main-class Signer .

FROM base
COPY --from=build --chown=10001 /signer.jar /app/
COPY --chown=10001 start.sh /app/
ENV JAVA_TOOL_OPTIONS=-XX:MaxRAMPercentage=75
USER 10001
EXPOSE 8080
ENTRYPOINT ["sh", "/app/start.sh"]
