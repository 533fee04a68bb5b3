# yaml-language-server: $schema=scenario.schema.json
name: rolling-restart
description: |
  One HSM after the other loses its power and gets it back, as in a maintenance window.
  The next one waits until the one before has caught up; whoever does not wait may find a key on one HSM only. With
  three HSMs a repeated call with a token key succeeds.
duration: 10s

load:
  - { name: signers, kind: sign-p256, connections: 2, rate: 40/s }
  - { name: makers, kind: create-and-delete-keys, rate: 2/s }

timeline:
  - { at: 1s, fault: restart-hsm, hsm: hsm-1 }
  - { at: 2s, do: wait-until-agreed, within: 60s }
  - { at: 3s, fault: restart-hsm, hsm: hsm-2 }
  - { at: 4s, do: wait-until-agreed, within: 60s }
  - { at: 5s, fault: restart-hsm, hsm: hsm-3 }
  - { at: 6s, do: wait-until-agreed, within: 60s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - hsms: { active: 3 }
  - replay: verifies
  - audit: complete
