# yaml-language-server: $schema=scenario.schema.json
name: two-of-three-azs
description: |
  Two of three Availability Zones lose their power, one after the other.
  A program checks once that two HSMs have its key, so the running signers go on with the last HSM. A new look-up and
  a key generation fail with CKR_FUNCTION_FAILED, unless the client has disabled the check. Nothing is lost: when the
  zones are back, everything works again without any repair.
duration: 12s

setup:
  keys: [{ name: k0, type: ec }]

load:
  - { name: signers, kind: sign-p256, key: k0, connections: 2, rate: 40/s }

timeline:
  - { at: 2s, name: first, fault: kill-az, zone: zone-1 }
  # This step looks the key up again. Two HSMs are left, so it succeeds.
  - { at: 3s, do: sign, key: k0 }
  - { at: 4s, name: second, fault: kill-az, zone: zone-2 }
  - { at: 6s, do: create-key, key: k1, expect: failure }
  - { at: 7s, do: sign, key: k0, expect: CKR_FUNCTION_FAILED }
  - { at: 8s, heal: second }
  - { at: 8s, heal: first }
  - { at: 9s, do: wait-until-agreed, within: 30s }
  - { at: 9s, do: create-key, key: k2 }
  - { at: 9s, do: sign, key: k0 }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - key: { key: k2, on: all }
  - audit: complete
