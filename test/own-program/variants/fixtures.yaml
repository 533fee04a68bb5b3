kms:
  - { alias: alias/app, origin: AWS_CLOUDHSM }
  - { alias: alias/orders, spec: ECC_NIST_P256, usage: SIGN_VERIFY }
buckets: [app]
