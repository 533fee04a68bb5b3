# yaml-language-server: $schema=scenario.schema.json
name: mass-start
description: |
  The program starts together with many others.
  On hsm2m.medium, a connection can fail to initialize when many clients start at once. Here the first attempt fails,
  and then one in a hundred.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/ki-hsm2m-medium.html
duration: 1500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: mass-start, percent: 1 }
  - { at: 500ms, do: restart }
  - { at: 500ms, do: resume-load }

assertions:
  - errors: { of: signers, only: [CKR_GENERAL_ERROR], atLeast: 1 }
  - successRate: { of: signers, atLeast: 100% }
