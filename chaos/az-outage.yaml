# yaml-language-server: $schema=scenario.schema.json
name: az-outage
description: |
  An Availability Zone loses its power while programs sign.
  With one HSM in each of three zones a repeated call with a token key succeeds. A call in flight to the lost HSM
  fails, and the program's retry goes to another one. Keys that are created meanwhile must reach the HSM when it is back.
duration: 8s

load:
  - name: signers
    kind: sign-p256
    connections: 2
    sessions: 2
    rate: 80/s
  - name: makers
    kind: create-and-delete-keys
    rate: 2/s

timeline:
  - { at: 2s, fault: kill-az, zone: zone-1, for: 3s }
  - { at: 3s, do: create-key, key: k1 }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - longestPause: { of: signers, atMost: 2s }
  - key: { key: k1, on: all }
  - converges: { within: 20s }
  - audit: complete
  - replay: verifies
