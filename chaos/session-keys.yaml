# yaml-language-server: $schema=scenario.schema.json
name: session-keys
description: |
  A zone goes while programs use session keys.
  A session key lives on the one HSM that made it, and ends with it: such calls fail, with a code that says so, and the
  program starts again with a new key on another HSM. Token keys are not lost.
duration: 9s

load:
  - { name: volatile, kind: session-keys, connections: 4, rate: 10/s }
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 2s, fault: kill-az, zone: any-zone, for: 4s }

assertions:
  - successRate: { of: signers, atLeast: 100% }
  - errors:
      { of: volatile, only: [CKR_DEVICE_ERROR, CKR_FUNCTION_FAILED, CKR_KEY_HANDLE_INVALID, CKR_OBJECT_HANDLE_INVALID] }
  - successRate: { of: volatile, atLeast: 60% }
  - converges: { within: 30s }
