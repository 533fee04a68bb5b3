fixtures: fixtures.yaml
hsms: 3
hsm-quota: '12'
require-hit: no
certificate-storage: true
default-retry-mode: standard
allow-origin: ['http://localhost:3000']
max: { warnings: 0 }
