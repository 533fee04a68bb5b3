# hsmlab as an image: docs/testing/container.md uses it, docs/testing/ci.md in CI, and docker-compose.yml runs each service of it.
#
#   docker build -t hsmlab .
#   docker run --publish 127.0.0.1:4580:4580 hsmlab
#
# Behind a proxy that signs for others, put its CA into the build context: --build-arg NPM_CA_FILE=ca.pem
# A context that has been built already (node_modules and services/*/dist) is taken as it is.
ARG NODE_IMAGE=node:26-slim

FROM ${NODE_IMAGE} AS build
WORKDIR /build
COPY . .
ARG NPM_CA_FILE=
# Debian's JDK cannot be installed without the folder for its manual pages, which slim images lack.
RUN set -e; if [ ! -d node_modules ]; then \
      if [ -n "$NPM_CA_FILE" ]; then export NODE_EXTRA_CA_CERTS="/build/$NPM_CA_FILE"; fi; \
      if ! { command -v cc && command -v javac; } && command -v apt-get; then \
        mkdir -p /usr/share/man/man1; \
        apt-get update; \
        apt-get install --yes --no-install-recommends gcc libc6-dev default-jdk-headless; \
      fi; \
      export npm_config_update_notifier=false; \
      npm ci; npm run prepare; npm prune --omit=dev; \
    fi
# What runs is bundled; only the native part of classic-level is looked up at run time.
RUN mkdir -p /app/bin /app/packages/cli/dist \
    && cp -R package.json chaos node_modules /app/ \
    && cp -R README.md CHANGELOG.md SECURITY.md LICENSE NOTICE docs examples /app/ \
    && cp scripts/container/* /app/ \
    && rm -rf /app/node_modules/@hsmlab /app/node_modules/.bin \
    && for dist in services/*/dist; do mkdir -p "/app/$dist" && cp -R "$dist/bundle" "/app/$dist/"; done \
    && cp -R packages/cli/package.json packages/cli/bin /app/packages/cli/ \
    && cp -R packages/cli/dist/bundle /app/packages/cli/dist/ \
    && for name in hsmlab cloudhsm-cli configure-cli configure-pkcs11 configure-jce configure-dyn configure-openssl-provider; do \
         ln -s "../packages/cli/bin/$name.mjs" "/app/bin/$name"; \
       done \
    && for dist in packages/pkcs11-module/dist packages/platform/adapter-postgres/dist packages/jce-provider/dist; do \
         mkdir -p "/app/$dist" && for library in "$dist"/*.so "$dist"/*.jar; do [ ! -e "$library" ] || cp "$library" "/app/$dist/"; done; \
       done

RUN node scripts/build/precompile.mjs /app/packages/cli/dist/bundle/*.bundle.js

# The client, for the images of programs: COPY --from=hsmlab /opt/cloudhsm /opt/cloudhsm
# The image runs as another user, who must be able to read the files whatever the umask of the clone was.
RUN node scripts/container/build-client.mjs && chmod -R a+rX /app /opt/cloudhsm

FROM ${NODE_IMAGE}
WORKDIR /app
COPY --from=build /app /app
COPY --from=build /opt/cloudhsm /opt/cloudhsm
# For any user that a container is run as: a new volume or tmpfs gets the mode of its mount point. All but the first are for docker-compose.yml.
RUN rm -rf /data /tmp && mkdir /services /nats \
    && mkdir -m 1777 /hsmlab /tmp /data /programs /services/controller /services/region /services/audit-sink /services/client-proxy \
    && for zone in us-east-1a us-east-1b us-east-1c; do mkdir -m 1777 "/services/hsm-node-$zone" "/nats/$zone"; done
VOLUME /hsmlab
# glibc gives freed memory back to the system above this limit.
ENV NODE_ENV=production HSMLAB_DATA=/hsmlab/data PATH=/app/bin:$PATH:/opt/postgresql/bin MALLOC_TRIM_THRESHOLD_=131072
USER 1000:1000
EXPOSE 4580 4581 2223
ENTRYPOINT ["/app/docker-entrypoint.sh"]
# On a busy machine a start takes minutes, and a healthy service may miss several checks while the others start.
HEALTHCHECK --interval=5s --timeout=30s --start-period=600s --retries=6 CMD ["sh", "/app/healthcheck.sh"]
