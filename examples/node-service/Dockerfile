ARG NODE_IMAGE=node:26-bookworm
# AWS supports its client on Ubuntu, Amazon Linux and RHEL, but not on the Debian of Node's images.
ARG BASE_IMAGE=ubuntu:24.04

# pkcs11js is compiled here, so the final image needs no compiler.
FROM ${NODE_IMAGE} AS build
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm_config_nodedir=/usr/local npm ci --omit=dev

FROM ${BASE_IMAGE}
# AWS's PKCS#11 library. An empty URL builds the image without it.
ARG CLIENT_URL=https://s3.amazonaws.com/cloudhsmv2-software/CloudHsmClient/Noble/cloudhsm-pkcs11_latest_u24.04_amd64.deb
RUN [ -z "$CLIENT_URL" ] || { \
      apt-get update && apt-get install --yes wget && wget --output-document /tmp/client.deb "$CLIENT_URL" \
      && apt-get install --yes /tmp/client.deb && chown -R 10001 /opt/cloudhsm/etc /opt/cloudhsm/run; \
    }
WORKDIR /app
COPY --from=build /usr/local/bin/node /usr/local/bin/
COPY --from=build /usr/lib/*-linux-gnu/libatomic.so.1* /usr/lib/
COPY --from=build /app/node_modules node_modules
COPY --chown=10001 package.json start.sh ./
COPY --chown=10001 src src
USER 10001
EXPOSE 8080
ENTRYPOINT ["sh", "/app/start.sh"]
