# yaml-language-server: $schema=scenario.schema.json
name: nats-leader-loss
description: |
  One NATS server after the other dies and comes back, so that one of them was the leader of the stream.
  The proxy holds a connection to each server and reaches every HSM through another one, so a repeated call succeeds.
  The election of a new leader delays what HSMs tell each other and the audit sink, and nothing else.
requires: nats
duration: 24s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 30/s }
  - { name: makers, kind: create-and-delete-keys, rate: 1/s }

timeline:
  - { at: 2s, fault: kill-service, service: nats-zone-1, for: 3s }
  - { at: 9s, fault: kill-service, service: nats-zone-2, for: 3s }
  - { at: 16s, fault: kill-service, service: nats-zone-3, for: 3s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - converges: { within: 60s }
  - replay: verifies
  - audit: complete
