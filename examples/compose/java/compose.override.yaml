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
        . /opt/cloudhsm/prepare
        HSM_CA=$$(cat /opt/cloudhsm/customerCA.crt) HSM_CLUSTER_ID=$$(cat /opt/cloudhsm/cluster-id) exec sh /app/start.sh
    build:
      # Saves the download of AWS's client, and compiles with hsmlab's jar.
      args: { CLIENT_URL: '', SDK_IMAGE: '${HSMLAB_IMAGE:-hsmlab}' }
