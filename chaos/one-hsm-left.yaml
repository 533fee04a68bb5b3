# yaml-language-server: $schema=scenario.schema.json
name: one-hsm-left
description: |
  Only one HSM is left.
  The call in flight is lost. A running program then goes on with the keys that it has already found. A new look-up and
  a new key fail the key availability check, which needs two HSMs.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/troubleshoot-key-availability-check.html
  needs: server
duration: 3500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, fault: kill-hsm, hsm: all-hsms-but-one }

assertions:
  - successRate: { of: signers, atLeast: 100%, from: 2500ms }
