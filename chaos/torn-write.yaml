# yaml-language-server: $schema=scenario.schema.json
name: torn-write
description: |
  The power of an HSM fails in the middle of a write, and the end of what it wrote last is missing.
  The HSM refuses to start on such a log. The service puts another one in its place, which gets everything from a backup
  and its peers, and a repeated call succeeds. `hsmlab replay --verify` still names the HSM and its damaged log.
duration: 8s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }

timeline:
  - { at: 1s, do: create-key, key: k1 }
  - { at: 2s, fault: torn-write, hsm: hsm-1 }
  - { at: 3s, do: sign, key: k1 }
  - { at: 3s, do: create-key, key: k2 }
  - { at: 5s, do: wait-until-agreed, within: 60s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - hsms: { active: 3 }
  - key: { key: k1, on: all }
  - key: { key: k2, on: all }
  - audit: complete
  - replay: verifies
