# yaml-language-server: $schema=scenario.schema.json
name: hsm-restarts
description: |
  An HSM restarts during a call.
  The call in flight is lost with its connection. The other HSMs, and soon this one too, serve the next calls.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/bp-cluster-management.html
duration: 3s

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, fault: restart-hsm, hsm: hsm-1 }

assertions:
  - successRate: { of: signers, atLeast: 100% }
