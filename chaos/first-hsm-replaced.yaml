# yaml-language-server: $schema=scenario.schema.json
name: first-hsm-replaced
description: |
  The first HSM of a cluster is lost before the cluster was initialized.
  Nothing was on it but the cluster's own key, whose certificate request nobody signed yet. It is deleted and another
  one made, which shows a request of its own, and the cluster is initialized with that. One that signed the old request
  has to ask for the new one.
duration: 20s

setup:
  product: empty

timeline:
  - { at: 0s, do: create-cluster }
  - { at: 0s, do: create-hsm, zone: zone-1 }
  - { at: 2s, name: dead, fault: kill-hsm, hsm: hsm-1 }
  - { at: 3s, do: delete-hsm, hsm: hsm-1, expect: anything }
  - { at: 4s, heal: dead }
  - { at: 4s, do: delete-hsm, hsm: hsm-1, expect: anything }
  - { at: 6s, do: create-hsm, zone: zone-2 }
  - { at: 8s, do: finish-cluster }
  - { at: 8s, do: wait-until-agreed, within: 60s }
  - { at: 8s, do: create-key, key: k1, type: ec }
  - { at: 8s, do: sign, key: k1 }

assertions:
  - hsms: { active: 3 }
  - key: { key: k1, on: all }
  - audit: complete
  - replay: verifies
