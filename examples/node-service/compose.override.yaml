# Runs the image on hsmlab. In your project, use the path of hsmlab's repository in both places.
include:
  - ../../compose/hsmlab.yml
services:
  app:
    extends: { file: ../../compose/client.yml, service: client }
    environment: { CLOUDHSM_PIN: 'service:testPassword1', API_TOKEN: only-for-tests, ISSUER: 'https://issuer.example' }
    entrypoint:
      - sh
      - -ec
      - |
        . /opt/cloudhsm/prepare
        HSM_CA=$$(cat /opt/cloudhsm/customerCA.crt) HSM_CLUSTER_ID=$$(cat /opt/cloudhsm/cluster-id) exec sh /app/start.sh
    build:
      args: { CLIENT_URL: '' } # Saves the download of AWS's client.
