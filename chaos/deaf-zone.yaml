# yaml-language-server: $schema=scenario.schema.json
name: deaf-zone
description: |
  What programs send does not reach the HSM of one zone, while everybody still hears it.
  It says that it lives, and does nothing that it is asked. So it is with a zone whose network comes back piece by piece. An
  HSM that no longer hears a client is silent towards it, so its calls fail, and their retries go to the others.
duration: 9s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }

timeline:
  - { at: 2s, fault: cut, places: client-proxy, from: zone-1, oneWay: true, for: 5s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - slowestCall: { of: signers, atMost: 3s }
  - replay: verifies
