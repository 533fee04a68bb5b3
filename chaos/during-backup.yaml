# yaml-language-server: $schema=scenario.schema.json
name: during-backup
description: |
  A call fails during a backup.
  AWS takes a backup every day, and whenever an HSM is added or deleted. On hsm2m.medium, a call to a healthy cluster
  can fail meanwhile.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/ki-hsm2m-medium.html
duration: 1500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, fault: backup, hsm: hsm-1, percent: 5 }

assertions:
  - errors: { of: signers, atLeast: 1 }
  - successRate: { of: signers, atLeast: 100% }
