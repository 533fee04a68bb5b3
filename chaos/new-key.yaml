# yaml-language-server: $schema=scenario.schema.json
name: new-key
description: |
  A new key has not reached every HSM.
  A call can go to any HSM, and fails on one that does not have the key yet. This affects a program that uses a key
  right after creating it.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/understand-key-sync.html
duration: 1500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: key-sync-delay }
  - { at: 500ms, do: restart }
  - { at: 500ms, do: resume-load }

assertions:
  - errors: { of: signers, atLeast: 1 }
  - successRate: { of: signers, atLeast: 100% }
