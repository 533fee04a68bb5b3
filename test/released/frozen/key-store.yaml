name: key-store
description: KMS refuses a key while its key store is disconnected.
duration: 1s
steadyState: { within: 2m }
convergence: 2m
setup:
  keys: [{ name: orders, type: kms }]
timeline:
  - { at: 0s, do: disconnect-key-store }
  - { at: 100ms, do: decrypt, key: orders, expect: KMSInvalidStateException }
  - { at: 200ms, do: connect-key-store }
  - { at: 300ms, do: decrypt, key: orders }
assertions:
  - key: { key: orders, on: all }
