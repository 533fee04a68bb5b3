users:
  - { name: app, password: appPassword1 }
keys:
  - { label: signing, id: '01', type: ec, owner: app }
  - { label: records, material: BwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwc= }
kms:
  - { alias: alias/orders, origin: AWS_CLOUDHSM }
buckets:
  - uploads
  - { name: invoices, kmsKey: alias/orders, versioning: true }
