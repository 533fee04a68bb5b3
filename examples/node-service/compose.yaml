services:
  app:
    build:
      context: .
      args: [NODE_IMAGE, BASE_IMAGE]
    environment: [AWS_REGION, HSM_CA, HSM_CLUSTER_ID, CLOUDHSM_PIN, API_TOKEN, ISSUER]
    ports:
      - '127.0.0.1::8080'
    # Each start with a wrong password counts towards the lock of the user.
    restart: on-failure:2
