# yaml-language-server: $schema=scenario.schema.json
name: start-without-an-hsm
description: |
  The program starts while an HSM is down.
  A new program checks that two HSMs have its key. In a cluster of two HSMs, the outage therefore comes with the next
  restart, reload or scale-out, and lasts until the HSM is replaced.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/troubleshoot-key-availability-check.html
  hitBy: call
duration: 3500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: kill-hsm, hsm: hsm-1 }
  - { at: 2500ms, do: restart }
  - { at: 2500ms, do: resume-load }

assertions:
  - successRate: { of: signers, atLeast: 100% }
