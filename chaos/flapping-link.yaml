# yaml-language-server: $schema=scenario.schema.json
name: flapping-link
description: |
  The network of one zone comes and goes five times a second.
  The proxy must neither believe each silence nor each sign of life: new and repeated calls move elsewhere and stay there.
duration: 10s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }

timeline:
  - { at: 2s, fault: flap, places: zone-2, down: 150, up: 50, for: 5s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - longestPause: { of: signers, atMost: 3s }
  - converges: { within: 30s }
