# The user and the keys of a deployment that has rotated once. They are for tests only.
users:
  - { name: service, password: testPassword1 }
keys:
  - { label: records, owner: service, material: dGhpcyBrZXkgaXMgb25seSBmb3IgdGhlIHRlc3RzISE= }
  - { label: 'jwt-2026-01-01T00:00:00.000Z', id: '01', type: ec, owner: service }
  - { label: 'jwt-2026-02-01T00:00:00.000Z', id: '02', type: ec, owner: service }
