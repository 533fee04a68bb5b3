include:
  - ../../../compose/hsmlab.yml
services:
  app:
    extends: { file: ../../../compose/client.yml, service: client }
    environment: { HSM_USER: user1, HSM_PASSWORD: password1 }
    entrypoint:
      - sh
      - -ec
      - |
        sh /opt/cloudhsm/check-mounts
        HSM_CA=$$(cat /opt/cloudhsm/customerCA.crt) HSM_CLUSTER_ID=$$(cat /opt/cloudhsm/cluster-id) exec sh /app/start.sh
    build:
      args: { CLIENT_URL: '' } # Saves the download of AWS's client, which hsmlab's would hide.
