# yaml-language-server: $schema=../../chaos/scenario.schema.json
name: zones
description: |
  The signer serves requests while docker kills one zone, pauses the next and disconnects the third. Then a NATS server dies.
  Each zone is back before the next one goes, so no request may fail.
duration: 50s

program:
  service: signer
  ready: { url: 'http://127.0.0.1:$PORT/health' }

load:
  - { name: orders, kind: http, url: 'http://127.0.0.1:$PORT/sign', body: order 1, rate: 10/s }

timeline:
  - { at: 2s, fault: kill-az, zone: zone-1 }
  - { at: 4s, do: create-key, key: k1 }
  - { at: 6s, heal: all }
  - { at: 7s, do: wait-until-agreed }
  - { at: 18s, fault: pause-az, zone: zone-2, for: 4s }
  - { at: 30s, fault: cut, places: zone-3, for: 4s }
  - { at: 45s, fault: kill-service, service: nats-zone-1, for: 3s }

assertions:
  - successRate: { of: orders, atLeast: 100% }
  - slowestCall: { of: orders, atMost: 10s }
  - key: { key: k1, on: all }
  - converges: { within: 60s }
  - audit: complete
  - replay: verifies
