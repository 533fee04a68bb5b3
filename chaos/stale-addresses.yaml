# yaml-language-server: $schema=scenario.schema.json
name: stale-addresses
description: |
  The program starts after all HSMs were replaced.
  Each new HSM has a new address. A running program learns it from the cluster, but a new one knows only the addresses
  in its settings.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/troubleshooting-lost-connection.html
  hitBy: call
  needs: configure
duration: 1500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: replace-hsm, hsm: all-hsms }
  - { at: 500ms, do: wait-until-agreed }
  - { at: 500ms, do: restart }
  - { at: 500ms, do: resume-load }

assertions:
  - successRate: { of: signers, atLeast: 100% }
