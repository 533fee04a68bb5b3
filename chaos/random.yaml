# yaml-language-server: $schema=scenario.schema.json
name: random
description: |
  Zones, HSMs, services, links, disks and clocks fail at random. Calls may fail meanwhile. Nothing acknowledged may be lost, no result may be
  wrong, and every client and service must work again after the last heal.
duration: 30s

load:
  - { name: signers, kind: sign-p256, connections: 2, sessions: 3, rate: 10/s }
  - { name: makers, kind: generate-keys, rate: 0.5/s }
  - { name: churn, kind: create-and-delete-keys, sessions: 3, keep: 1, rate: 1/s }
  - { name: kms, kind: encrypt-kms, connections: 3, rate: 2/s }

timeline:
  - { at: 500ms, random: all, every: 3s, overlap: 2 }

assertions:
  - recovers: { within: 60s }
