# yaml-language-server: $schema=scenario.schema.json
name: throttled
description: |
  An HSM throttles calls.
  The client retries a throttled call three times, and then returns CKR_FUNCTION_FAILED. Here the throttling ends when
  the program has paused for 150 ms in total.
incident:
  source: https://docs.aws.amazon.com/cloudhsm/latest/userguide/troubleshoot-hsm-throttling.html
duration: 2500ms

load:
  - { name: signers, kind: sign-p256, rate: 20/s }

timeline:
  - { at: 500ms, do: pause-load }
  - { at: 500ms, fault: throttle, millis: 150 }
  - { at: 500ms, do: resume-load }

assertions:
  - errors: { of: signers, only: [CKR_FUNCTION_FAILED], atLeast: 1 }
  - successRate: { of: signers, atLeast: 100% }
