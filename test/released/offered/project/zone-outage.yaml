name: zone-outage
description: A key that is created while a zone is down reaches all HSMs.
duration: 2s
steadyState: { within: 2m }
convergence: 2m
setup:
  keys: [{ name: k0, type: ec }]
load:
  - { name: signers, kind: sign-p256, key: k0, connections: 1, sessions: 2, rate: 10/s }
timeline:
  - { at: 500ms, name: outage, fault: kill-az, zone: zone-1 }
  - { at: 1s, do: create-key, key: k1 }
  - { at: 1.5s, heal: outage }
assertions:
  - successRate: { of: signers, atLeast: 1% }
  - longestPause: { of: signers, atMost: 5m }
  - key: { key: k1, on: all }
  - hsms: { active: 3 }
  - converges: { within: 2m }
  - audit: complete
  - replay: verifies
