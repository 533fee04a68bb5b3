# Debian's PostgreSQL in one folder, which docker-compose.yml mounts in `region`. It has the same base image as hsmlab.
ARG NODE_IMAGE=node:26-slim

FROM ${NODE_IMAGE}
RUN [ -d /usr/lib/postgresql ] || { \
      apt-get update && apt-get install --yes --no-install-recommends postgresql && rm -rf /var/lib/apt/lists/*; \
    }
# PostgreSQL finds `share` from its programs' path. The JIT compiler is left out for its size, and so are the
# libraries that Node or glibc bring.
WORKDIR /opt/postgresql
RUN mkdir lib share libraries \
    && cp -R /usr/lib/postgresql lib/ && cp -R /usr/share/postgresql share/ \
    && rm -rf lib/postgresql/*/lib/llvmjit* lib/postgresql/*/lib/bitcode \
    && ln -s lib/postgresql/*/bin bin \
    && paths() { ldd "$@" | grep -o '/[^ ]* (' | tr -d ' (' | sort -u; } \
    && paths "$(command -v node)" >/tmp/of-node \
    && paths bin/postgres bin/initdb lib/postgresql/*/lib/*.so | grep -v -F -f /tmp/of-node -e /libresolv. \
       | xargs cp -L -t libraries
ENTRYPOINT []
