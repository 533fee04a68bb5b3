# yaml-language-server: $schema=scenario.schema.json
name: control-plane-outage
description: |
  The controller and the audit sink die, and the client proxy and a zone restart meanwhile.
  Programs log in, sign and create keys without the control plane. The audit sink catches up when it returns.
requires: nats
duration: 20s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 10/s }
  - { name: logins, kind: login, rate: 2/s }

timeline:
  - { at: 1s, fault: kill-service, service: controller }
  - { at: 1s, fault: kill-service, service: audit-sink }
  - { at: 3s, fault: kill-az, zone: any-zone, for: 2s }
  # A restart of the proxy ends the connections of its programs, so they restart too.
  - { at: 7s, do: pause-load }
  - { at: 7s, fault: restart-service, service: client-proxy }
  - { at: 12s, do: restart }
  - { at: 12s, do: resume-load }
  - { at: 15s, do: create-key, key: k1, type: ec }
  - { at: 16s, do: sign, key: k1 }

assertions:
  - successRate: { atLeast: 100% }
  - key: { key: k1, on: all }
  - replay: verifies
  - audit: complete
