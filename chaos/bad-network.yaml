# yaml-language-server: $schema=scenario.schema.json
name: bad-network
description: |
  Of ten messages to and from one zone, one is lost, one is late, one comes twice.
  Frames carry numbers that only increase, so a message that is late or comes twice is dropped and counted. A call whose
  message is lost can fail, and succeeds when the program repeats it.
duration: 10s

load:
  - { name: signers, kind: sign-p256, connections: 2, sessions: 2, rate: 40/s }
  - { name: makers, kind: create-and-delete-keys, rate: 1/s }

timeline:
  - { at: 2s, fault: loss, places: zone-1, percent: 10, for: 5s }
  - { at: 2s, fault: duplicate, places: zone-1, percent: 10, for: 5s }
  - { at: 2s, fault: reorder, places: zone-1, percent: 10, for: 5s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - converges: { within: 30s }
  - audit: complete
