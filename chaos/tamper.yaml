# yaml-language-server: $schema=scenario.schema.json
name: tamper
description: |
  Somebody opens the case of one HSM, and it destroys its keys.
  The two others keep serving, and no acknowledged key is lost: each is on two HSMs at least. The service replaces the HSM
  that was opened: another one, with a new id and a new address, takes its place, and gets everything from a backup
  and its peers.
duration: 10s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }

timeline:
  - { at: 1s, do: create-key, key: k1 }
  - { at: 2s, fault: tamper, hsm: hsm-1 }
  - { at: 4s, do: sign, key: k1 }
  - { at: 5s, do: wait-until-agreed, within: 60s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - hsms: { active: 3 }
  - key: { key: k1, on: all }
