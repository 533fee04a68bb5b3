# yaml-language-server: $schema=scenario.schema.json
name: connections-lost
description: |
  All connections break between two calls.
  The client connects again by itself, and token keys go on working. Session keys are gone, and Java repeats only an
  implicit login.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/bp-application-integration.html
  hitBy: call
  needs: server
duration: 3s

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: restart-hsm, hsm: all-hsms }
  - { at: 500ms, do: wait-until-agreed }
  - { at: 2s, do: resume-load }

assertions:
  - successRate: { of: signers, atLeast: 100% }
