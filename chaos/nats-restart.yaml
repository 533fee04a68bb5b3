# yaml-language-server: $schema=scenario.schema.json
name: nats-restart
description: |
  All NATS servers die at once, and come back.
  NATS is never the store of record: calls wait ten seconds at most and then fail by name, channels and sessions outlive the
  loss, and what the stream lost is published again from the logs.
requires: nats
duration: 20s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 4/s }

timeline:
  - { at: 3s, fault: kill-service, service: nats, for: 5s }

assertions:
  - errors: { of: signers, only: [CKR_DEVICE_ERROR, CKR_FUNCTION_FAILED] }
  - successRate: { of: signers, atLeast: 100%, from: 18s, to: 20s }
  - converges: { within: 60s }
  - replay: verifies
  - audit: complete
