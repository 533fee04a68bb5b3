# yaml-language-server: $schema=scenario.schema.json
name: kms-key-deleted
description: |
  Somebody disconnects the key store for a moment, logs in as kmsuser and deletes the key of a KMS key from the HSMs.
  What it encrypted is lost for ever. KMS says KMSInvalidStateException, and other keys of the key store still work.
duration: 8s

setup:
  keys: [{ name: orders, type: kms }, { name: letters, type: kms }]

timeline:
  - { at: 0s, do: delete-key, key: orders }
  - { at: 1s, do: decrypt, key: orders, expect: KMSInvalidStateException }
  - { at: 1s, do: decrypt, key: letters }

assertions:
  - key: { key: orders, on: none }
  - key: { key: letters, on: all }
  - audit: complete
