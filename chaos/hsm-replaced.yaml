# yaml-language-server: $schema=scenario.schema.json
name: hsm-replaced
description: |
  An HSM is replaced during a call.
  AWS replaces HSMs for maintenance and after faults. It adds a new HSM with a new address, and then removes the old one
  with its connections and session keys.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/bp-application-integration.html
duration: 2s

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, fault: replace-hsm, hsm: hsm-1 }
  - { at: 500ms, do: wait-until-agreed }

assertions:
  - successRate: { of: signers, atLeast: 100% }
