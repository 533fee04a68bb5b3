name: many_forms-1
description: This scenario is only checked. It has the forms of values that the schema describes by patterns.
duration: 1m30s
strict: yes
setup:
  availabilityCheck: off
  options: [--time-scale, real]
  keys: [{ name: k0, type: rsa }]
program:
  command: [node, server.js]
  ready: { url: 'http://127.0.0.1:$PORT/health', within: 2 minutes }
load:
  - { name: web, kind: http, url: 'http://127.0.0.1:$PORT/sign', method: POST, headers: { x-try: 1 }, rate: 0.5/s }
  - { name: batch, kind: command, command: ./sign.sh, timeout: 10s, rate: closed, start: 1s, stop: 80s }
timeline:
  - { at: 1s, do: create-key, key: k1 }
  - { at: 2s, fault: kill-hsm, hsm: creator of k1, for: 500ms }
  - { at: 3s, fault: pause-hsm, hsm: all-hsms-but-one, for: 1s }
  - { at: 5s, fault: restart-hsm, hsm: any-hsm }
  - { at: 6s, fault: kill-az, zone: any-zone, for: 1s }
  - { at: 8s, fault: pause-az, zone: us-east-1b, for: 1s }
  - { at: 10s, fault: pause-service, service: audit, for: 1s }
  - { at: 12s, fault: pause-service, service: client-proxy, for: 1s }
  - { at: 14s, fault: kill-service, service: hsm-node-us-east-1a, for: 1s }
  - { at: 16s, fault: cut, places: [zone-1, hsm-2], from: controller, oneWay: true, for: 1s }
  - { at: 18s, fault: clock-skew, place: zone-2, millis: -1h, for: 1s }
  - { at: 20s, fault: latency, places: zone-3, millis: 1.5s, jitter: 5, for: 1s }
  - { at: 22s, fault: call, function: C_Sign, error: CKR_DEVICE_ERROR, rate: 10%, for: 1s }
  - { at: 24s, fault: aws, action: 'kms:*', latency: 200ms, nth: 2, for: 1s }
  - { at: 30s, random: [kill-az, latency], every: 5s, overlap: 2, for: 20s }
assertions:
  - successRate: { of: web, atLeast: 99.9%, from: 1s, to: 1m }
  - errors: { of: web, only: [HTTP 503] }
  - p99: { atMost: 200ms }
  - key: { key: k1, on: 2 }
  - leaves: { hsmKeys: 10 }
  - recovers: { within: 60s }
