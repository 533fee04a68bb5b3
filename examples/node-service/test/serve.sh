#!/bin/sh
# Starts the service with hsmlab's library and the settings for tests.
HOST=127.0.0.1 PKCS11_LIBRARY=${HSMLAB_PKCS11_MODULE:?} exec node --env-file test/test.env src/main.ts
