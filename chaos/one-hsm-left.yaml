# yaml-language-server: $schema=scenario.schema.json
name: one-hsm-left
description: |
  Only one HSM is left.
  A running program goes on with the keys that it has already found. A new look-up and a new key fail the key
  availability check, which needs two HSMs.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/troubleshoot-key-availability-check.html
  fixIn: program
  fix: >
    Keep the key. Look it up once at the start, and reuse its handle or key object for every request.
  hitBy: call
  needs: server
strict: true
duration: 3500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: kill-hsm, hsm: all-hsms-but-one }
  - { at: 2500ms, do: resume-load }

assertions:
  - successRate: { of: signers, atLeast: 100% }
