# yaml-language-server: $schema=scenario.schema.json
name: one-way-partition
description: |
  What the HSM of one zone sends reaches nobody, while it still hears everything.
  It executes requests, and nobody gets its replies: the worst partition for a client that takes silence for failure.
  Its calls fail, and their retries go to other HSMs. A key that is made meanwhile is on the other two, and in the end on all.
duration: 10s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }
  - { name: makers, kind: create-and-delete-keys, rate: 2/s }

timeline:
  - { at: 2s, fault: cut, places: zone-1, oneWay: true, for: 4s }
  - { at: 4s, do: create-key, key: k1 }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - key: { key: k1, on: all }
  - converges: { within: 30s }
  - replay: verifies
  - audit: complete
